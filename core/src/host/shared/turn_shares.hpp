// Divides the appends that have arrived together among the node's turns.
#pragma once

#include <algorithm>
#include <cstddef>

namespace synod {

// With several turns, the followers work on one batch while the leader prepares the next. With one
// long turn they would wait for each other. But each turn costs messages, so the last one also
// takes a small rest.
class TurnShares {
 public:
  // The appends of each turn but the last. On a disk, a turn also costs each node a sync.
  static constexpr std::size_t kInMemory = 256;
  static constexpr std::size_t kOnDisk = 512;

  explicit TurnShares(std::size_t appends = 0, std::size_t share = kInMemory)
      : left_(appends), share_(share) {
    begin_turn();
  }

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
  void begin_turn() {
    const std::size_t last_max = share_ + share_ / 2;
    room_ = left_ <= last_max ? last_max : share_;
  }

  std::size_t left_;
  std::size_t share_;
  std::size_t room_ = 0;
};

}  // namespace synod
