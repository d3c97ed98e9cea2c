#include "groups/machine/machine_life.hpp"

#include <string>
#include <utility>

namespace synod::groups {

void MachineLife::start(Reply<absl::Status> reply) {
  if (phase_ != Phase::kNew) return reply(absl::FailedPreconditionError("a host is started once"));
  phase_ = Phase::kStarting;
  parts_.start_machines([this, reply = std::move(reply)](const absl::Status& status) mutable {
    if (!status.ok()) return end_start(status, std::move(reply));
    parts_.start_storages(alarm(), [this, reply = std::move(reply)](const Stored& stored) mutable {
      end_start(stored, std::move(reply));
    });
  });
}

// A machine that cannot run groups must not count as one that is heard.
void MachineLife::end_start(const Stored& stored, Reply<absl::Status> reply) {
  phase_ = Phase::kRunning;
  failure_.Update(stored.status());
  if (failure_.ok() && shut_down_waiters_.empty()) {
    parts_.start_groups(*stored, alarm());
  } else {
    stop();
  }
  reply(failure_);
}

MachineLife::Alarm MachineLife::alarm() {
  return [this, post = environment_.way_back()](const absl::Status& why) {
    post([this, why] { fail(why); });
  };
}

// Ok means that the node of group 0 was shut down, perhaps through its admin port.
void MachineLife::fail(const absl::Status& failure) {
  if (phase_ == Phase::kStopped) return;
  failure_.Update(failure);  // A shutdown may only be the consequence, and have overtaken it.
  if (phase_ == Phase::kStopping) return;
  if (!failure.ok()) {
    environment_.report(GroupId(0), {failure.code(), "the host stops all groups: " +
                                                         std::string(failure.message())});
  }
  if (phase_ == Phase::kRunning) stop();
}

void MachineLife::shut_down(Reply<absl::Status> reply) {
  if (phase_ == Phase::kStopped) return reply(absl::OkStatus());
  shut_down_waiters_.push_back(std::move(reply));
  if (phase_ == Phase::kNew || phase_ == Phase::kRunning) stop();
}

void MachineLife::wait_stopped(Reply<absl::Status> reply) {
  if (phase_ == Phase::kStopped) return reply(failure_);
  stop_waiters_.push_back(std::move(reply));
}

// Group 0 stops after the others, because it carries their last messages.
void MachineLife::stop() {
  phase_ = Phase::kStopping;
  const auto stop_storages = [this](const absl::Status& status) {
    parts_.stop_storages([this, status] { end_stop(status); });
  };
  parts_.stop_groups([this, stop_storages] { parts_.stop_machines(stop_storages); });
}

void MachineLife::end_stop(const absl::Status& status) {
  phase_ = Phase::kStopped;
  for (auto& waiter : std::exchange(shut_down_waiters_, {})) waiter(status);
  for (auto& waiter : std::exchange(stop_waiters_, {})) waiter(failure_);
}

void MachineLife::drop() {
  shut_down_waiters_.clear();
  stop_waiters_.clear();
}

}  // namespace synod::groups
