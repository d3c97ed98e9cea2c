// The lanes of a database, with a count of the jobs on them.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <utility>

#include <synod/detail/disk_machine.hpp>
#include <synod/detail/state_adapter.hpp>

namespace synod::disk {

using Lane = DatabaseLanes::Lane;

// The pause after so many failures in a row; none before the first.
[[nodiscard]] inline Duration pause_after(int failures) {
  if (failures == 0) return Duration::zero();
  return std::chrono::milliseconds(2 << std::min(failures, 8));
}

// The pauses before so many attempts add up to a quarter of a second.
inline constexpr int kFailuresWorthAWarning = 7;

// An exception would end the lane's thread, and with it the process.
template <class Call>
std::invoke_result_t<Call> without_exception(Call call) {
  std::invoke_result_t<Call> result;
  const std::string thrown = adapter::caught("the database", [&] { result = call(); });
  if (!thrown.empty()) result = absl::InternalError(thrown);
  return result;
}

// On the node's thread.
class Work {
 public:
  // `after_each` runs after each job's `done`.
  explicit Work(std::function<void()> after_each) : after_each_(std::move(after_each)) {}
  ~Work() { halt(); }
  Work(const Work&) = delete;
  Work& operator=(const Work&) = delete;

  void set_lanes(std::unique_ptr<DatabaseLanes> lanes) { lanes_ = std::move(lanes); }
  void run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
           absl::AnyInvocable<void()> done) {
    if (!is_halted_) lanes_->run(lane, delay, std::move(job), counted(std::move(done)));
  }
  // A job with nothing to do.
  void answer(absl::AnyInvocable<void()> done) {
    if (!is_halted_) lanes_->answer(counted(std::move(done)));
  }
  // Nothing follows `done`, so it may destroy this object.
  void run_last(absl::AnyInvocable<void()> job, absl::AnyInvocable<void()> done) {
    if (!is_halted_) lanes_->run(Lane::kWrite, Duration::zero(), std::move(job), std::move(done));
  }
  [[nodiscard]] bool is_idle() const { return jobs_ == 0; }
  void halt() {
    if (!std::exchange(is_halted_, true) && lanes_ != nullptr) lanes_->halt();
  }

 private:
  absl::AnyInvocable<void()> counted(absl::AnyInvocable<void()> done) {
    ++jobs_;
    return [this, done = std::move(done)]() mutable {
      --jobs_;
      std::exchange(done, nullptr)();
      after_each_();
    };
  }

  std::unique_ptr<DatabaseLanes> lanes_;
  std::function<void()> after_each_;
  std::uint64_t jobs_ = 0;
  bool is_halted_ = false;
};

}  // namespace synod::disk
