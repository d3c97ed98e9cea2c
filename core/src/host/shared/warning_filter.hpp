// Limits the warnings of a port, because strangers can cause any number of different ones.
#pragma once

#include <chrono>
#include <set>
#include <string>

#include <synod/network_status.hpp>

namespace synod::tcp_detail {

// Passes each text once an hour, so a problem that lasts appears in a recent part of the log.
class WarningFilter {
 public:
  // After a flood of different texts, the filter passes none for the time of `silence`.
  explicit WarningFilter(Duration silence) : silence_(silence) {}

  // Whether to report `text` now. If so, the filter remembers it.
  [[nodiscard]] bool pass(const std::string& text) {
    const Clock::time_point now = forget_old_texts();
    if (texts_.size() >= kTextsMax) {
      if (now - passed_at_ < silence_) return false;
      texts_.clear();
    }
    if (text.empty() || !texts_.insert(text).second) return false;
    passed_at_ = now;
    return true;
  }

  [[nodiscard]] bool has_passed(const std::string& text) {
    forget_old_texts();
    return texts_.contains(text);
  }

  // Callers choose parts of their text. They must not use up the warnings about members.
  [[nodiscard]] bool take_turn_of_caller(RefusalReason reason) {
    return ++callers_[reason] <= kCallersMax;
  }

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr std::size_t kTextsMax = 1000;
  static constexpr unsigned kCallersMax = 8;

  // Returns the present time.
  Clock::time_point forget_old_texts() {
    const Clock::time_point now = Clock::now();
    if (now >= forget_at_) {
      forget_at_ = now + std::chrono::hours(1);
      texts_.clear();
      callers_ = {};
    }
    return now;
  }

  Duration silence_;
  std::set<std::string> texts_;
  RefusalCounts callers_;
  Clock::time_point passed_at_;
  Clock::time_point forget_at_;
};

}  // namespace synod::tcp_detail
