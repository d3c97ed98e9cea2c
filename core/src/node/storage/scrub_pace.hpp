// How fast a scrub reads, in a journal or in a database, of one node or of many groups.
#pragma once

#include <algorithm>
#include <cstdint>

#include <synod/tuning.hpp>

namespace synod {

// A scrub has one step under way at a time, and waits after each for as long as its bytes take at
// Tuning::scrub_bytes_per_second.
class ScrubPace {
 public:
  explicit ScrubPace(const Tuning& tuning)
      : bytes_per_second_(tuning.scrub_bytes_per_second), pause_(5 * tuning.idle_interval) {}

  [[nodiscard]] bool is_on() const { return bytes_per_second_ > 0; }
  [[nodiscard]] std::uint64_t step_bytes() const {
    return std::clamp(bytes_per_second_, kBytesMin, kBytesMax);
  }
  // Requires: is_on().
  [[nodiscard]] Duration wait_after(std::uint64_t bytes) const {
    return Duration(std::max(bytes, kBytesMin) * 1'000'000 / bytes_per_second_);
  }
  // Between two passes. Also before the first, because a start has just read everything.
  [[nodiscard]] Duration pause() const { return pause_; }

 private:
  // A smaller read costs the disk as much as the first of these.
  static constexpr std::uint64_t kBytesMin = 4u << 10;
  static constexpr std::uint64_t kBytesMax = 256u << 10;

  std::uint64_t bytes_per_second_;
  Duration pause_;
};

}  // namespace synod
