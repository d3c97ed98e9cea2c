#include <synod/origin.hpp>

#include <algorithm>
#include <iterator>

#include <synod/fields.hpp>

namespace synod {

Payload encode(const OriginChange& change) { return to_payload(change); }

Entry entry_of(const OriginChange& change) {
  Entry entry;
  entry.kind = EntryKind::kOrigin;
  entry.payload = encode(change);
  return entry;
}

bool decode(const Payload& payload, OriginChange& change) {
  return from_bytes(payload.bytes(), change);
}

void Origin::release_run(const EntryId& first, std::uint64_t count) {
  if (first.origin != row_ || first.number >= next_) return;
  std::uint64_t from = first.number;
  std::uint64_t end = from + std::min(count, next_ - from);
  auto range = released_.upper_bound(from);
  if (range != released_.begin() && std::prev(range)->second >= from) from = (--range)->first;
  while (range != released_.end() && range->first <= end) {
    end = std::max(end, range->second);
    range = released_.erase(range);
  }
  if (from <= low_) {
    low_ = std::max(low_, end);
  } else {
    released_.emplace_hint(range, from, end);
  }
}

}  // namespace synod
