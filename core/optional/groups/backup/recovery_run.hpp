// Takes one recovery from its file to the group's new history (catalog_recoveries.cpp).
#pragma once

#include <memory>
#include <string>
#include <type_traits>
#include <vector>

#include "groups/backup/import_file.hpp"
#include "groups/backup/side_work.hpp"
#include "groups/backup/storage_filler.hpp"
#include "groups/catalog/group_record.hpp"

namespace synod::groups {

// It repeats what fails, so it ends only when the catalog has decided: with Ok, or with Aborted if
// the recovery does not count. It has then removed the file.
class RecoveryRun final : public std::enable_shared_from_this<RecoveryRun> {
 public:
  // `storages` have started, and outlive this object. `done` may release it.
  RecoveryRun(HostParts host, GroupStorages& storages, Reply<absl::Status> done);

  // Call one of these, once. Requires: `file` is durable, and the operator still wants it.
  void begin(ImportFile file);
  // For a file that a start has found. If that cannot be read, it stays, and the run ends.
  void resume(const std::string& name);

 private:
  template <class Given>
  [[nodiscard]] Reply<std::decay_t<Given>> then(void (RecoveryRun::*method)(Given));
  [[nodiscard]] GroupId group() const { return recovery_.restoration.group; }
  void on_read(absl::StatusOr<ImportFile> file);
  void take(ImportFile file);
  void record(RecoveryStep step);
  void on_recorded(const absl::Status& status);
  // Null unless the present attempt may go on. The run has then ended, or will try again.
  [[nodiscard]] const GroupRecord* check_attempt();
  [[nodiscard]] std::vector<NodeId> awaited(const GroupRecord& record) const;
  void await_clearances();
  void on_erased(const absl::Status& status);
  void on_filled(const absl::Status& status);
  void retry(const absl::Status& why);
  void warn(const std::string& why);
  void after(Duration delay, Task task);
  void end(const absl::Status& outcome);

  HostParts host_;
  GroupStorages& storages_;
  Reply<absl::Status> done_;
  AsioRuntime runtime_;
  AsioRuntime storage_runtime_{host_.strand};
  Task on_wake_;
  std::string path_;
  Recovery recovery_;
  std::shared_ptr<StorageFiller> filler_;
  Timestamp recorded_at_;
  std::string warning_;  // The last one.
  SideWork side_;
};

}  // namespace synod::groups
