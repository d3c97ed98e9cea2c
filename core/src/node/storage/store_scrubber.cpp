#include "node/storage/store_scrubber.hpp"

#include "node/storage/scrub_pace.hpp"

namespace synod {

void StoreScrubber::run_timers(StoreLife& store) {
  if (shared_.now < step_at_ || phase_ == Phase::kStepping) return;
  const ScrubPace pace(shared_.options.replica);
  const auto done = [this, alive = std::weak_ptr<bool>(alive_)](std::uint64_t bytes) {
    if (!alive.expired() && shared_.active()) driver_.run_as_turn([&] { on_step_done(bytes); });
  };
  const bool has_begun = pace.is_on() && store.scrub(pace.step_bytes(), done);
  phase_ = has_begun ? Phase::kStepping : Phase::kPausing;
  step_at_ = shared_.now.after(shared_.options.replica.idle_interval);
}

void StoreScrubber::on_step_done(std::uint64_t bytes) {
  const ScrubPace pace(shared_.options.replica);
  phase_ = bytes == 0 ? Phase::kPausing : Phase::kBetweenSteps;
  step_at_ = shared_.now.after(bytes == 0 ? pace.pause() : pace.wait_after(bytes));
}

}  // namespace synod
