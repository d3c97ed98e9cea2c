// The row of this process in the table of origins: opening it, numbering entries, and replacing it
// where it is lost.
#include <algorithm>
#include <utility>

#include <synod/hash.hpp>
#include <synod/origin.hpp>
#include <synod/probe.hpp>
#include <synod/retry.hpp>
#include <synod/status.hpp>

#include "base/mutants.hpp"
#include "node/runner_implementation.hpp"

namespace synod {
// The clock keeps two starts of one configuration from drawing the same nonce: the second would
// take its entries for repeats of the first one's.
void Runner::Implementation::draw_origin() {
  std::uint64_t nonce = prng_.next() ^ mix(static_cast<std::uint64_t>(now_.microseconds()));
  if (SYNOD_MUTANT("restart-keeps-its-row")) nonce = options_.replica.id.value();
  origin_ = Origin(nonce);
}

// --- Numbers -------------------------------------------------------------------------------------

// Every attempt has the same number, as long as its row is there.
bool Runner::Implementation::number(AppendWaiter& waiter) {
  const OriginId row = origin_.row();
  if (!row.is_nil() && waiter.request.entry.id.origin == row) {
    return true;
  }
  if (row.is_nil()) {
    return false;
  }
  origin_.name(waiter.request.entry);
  return true;
}

void Runner::Implementation::wait_for_number(AppendWaiter&& waiter) {
  overdue_at_ = std::min(overdue_at_, waiter.request.deadline);
  if (origin_.row().is_nil()) open_row(waiter.request);
  waiter.request.entry.id = prng_.entry_id();  // To be found by, until it has its number.
  without_number_.push_back(waiters_.handle(waiters_.add(std::move(waiter))));
}

// The row is part of the first append's attempt: it is placed as that is to be, and once.
void Runner::Implementation::open_row(const AppendRequest& request) {
  if (std::exchange(opens_row_, true)) {
    return;
  }
  SYNOD_MARK("runner.opens-a-row");
  AppendRequest open;
  open.entry = entry_of(OpenOrigin{origin_.nonce()});
  open.importance = request.importance;
  open.deadline = request.deadline;
  open.retry = do_not_retry();
  open.done = [this](absl::StatusOr<AppendReceipt> result) {
    opens_row_ = false;
    if (!result.ok()) row_failed_ = append_error(result.status());
  };
  append_awaited(std::move(open));
}

// It is accepted even if the queue is full: the appends that fill the queue may be waiting for it.
void Runner::Implementation::append_awaited(AppendRequest request) {
  appends_.push_back({std::move(request), hooks_.size(), true});
  schedule_turn();
}

void Runner::Implementation::number_those_that_wait() {
  const OriginId row = origin_.row();
  const std::optional<AppendError> failure = std::exchange(row_failed_, std::nullopt);
  const bool may_number = !row.is_nil();
  if (!may_number && !failure.has_value()) {
    return;
  }
  for (const WaiterHandle& waiting : std::exchange(without_number_, {})) {
    if (!waiters_.holds(waiting)) {
      continue;
    }
    if (may_number) {
      attempt(waiters_.remove(waiting.slot));
    } else {
      AppendError error = *failure;
      error.fate = Fate::kDidNotHappen;  // The entry never left.
      ++waiters_[waiting.slot].attempts;
      attempt_failed(waiting.slot, std::move(error));
    }
  }
}

// --- What the table says -------------------------------------------------------------------------

void Runner::Implementation::on_origin_change(const Entry& entry) {
  table_changed_ = true;
  OriginChange change;
  if (!decode(entry.payload, change)) {
    return;
  }
  const auto* closed = std::get_if<CloseEntries>(&change);
  if (closed == nullptr) {
    return;
  }
  for (const EntryId& id : closed->ids) {
    for (WaiterSlot slot = waiters_.first(id); slot != kNoWaiter; slot = waiters_.first(id)) {
      end_by_fate(slot);
    }
  }
}

void Runner::Implementation::look_for_row(bool by_snapshot) {
  const OriginId row = replica_->origin_of(origin_.nonce()).value_or(OriginId());
  if (row == origin_.row()) {
    return;
  }
  if (!origin_.row().is_nil()) {
    lose_row(by_snapshot);
    return;
  }
  origin_.found(row);
  state_.keep_outcomes_of(row);
}

// The row went: it was not used for long, or held too much. Whatever is under way with its name has
// no effect any more: it is appended anew, unless a snapshot passed over what it may have done
// before.
void Runner::Implementation::lose_row(bool by_snapshot) {
  SYNOD_MARK("runner.lost-its-row");
  const OriginId lost = origin_.row();
  draw_origin();
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    AppendWaiter& waiter = waiters_[slot];
    const bool concerned = waiter.state != AppendWaiter::State::kFree && waiter.own &&
                           waiter.request.entry.id.origin == lost;
    if (!concerned) {
      continue;
    }
    if (by_snapshot && waiter.attempts > 0) {
      complete(slot, AppendError{.kind = AppendErrorKind::kSessionEnded});
    } else {
      waiter.possible = false;
      resume(slot);
    }
  }
}

}  // namespace synod
