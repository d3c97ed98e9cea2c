// Copies a saved snapshot from a storage into a directory of backups (ADR 39).
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <synod/backup.hpp>
#include <synod/file_system.hpp>
#include <synod/hash.hpp>
#include <synod/storage.hpp>

#include "journal/backup/completeness.hpp"
#include "journal/format.hpp"
#include "journal/steps.hpp"

namespace synod::journal_format {

struct BackupPlan {
  Owner owner;
  ClusterId identity;  // Of the cluster; `owner` has only its name.
  SavedSnapshot snapshot;
  std::uint32_t keep = 1;
  std::uint64_t part_bytes = 0;
  Completeness completeness = Completeness::kKnownStale;
  bool is_regular = false;  // The schedule has asked for it.
};

// Holds one part in memory. A file gets a backup's name only when it is whole and synced, and older
// backups go only after that. A stale backup neither replaces nor removes the last complete one.
class BackupWriter : public std::enable_shared_from_this<BackupWriter> {
 public:
  // Backup::path is the name in the directory.
  using Done = absl::AnyInvocable<void(absl::StatusOr<Backup>)>;

  // Both must live, and the storage must hold the snapshot, until start()'s `done` is called.
  BackupWriter(Storage& storage, FileSystem& files, const BackupPlan& plan)
      : storage_(storage), files_(files), plan_(plan) {}

  void start(Done done);
  // Ends the backup with `why` before its next part, if there is one.
  void cancel(absl::Status why) { cancelled_ = std::move(why); }

 private:
  void write_file();
  void copy_part(FileSystem::Done done);
  void write_part(const Payload& bytes, FileSystem::Done done);
  void write_header(FileSystem::Done done);
  void choose_name(FileSystem::Done done);
  void remove_unfinished(FileSystem::Done done);
  void remove_old(std::vector<std::string> names);
  void finish(const absl::Status& removal);

  Storage& storage_;
  FileSystem& files_;
  BackupPlan plan_;
  Done done_;
  std::string name_;
  Completeness best_ = plan_.completeness;  // For prune_backups().
  absl::Status cancelled_;
  std::uint64_t copied_ = 0;
  std::uint32_t checksum_ = 0;
  RunningFingerprint sealed_;  // Of the bytes before the seal.
  Bytes seal_;
  Bytes header_ = Bytes(kHeaderBytes);
};

}  // namespace synod::journal_format
