// Chooses the outcomes that are worth a hash, and takes it (ADR 73).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <span>

#include <synod/detail/recorded.hpp>
#include <synod/hash.hpp>
#include <synod/types.hpp>

namespace synod::protocol {

// Each period begins with every round, and halves the share whenever it has spent a budget. So the
// cost grows with the logarithm of the load. A smaller share is a subset of a larger one, so nodes
// have rounds in common although their periods differ.
class OutcomeSampler {
 public:
  static constexpr Duration kPeriod = std::chrono::seconds(5);
  static constexpr std::uint64_t kBudgetBytes = 1u << 20;
  static constexpr std::uint64_t kOverheadBytes = 1u << 10;  // Of each outcome.

  struct Share {
    [[nodiscard]] bool has(RoundNum round) const { return (mix(round.value()) & mask) == 0; }
    std::uint64_t mask;
  };
  // The rounds that it wants, until the next hash().
  [[nodiscard]] Share share(Timestamp now) {
    if (now >= period_ends_at_) {
      period_ends_at_ = now.after(kPeriod);
      spent_ = 0;
    }
    const std::uint64_t halvings = std::min<std::uint64_t>(spent_ / kBudgetBytes, 63);
    return {(std::uint64_t{1} << halvings) - 1};
  }

  // The order of the bytes does not matter, because that of an unordered container differs between
  // nodes. Of an outcome that exceeds the budget, only the size counts.
  [[nodiscard]] std::uint32_t hash(std::span<const std::byte> outcome) {
    spent_ += kOverheadBytes + outcome.size();
    std::uint64_t sum = outcome.size();
    if (outcome.size() > kBudgetBytes) outcome = {};
    for (const std::byte each : outcome) sum += mix(std::to_integer<std::uint64_t>(each) + 1);
    return static_cast<std::uint32_t>(mix(sum));
  }

 private:
  Timestamp period_ends_at_;
  std::uint64_t spent_ = 0;

  SYNOD_RECORDED(period_ends_at_, spent_);
};

}  // namespace synod::protocol
