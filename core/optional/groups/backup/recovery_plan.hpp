// Decides whether a group may be recovered on this machine, what it then holds, and what it loses.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/groups/detail/host_core.hpp>

#include "groups/backup/backup_shelf.hpp"
#include "groups/backup/import_file.hpp"
#include "groups/catalog/machines.hpp"
#include "groups/journal/stored_records.hpp"

namespace synod::groups {

// What this machine's node of the group shows.
struct OwnCopy {
  RoundNum applied;
  std::shared_ptr<const Cluster> cluster =
      nullptr;  // The members that take part, if it knows them.
  bool is_passive = true;
};

// All that a plan depends on, so that another thread can make it.
struct RecoveryCase {
  GroupId group;
  GroupRecord record;
  NodeId self;
  Machines machines;
  OwnCopy own = {};
  // These two are set only if the own copy is used. Either may be missing.
  std::optional<StoredRecords> records = {};
  SnapshotPtr snapshot = nullptr;
};

struct RecoveryPlan {
  ImportFile file;
  RecoveryReport report;
  bool has_other_history = false;
};

// A machine has just fallen silent, and those that claim to hear it may not have noticed yet.
[[nodiscard]] bool is_silence_disputed(const Machines& machines);
// Why the group may still go on by itself, for a person; empty if it cannot. A copy counts unless
// nobody hears its machine, or that says that it does not vote.
[[nodiscard]] std::string sign_of_life(const RecoveryCase& given);
// It reads the backups, so it blocks the caller.
[[nodiscard]] absl::StatusOr<RecoveryPlan> plan_recovery(RecoveryCase given,
                                                         const RecoveryWish& wish,
                                                         const BackupShelf& shelf);

}  // namespace synod::groups
