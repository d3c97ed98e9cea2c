// File: host_status.hpp
//
// What a host of groups reports. Asking for it wakes no group.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <absl/status/status.h>

#include <synod/groups/group_id.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/groups/memory_status.hpp>
#include <synod/groups/storage_hooks.hpp>
#include <synod/node_status.hpp>

namespace synod::groups {

// The life of a group on one machine.
enum class GroupPhase : std::uint8_t {
  kWaiting,   // For its turn to start, or until a quorum of the machines confirms that it exists.
  kStarting,  // Its node loads, founds the group, or catches up as the target of a move.
  kServing,   // Host::async_open() gives its node.
  // Its state has failed or hangs, or its node has stopped. If the cause of a stop may pass, the
  // host starts it again after a pause.
  kFailed,
  kClosing,    // It is removed or has moved away, or the host shuts down.
  kSuspended,  // By Host::async_suspend().
};
// The phase's name.
[[nodiscard]] std::string_view to_string(GroupPhase phase);

// A copy on its way to another machine.
struct MoveStatus {
  GroupId group;              // Whose copy moves.
  NodeId from;                // 0: the group grows.
  NodeId to;                  // The machine that gets the copy. 0: the group shrinks.
  bool is_abandoned = false;  // It ends with the members that the group has then.
  SYNOD_PRINTED(group, from, to, is_abandoned);
};

// From the NodeStatus of a group's node. The counts begin anew with each node.
struct NodeSummary {
  NodeId leader;                    // 0: none is known. At rest it may have died since.
  bool leads = false;               // This node is the leader.
  bool is_resting = false;          // See Tuning::rests.
  bool votes = false;               // This node takes part in quorums.
  RoundNum applied;                 // The last round that its state has applied.
  std::uint64_t lag = 0;            // Rounds that the node has heard of, and not applied.
  std::uint64_t held_bytes = 0;     // Entries in memory.
  std::uint64_t storage_bytes = 0;  // What its storage holds.
  // Appends that callers began at this node, by their fate.
  std::uint64_t appends_ok = 0;
  std::uint64_t appends_failed = 0;   // Those that took no effect.
  std::uint64_t appends_unknown = 0;  // Those that may have taken effect.
  std::uint64_t reads = 0;            // Reads at this node.
  std::uint64_t leader_changes = 0;   // As this node saw them.
  bool is_behind = false;             // It lags, or has no state.
  bool has_diverged = false;          // See ReplicaStatus::divergence.
  SYNOD_PRINTED(leader, leads, is_resting, votes, applied, lag, held_bytes, storage_bytes,
                appends_ok, appends_failed, appends_unknown, reads, leader_changes, is_behind,
                has_diverged);
};

// One group, as one of its machines sees it.
struct GroupStatus {
  GroupId id;                               // Which group.
  std::string kind = {};                    // As in Host::define().
  GroupPhase phase = GroupPhase::kWaiting;  // On this machine.
  absl::Status failure = {};                // For kFailed, kClosing and kSuspended.
  std::vector<NodeId> members = {};         // The machines that have a copy.
  NodeId intended_leader = {};              // As GroupLocation::leader.
  bool can_move = false;                    // Its state holds a synod::Membership.
  std::optional<MoveStatus> move = {};      // The move under way.
  // If the node does not answer within a second, these are its last values.
  NodeSummary node = {};
  bool hears_quorums = true;  // Enough of its copies are heard and, if it lacks a leader, vote.
  bool lacks_copies = false;  // It has fewer members than its plan.
  SYNOD_PRINTED(id, kind, phase, failure, members, intended_leader, can_move, move, node,
                hears_quorums, lacks_copies);
};

// One machine, as the catalog lists it.
struct MachineStatus {
  NodeId id;                         // Its id in group 0.
  bool is_member = false;            // Of group 0. A removed machine is listed while it has copies.
  bool is_heard = false;             // By the machine that reports.
  bool is_draining = false;          // Its copies shall move away.
  std::uint64_t copies = 0;          // With those that move to it.
  std::uint64_t intended_leads = 0;  // The groups that it should lead.
  std::string zone = {};             // As in its HostOptions.
  std::string rack = {};             // Likewise.
  bool is_dead = false;              // Unheard for PlacementOptions::replace_after.
  SYNOD_PRINTED(id, is_member, is_heard, is_draining, copies, intended_leads, zone, rack, is_dead);
};

// The whole cluster, from this machine's copy of the catalog.
struct PlacementStatus {
  std::uint64_t groups = 0;             // How many exist, without group 0.
  std::vector<MachineStatus> machines;  // By ascending id.
  std::vector<MoveStatus> moves;        // By ascending group.
  std::uint64_t unheard_groups = 0;     // This machine hears none of their members.
  // The groups that have fewer working copies than they should, by what the machines last said.
  std::uint64_t incomplete_groups = 0;
  std::string first_incomplete = {};  // What the worst lacks and why, for a person.
  // The groups with two copies in one rack, or in one of several zones.
  std::uint64_t crowded_groups = 0;
  std::string first_crowded = {};  // Where the first of them has these, for a person.
  SYNOD_PRINTED(groups, machines, moves, unheard_groups, incomplete_groups, first_incomplete,
                crowded_groups, first_crowded);
};

struct HostStatus {
  NodeStatus machines;              // Of group 0.
  std::vector<GroupStatus> groups;  // Those of this machine, by ascending id.
  LinkStatus links;                 // Of the messages to and from other machines.
  PlacementStatus placement;        // Of the whole cluster.
  MemoryStatus memory;              // Of this machine's budget.
  StorageStatus storage;            // Of this machine's shared journal.
  SYNOD_PRINTED(machines, groups, links, placement, memory, storage);
};

using synod::operator<<;
SYNOD_PRINTS_AS(GroupPhase, to_string);

}  // namespace synod::groups
