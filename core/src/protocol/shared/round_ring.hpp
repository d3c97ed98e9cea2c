// A table by round: a ring that slides upwards with the log. Lookups cost a mask and an index; it
// allocates only when its capacity changes.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include <synod/detail/check.hpp>
#include <synod/types.hpp>

namespace synod::protocol {

// Holds values for some of the rounds from first() on. Invariant: every present round lies in
// [first, first + capacity).
template <class Value>
class RoundRing {
 public:
  explicit RoundRing(RoundNum first = RoundNum(1)) : first_(first), end_(first) {}

  // The lowest round that the ring may hold.
  [[nodiscard]] RoundNum first() const { return first_; }
  // One past the highest round that the ring has held since it was last empty.
  [[nodiscard]] RoundNum end() const { return end_; }

  [[nodiscard]] Value* find(RoundNum round) {
    if (round < first_ || round >= end_) return nullptr;
    Cell& cell = cells_[index(round)];
    return cell.has_value() ? &*cell : nullptr;
  }
  [[nodiscard]] const Value* find(RoundNum round) const {
    return const_cast<RoundRing*>(this)->find(round);
  }

  // Adds or replaces the value of `round`. Requires: round >= first().
  Value& put(RoundNum round, Value&& value) {
    SYNOD_CHECK(round >= first_, "a round below the ring");
    if (round.above(first_) >= cells_.size()) resize(round.above(first_) + 1);
    if (round >= end_) end_ = round.next();
    return cells_[index(round)].emplace(std::move(value));
  }

  // Drops everything below `first`, which becomes the lowest round that it may hold.
  void drop_below(RoundNum first) {
    for (; first_ < first && first_ < end_; first_ = first_.next()) cells_[index(first_)].reset();
    if (first_ < first) first_ = first;
    if (end_ < first_) end_ = first_;
    // A backlog, or a long journal at a start, must not cost its memory for ever.
    if (cells_.size() > kCellsKept && end_.above(first_) < kCellsKept / 2) resize(kCellsKept);
  }

  // Gives back the memory that earlier rounds needed.
  void trim() {
    if (cells_.size() > 16 && end_.above(first_) < cells_.size() / 4) resize(end_.above(first_));
  }

  // As SYNOD_RECORDED.
  template <class Tape>
  void record_on(Tape& tape) {
    std::size_t capacity = cells_.size();
    tape(first_, end_, capacity);
    if (tape.reads()) cells_ = std::vector<Cell>(capacity);
    if (capacity == 0) return;  // A ring that was moved from keeps its bounds.
    for (RoundNum round = first_; round < end_; round = round.next()) tape(cells_[index(round)]);
  }

 private:
  using Cell = std::optional<Value>;
  static constexpr std::size_t kCellsKept = 1u << 18;

  [[nodiscard]] std::size_t index(RoundNum round) const {
    return static_cast<std::size_t>(round.value()) & (cells_.size() - 1);
  }

  void resize(std::size_t needed) {
    std::size_t capacity = 4;
    while (capacity < needed) capacity *= 2;
    std::vector<Cell> resized(capacity);
    for (RoundNum old = first_; old < end_; old = old.next()) {
      resized[static_cast<std::size_t>(old.value()) & (capacity - 1)] =
          std::move(cells_[index(old)]);
    }
    cells_ = std::move(resized);
  }

  RoundNum first_;
  RoundNum end_;
  std::vector<Cell> cells_;
};

}  // namespace synod::protocol
