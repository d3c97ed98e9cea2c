#include "protocol/shared/run_table.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>

namespace synod::protocol {

// Searches from the back, in steps that double. Only forgetting works at the front.
std::size_t RunTable::place_of(RoundNum round) const {
  if (slots_.empty() || round < slots_.front().end) return 0;
  std::size_t upper = slots_.size();
  std::size_t step = 1;
  for (; step < upper && round < slots_[upper - step].end; step *= 2) upper -= step;
  const Slot* const lower = slots_.begin() + (upper - std::min(step, upper));
  const auto is_below = [round](const Slot& slot) { return slot.end <= round; };
  return std::partition_point(lower, slots_.begin() + upper, is_below) - slots_.begin();
}

std::size_t RunTable::split_at(RoundNum round) {
  const std::size_t place = place_of(round);
  if (place == slots_.size() || slots_[place].first >= round) return place;
  Slot& upper = slots_.begin()[place];
  slots_.insert(place, {std::exchange(upper.first, round), round, share_of(*upper.run)});
  return place + 1;
}

void RunTable::discount(std::size_t from, std::size_t to) {
  for (; from < to; ++from) count_ -= slots_[from].end.above(slots_[from].first);
}

void RunTable::share(const HeldRun& run) {
  SYNOD_CHECK(run.first >= first_, "a round below the table");
  Slot slot{run.first, run.end(), share_of(run)};
  count_ += slot.end.above(slot.first);
  const bool is_last = slot.first >= end_;
  end_ = std::max(end_, slot.end);
  if (is_last) return slots_.push_back(std::move(slot));
  const std::size_t lower = split_at(slot.first);
  const std::size_t upper = split_at(slot.end);
  if (lower == upper) return slots_.insert(lower, std::move(slot));
  discount(lower, upper);
  slots_.begin()[lower] = std::move(slot);
  slots_.erase(lower + 1, upper - lower - 1);
}

void RunTable::raise_first(RoundNum first) {
  constexpr std::size_t kSlotsKept = 1U << 14;
  first_ = first;
  end_ = std::max(end_, first);
  while (!slots_.empty() && slots_.front().first < first) {
    Slot& slot = slots_.front();
    count_ -= std::min(slot.end, first).above(slot.first);
    slot.first = first;
    if (slot.end <= first) slots_.pop_front();
  }
  // A backlog, or a long journal at a start, must not cost its memory for ever.
  slots_.trim(kSlotsKept);
}

void RunTable::drop_from(RoundNum end) {
  const std::size_t place = split_at(end);
  discount(place, slots_.size());
  slots_.erase(place, slots_.size() - place);
  end_ = std::clamp(end, first_, end_);
}

}  // namespace synod::protocol
