// What one member knows about the speed of all members: the input of the rule in lead_rule.hpp.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/types.hpp>

namespace synod::lead_choice {

// The round trips between two members. They include the wait for the processors at both ends.
// Invariant: usual <= shortest <= typical <= overall.
struct Link {
  Duration usual = Duration::zero();     // The shortest since its last long outage: its distance.
  Duration shortest = Duration::zero();  // Of the last seconds.
  Duration typical = Duration::zero();   // The mean of the last seconds, without the worst.
  Duration overall = Duration::zero();   // The same with them.

  friend bool operator==(const Link&, const Link&) = default;
  static auto fields(auto& m) { return std::tie(m.usual, m.shortest, m.typical, m.overall); }
};

// The two members of a link, the lower id first.
using Ends = std::pair<NodeId, NodeId>;
[[nodiscard]] inline Ends ends_of(NodeId one, NodeId other) {
  return {std::min(one, other), std::max(one, other)};
}

struct Profile {
  NodeId id;
  int priority = 0;
  bool votes = true;       // It answers, and is not passive.
  bool could_lead = true;  // It leads, or could take over now.
  bool is_on_probation = false;
  Duration write_time = Duration::zero();
  Duration report_age = Duration::zero();     // Of `write_time`.
  Duration longest_pause = Duration::zero();  // Of its thread, in the last seconds.
};

// What the log has grown by in one second.
struct Load {
  std::uint64_t entries = 0;
  std::uint64_t bytes = 0;
};

struct Survey {
  std::shared_ptr<const Cluster> cluster;  // Not null.
  NodeId leader;                           // 0: none.
  std::vector<Profile> members = {};
  std::map<Ends, Link> links = {};  // Only those that are measured.
  Load load = {};                   // The highest of the last seconds, if it can explain a delay.
  // The delay on the links of the previous leader, if it has moved on with the lead.
  Duration inherited_delay = Duration::zero();
  // Set if the members stand for machines, which all lead groups:
  // EnsureLeadership::Options::margin.
  std::optional<Duration> margin_of_machines = {};

  // Null if `id` is no member.
  [[nodiscard]] const Profile* find(NodeId id) const {
    const auto found = std::ranges::find(members, id, &Profile::id);
    return found == members.end() ? nullptr : &*found;
  }
};

}  // namespace synod::lead_choice
