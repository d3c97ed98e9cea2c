// Limits the rate of work whose size is known only afterwards.
#pragma once

#include <algorithm>
#include <cstdint>

#include <synod/detail/recorded.hpp>
#include <synod/types.hpp>

namespace synod::protocol {

// Rates are bytes a second, and 0 is no limit.
[[nodiscard]] inline std::uint64_t lower_rate(std::uint64_t a, std::uint64_t b) {
  return a == 0 || b == 0 ? std::max(a, b) : std::min(a, b);
}

// The caller may work as long as its debt is paid off within a tenth of a second.
class Allowance {
 public:
  explicit Allowance(std::uint64_t rate) : rate_(rate) {}

  [[nodiscard]] std::uint64_t rate() const { return rate_; }
  [[nodiscard]] bool is_left(Timestamp now) const { return rate_ == 0 || left_at() <= now; }
  // From then on is_left() holds.
  [[nodiscard]] Timestamp left_at() const {
    return paid_at_.after(Duration(1) - std::chrono::milliseconds(100));
  }
  void spend(std::uint64_t bytes, Timestamp now) {
    if (rate_ != 0)
      paid_at_ = std::max(paid_at_, now).after(Duration(1 + bytes * 1'000'000 / rate_));
  }

 private:
  std::uint64_t rate_;
  Timestamp paid_at_;

  SYNOD_RECORDED(rate_, paid_at_);
};

}  // namespace synod::protocol
