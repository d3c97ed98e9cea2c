// Reads what is left of one cluster.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include "journal/image.hpp"
#include "journal/reading/salvaging.hpp"
#include "protocol/members/salvage.hpp"
#include "tools/journal/backup_file.hpp"
#include "tools/journal/kinship.hpp"
#include "tools/journal/roll_call.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// The same status, whose text begins with the path.
[[nodiscard]] absl::Status about(const std::string& directory, const absl::Status& status);
// After a crash the file is whole, or absent. It fails while a process uses the directory.
[[nodiscard]] absl::Status write_whole_file(const std::string& directory, const std::string& name,
                                            std::span<const std::byte> bytes);
// FailedPrecondition if a process uses the directory.
[[nodiscard]] absl::StatusOr<journal_format::Image> read_stopped(const std::string& directory);
using journal_format::sound_records;

// Reads the journals and backups one at a time, and says what each holds.
class Survivors {
 public:
  explicit Survivors(Output& output, BackupUse backups = BackupUse::kLoad)
      : output_(output), backups_(backups) {}

  // A directory, or the file of a backup. An error names it.
  [[nodiscard]] absl::Status add(const std::string& source);
  [[nodiscard]] absl::Status add_snapshot(const journal_format::Owner& owner,
                                          const SnapshotPtr& snapshot);
  // Owner() until something is added.
  [[nodiscard]] const journal_format::Owner& first() const { return first_; }
  [[nodiscard]] RoundNum marked() const { return marked_; }
  [[nodiscard]] const RollCall& roll_call() const { return roll_call_; }
  // As Salvage::finish(). Requires: something was added. Each call draws another identity.
  [[nodiscard]] protocol::Salvage::Result finish(NodeId survivor,
                                                 std::optional<RoundNum> leap_to = {}) const;
  // With BackupUse::kHead, this is what the snapshot of finish() lacks, if that is from a backup.
  [[nodiscard]] StreamedState state() const;

 private:
  // A journal that cannot be used by itself. It waits for a source that shows its cluster.
  struct Orphan {
    std::string directory;
    std::string label;
    journal_format::Image image;  // Its files are in place.
    std::vector<Record> records;  // The sound ones.
    std::string refusal;
  };

  absl::Status add_directory(const std::string& directory);
  absl::Status add_backup(const std::string& path);
  absl::Status add_owner(const journal_format::Owner& owner);
  absl::Status add_journal(const std::string& directory, const journal_format::Image& image,
                           const journal_format::Image::Places& places, journal_format::Scan scan,
                           const std::string& label);
  absl::Status add_orphans();
  absl::Status merge(const journal_format::Image& image,
                     const journal_format::Image::Places& places, journal_format::Scan scan,
                     const std::string& label);

  Output& output_;
  BackupUse backups_;
  std::optional<BackupFile> newest_backup_;
  journal_format::Owner first_;
  RoundNum marked_;  // The highest commit mark of a damaged journal, or round of a stub.
  std::optional<protocol::Salvage> salvage_;
  RollCall roll_call_;
  Kinship kinship_;
  std::vector<Orphan> orphans_;
};

}  // namespace synod::tools
