// When a check of liveness has waited long enough.
#pragma once

#include <cstdint>
#include <limits>
#include <utility>

#include <synod/types.hpp>

namespace synod::simulation {

// The limit is final unless the nodes were catching up during its second half. Filling a wide
// window with no-ops, or fetching a log under tiny limits, takes time in proportion to its length.
class TimeLimit {
 public:
  // `last_change` is always Checker::last_change().
  TimeLimit(Duration length, RoundNum last_change)
      : half_(length / 2), first_change_(last_change) {}

  // The time from the start to the first call of is_missed(), and between two calls.
  [[nodiscard]] Duration step() const { return half_; }
  // `behind`: how many rounds the nodes lack now.
  [[nodiscard]] bool is_missed(std::uint64_t behind, RoundNum last_change) {
    if (behind >= least_behind_) {
      // An admission that was chosen meanwhile has added a window of rounds. Progress counts from
      // there, once.
      if (last_change == first_change_ || std::exchange(goal_has_moved_, true)) return true;
    }
    least_behind_ = behind;
    return false;
  }

 private:
  Duration half_;
  RoundNum first_change_;
  std::uint64_t least_behind_ = std::numeric_limits<std::uint64_t>::max();
  bool goal_has_moved_ = false;
};

}  // namespace synod::simulation
