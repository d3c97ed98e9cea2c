#include "node/storage/store_scrubber.hpp"

namespace synod {

void StoreScrubber::run_timers() {
  if (store_ == nullptr || shared_.now < loop_.step_at()) return;
  const auto done = lifetime_.guard([this](std::uint64_t bytes) {
    if (shared_.active()) driver_.run_as_turn([&] { on_step_done(bytes); });
  });
  is_in_pass_ = loop_.is_on() && store_->life()->scrub(loop_.step_bytes(), done);
  loop_.set_step_at(is_in_pass_ ? Timestamp::max()
                                : shared_.now.after(shared_.options.replica.idle_interval));
}

void StoreScrubber::on_step_done(std::uint64_t bytes) {
  is_in_pass_ = bytes > 0;
  is_in_pass_ ? loop_.end_step(shared_.now, bytes) : loop_.pause_from(shared_.now);
}

}  // namespace synod
