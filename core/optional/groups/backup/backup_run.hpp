// One backup of a machine: the catalog, and then the groups that it gives to this machine.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "groups/backup/archive_file.hpp"
#include "groups/backup/host_parts.hpp"

namespace synod::groups {

struct BackupWish {
  std::string directory;
  BackupOptions options;
  Consistency consistency = Consistency::kLinearizable;
  bool is_regular = false;  // The schedule has asked for it.

  [[nodiscard]] bool is_stale() const { return consistency == Consistency::kStale; }
};

// It saves a few groups at once. A small snapshot passes through memory. A large one is streamed:
// the node backs it up, and the file takes that over. Destroy the object to end the backup.
class BackupRun final : public std::enable_shared_from_this<BackupRun> {
 public:
  using Done = Reply<absl::StatusOr<Backup>>;

  // `file` is new, and outlives this object.
  BackupRun(HostParts host, ArchiveFile& file, BackupWish wish);

  // `done` may release the object.
  void start(Done done);
  // The group's node hangs, so its answers may never come.
  void give_up(GroupId group, const absl::Status& why);

 private:
  struct Job {
    GroupId group;
    NodeCorePtr node = nullptr;
  };

  template <class Result, class... Given>
  [[nodiscard]] Reply<Result> then(void (BackupRun::*method)(const Result&, const Given&...),
                                   Given... given);
  // Ends the backup after an error, and otherwise calls `method`.
  [[nodiscard]] Reply<absl::Status> if_ok(void (BackupRun::*method)());

  void read_catalog();
  void copy_catalog(const absl::Status& read);
  void on_catalog(const absl::StatusOr<SnapshotPtr>& snapshot);

  void begin_jobs();
  void on_opened(const absl::StatusOr<AnyNode>& node, const GroupId& group);
  void on_read(const absl::Status& status, const Job& job);
  void on_salvaged(const absl::StatusOr<SavedSnapshot>& saved, const Job& job);
  void on_saved(const absl::StatusOr<SavedSnapshot>& saved, const Job& job);
  void on_copied(const absl::StatusOr<SnapshotPtr>& snapshot, const GroupId& group);
  void end_job(GroupId group);
  void copy_large();
  void on_backed_up(const absl::StatusOr<Backup>& backup, const Job& job);
  void note_failure(GroupId group, const absl::Status& why);
  void finish();

  HostParts host_;
  BackupWish wish_;
  ArchiveFile& file_;
  Done done_;
  ClusterId identity_;
  RoundNum round_;
  std::vector<GroupId> left_;
  std::set<GroupId> open_;  // Their jobs wait for an answer. Any other answer comes too late.
  std::deque<Job> large_;
  GroupId streamed_;  // Its node backs it up now; 0: none does.
  bool reads_ = true;
  std::set<GroupId> flaws_;
  std::set<GroupId> missing_;  // Those of them that are not even saved as they are here.
  std::string flawed_;         // The first of these groups, for a person.
};

}  // namespace synod::groups
