#include "protocol/shared/slowdown.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace synod::protocol {
namespace {

constexpr std::array kStretchedTimes = {&Tuning::retransmit_after, &Tuning::campaign_timeout,
                                        &Tuning::back_off,         &Tuning::idle_interval,
                                        &Tuning::quorum_timeout,   &Tuning::lazy_after};

}  // namespace

Slowdown::Slowdown(const Tuning& given) : given_() {
  for (std::size_t place = 0; place < given_.size(); ++place) {
    given_[place] = given.*kStretchedTimes[place];
  }
}

void Slowdown::note_echo(Duration round_trip, Timestamp now, Tuning& tuning) {
  asked_at_ = Timestamp::max();
  note_wait(round_trip, now, tuning);
}

void Slowdown::note_wait(Duration wait, Timestamp now, Tuning& tuning) {
  const Duration usual = std::max(given_.front(), Duration(1));
  const std::int64_t factor = std::min<std::int64_t>(1 + wait / usual, kFactorMax);
  if (factor > 1 && factor >= factor_) set(factor, now, tuning);
}

void Slowdown::begin_step(Timestamp now, Tuning& tuning) {
  // The longer the queues, the rarer the echoes. But without another sign of load, silence must
  // count as a failure.
  if (factor_ > 1 && asked_at_ < now) note_wait(now.since(asked_at_), now, tuning);
  while (next_fall() <= now) set((factor_ + 1) / 2, next_fall(), tuning);
  const Timestamp due = std::exchange(due_, Timestamp::max());
  // A round trip passes the queue at least twice.
  if (due < now) note_wait(2 * now.since(due), now, tuning);
}

void Slowdown::set(std::int64_t factor, Timestamp from, Tuning& tuning) {
  factor_ = factor;
  for (std::size_t place = 0; place < given_.size(); ++place) {
    const Duration given = given_[place];
    // A time that stands for "never" stays as it is.
    const bool fits = given < Duration::max() / (1024 * kFactorMax);
    tuning.*kStretchedTimes[place] = fits ? given * factor : given;
  }
  falls_at_ = factor > 1 ? from.after(tuning.quorum_timeout / 2) : Timestamp::max();
}

}  // namespace synod::protocol
