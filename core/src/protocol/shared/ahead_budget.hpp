// Bounds the memory for entries that a node cannot apply yet.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include <synod/detail/recorded.hpp>
#include <synod/limits.hpp>
#include <synod/types.hpp>

#include "base/fifo.hpp"

namespace synod::protocol {

// Counts in coarse steps, so that applying an entry costs nothing here.
class AheadBudget {
 public:
  // False if the entries above `applied` have used up the budget.
  [[nodiscard]] bool take(std::uint64_t bytes, RoundNum round, RoundNum applied,
                          const Limits& limits) {
    for (; !full_.empty() && full_.front().last <= applied; full_.pop_front()) {
      bytes_ -= full_.front().bytes;
    }
    if (bytes_ > limits.ahead_bytes_max) return false;
    charge(bytes, round, limits);
    return true;
  }
  // Whether taking so many bytes at once has the same effect as taking them entry by entry.
  [[nodiscard]] bool fits_into_step(std::uint64_t bytes, const Limits& limits) const {
    return open_.bytes + bytes <= limits.ahead_bytes_max / 64;
  }
  // For an entry that the node already holds.
  void charge(std::uint64_t bytes, RoundNum round, const Limits& limits) {
    open_ = {std::max(open_.last, round), open_.bytes + bytes};
    if (!fits_into_step(0, limits)) {
      bytes_ += open_.bytes;
      full_.push_back(std::exchange(open_, {}));
    }
  }

 private:
  struct Step {
    RoundNum last;
    std::uint64_t bytes = 0;
  };
  Step open_;
  Fifo<Step> full_;
  std::uint64_t bytes_ = 0;  // Of the full steps.

  SYNOD_RECORDED(open_, full_, bytes_);
};

}  // namespace synod::protocol
