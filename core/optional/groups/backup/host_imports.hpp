// Turns the files that `synod journal import` has left into groups (ADR 71).
#pragma once

#include <deque>
#include <future>
#include <memory>
#include <string>

#include "groups/backup/host_parts.hpp"
#include "groups/backup/host_recoveries.hpp"
#include "groups/backup/import_file.hpp"
#include "groups/backup/storage_filler.hpp"
#include "groups/catalog/changes.hpp"
#include "host/posix/side_thread.hpp"

namespace synod::groups {

// One file at a time: it reserves the id in the catalog, fills the storage, records that, and
// removes the file. Invariants: it touches a storage only while the catalog lets no node of that
// group run, and removes a file only when the catalog says that its data is stored.
class HostImports final : public std::enable_shared_from_this<HostImports> {
 public:
  // `storages` have started, and outlive this object.
  HostImports(HostParts host, GroupStorages& storages);

  // It also resumes the recoveries, whose files lie in the same folder.
  void start();
  [[nodiscard]] HostRecoveries& recoveries() { return recoveries_; }

 private:
  [[nodiscard]] Reply<absl::Status> then(void (HostImports::*method)());
  [[nodiscard]] std::string path() const;
  // Begins to read it, unless that is under way.
  [[nodiscard]] bool has_read_file();
  [[nodiscard]] absl::Status take_file();
  void begin_attempt();
  void on_recorded(const absl::Status& status);
  void fill_storage();
  void record_as_stored();
  void record();
  void retry(const absl::Status& why);
  void end_file(const absl::Status& refusal);

  HostParts host_;
  GroupStorages& storages_;
  AsioRuntime runtime_;
  std::deque<GroupId> waiting_;    // The first one is under way.
  posix::SideThread file_thread_;  // Reads and removes the files.
  std::future<absl::StatusOr<ImportFile>> reading_;
  Adoption adoption_;
  std::shared_ptr<StorageFiller> filler_;  // Null until the file is read.
  bool has_warned_ = false;
  HostRecoveries recoveries_{host_, storages_};
};

}  // namespace synod::groups
