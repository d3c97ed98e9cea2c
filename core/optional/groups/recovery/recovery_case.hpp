// What a recovery knows of one group, and which of its copies count.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <synod/record.hpp>
#include <synod/snapshot.hpp>

#include "groups/catalog/machines.hpp"
#include "groups/recovery/copy_notes.hpp"

namespace synod::groups {

// What this machine's node of the group shows.
struct OwnCopy {
  RoundNum applied;
  // The members that take part, if it knows them.
  std::shared_ptr<const Cluster> cluster = nullptr;
  bool is_passive = true;
};

// What one machine has answered about its copy.
struct FetchedCopy {
  NodeId machine;
  CopyHead head;
  std::vector<Record> records = {};
};

enum class CopyUse : std::uint8_t {
  kUsed,
  kEmpty,         // It has not even learned of the group's founding.
  kViolated,      // It has contradicted another copy.
  kOtherHistory,  // A recovery has ended its history.
  // Another copy has had a violation. So there may be two histories with one identity, and the
  // operator has chosen that of this machine.
  kSuspect,
};

// All that a plan depends on, so that another thread can make it.
struct RecoveryCase {
  GroupId group;
  GroupRecord record;
  NodeId self;
  Machines machines;
  OwnCopy own = {};
  std::vector<FetchedCopy> copies = {};      // By machine. A restore has none.
  SnapshotPtr snapshot = nullptr;            // Of one of the used copies.
  Incarnation incarnation = Incarnation(1);  // Of the new memory. It must be random.
  std::optional<RoundNum> leap_to = {};      // As in Salvage::finish().

  // The id of the group's name.
  [[nodiscard]] ClusterId name() const;
  // The machines that should have a copy of the present history, in ascending order.
  [[nodiscard]] std::vector<NodeId> holders() const;
  // Whether only other machines hear it.
  [[nodiscard]] bool runs_unheard(NodeId machine) const;
  // Null if that machine has not answered.
  [[nodiscard]] const FetchedCopy* copy_on(NodeId machine) const;
  [[nodiscard]] CopyUse use_of(const FetchedCopy& copy) const;
  // The machines of the used copies.
  [[nodiscard]] std::vector<NodeId> used() const;
  // The holders that have not answered.
  [[nodiscard]] std::vector<NodeId> unreached() const;
};

// A machine has just fallen silent, and those that claim to hear it may not have noticed yet.
[[nodiscard]] bool is_silence_disputed(const Machines& machines);
// Why the group may still go on by itself, for a person; empty if it cannot. A copy counts unless
// nobody hears its machine, or that says that it does not vote.
[[nodiscard]] std::string sign_of_life(const RecoveryCase& given);

}  // namespace synod::groups
