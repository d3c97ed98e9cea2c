#include <synod/detail/service/apply_link.hpp>

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include <synod/detail/stamp.hpp>
#include <synod/fields.hpp>

#include "protocol/values/time_step.hpp"

namespace synod {
namespace {

// The most that a majority adds to a deadline if it restarts at once, beside the outage itself.
constexpr Duration kLongestStepToAWish = std::chrono::seconds(30);

struct SavedClock {
  std::uint64_t microseconds = 0;
  bool has_entry = false;

  static auto fields(auto& m) { return std::tie(m.microseconds, m.has_entry); }
};

}  // namespace

// The entry may have come at the very end of the step, and has seen the time of its beginning.
void StateClock::pass(const Entry& entry) {
  TimeStep step;
  const Duration most = std::exchange(has_entry_, false) ? kTimeResolution : Duration::max();
  if (runs_ && decode(entry.payload, step))
    time_ = time_ + std::clamp(step.passed, Duration::zero(), most);
}

void StateClock::read_if_stamp(const Entry& entry) {
  if (entry.kind != EntryKind::kNoop || entry.tag != kDateStampTag) return;
  ByteReader in(entry.payload.bytes());
  if (const std::optional<LogDate> stamped = read_stamp_date(in))
    date_ = date_after_stamp(date_.value_or(*stamped), *stamped);
}

Duration StateClock::finest_timeout() { return timeout_for_step(kClockTick); }

// A majority that restarts at once forgets its readings, so a step covers only half of the way.
Duration StateClock::shortest_timeout(LogTime wish) const {
  if (!runs_ || has_entry_) return finest_timeout();
  return timeout_for_step(std::clamp((wish - time_) / 2, kClockTick, kLongestStepToAWish));
}

// A clock without a date has the bytes of the formats before 11.
Payload StateClock::save() const {
  Bytes bytes;
  ByteWriter out(bytes);
  encode(SavedClock{static_cast<std::uint64_t>(time_.since_start.count()), runs_ && has_entry_},
         out);
  if (date_.has_value()) {
    out.u8(runs_ ? 1 : 0);
    write_stamp_date(*date_, out);
  }
  return Payload::copy_of(bytes);
}

bool StateClock::load(const Payload& saved) {
  ByteReader in(saved.bytes());
  SavedClock clock;
  decode(in, clock);
  const bool has_date = in.left() > 0;
  const bool runs = !has_date || in.boolean();
  const std::optional<LogDate> date = has_date ? read_stamp_date(in) : std::nullopt;
  if (!in.done() || has_date != date.has_value() ||
      !std::in_range<Duration::rep>(clock.microseconds))
    return false;
  time_ = {Duration(static_cast<Duration::rep>(clock.microseconds))};
  date_ = date;
  runs_ = runs;
  has_entry_ = clock.has_entry;
  return true;
}

}  // namespace synod
