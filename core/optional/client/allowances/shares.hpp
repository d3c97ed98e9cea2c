// Shares a limit among parts, so that one which is stuck leaves room for the others.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>

namespace synod::client_detail {

// A part may hold half of what the others leave. One that holds nothing may always take something.
[[nodiscard]] constexpr bool fits_share(std::size_t own, std::size_t more, std::size_t total,
                                        std::size_t limit) {
  const std::size_t others = total - std::min(total, own);
  return own == 0 || own + more <= (limit - std::min(limit, others)) / 2;
}

// It keeps nothing for a part that holds nothing. Amounts are above zero.
class Shares {
 public:
  explicit Shares(std::size_t limit) : limit_(limit) {}

  [[nodiscard]] bool has_room(std::uint64_t part, std::size_t amount) const {
    const auto found = held_.find(part);
    return found == held_.end() || fits_share(found->second, amount, total_, limit_);
  }
  void take(std::uint64_t part, std::size_t amount) {
    held_[part] += amount;
    total_ += amount;
  }
  void give_back(std::uint64_t part, std::size_t amount) {
    total_ -= amount;
    std::size_t& own = held_[part];
    own -= amount;
    if (own == 0) held_.erase(part);
  }

 private:
  std::size_t limit_;
  std::size_t total_ = 0;
  std::map<std::uint64_t, std::size_t> held_;
};

}  // namespace synod::client_detail
