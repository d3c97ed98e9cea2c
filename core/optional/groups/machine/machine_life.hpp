// The order in which a machine's parts start and stop, in a host and in the simulator.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "groups/machine/environment.hpp"

namespace synod::groups {

// Group 0 starts first, then the storages, then the other groups. A stop never interrupts a start,
// and a failure of group 0 or of the storages stops everything. All calls and replies are on the
// thread of group 0.
class MachineLife {
 public:
  enum class Phase : std::uint8_t { kNew, kStarting, kRunning, kStopping, kStopped };
  using Stored = absl::StatusOr<std::vector<GroupId>>;
  // Any thread may call it, at any time.
  using Alarm = std::function<void(const absl::Status&)>;

  // Each call comes at most once. The stops also come for parts that have not started. The life
  // must last until they have replied.
  class Parts {
   public:
    virtual void start_machines(Reply<absl::Status> reply) = 0;
    virtual void start_storages(Alarm on_failure, Reply<Stored> reply) = 0;
    // `on_stopped` is for the node of group 0.
    virtual void start_groups(const std::vector<GroupId>& stored, Alarm on_stopped) = 0;
    virtual void stop_groups(Task done) = 0;
    virtual void stop_machines(Reply<absl::Status> reply) = 0;
    virtual void stop_storages(Task done) = 0;

   protected:
    ~Parts() = default;
  };

  MachineLife(Parts& parts, Environment& environment) : parts_(parts), environment_(environment) {}

  // These are as in Host.
  void start(Reply<absl::Status> reply);
  void shut_down(Reply<absl::Status> reply);
  void wait_stopped(Reply<absl::Status> reply);
  // No waiter will be answered.
  void drop();

  [[nodiscard]] Phase phase() const { return phase_; }

 private:
  [[nodiscard]] Alarm alarm();
  void end_start(const Stored& stored, Reply<absl::Status> reply);
  void fail(const absl::Status& failure);
  void stop();
  // `status` is that of the shutdown of group 0.
  void end_stop(const absl::Status& status);

  Parts& parts_;
  Environment& environment_;
  Phase phase_ = Phase::kNew;
  absl::Status failure_;
  std::vector<Reply<absl::Status>> shut_down_waiters_;
  std::vector<Reply<absl::Status>> stop_waiters_;
};

}  // namespace synod::groups
