// File: simulated_runtime.hpp
//
// The Runtime of one life of a simulated node.
#pragma once

#include <optional>

#include <synod/runtime.hpp>
#include <synod/simulation/scheduler.hpp>

namespace synod::simulation {

// How a node's monotonic clock runs: it shows `offset` at the beginning and gains `drift_ppm`
// microseconds in each second of true time.
struct ClockDrift {
  Duration offset = Duration::zero();
  std::int64_t drift_ppm = 0;
  SYNOD_PRINTED(offset, drift_ppm);
};

class SimulatedRuntime final : public Runtime {
 public:
  // Both outlive the runtime. Work that is queued when the lane's life ends never runs.
  SimulatedRuntime(Scheduler& scheduler, Lane& lane, ClockDrift drift);

  Timestamp now() override { return stopped_at_.value_or(local(scheduler_.now())); }
  void post(absl::AnyInvocable<void()> work) override;
  void wake_at(Timestamp deadline) override;
  void on_wake(absl::AnyInvocable<void()> waker) override { waker_ = std::move(waker); }

  // As in a suspended machine. start_clock() lets it go on from where it stood, if it was stopped.
  void stop_clock() { stopped_at_ = now(); }
  void start_clock();

  [[nodiscard]] Timestamp local(Timestamp true_time) const;
  [[nodiscard]] const ClockDrift& drift() const { return drift_; }
  // The first true moment at which the node's clock shows at least `local_time`.
  [[nodiscard]] Timestamp true_time(Timestamp local_time) const;

 private:
  void arm();
  void go_off();

  Scheduler& scheduler_;
  Lane& lane_;
  ClockDrift drift_;
  std::optional<Timestamp> stopped_at_;
  absl::AnyInvocable<void()> waker_;
  Timestamp deadline_ = Timestamp::max();
  Timestamp armed_for_ = Timestamp::max();  // Never after `deadline_`.
  std::uint64_t arming_ = 0;
};

using synod::operator<<;

}  // namespace synod::simulation
