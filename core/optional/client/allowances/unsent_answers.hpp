// The memory of the answers that a port's clients have not read yet.
#pragma once

#include <algorithm>
#include <cstddef>

namespace synod::client_detail {

class UnsentAnswers {
 public:
  explicit UnsentAnswers(std::size_t bytes_max)
      : bytes_max_(bytes_max), share_(bytes_max / kShares) {}

  // One client's unsent bytes have changed.
  void change(std::size_t before, std::size_t after) {
    total_ += after - before;
    within_shares_ += std::min(after, share_) - std::min(before, share_);
  }

  [[nodiscard]] bool is_full() const { return total_ > bytes_max_; }

  // Whether a client with `own` unsent bytes may get another answer.
  [[nodiscard]] bool has_room(std::size_t own, bool is_outcome) const {
    // A client can repeat a query, but this may be the only copy of a large outcome.
    if (!is_full() || (is_outcome && total_ / kOutcomeFactor <= bytes_max_)) return true;
    // A client that has stopped reading counts only with its share, so it cannot block the others.
    return own < share_ && within_shares_ < kShares * share_;
  }

 private:
  static constexpr std::size_t kShares = 4;
  static constexpr std::size_t kOutcomeFactor = 8;

  std::size_t bytes_max_;
  std::size_t share_;
  std::size_t total_ = 0;
  std::size_t within_shares_ = 0;
};

}  // namespace synod::client_detail
