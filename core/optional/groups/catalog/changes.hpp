// The entries of group 0. A repeat of a change does no harm.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/groups/group_plan.hpp>

#include "groups/catalog/domains.hpp"

namespace synod::groups {

// Limits and machines are the proposer's: machines may differ in them, but must agree on outcomes.
struct Creation {
  std::vector<GroupId> groups;
  GroupPlan plan;
  std::uint64_t groups_max = 0;
  // For a plan with `copies`. The catalog takes an unheard machine only if it must.
  std::vector<NodeId> heard = {};
  std::vector<NodeId> unheard = {};

  static auto fields(auto& m) {
    return std::tie(m.groups, m.plan, m.groups_max, m.heard, m.unheard);
  }
};

// A member's node knows its identity. The first one counts.
struct Foundation {
  GroupId group;
  ClusterId identity;
  NodeId machine = {};
  bool can_move = false;

  static auto fields(auto& m) { return std::tie(m.group, m.identity, m.machine, m.can_move); }
};

struct Removal {
  GroupId group;

  static auto fields(auto& m) { return std::tie(m.group); }
};

// As AdoptedGroup.
struct Adoption {
  GroupId group;
  NodeId machine;
  GroupPlan plan;
  std::string cluster;
  ClusterId identity;
  std::uint64_t groups_max = 0;
  // These are for an import (ADR 71). Each attempt has a random number, and two entries: before and
  // after it has filled the machine's storage.
  std::vector<Member> members = {};  // Empty: only the machine.
  std::uint64_t attempt = 0;
  bool is_stored = true;

  static auto fields(auto& m) {
    return std::tie(m.group, m.machine, m.plan, m.cluster, m.identity, m.groups_max, m.members,
                    m.attempt, m.is_stored);
  }
};

// The group was recovered offline (ADR 32): `survivor` has its only copy, with a new identity. With
// the identity 0 it has none, and is founded anew.
struct Restoration {
  GroupId group;
  NodeId survivor;
  ClusterId identity;
  // For a group that cannot move: the members of its new genesis map. Empty: it has the old ones.
  std::vector<Member> members = {};

  static auto fields(auto& m) { return std::tie(m.group, m.survivor, m.identity, m.members); }
};

struct Departure {
  GroupId group;
  NodeId from;  // 0: the group grows.
  NodeId to;
  std::uint64_t groups_max = 0;

  static auto fields(auto& m) { return std::tie(m.group, m.from, m.to, m.groups_max); }
};

struct Abandonment {
  GroupId group;
  std::uint32_t move = 0;

  static auto fields(auto& m) { return std::tie(m.group, m.move); }
};

// A member durably holds the group's log up to the seal of this move.
struct Arrival {
  GroupId group;
  std::uint32_t move = 0;
  NodeId machine = {};
  bool has_moved = false;

  static auto fields(auto& m) { return std::tie(m.group, m.move, m.machine, m.has_moved); }
};

// This member should lead.
struct Appointment {
  GroupId group;
  NodeId machine;

  static auto fields(auto& m) { return std::tie(m.group, m.machine); }
};

enum class DrainStage : std::uint8_t {
  kNone,
  kBegun,
  kLeadsNothing,  // The machine says that it has given up all leads that another could take.
};
constexpr DrainStage last_of(DrainStage /*stage*/) { return DrainStage::kLeadsNothing; }

struct Drain {
  NodeId machine;
  DrainStage stage = DrainStage::kNone;

  static auto fields(auto& m) { return std::tie(m.machine, m.stage); }
};

// A machine says where it stands.
struct Siting {
  NodeId machine;
  Domain domain;

  static auto fields(auto& m) { return std::tie(m.machine, m.domain); }
};

struct Suspension {
  GroupId group;
  bool is_suspended = false;

  static auto fields(auto& m) { return std::tie(m.group, m.is_suspended); }
};

struct Resizing {
  std::vector<GroupId> groups;
  std::uint32_t copies = 0;

  static auto fields(auto& m) { return std::tie(m.groups, m.copies); }
};

// Begins a move without a target, for a group that has too many copies.
struct Reduction {
  GroupId group;
  NodeId from;

  static auto fields(auto& m) { return std::tie(m.group, m.from); }
};

// Gives a group without an identity other founders. catalog_foundings.cpp has the rules.
struct Refounding {
  GroupId group;
  std::uint32_t attempt = 0;  // The one that begins.
  std::vector<Member> founders = {};
  std::string cluster = {};  // Each attempt has a name of its own.

  static auto fields(auto& m) { return std::tie(m.group, m.attempt, m.founders, m.cluster); }
};

// The machine has erased what it had of the attempts before this one.
struct Clearance {
  GroupId group;
  std::uint32_t attempt = 0;
  NodeId machine = {};

  static auto fields(auto& m) { return std::tie(m.group, m.attempt, m.machine); }
};

// A Foundation belongs to attempt 0.
struct LaterFoundation {
  Foundation foundation;
  std::uint32_t attempt = 0;

  static auto fields(auto& m) { return std::tie(m.foundation, m.attempt); }
};

enum class RecoveryStep : std::uint8_t {
  kBegin,   // The old history ends. Only the command itself appends this.
  kResume,  // Another attempt fills the storage. A recovery that has not begun never will.
  kFinish,  // This attempt has filled it.
};
constexpr RecoveryStep last_of(RecoveryStep /*step*/) { return RecoveryStep::kFinish; }

// Gives one group a new history while the others serve. catalog_recoveries.cpp has the rules.
struct Recovery {
  Restoration restoration;
  std::uint32_t number = 0;           // It counts the group's recoveries.
  std::vector<NodeId> machines = {};  // Any of them may have an old copy.
  RecoveryStep step = RecoveryStep::kBegin;
  std::uint64_t attempt = 0;  // Random; not 0.

  static auto fields(auto& m) {
    return std::tie(m.restoration, m.number, m.machines, m.step, m.attempt);
  }
};

// The cluster was recovered offline without this group, which waits for a Recovery.
struct Deferral {
  GroupId group;

  static auto fields(auto& m) { return std::tie(m.group); }
};

// Begins a move without a target, so that a machine erases its failed copy. The group then lacks a
// copy, and grows again.
struct Eviction {
  GroupId group;
  NodeId from;
  std::uint32_t last_move = 0;  // It has no effect if the group has begun another move since.

  static auto fields(auto& m) { return std::tie(m.group, m.from, m.last_move); }
};

// FieldReader's limit. No machine could apply an entry with a longer name.
inline constexpr std::size_t kClusterBytesMax = 256;

// New kinds go at the end. The first must be the shortest: FieldReader bounds a list by it.
using CatalogChange =
    std::variant<Removal, Creation, Foundation, Adoption, Restoration, Departure, Abandonment,
                 Arrival, Appointment, Drain, Siting, Suspension, Resizing, Reduction, Refounding,
                 Clearance, LaterFoundation, Recovery, Deferral, Eviction>;
using CatalogChanges = std::vector<CatalogChange>;

// Each change takes effect by itself. The entry's outcome is the first refusal.
[[nodiscard]] Payload entry_of(const CatalogChanges& changes);

}  // namespace synod::groups
