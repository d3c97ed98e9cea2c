#include "protocol/snapshots/brake.hpp"

#include <algorithm>
#include <utility>

namespace synod::protocol {

// 32 times the lowest rate from four sixteenths on, and half as much with each further sixteenth.
std::uint64_t Brake::rate(std::uint64_t appended, const Shared& shared) {
  const Limits& limits = shared.options.limits;
  const Duration interval = shared.options.idle_interval;
  if (shared.now.since(used_at_) > 600 * interval) used_ = Duration::zero();
  const std::uint64_t lowest = std::clamp<std::uint64_t>(limits.slowed_bytes_min, 1, 1ull << 50);
  const std::uint64_t sixteenths = appended / (limits.backlog_bytes_max / 16 + 1);
  const auto seconds = static_cast<std::uint64_t>(used_ / std::chrono::seconds(1));
  if (sixteenths < 4 || seconds > limits.backlog_bytes_max / lowest) return 0;
  used_ += std::min(shared.now.since(std::exchange(used_at_, shared.now)), interval);
  return lowest << (9 - std::min<std::uint64_t>(sixteenths, 9));
}

}  // namespace synod::protocol
