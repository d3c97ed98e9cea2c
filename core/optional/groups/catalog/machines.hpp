// What one machine knows of the others, beside the catalog.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "groups/catalog/catalog.hpp"

namespace synod::groups {

// What a machine regularly tells the others of itself. It soon gets old, so no log has it. Sizes
// are in units of PlacementOptions::copy_bytes, and the lists of ids ascend.
struct Bulletin {
  struct Size {
    GroupId group;
    std::uint32_t units = 0;

    friend bool operator==(const Size&, const Size&) = default;
    static auto fields(auto& m) { return std::tie(m.group, m.units); }
  };
  static constexpr std::size_t kListMax = 1024;

  // It has yet to look at all its groups, or `idle` would be too long. No copy counts.
  bool is_starting = false;
  std::vector<GroupId> idle = {};    // These copies do not run, do not vote, or have failed.
  std::vector<GroupId> failed = {};  // Those of them that have failed.
  std::vector<Size> largest = {};
  std::optional<std::uint64_t> free_units = {};
  bool is_nearly_full = false;
  std::uint64_t disk_groups_max = 0;
  // As in its Machines.
  std::vector<NodeId> absent = {};
  std::vector<NodeId> heard = {};

  friend bool operator==(const Bulletin&, const Bulletin&) = default;
  static auto fields(auto& m) {
    return std::tie(m.is_starting, m.idle, m.failed, m.largest, m.free_units, m.is_nearly_full,
                    m.disk_groups_max, m.absent, m.heard);
  }
};

using DiskCopies = std::map<NodeId, std::uint64_t>;

struct Machines {
  std::set<NodeId> members = {};  // Of group 0.
  std::set<NodeId> voters = {};   // Among them.
  std::set<NodeId> heard = {};
  std::set<NodeId> absent = {};               // Unheard for some seconds.
  std::set<NodeId> lost = {};                 // Unheard for PlacementOptions::patience.
  std::set<NodeId> shunned = {};              // A move to them was given up lately.
  std::map<NodeId, Bulletin> bulletins = {};  // Recent ones, of machines that are heard.
  // Pairs of machines that run, and miss each other. Each is listed in both orders.
  std::set<std::pair<NodeId, NodeId>> cuts = {};
  // These three are this machine's own.
  std::string cluster = {};
  std::set<std::string> disk_kinds = {};  // Their states are on disk.
  std::uint64_t disk_groups_max = 0;      // For machines without a bulletin.

  bool are_many_unheard = false;  // More than PlacementOptions::unheard_percent_max.
  bool replaces = false;          // Whether outages are repaired without a command.
  // These three have been out for PlacementOptions::replace_after.
  std::set<NodeId> dead = {};  // Unheard, also by others.
  std::set<std::pair<NodeId, NodeId>> lasting_cuts = {};
  std::set<std::pair<GroupId, NodeId>> broken = {};  // Idle copies in groups that have quorums.
  std::set<GroupId> passive =
      {};  // Too few of their copies have voted for PlacementOptions::patience.
  std::set<GroupId> overdue = {};  // Their moves have no known obstacle, and take very long.

  // Whether it is heard, if only by others.
  [[nodiscard]] bool runs(NodeId machine) const;
  // Whether the copy on that machine votes, and has a working state.
  [[nodiscard]] bool has_working_copy(NodeId machine, GroupId group) const;
  // The same, but with the benefit of the doubt for a machine that is heard.
  [[nodiscard]] bool may_have_working_copy(NodeId machine, GroupId group) const;
  // Whether the machine says so. A copy that has failed is idle too.
  [[nodiscard]] bool has_idle_copy(NodeId machine, GroupId group) const;
  [[nodiscard]] bool has_failed_copy(NodeId machine, GroupId group) const;
  // So many bulletins, with this machine's own, say that it is heard.
  [[nodiscard]] std::size_t hearers_of(NodeId machine) const;
  // Whether these are at least half.
  [[nodiscard]] bool is_heard_by_others(NodeId machine) const;
  // Whether one of the cuts ends at it.
  [[nodiscard]] bool has_dead_link(NodeId machine) const;
  // A member whose link to `machine` is among the cuts; 0: none.
  [[nodiscard]] NodeId member_cut_from(NodeId machine, const GroupRecord& record) const;
  // Whether its disk takes a further copy of this size, and then has as much left.
  [[nodiscard]] bool has_space(NodeId machine, std::uint64_t units) const;
  // The copies with a state on disk, with those that move to a machine.
  [[nodiscard]] DiskCopies disk_copies(const Catalog& catalog) const;
  [[nodiscard]] std::uint64_t disk_groups_max_of(NodeId machine) const;

  friend bool operator==(const Machines&, const Machines&) = default;
};

// Whether the machine should have copies and leads.
[[nodiscard]] bool is_open(const Catalog& catalog, const Machines& machines, NodeId machine);
// The other members that may lead, on open machines. The one that should lead comes first.
[[nodiscard]] std::vector<NodeId> heirs_of(NodeId machine, const GroupRecord& record,
                                           const Catalog& catalog, const Machines& machines);
// ResourceExhausted, for a machine that would have more than `disk_groups_max`.
[[nodiscard]] absl::Status no_room_on_disk(NodeId machine, std::uint64_t disk_groups_max);

}  // namespace synod::groups
