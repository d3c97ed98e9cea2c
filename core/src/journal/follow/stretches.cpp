#include "journal/follow/stretches.hpp"

#include <iterator>
#include <utility>

namespace synod::follow {

const Stretch* Stretches::find(RoundNum after) const {
  const auto above = stretches_.upper_bound(after);
  if (above == stretches_.begin()) return nullptr;
  const Stretch& stretch = std::prev(above)->second;
  return after < stretch.through() ? &stretch : nullptr;
}

void Stretches::add(Stretch stretch) {
  // At the end of the journal, each read may bring a single round.
  constexpr std::uint64_t kBytesApart = 128u << 10;
  const Bookmark from = stretch.from;
  const Stretch* const known = find(from.after);
  if (stretch.is_skipped.empty() || (known != nullptr && known->through() >= stretch.through()))
    return;
  auto next = stretches_.lower_bound(from.after);
  while (next != stretches_.end() && next->second.through() <= stretch.through()) {
    next = stretches_.erase(next);
  }
  if (next != stretches_.begin()) {
    Stretch& before = std::prev(next)->second;
    const bool is_near = before.from.place.segment == from.place.segment &&
                         from.place.offset < before.from.place.offset + kBytesApart;
    if (is_near && before.through() == from.after)
      return before.is_skipped.append_range(stretch.is_skipped);
  }
  stretches_.emplace_hint(next, from.after, std::move(stretch));
}

void Stretches::forget(RoundNum after) {
  if (const Stretch* const known = find(after)) stretches_.erase(RoundNum(known->from.after));
}

void Stretches::forget_before_segment(std::uint64_t segment) {
  while (!stretches_.empty() && stretches_.begin()->second.from.place.segment < segment) {
    stretches_.erase(stretches_.begin());
  }
}

}  // namespace synod::follow
