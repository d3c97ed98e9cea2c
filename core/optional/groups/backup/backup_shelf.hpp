// The snapshots of groups in the backups that an operator has named.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include "groups/backup/archive.hpp"

namespace synod::groups {

// A backup is that of a machine, or one that was made with --group. The calls that read block the
// caller, and their errors name the file.
class BackupShelf {
 public:
  struct Found {
    std::string path;
    SnapshotPtr snapshot;
    std::string kind;                           // Empty if the backup does not say it.
    std::vector<std::string> passed_over = {};  // Why other backups of the group were not used.
  };
  // What a call does with a backup that it cannot use.
  enum class OnBadBackup : std::uint8_t { kFail, kPassOver };

  // Checks the backups of machines. `hosts` is the name of group 0.
  [[nodiscard]] static absl::StatusOr<BackupShelf> read(const std::vector<std::string>& paths,
                                                        const std::string& hosts,
                                                        OnBadBackup on_bad = OnBadBackup::kFail);

  // `name` is the id of the group's name.
  [[nodiscard]] bool holds(GroupId group, ClusterId name) const;
  // The one with the highest round. NotFound if there is none. FailedPrecondition if the snapshots
  // are of several histories, or of another one than `identity`, unless that is 0.
  [[nodiscard]] absl::StatusOr<Found> newest(GroupId group, ClusterId name,
                                             ClusterId identity) const;
  // A sentence for each stale backup, each with a space before it.
  [[nodiscard]] const std::string& warnings() const { return warnings_; }
  // Why read() has passed over some backups.
  [[nodiscard]] const std::vector<std::string>& passed_over() const { return passed_over_; }

 private:
  struct Place {
    std::string path;
    std::optional<ArchiveBlock> block;  // Empty: the whole file.
    std::string kind = {};
  };

  [[nodiscard]] absl::Status add(const std::string& path, const std::string& hosts);
  [[nodiscard]] absl::Status add_archive(const std::string& path, const std::string& hosts);
  [[nodiscard]] absl::Status add_single(const std::string& path);
  void warn_if_stale(const std::string& path, journal_format::Completeness completeness);
  [[nodiscard]] std::vector<Place> places_of(GroupId group, ClusterId name) const;
  // If `identity` is 0, it becomes that of the snapshot.
  [[nodiscard]] static absl::StatusOr<SnapshotPtr> snapshot_at(const Place& place, GroupId group,
                                                               ClusterId name, ClusterId& identity);

  OnBadBackup on_bad_ = OnBadBackup::kFail;
  std::vector<std::string> passed_over_;
  std::multimap<GroupId, Place> by_group_;
  std::multimap<ClusterId, Place> by_name_;
  std::string warnings_;
};

}  // namespace synod::groups
