#include "protocol/shared/pace.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace synod::protocol {
namespace {

constexpr int kTimesAsLong = 4;
constexpr int kStretchMax = 10;
// An idle disk takes no samples, and must not count as slow for ever.
constexpr Duration kHalfLife = std::chrono::seconds(5);

}  // namespace

void Pace::learn(Duration& smoothed, Duration sample) {
  smoothed += sample > smoothed ? (sample - smoothed) / 2 : (sample - smoothed) / 8;
}

void Pace::handed_over(std::uint64_t sequence, Timestamp now) {
  if (handed_sequence_ != 0) return;
  handed_sequence_ = sequence;
  handed_at_ = now;
}

void Pace::written(std::uint64_t sequence, Timestamp now) {
  if (handed_sequence_ == 0 || sequence < handed_sequence_) return;
  handed_sequence_ = 0;
  lately_ = faded_at(handed_at_);
  learn(lately_, now.since(handed_at_));
  written_at_ = now;
  learn(write_, now.since(handed_at_));
}

void Pace::asked(Question question, const CoordNum& coord, RoundNum round, ElectoratePtr electorate,
                 Timestamp now) {
  if (electorate == nullptr) return;
  for (unsigned left = open_; left != 0; left &= left - 1) {
    const Followed& each = followed_[std::countr_zero(left)];
    if (each.question == question && each.coord == coord) return;
  }
  open_ |= 1U << next_;
  followed_[next_] = {question, coord, round, std::move(electorate), 0, now};
  next_ = (next_ + 1) % followed_.size();
}

void Pace::answered(Question question, const CoordNum& coord, RoundNum first, std::uint64_t count,
                    NodeId from, Incarnation incarnation, Timestamp now) {
  for (unsigned left = open_; left != 0; left &= left - 1) {
    const int place = std::countr_zero(left);
    Followed& each = followed_[place];
    if (each.question != question || each.coord != coord) continue;
    if (each.round < first || each.round.above(first) >= count) continue;
    each.yes |= each.electorate->bit_of(from, incarnation);
    const bool is_quorum = question == Question::kPromise
                               ? each.electorate->is_phase1_quorum(each.yes)
                               : each.electorate->is_phase2_quorum(each.yes);
    if (!is_quorum) continue;
    learn(answer_, now.since(each.asked_at));
    each.electorate = nullptr;
    open_ &= ~(1U << place);
  }
}

Duration Pace::faded_at(Timestamp time) const {
  const std::int64_t halvings =
      std::clamp<std::int64_t>(time.since(written_at_) / kHalfLife, 0, 40);
  return lately_ / (std::int64_t{1} << halvings);
}

Duration Pace::write_time(Timestamp now) const {
  return handed_sequence_ == 0 ? faded_at(now)
                               : std::max(faded_at(handed_at_), now.since(handed_at_));
}

Duration Pace::patience(Duration usual) const {
  return std::clamp(kTimesAsLong * std::max(write_, answer_), usual, kStretchMax * usual);
}

}  // namespace synod::protocol
