// Writes one backup of groups into a directory of backups.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <synod/backup.hpp>
#include <synod/posix_file_system.hpp>

#include "groups/backup/archive.hpp"

namespace synod::groups {

// The file gets a backup's name only when it is whole and synced, and older backups go only after
// that. One operation at a time. Unless close() has ended, the destructor waits for the disk, and
// drops `done`.
class ArchiveFile {
 public:
  using Done = FileSystem::Done;

  ArchiveFile(std::string directory, Runtime& runtime);
  ~ArchiveFile();
  ArchiveFile(const ArchiveFile&) = delete;
  ArchiveFile& operator=(const ArchiveFile&) = delete;

  void open(Done done);
  // The first block. finish() removes only backups that have the same label, and among them
  // none that is more complete than all newer ones.
  void add_label(const BackupLabel& label, journal_format::Completeness completeness);
  [[nodiscard]] ArchiveEncoder& encoder() { return encoder_; }
  // Writes what the encoder has.
  void flush(Done done);
  // Where a node may put a backup of its own, for take_over().
  [[nodiscard]] std::string scratch_folder() const { return directory_ + "/scratch"; }
  // Adds the snapshot in that backup, part by part, and removes the backup.
  void take_over(GroupId group, const Backup& backup, Done done);
  // A partial backup has a set of `missing` groups, which may be empty. It pushes out only partial
  // ones that miss the same groups, because any other may be the last to hold some group. A
  // complete backup leaves `keep` - 1 partial ones, which may hold a group that is gone since.
  // Regular backups have names of their own, so that the schedule removes no others.
  void finish(ClusterId cluster, bool is_regular, const std::optional<std::set<GroupId>>& missing,
              std::uint32_t keep, Done done);
  // The last call, also during an operation. It lets that end, and removes an unfinished file.
  void close(Done done);

  // Valid after finish().
  [[nodiscard]] std::string path() const { return directory_ + "/" + name_; }
  [[nodiscard]] std::uint64_t size() const { return written_; }

 private:
  [[nodiscard]] Done as_operation(Done done);
  void discard();
  void write(bool syncs, Done done);
  void copy_part(const std::string& name, std::uint64_t offset, std::uint64_t size, Done done);
  void clear_scratch(Done done);
  void give_name(Done done);
  void rename(std::vector<std::string> names, const std::string& prefix, std::uint32_t keep,
              Done done);
  void prune_partial_backups(std::string prefix, std::uint32_t keep, Done done);
  // Removes all but the last `keep` of this machine's backups among `names`.
  void prune(std::vector<std::string> names, std::uint32_t keep, Done done);

  std::string directory_;
  Runtime& runtime_;
  ArchiveEncoder encoder_;
  BackupLabel label_;
  // The best of the new backup and of those that prune() has spared so far.
  journal_format::Completeness best_ = journal_format::Completeness::kKnownStale;
  std::uint64_t written_ = 0;
  std::uint64_t synced_ = 0;
  std::uint32_t copied_checksum_ = 0;
  std::uint32_t expected_checksum_ = 0;
  bool is_unfinished_ = false;
  bool is_busy_ = false;
  Done closed_;  // From close() on.
  std::string name_;
  std::unique_ptr<PosixFileSystem> scratch_;
  PosixFileSystem files_;
};

}  // namespace synod::groups
