#include "node/appends/append_waiters.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include <synod/probe.hpp>

namespace synod {
namespace {

EntryId last_id_of(const AppendWaiter& waiter) { return waiter.entries().back().id; }

}  // namespace

AppendWaiter AppendWaiter::split_off(std::size_t count) {
  SYNOD_CHECK(count < size() && last_error == nullptr, "A split leaves two runs.");
  AppendWaiter front(take_front(count), below);
  static_cast<AppendProgress&>(front) = *this;
  return front;
}

[[gnu::flatten]] WaiterSlot AppendWaiters::add(AppendWaiter&& waiter) {
  SYNOD_CHECK(waiter.state != AppendWaiter::State::kFree, "A waiter must wait for something.");
  if (unused_from(waiter.id()) < waiter.size()) {
    SYNOD_CHECK(waiter.size() == 1, "Only single appends share an id.");
    (void)isolate(waiter.id());
  }
  size_ += waiter.size();
  payload_bytes_ += waiter.payload_bytes(waiter.size());
  return link(std::move(waiter));
}

[[gnu::flatten]] AppendRun::Callers AppendWaiters::drop_front(WaiterSlot slot, std::size_t count) {
  AppendWaiter& waiter = slots_[slot];
  SYNOD_CHECK(count > 0 && count <= waiter.size(), "A waiter has the appends that end.");
  if (count == waiter.size()) {
    unlink(slot);
    waiter.terms.retry.reset();
    waiter.last_error.reset();
  }
  size_ -= count;
  payload_bytes_ -= waiter.payload_bytes(count);
  return waiter.drop_front(count);
}

AppendWaiter AppendWaiters::remove(WaiterSlot slot) {
  const AppendWaiter::State state = slots_[slot].state;
  unlink(slot);
  AppendWaiter waiter = std::move(slots_[slot]);
  waiter.state = state;
  size_ -= waiter.size();
  payload_bytes_ -= waiter.payload_bytes(waiter.size());
  return waiter;
}

WaiterSlot AppendWaiters::find(const EntryId& id) const {
  const auto found = index_.lower_bound(id);
  if (found == index_.end() || found->first.origin != id.origin) return kNoWaiter;
  const auto& [last, slot] = *found;
  return last.number - id.number < slots_[slot].size() ? slot : kNoWaiter;
}

std::uint64_t AppendWaiters::unused_from(const EntryId& id) const {
  const auto found = index_.lower_bound(id);
  if (found == index_.end() || found->first.origin != id.origin) {
    return std::numeric_limits<std::uint64_t>::max();
  }
  const std::uint64_t first = found->first.number - (slots_[found->second].size() - 1);
  return first > id.number ? first - id.number : 0;
}

WaiterSlot AppendWaiters::begin_at(const EntryId& id) {
  const WaiterSlot slot = find(id);
  if (slot == kNoWaiter) return slot;
  const std::uint64_t before = id.number - slots_[slot].id().number;
  if (before > 0) split(slot, static_cast<std::size_t>(before));
  return slot;
}

WaiterSlot AppendWaiters::isolate(const EntryId& id) {
  const WaiterSlot slot = begin_at(id);
  return slot != kNoWaiter && slots_[slot].size() > 1 ? split(slot, 1) : slot;
}

WaiterSlot AppendWaiters::split(WaiterSlot slot, std::size_t count) {
  SYNOD_MARK("runner.splits-a-waiting-run");
  return link(slots_[slot].split_off(count));
}

void AppendWaiters::spread(WaiterSlot slot) {
  AppendWaiter run = remove(slot);
  std::vector<WaiterSlot> reused;
  for (; free_ != kNoWaiter && reused.size() < run.size(); free_ = slots_[free_].next)
    reused.push_back(free_);
  std::ranges::sort(reused, std::greater());
  for (const WaiterSlot each : reused) slots_[each].next = std::exchange(free_, each);
  while (run.size() > 1) add(run.split_off(1));
  add(std::move(run));
}

WaiterSlot AppendWaiters::link(AppendWaiter&& waiter) {
  if (free_ == kNoWaiter) {
    free_ = static_cast<WaiterSlot>(slots_.size());
    slots_.emplace_back();
  }
  const WaiterSlot slot = std::exchange(free_, slots_[free_].next);
  const EntryId last = last_id_of(waiter);
  auto head = index_.lower_bound(last);
  if (head == index_.end() || last < head->first) {
    if (!spare_.empty()) spare_.key() = last;
    head = spare_.empty() ? index_.emplace_hint(head, last, kNoWaiter)
                          : index_.insert(head, std::exchange(spare_, {}));
  }
  waiter.next = std::exchange(head->second, slot);
  waiter.generation = slots_[slot].generation;
  slots_[slot] = std::move(waiter);
  return slot;
}

void AppendWaiters::unlink(WaiterSlot slot) {
  AppendWaiter& waiter = slots_[slot];
  const auto head = index_.find(last_id_of(waiter));
  SYNOD_CHECK(head != index_.end(), "A waiter that is removed must be in the index.");
  WaiterSlot* link = &head->second;
  while (*link != slot) link = &slots_[*link].next;
  *link = waiter.next;
  if (head->second == kNoWaiter) spare_ = index_.extract(head);
  waiter.state = AppendWaiter::State::kFree;
  ++waiter.generation;
  waiter.next = std::exchange(free_, slot);
}

}  // namespace synod
