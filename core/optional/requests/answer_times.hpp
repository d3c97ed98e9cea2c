// Decides from the times of a node's answers when a client should look for a faster node.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>

#include <synod/types.hpp>

namespace synod::client_detail {

// It judges the mean time in each period. All nodes may be equally slow, for instance for a distant
// client. So after a suspicion, the next one needs twice the time, or waits for kAcceptance.
class AnswerTimes {
 public:
  static constexpr Duration kPeriod = std::chrono::seconds(2);
  static constexpr Duration kSlow = std::chrono::milliseconds(20);
  static constexpr Duration kAcceptance = std::chrono::minutes(1);

  // An answer has come now, and `took` so long.
  void add(Timestamp now, Duration took) {
    if (count_++ == 0) began_ = now;
    sum_ += took;
    if (now.since(began_) < kPeriod) return;
    const Duration mean = std::exchange(sum_, Duration::zero()) / std::exchange(count_, 0);
    accepted_ = std::min(accepted_, mean);
    if (mean <= kSlow || (mean <= 2 * accepted_ && now < accepted_until_)) return;
    accepted_ = mean;
    accepted_until_ = now.after(kAcceptance);
    is_suspected_ = true;
  }
  // True once for each suspicion.
  [[nodiscard]] bool take_suspicion() { return std::exchange(is_suspected_, false); }

 private:
  Timestamp began_;
  Duration sum_ = Duration::zero();
  std::int64_t count_ = 0;
  Duration accepted_ = Duration::zero();  // The lowest mean since the last suspicion.
  Timestamp accepted_until_;
  bool is_suspected_ = false;
};

}  // namespace synod::client_detail
