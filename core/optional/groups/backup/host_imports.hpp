// Turns the files that `synod journal import` has left into groups (ADR 71).
#pragma once

#include <deque>
#include <future>
#include <memory>
#include <string>

#include "groups/backup/host_parts.hpp"
#include "groups/backup/import_run.hpp"
#include "groups/recovery/host_recoveries.hpp"
#include "host/posix/side_thread.hpp"

namespace synod::groups {

// One file at a time: it reads the file, gives it to an ImportRun, and removes it.
class HostImports final : private ImportRun::Owner {
 public:
  // `storages` have started, and outlive this object.
  HostImports(HostParts host, GroupStorages& storages);

  // It also resumes the recoveries, whose files lie in the same folder.
  void start();
  [[nodiscard]] HostRecoveries& recoveries() { return recoveries_; }

 private:
  [[nodiscard]] std::string path() const;
  // Begins to read it, unless that is under way.
  [[nodiscard]] bool has_read_file();
  [[nodiscard]] absl::Status take_file();
  void begin_attempt();

  void erase_storage(Reply<absl::Status> reply) override;
  [[nodiscard]] absl::StatusOr<std::unique_ptr<Storage>> make_storage() override;
  void on_attempt_failed(const absl::Status& why) override;
  void on_import_ended(const absl::Status& refusal) override;

  HostParts host_;
  GroupStorages& storages_;
  AsioRuntime runtime_;
  AsioRuntime storage_runtime_{host_.strand};
  std::deque<GroupId> waiting_;    // The first one is under way.
  posix::SideThread file_thread_;  // Reads and removes the files.
  std::future<absl::StatusOr<ImportFile>> reading_;
  std::shared_ptr<ImportRun> run_;  // Null until the file is read.
  bool has_warned_ = false;
  HostRecoveries recoveries_{host_, storages_};
};

}  // namespace synod::groups
