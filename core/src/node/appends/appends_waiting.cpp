// Appends that wait for another entry to take effect.
#include <optional>
#include <utility>

#include "node/appends/appends.hpp"

namespace synod {

// --- Appends of ordered streams ------------------------------------------------------------------

// Appends in any other state have their next attempt coming.
void Appends::on_early(const EntryId& id) {
  for (WaiterSlot slot = waiters_.isolate(id); slot != kNoWaiter; slot = waiters_[slot].next) {
    AppendWaiter& waiter = waiters_[slot];
    if (waiter.state != AppendWaiter::State::kInReplica &&
        waiter.state != AppendWaiter::State::kTaken) {
      continue;
    }
    waiter.possible = true;  // The entry may have been a copy, while this attempt goes on.
    hold_back(slot);
  }
}

void Appends::hold_back(WaiterSlot slot) {
  AppendWaiter& waiter = waiters_[slot];
  waiter.state = AppendWaiter::State::kEarly;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  fates_.watch(waiter.terms.deadline);
  early_.add(waiter.id(), waiters_.handle(slot));
}

void Appends::resume_early(const protocol::AppliedRun& applied) {
  if (!applied.skipped.has_value()) {
    for (RoundNum round = applied.first; round < applied.end; round = round.next()) {
      early_.take_after(applied.held.at(round).id, resumed_);
    }
  }
  if (applied.held.at(applied.first).kind != EntryKind::kOrigin) return;
  // A stream may have ended, or lost an entry for good.
  early_.take_if(
      [this](const EntryId& id) { return shared_.replica->fate_of(id) != EntryFate::kOpen; },
      resumed_);
}

// --- Appends that need the own row ---------------------------------------------------------------

void Appends::wait_for_number(AppendWaiter&& waiter) {
  fates_.watch(waiter.terms.deadline);
  queue_awaited(row_.open_for(waiter.terms));
  // A provisional id, until it has a number.
  waiter.entries_to_change()[0].id = shared_.prng.entry_id();
  row_.wait(waiters_.handle(waiters_.add(std::move(waiter))));
}

void Appends::number_those_that_wait() {
  const OwnRow::Waited waited = row_.take_waited();
  for (const WaiterHandle& waiting : waited.waiters) {
    if (!waiters_.holds(waiting)) {
      continue;
    }
    if (waited.failure.has_value()) {
      ++waiters_[waiting.slot].attempts;
      attempt_failed(waiting.slot, *waited.failure);
    } else {
      attempt(waiters_.remove(waiting.slot));
    }
  }
}

// Entries that name a lost row can no longer take effect. The node appends them again, unless they
// may have taken effect in rounds that a snapshot skipped.
void Appends::look_for_row(bool by_snapshot) {
  const std::optional<OriginId> lost = row_.look_up();
  if (!lost.has_value()) {
    return;
  }
  waiters_.split_up();
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    AppendWaiter& waiter = waiters_[slot];
    const bool concerned =
        waiter.state != AppendWaiter::State::kFree && waiter.own && waiter.id().origin == *lost;
    if (!concerned) {
      continue;
    }
    if (by_snapshot && waiter.attempts > 0) {
      fates_.complete(slot, AppendError{.kind = AppendErrorKind::kSessionEnded});
    } else {
      waiter.possible = false;
      resumed_.push_back(waiters_.handle(slot));
    }
  }
}

}  // namespace synod
