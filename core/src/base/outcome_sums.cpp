#include <synod/detail/outcomes/outcome_sums.hpp>

#include <algorithm>

namespace synod {

std::uint64_t hash_in_any_order(std::span<const std::byte> bytes) {
  static constexpr auto kHashOfByte = [] {
    std::array<std::uint64_t, 256> hashes{};
    for (std::size_t byte = 0; byte < hashes.size(); ++byte) hashes[byte] = mix(byte + 1);
    return hashes;
  }();
  std::uint64_t sum = 0;
  for (const std::byte each : bytes) sum += kHashOfByte[std::to_integer<std::size_t>(each)];
  return sum;
}

void OutcomeSums::clear() {
  begin_after(RoundNum(0));
  is_empty_ = true;
}

void OutcomeSums::begin_after(RoundNum round) {
  first_ = last_ = round;
  total_ = 0;
  is_empty_ = false;
  ++series_;
}

std::optional<std::uint32_t> OutcomeSums::at(RoundNum round) const {
  if (is_empty_ || round < first_ || round > last_) return std::nullopt;
  if (round == first_) return 0;
  std::uint64_t step = 1;
  for (const Level& level : levels_) {
    if (round.value() % step != 0) break;
    const std::uint64_t place = round.value() / step;
    if (last_.value() / step - place < kKept) return level[place % kKept];
    step *= kThinning;
  }
  return std::nullopt;
}

std::vector<OutcomeSums::Sum> OutcomeSums::since(RoundNum round) const {
  std::vector<Sum> sums;
  if (is_empty_) return sums;
  RoundNum lowest = last_.next();  // A finer level has given the rounds from here on.
  std::uint64_t step = 1;
  for (const Level& level : levels_) {
    const std::uint64_t newest = last_.value() / step;
    for (std::uint64_t age = 0; age < std::min(kKept, newest); ++age) {
      const RoundNum each((newest - age) * step);
      if (each < round || each <= first_) break;
      if (each >= lowest) continue;
      sums.push_back({each, level[(newest - age) % kKept]});
      lowest = each;
    }
    step *= kThinning;
  }
  if (round <= first_) sums.push_back({first_, 0});
  std::ranges::reverse(sums);
  return sums;
}

}  // namespace synod
