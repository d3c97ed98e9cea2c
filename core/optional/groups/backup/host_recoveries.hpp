// The recoveries of single groups that this machine carries out (ADR 71).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>

#include "groups/backup/recovery_command.hpp"

namespace synod::groups {

// They run side by side, so that one that waits holds up no other. The destructor drops the
// completions.
class HostRecoveries {
 public:
  // `storages` have started, and outlive this object.
  HostRecoveries(HostParts host, GroupStorages& storages)
      : host_(std::move(host)), storages_(storages) {}

  // Goes on with the files that an earlier process has left.
  void start();
  void recover(RecoveryWish wish, RecoveryCommand::Done done);
  // Answers the calls. None may follow.
  void stop();

 private:
  struct Work {
    std::shared_ptr<void> doer;  // A command, or a run that has none.
    RecoveryCommand::Done done = nullptr;
  };

  HostParts host_;
  GroupStorages& storages_;
  std::map<std::uint64_t, Work> works_;
  std::uint64_t last_work_ = 0;
};

}  // namespace synod::groups
