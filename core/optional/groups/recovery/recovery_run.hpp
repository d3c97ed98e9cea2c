// Takes one recovery from its file to the group's new history (catalog_recoveries.cpp).
#pragma once

#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "groups/backup/storage_filler.hpp"
#include "groups/catalog/group_record.hpp"
#include "groups/recovery/recovery_parts.hpp"

namespace synod::groups {

// It repeats what fails, so it ends only when the catalog has decided: with Ok, or with Aborted if
// the recovery does not count. It has then removed the file.
class RecoveryRun final : public std::enable_shared_from_this<RecoveryRun> {
 public:
  // `done` may release it.
  RecoveryRun(RecoveryParts parts, Reply<absl::Status> done)
      : parts_(std::move(parts)), done_(std::move(done)) {}

  // Call one of these, once. Requires: `file` is durable, and the operator still wants it.
  void begin(ImportFile file);
  // For a file that a start has found. If that cannot be read, it stays, and the run ends.
  void resume(const std::string& name);

 private:
  template <class Given>
  [[nodiscard]] Reply<std::decay_t<Given>> then(void (RecoveryRun::*method)(Given));
  [[nodiscard]] GroupId group() const { return recovery_.restoration.group; }
  void on_read(const absl::Status& status, ImportFile file);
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
  void end(const absl::Status& outcome);

  RecoveryParts parts_;
  Reply<absl::Status> done_;
  std::string name_;  // Of the file.
  Recovery recovery_;
  std::shared_ptr<StorageFiller> filler_;
  Timestamp recorded_at_;
  std::string warning_;  // The last one.
};

}  // namespace synod::groups
