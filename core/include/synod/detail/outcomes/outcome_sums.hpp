// File: outcome_sums.hpp
//
// A running hash of all that a state has answered, for OutcomeCheck (ADR 73). Not for applications.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include <synod/hash.hpp>
#include <synod/types.hpp>

namespace synod {

// The order of the bytes does not matter, because that of an unordered container differs between
// nodes.
[[nodiscard]] std::uint64_t hash_in_any_order(std::span<const std::byte> bytes);

// Adds up a hash for each round, from wherever this state began. Two states have answered alike
// between two rounds if their sums have grown alike, so no snapshot needs to carry a sum.
//
// It remembers the sums of the last rounds, and ever fewer of the earlier ones. All nodes choose
// those alike, so they have rounds in common although one lags.
class OutcomeSums {
 public:
  struct Sum {
    RoundNum round;
    std::uint32_t value = 0;

    static auto fields(auto& m) { return std::tie(m.round, m.value); }
  };

  // Call it for each round, with 0 if that has no outcome. A gap begins another series.
  void add(RoundNum round, std::uint64_t hash) {
    if (is_empty_ || round != last_.next()) begin_after(round.previous());
    last_ = round;
    if (hash != 0) total_ += static_cast<std::uint32_t>(mix(hash + round.value()));
    std::uint64_t place = round.value();
    for (Level& level : levels_) {
      level[place % kKept] = total_;
      if (place % kThinning != 0) break;
      place /= kThinning;
    }
  }
  // Call it when the state is dropped.
  void clear();

  // Changes whenever the sums begin anew.
  [[nodiscard]] std::uint64_t series() const { return series_; }
  [[nodiscard]] Sum last() const { return {last_, total_}; }
  // Empty if it does not remember that round.
  [[nodiscard]] std::optional<std::uint32_t> at(RoundNum round) const;
  // All that it remembers of this round and later ones, by ascending round.
  [[nodiscard]] std::vector<Sum> since(RoundNum round) const;

 private:
  static constexpr std::uint64_t kKept = 32;
  static constexpr std::uint64_t kThinning = 8;
  // Level n has the last kKept rounds that are multiples of kThinning to the power of n.
  using Level = std::array<std::uint32_t, kKept>;

  void begin_after(RoundNum round);

  RoundNum first_;  // Its sum is 0.
  RoundNum last_;
  std::uint32_t total_ = 0;
  bool is_empty_ = true;
  std::uint64_t series_ = 0;
  std::array<Level, 8> levels_{};
};

}  // namespace synod
