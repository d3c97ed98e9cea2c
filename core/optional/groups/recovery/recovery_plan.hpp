// Decides what a group holds after its recovery on this machine, and what it loses.
#pragma once

#include <synod/groups/detail/host_core.hpp>

#include "groups/backup/backup_shelf.hpp"
#include "groups/backup/import_file.hpp"
#include "groups/recovery/recovery_case.hpp"

namespace synod::groups {

// The last sentence of each refusal that another machine's copy causes.
inline constexpr const char* kToUseOwnCopyOnly =
    "To go on with this machine's copy alone, and lose what only the others hold, add "
    "`own-copy-only`";

struct RecoveryPlan {
  ImportFile file;
  RecoveryReport report;
  bool has_other_history = false;
  std::vector<std::string> passed_over = {};  // As in BackupShelf::Found.
};

// It merges the used copies with Salvage, as `synod recover` does. It reads the backups, so it
// blocks the caller.
[[nodiscard]] absl::StatusOr<RecoveryPlan> plan_recovery(RecoveryCase given,
                                                         const RecoveryWish& wish,
                                                         const BackupShelf& shelf);

}  // namespace synod::groups
