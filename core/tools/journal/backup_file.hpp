// Reads and checks a backup, for the commands of synod-journal.
#pragma once

#include <cstdint>
#include <string>

#include <absl/status/statusor.h>

#include <synod/snapshot.hpp>

#include "journal/backup/completeness.hpp"
#include "journal/format.hpp"
#include "tools/journal/new_journal.hpp"
#include "tools/shared/output.hpp"

struct BackupFile {
  synod::journal_format::Owner owner;
  synod::ClusterId identity;
  synod::RoundNum round;
  synod::SnapshotPtr snapshot;  // Null after BackupUse::kCheck.
  synod::journal_format::Completeness completeness = synod::journal_format::Completeness::kUnknown;
  StreamedState state = {};  // Reads the file again, and fails unless it is unchanged.
};

enum class BackupUse : std::uint8_t {
  kCheck,  // Needs memory only for the head.
  kHead,   // The snapshot ends after its head.
  kLoad,
};

// DataLoss if the file is damaged or cut off. It needs no permission to write.
[[nodiscard]] absl::StatusOr<BackupFile> read_backup(const std::string& path, BackupUse use);
// One line for a person.
[[nodiscard]] std::string describe(const BackupFile& backup);
// Says whether the backup is complete, below the line that names it. The answer's list `backups`
// gets the same.
void report_completeness(const std::string& path, synod::journal_format::Completeness completeness,
                         synod::tools::Output& output);
