// File: group_plan.hpp
//
// What a group is created with, where it runs, and how a host places groups.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/groups/group_id.hpp>

namespace synod::groups {

// Give either `members` or `copies`. A group can move only if its state holds a synod::Membership.
struct GroupPlan {
  std::string kind = {};  // As in Host::define().
  // Their ids are those of machines, and their addresses are ignored. A copy leaves its machine
  // only on command, or if the machine is drained or removed.
  std::vector<Member> members = {};
  QuorumPolicy policy = {};  // As NodeOptions::policy.
  // The hosts choose so many machines, and move copies to keep the machines even.
  std::uint32_t copies = 0;

  friend bool operator==(const GroupPlan&, const GroupPlan&) = default;
  // For the codec.
  static auto fields(auto& m) { return std::tie(m.kind, m.members, m.policy, m.copies); }
  SYNOD_PRINTED(kind, members, policy, copies);
};

// A cluster that was founded elsewhere, and whose only member is now one machine.
struct AdoptedGroup {
  std::string kind = {};     // As in Host::define().
  std::string cluster = {};  // Its NodeOptions::cluster, on which its identity depends.
  ClusterId identity = {};   // The id that it got at its founding.
  std::uint32_t copies = 1;  // It grows to so many.
  SYNOD_PRINTED(kind, cluster, identity, copies);
};

// Where a group runs, as far as one machine knows.
struct GroupLocation {
  std::string kind;             // As in Host::define().
  std::vector<NodeId> members;  // Machines, by ascending id.
  NodeId leader;                // The member that should lead. Another one may lead for now.
  GroupId group = {};           // Whose location this is.
  SYNOD_PRINTED(kind, members, leader, group);
};

// Give all machines the same values.
struct PlacementOptions {
  // Whether groups that were created with `copies` move until the machines are even.
  bool spreads_copies = true;
  // Whether the member that should lead asks for the lead.
  bool spreads_leaders = true;
  // The hosts begin no move by themselves for a machine that takes part in so many.
  std::uint32_t moves_max = 16;
  // The groups that a machine loads or founds at once. Each counts for 3 s at most.
  std::uint32_t starts_max = 64;
  // A move is given up if its target is unheard for this long. That machine, like one that cannot
  // run a group, then gets no copy for as long again.
  Duration patience = std::chrono::seconds(30);
  // Groups created with `copies` replace a copy after this long, if most machines miss its machine,
  // if it does not vote although its group has a quorum, or if its link to another copy is dead.
  // Such a missed machine also loses its vote in group 0 until it returns, unless fewer than three
  // voters would stay, or group 0 has fixed quorums. Zero: all this waits for a command.
  Duration replace_after = std::chrono::minutes(10);
  // So many such copies move at once, in the whole cluster. Here and in `moves_max`, a move does
  // not count while its group lacks a quorum. Nor does the oldest after four times `patience`, the
  // second oldest after eight times, and so on.
  std::uint32_t replacements_max = 4;
  // While a larger share of the machines with copies is unheard, the time does not count towards
  // `replace_after`. Machines that have been missed for that long already are left out.
  std::uint32_t unheard_percent_max = 34;
  // When the machines are made even, each such amount in a group's snapshot counts as one more
  // copy.
  std::uint64_t copy_bytes = 64u << 20;
};

// What stays on a machine that is drained.
struct Remainder {
  std::uint64_t copies = 0;  // How many stay.
  std::string reason = {};   // Why the first of them cannot move, for a person.
  SYNOD_PRINTED(copies, reason);
};

using synod::operator<<;

}  // namespace synod::groups
