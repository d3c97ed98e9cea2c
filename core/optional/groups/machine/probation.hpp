// How long a machine that has been slow does without the leads of its groups.
#pragma once

#include <algorithm>
#include <chrono>

#include <synod/types.hpp>

namespace synod::groups {

// 1. A machine is slow only while it leads. 2. It gives its leads away, and is fast again. 3. It
// takes them back, which costs each group an election.
// So its probation doubles whenever it is slow again soon after the last one.
class Probation {
 public:
  // Returns whether the machine should lead no group.
  [[nodiscard]] bool look(bool is_slow, Timestamp now) {
    if (!is_slow) return now < ends_at_;
    if (ends_at_ <= now) {
      const bool is_relapse = now < forgiven_at_;
      length_ = is_relapse ? std::min(2 * length_, kLongest) : kFirst;
    }
    ends_at_ = now.after(length_);
    forgiven_at_ = ends_at_.after(kLongest);
    return true;
  }

 private:
  static constexpr Duration kFirst = std::chrono::seconds(10);
  static constexpr Duration kLongest = 64 * kFirst;

  Duration length_ = kFirst;
  Timestamp ends_at_;
  Timestamp forgiven_at_;
};

}  // namespace synod::groups
