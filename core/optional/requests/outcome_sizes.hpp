// Decides from the sizes of a client's latest outcomes how many appends a session has room for.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <ranges>
#include <utility>

#include <synod/origin.hpp>

namespace synod::client_detail {

// The room is the number of recent outcomes that a session could keep if the largest of them came
// in a row. So a rare large outcome costs only its own bytes, and frequent ones still all fit.
class OutcomeSizes {
 public:
  // An outcome counts for the rest of its period, and for the next one.
  static constexpr std::size_t kPeriod = 2048;  // Outcomes.

  void add(std::size_t outcome_bytes) {
    if (count_++ % kPeriod == 0) {
      for (Class& each : classes_) each.earlier = std::exchange(each.present, {});
    }
    const std::size_t bytes = std::min(outcome_bytes + kOutcomeOverhead, kOutcomeBytesMax);
    Tally& tally = classes_[std::bit_width(bytes / kOutcomeOverhead) - 1].present;
    ++tally.count;
    tally.largest = std::max(tally.largest, static_cast<std::uint32_t>(bytes));
    room_ = count_fitting();
  }
  // It is at least 1.
  [[nodiscard]] std::size_t room() const { return room_; }

 private:
  static constexpr std::size_t kFirstGuessBytes = (16u << 10) + kOutcomeOverhead;

  struct Tally {
    std::uint32_t count = 0;
    std::uint32_t largest = 0;
  };
  // The outcomes from one power of two to the next.
  struct Class {
    Tally earlier;
    Tally present;
  };

  [[nodiscard]] std::size_t count_fitting() const {
    std::size_t left = kOutcomeBytesMax;
    std::size_t fitting = 0;
    std::size_t of_largest_size = 0;
    for (const auto& [earlier, present] : classes_ | std::views::reverse) {
      std::size_t count = earlier.count + present.count;
      if (count == 0) continue;
      const std::size_t bytes = std::max(earlier.largest, present.largest);
      if (fitting == 0) {
        // One outcome takes at most half of the room, or a single huge one would stop all others.
        of_largest_size = kOutcomeBytesMax / bytes;
        left -= std::min(bytes, kOutcomeBytesMax / 2);
        fitting = 1;
        --count;
      }
      if (count * bytes > left) return fitting + left / bytes;
      fitting += count;
      left -= count * bytes;
    }
    return std::max(fitting, of_largest_size);
  }

  std::array<Class, std::bit_width(kOutcomeBytesMax / kOutcomeOverhead)> classes_ = {};
  std::uint64_t count_ = 0;
  std::size_t room_ = kOutcomeBytesMax / kFirstGuessBytes;
};

}  // namespace synod::client_detail
