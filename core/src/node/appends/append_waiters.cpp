#include "node/appends/append_waiters.hpp"

#include <bit>
#include <utility>

#include <synod/detail/check.hpp>

namespace synod {
namespace {

constexpr std::size_t kTableMin = 64;

}  // namespace

AppendWaiters::AppendWaiters()
    : table_(kTableMin, kNoWaiter), shift_(64 - std::countr_zero(kTableMin)) {}

[[gnu::flatten]] WaiterSlot AppendWaiters::add(AppendWaiter&& waiter) {
  SYNOD_CHECK(waiter.state != AppendWaiter::State::kFree, "A waiter must wait for something.");
  if (8 * (chains_ + 1) > table_.size()) {
    grow();
  }
  WaiterSlot slot = free_;
  if (slot == kNoWaiter) {
    slot = static_cast<WaiterSlot>(slots_.size());
    slots_.emplace_back();
  } else {
    free_ = slots_[slot].next;
  }
  const std::size_t place = place_of(waiter.request.entry.id);
  chains_ += table_[place] == kNoWaiter ? 1 : 0;
  waiter.next = table_[place];
  waiter.generation = slots_[slot].generation;
  payload_bytes_ += waiter.request.entry.payload.size();
  slots_[slot] = std::move(waiter);
  table_[place] = slot;
  ++size_;
  return slot;
}

[[gnu::flatten]] AppendDone AppendWaiters::finish(WaiterSlot slot) {
  AppendWaiter& waiter = unlink(slot);
  waiter.request.entry.payload = {};
  waiter.request.retry.reset();
  waiter.last_error.reset();
  return std::move(waiter.request.done);
}

AppendWaiter AppendWaiters::remove(WaiterSlot slot) {
  const AppendWaiter::State state = slots_[slot].state;
  AppendWaiter waiter = std::move(unlink(slot));
  waiter.state = state;
  return waiter;
}

AppendWaiter& AppendWaiters::unlink(WaiterSlot slot) {
  const std::size_t place = place_of(slots_[slot].request.entry.id);
  SYNOD_CHECK(table_[place] != kNoWaiter, "A waiter that is removed must be in the table.");
  const WaiterSlot after = slots_[slot].next;
  if (table_[place] != slot) {
    WaiterSlot before = table_[place];
    while (slots_[before].next != slot) {
      before = slots_[before].next;
    }
    slots_[before].next = after;
  } else if (after != kNoWaiter) {
    table_[place] = after;
  } else {
    erase_place(place);
  }
  AppendWaiter& waiter = slots_[slot];
  waiter.state = AppendWaiter::State::kFree;
  ++waiter.generation;
  waiter.next = std::exchange(free_, slot);
  --size_;
  payload_bytes_ -= waiter.request.entry.payload.size();
  return waiter;
}

// Moves later members of the run forward, so that probing never meets a hole inside one.
void AppendWaiters::erase_place(std::size_t place) {
  const std::size_t mask = table_.size() - 1;
  std::size_t hole = place;
  table_[hole] = kNoWaiter;
  --chains_;
  for (std::size_t at = (hole + 1) & mask; table_[at] != kNoWaiter; at = (at + 1) & mask) {
    const std::size_t home = home_of(slots_[table_[at]].request.entry.id);
    if (((at - home) & mask) >= ((at - hole) & mask)) {
      table_[hole] = std::exchange(table_[at], kNoWaiter);
      hole = at;
    }
  }
}

[[gnu::noinline]] void AppendWaiters::grow() {
  const std::vector<WaiterSlot> before = std::move(table_);
  table_.assign(before.size() * 2, kNoWaiter);
  --shift_;
  for (const WaiterSlot head : before) {
    if (head != kNoWaiter) {
      table_[place_of(slots_[head].request.entry.id)] = head;
    }
  }
}

}  // namespace synod
