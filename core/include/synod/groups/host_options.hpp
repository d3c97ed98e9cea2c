// File: host_options.hpp
//
// What a host of groups is given, and what it reports.
#pragma once

#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include <absl/status/status.h>

#include <synod/cluster.hpp>
#include <synod/groups/group_id.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/node_options.hpp>
#include <synod/node_status.hpp>

namespace synod::groups {

struct HostOptions {
  // Those of group 0: this machine's id, the cluster's name, and the machines with their addresses.
  // The other groups start from its `limits`, `tuning`, `doubt`, `write_path` and `log`, so `log`
  // may run on several threads at once. With `tuning.rests` they rest, and do not scrub their
  // storages. Group 0 never rests.
  NodeOptions machines = {};
  // A creation through this host fails if one of its members already has this many groups.
  std::uint64_t groups_max = 16'384;
  LinkOptions links = {};
};

// What a group is created with.
struct GroupPlan {
  std::string kind = {};  // As in Host::define().
  // The founders. Their ids are those of machines, and their addresses are ignored.
  std::vector<Member> members = {};
  QuorumPolicy policy = {};

  friend bool operator==(const GroupPlan&, const GroupPlan&) = default;
  static auto fields(auto& m) { return std::tie(m.kind, m.members, m.policy); }
};

// Where a group runs, as far as one machine knows.
struct GroupLocation {
  std::string kind;
  std::vector<NodeId> members;  // Machines, by ascending id.
  NodeId leader;                // The member that should lead. Another one may lead for now.
};

// The life of a group on one machine.
enum class GroupPhase : std::uint8_t {
  kWaiting,   // The host has yet to confirm, with a quorum of the machines, that the group exists.
  kStarting,  // Its node loads, founds the group, or waits until the founding is recorded.
  kServing,   // Host::async_open() gives its node.
  kFailed,    // Until the host starts again.
  kClosing,   // It is removed, or the host shuts down.
};

struct GroupStatus {
  GroupId id;
  std::string kind;
  GroupPhase phase = GroupPhase::kWaiting;
  absl::Status failure;  // For kFailed and kClosing.
};

struct HostStatus {
  NodeStatus machines;              // Of group 0.
  std::vector<GroupStatus> groups;  // Those of this machine, by ascending id.
  LinkStatus links;
};

}  // namespace synod::groups
