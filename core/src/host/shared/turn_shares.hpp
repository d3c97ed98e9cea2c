// Divides the appends that have arrived together among the node's turns.
#pragma once

#include <algorithm>
#include <cstddef>

namespace synod {

// With several turns, the followers work on one batch while the leader prepares the next. With one
// long turn they would wait for each other. But each turn costs messages and a sync, so the last
// one also takes a small rest.
class TurnShares {
 public:
  static constexpr std::size_t kAppends = 256;  // In each turn but the last.

  explicit TurnShares(std::size_t appends = 0) : left_(appends) { begin_turn(); }

  // How many more appends this turn takes. It is never 0.
  [[nodiscard]] std::size_t room() const { return room_; }
  // Returns whether the turn is full, and must end now. Requires: `count` is at most room().
  [[nodiscard]] bool take(std::size_t count) {
    left_ -= std::min(count, left_);
    room_ -= count;
    if (room_ > 0) return false;
    begin_turn();
    return true;
  }

 private:
  static constexpr std::size_t kLastAppendsMax = kAppends * 3 / 2;

  void begin_turn() { room_ = left_ <= kLastAppendsMax ? kLastAppendsMax : kAppends; }

  std::size_t left_;
  std::size_t room_ = 0;
};

}  // namespace synod
