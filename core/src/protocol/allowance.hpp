// Limits the rate of work whose size is known only afterwards.
#pragma once

#include <algorithm>
#include <cstddef>

#include <synod/types.hpp>

namespace synod {

// The caller may work as long as its debt is paid off within a tenth of a second.
class Allowance {
 public:
  explicit Allowance(std::size_t megabytes_a_second) : bytes_a_microsecond_(megabytes_a_second) {}

  [[nodiscard]] bool is_left(Timestamp now) const {
    return paid_at_ < now.after(std::chrono::milliseconds(100));
  }
  void spend(std::size_t bytes, Timestamp now) {
    paid_at_ = std::max(paid_at_, now).after(Duration(1 + bytes / bytes_a_microsecond_));
  }

 private:
  std::size_t bytes_a_microsecond_;
  Timestamp paid_at_;
};

}  // namespace synod
