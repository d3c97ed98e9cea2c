#include "node/appends/early_appends.hpp"

#include <algorithm>

namespace synod {

bool EarlyAppends::finds_before(const EntryId& id) const {
  const auto first = early_.lower_bound(EntryId{id.origin, 0});
  return first != early_.end() && first->first < id;
}

void EarlyAppends::add(const EntryId& id, WaiterHandle waiter) {
  // The entry before may never come, and then those behind it end at their deadlines.
  if (early_.size() > 2 * waiters_.size()) {
    std::erase_if(early_, [this](const auto& each) { return !waiters_.holds(each.second); });
  }
  early_.emplace(id, waiter);
}

// Behind a gap, an entry is still on its way. It comes too early again, or takes effect.
void EarlyAppends::take_after(const EntryId& id, std::vector<WaiterHandle>& taken) {
  std::uint64_t last = id.number;
  auto next = early_.lower_bound(EntryId{id.origin, 0});
  while (next != early_.end() && next->first.origin == id.origin &&
         next->first.number <= last + 1) {
    const bool is_waiting = waiters_.holds(next->second);
    if (is_waiting) last = std::max(last, next->first.number);
    if (is_waiting) taken.push_back(next->second);
    next = early_.erase(next);
  }
}

void EarlyAppends::take_if(absl::FunctionRef<bool(const EntryId&)> is_due,
                           std::vector<WaiterHandle>& taken) {
  for (auto next = early_.begin(); next != early_.end();) {
    const bool takes = is_due(next->first);
    if (takes) taken.push_back(next->second);
    next = takes ? early_.erase(next) : std::next(next);
  }
}

}  // namespace synod
