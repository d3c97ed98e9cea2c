// What recoveries use of their process. The host gives them Asio and files, and a simulator its
// own.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/log.hpp>
#include <synod/storage.hpp>

#include "groups/backup/import_file.hpp"
#include "groups/journal/stored_records.hpp"
#include "groups/machine/machine.hpp"
#include "groups/recovery/copy_notes.hpp"

namespace synod::groups {

// The files of this machine's recoveries, by recovery_name(). The calls block, and may come from
// several threads.
class RecoveryFiles {
 public:
  virtual ~RecoveryFiles() = default;
  // Lists the whole files, and removes those that a crash has cut short.
  [[nodiscard]] virtual std::vector<std::string> find() = 0;
  // After a crash the file is whole, or absent.
  [[nodiscard]] virtual absl::Status write(const ImportFile& file) = 0;
  [[nodiscard]] virtual absl::StatusOr<ImportFile> read(const std::string& name) = 0;
  // If it fails, the next start finds the file.
  virtual void remove(const std::string& name) = 0;
  [[nodiscard]] virtual std::string path_of(const std::string& name) const = 0;
};

// All calls are on the thread of group 0.
class RecoveryEnvironment {
 public:
  // It may block, and may outlive the process's host, so it owns all that it uses.
  using Job = absl::AnyInvocable<absl::Status()>;

  virtual ~RecoveryEnvironment() = default;
  // It differs from the numbers of all other machines and processes.
  [[nodiscard]] virtual std::uint64_t random() = 0;
  // As round_by_clock().
  [[nodiscard]] virtual std::optional<RoundNum> leap_to() const = 0;
  virtual void log(GroupId group, LogLevel level, std::string text) = 0;
  // Runs `job` on another thread. `reply` is for any thread.
  virtual void run_aside(Job job, Reply<absl::Status> reply) = 0;

  // These are those of records_in() and GroupStorages.
  [[nodiscard]] virtual std::optional<StoredRecords> records_of(GroupId group) const = 0;
  [[nodiscard]] virtual bool has_violation(GroupId group) const = 0;
  virtual void erase_storage(GroupId group, Reply<absl::Status> reply) = 0;
  // For a StorageFiller.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<Storage>> make_storage(GroupId group) = 0;
};

// The references outlive their users, which run on the thread of group 0.
struct RecoveryParts {
  RecoveryEnvironment& process;
  Machine& machine;
  std::shared_ptr<RecoveryFiles> files;

  [[nodiscard]] MachineShared& shared() const { return machine.shared(); }
  // As back_at_machine().
  template <class Result, class Work>
  [[nodiscard]] Reply<Result> back(std::weak_ptr<void> owner, Work work) const {
    return back_at_machine<Result>(shared().environment, std::move(owner), std::move(work));
  }
  // Runs `task` after `delay`, if `owner` still lives.
  void after(Duration delay, std::weak_ptr<void> owner, Task task) const;
  // `to` may be this machine. The note may get lost, and never arrives inside the call.
  void send(NodeId to, const CopyNote& note) const;
  // Calls `done` afterwards, if `owner` still lives.
  void remove_file(std::string name, std::weak_ptr<void> owner, Task done) const;
};

}  // namespace synod::groups
