// The intended starts of requests that come at a fixed rate.
#pragma once

#include <cstdint>

namespace synod::bench {

// A request that begins late keeps its intended start, so its latency includes that wait. Times are
// nanoseconds of the monotonic clock.
class Schedule {
 public:
  // Requires: the rate is above zero.
  Schedule(std::uint32_t per_second, std::int64_t now) : interval_(1e9 / per_second), began_(now) {}

  [[nodiscard]] std::int64_t next() const {
    return began_ + static_cast<std::int64_t>(static_cast<double>(taken_) * interval_);
  }
  void advance() { ++taken_; }

 private:
  double interval_;
  std::int64_t began_;
  std::uint64_t taken_ = 0;
};

}  // namespace synod::bench
