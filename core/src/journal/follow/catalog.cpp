#include "journal/follow/catalog.hpp"

#include <algorithm>
#include <iterator>
#include <limits>

namespace synod::follow {

std::optional<ReplayStart> Catalog::start_for(RoundNum round) const {
  const auto above = head_bytes.upper_bound(round);
  const RoundNum head = above == head_bytes.begin() ? RoundNum(0) : std::prev(above)->first;
  if (head == RoundNum(0) && !has_beginning) return std::nullopt;
  const auto found = std::find_if(segments.rbegin(), segments.rend(), [&](const auto& each) {
    const auto& [sequence, segment] = each;
    return segment.begins_after.has_value() && *segment.begins_after <= head &&
           segment.first_batch < end_of(sequence);
  });
  return found == segments.rend() ? std::nullopt : std::optional(ReplayStart{head, found->first});
}

std::uint64_t Catalog::end_of(std::uint64_t segment) const {
  std::uint64_t end = std::numeric_limits<std::uint64_t>::max();
  for (auto later = segments.upper_bound(segment); later != segments.end(); ++later) {
    end = std::min(end, later->second.first_batch);
  }
  return end;
}

std::uint64_t Catalog::bytes() const {
  std::uint64_t sum = 0;
  for (const auto& [sequence, segment] : segments) sum += segment.kept_bytes;
  for (const auto& [round, size] : head_bytes) sum += size;
  return sum;
}

std::uint64_t Catalog::bytes_behind(std::uint64_t segment) const {
  const auto is_start = [](const auto& each) { return each.second.begins_after.has_value(); };
  std::uint64_t sum = 0;
  auto later = std::find_if(segments.upper_bound(segment), segments.end(), is_start);
  for (; later != segments.end(); ++later) sum += later->second.kept_bytes;
  return sum;
}

}  // namespace synod::follow
