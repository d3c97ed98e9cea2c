#include "node/appends/append_fates.hpp"

#include <algorithm>
#include <utility>

#include <synod/origin.hpp>
#include <synod/probe.hpp>
#include <synod/status.hpp>

namespace synod {
namespace {

// The shortest pause between searches for overdue appends: each search visits all waiters.
constexpr Duration kOverdueSearchPause = std::chrono::milliseconds(1);

// Until when the node asks the log for the entry's fate. Requires: `request` has a deadline.
Timestamp certain_by(const AppendRequest& request) {
  return request.certain_within > Duration::zero() ? request.deadline.after(request.certain_within)
                                                   : Timestamp::max();
}

// Whether an attempt is under way that may have an effect after the append has ended.
bool is_out(const AppendWaiter& waiter) {
  return waiter.state == AppendWaiter::State::kInReplica ||
         waiter.state == AppendWaiter::State::kTaken;
}

// These errors are also what a failed state leads to.
bool is_symptom(AppendErrorKind kind) {
  return kind == AppendErrorKind::kDeadline || kind == AppendErrorKind::kNoState ||
         kind == AppendErrorKind::kLost || kind == AppendErrorKind::kNoQuorum;
}

}  // namespace

void AppendFates::on(const Applied& applied) {
  const EntryId& id = applied.placed.entry.id;
  // The node lost its row before this round. Appends retries the entries that name that row.
  const bool lacks_row = id.origin == row_.id() && applied.skipped == SkipReason::kNoOrigin;
  if (lacks_row) row_.doubt();
  const bool took_effect = !applied.skipped || applied.skipped == SkipReason::kNoop ||
                           applied.skipped == SkipReason::kTime;
  WaiterSlot slot = waiters_.first(id);
  while (slot != kNoWaiter) {
    const WaiterSlot next = waiters_[slot].next;
    if (took_effect) {
      AppendReceipt receipt{.id = id, .round = applied.placed.round, .coord = applied.placed.coord};
      if (!waiters_[slot].own) receipt.kept_outcome = applied.outcome;
      complete(slot, std::move(receipt));
    } else if (applied.skipped == SkipReason::kVoid) {
      end_as_void(slot, applied.placed.round);
    } else if (!lacks_row) {
      end_by_fate(slot);
    }
    slot = next;
  }
  if (applied.placed.entry.kind == EntryKind::kOrigin) {
    on_origin_change(applied.placed.entry);
  }
}

// An entry without a row has no number to close, so a copy of it may still take effect.
void AppendFates::end_as_void(WaiterSlot slot, RoundNum round) {
  const EntryId id = waiters_[slot].request.entry.id;
  if (shared_.replica->fate_of(id) == EntryFate::kHappened) return end_by_fate(slot);
  complete(slot,
           AppendError{.kind = AppendErrorKind::kClosed,
                       .fate = id.origin.is_nil() ? Fate::kUnknown : Fate::kDidNotHappen,
                       .detail = "no node could apply it, so an operator has skipped its round, " +
                                 to_string(round)});
}

void AppendFates::on_origin_change(const Entry& entry) {
  row_.doubt();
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

void AppendFates::end_by_fate(WaiterSlot slot) {
  AppendWaiter& waiter = waiters_[slot];
  const EntryId id = waiter.request.entry.id;
  const EntryFate fate = shared_.replica->fate_of(id);
  switch (fate) {
    case EntryFate::kHappened: {
      AppendReceipt receipt{id, {}, {}, true};
      receipt.kept_outcome = shared_.replica->outcome_of(id);
      return complete(slot, std::move(receipt));
    }
    case EntryFate::kClosed: {
      AppendError error = waiter.last_error != nullptr
                              ? std::move(*waiter.last_error)
                              : AppendError{.kind = AppendErrorKind::kClosed};
      error.fate = Fate::kDidNotHappen;
      return complete(slot, std::move(error));
    }
    case EntryFate::kReleased:
      return complete(
          slot, AppendError{.kind = AppendErrorKind::kReleased,
                            .fate = Fate::kUnknown,
                            .detail = "the client released this number with a later entry, so the "
                                      "cluster no longer knows whether the entry took effect"});
    case EntryFate::kOpen:
    case EntryFate::kUnknown: {
      const bool was_sent = waiter.possible || waiter.attempts > 0;
      return complete(slot, AppendError{.kind = AppendErrorKind::kSessionEnded,
                                        .fate = was_sent ? Fate::kUnknown : Fate::kDidNotHappen});
    }
  }
}

[[gnu::flatten]] void AppendFates::complete(WaiterSlot slot, AppendReceipt&& receipt) {
  if (waiters_[slot].own) row_.release(receipt.id);
  if (AppendDone done = waiters_.finish(slot))
    completions_.emplace_back(std::move(done), std::move(receipt));
}

void AppendFates::complete(WaiterSlot slot, AppendError error) {
  AppendWaiter waiter = waiters_.remove(slot);
  error.id = waiter.request.entry.id;
  if (is_symptom(error.kind) && error.fate != Fate::kHappened) {
    if (std::string why = shared_.replica->why_stuck(); !why.empty()) error.detail = std::move(why);
  }
  if (waiter.own) row_.release(error.id);  // No caller needs its outcome any more.
  refuse(std::move(waiter.request.done), error);
}

void AppendFates::refuse(AppendDone done, const AppendError& error) {
  if (done) completions_.push_back({std::move(done), to_status(error)});
}

void AppendFates::run_completions() {
  if (completions_.empty()) return;
  std::swap(completions_, completions_at_hand_);
  for (Completion& completion : completions_at_hand_) {
    completion.done(std::move(completion.result));
  }
  completions_at_hand_.clear();
}

// --- Without an answer ---------------------------------------------------------------------------

void AppendFates::end(WaiterSlot slot, AppendError error) {
  AppendWaiter& waiter = waiters_[slot];
  error.fate = fate_of_all(error.fate, waiter.possible);
  // No retry cures a refusal by the leader's voter, so a client would be left with an unknown fate.
  const bool is_last_word = waiter.own || (error.kind == AppendErrorKind::kUnacceptable &&
                                           waiter.request.on_behalf_of == NodeId(0));
  const bool may_ask = (waiter.request.until_certain && shared_.now < certain_by(waiter.request)) ||
                       (is_last_word && waiter.request.importance == Importance::kGainLeadership &&
                        shared_.now < waiter.request.deadline);
  const bool has_origin = !waiter.request.entry.id.origin.is_nil();
  if (error.fate != Fate::kUnknown || !may_ask || !has_origin || !shared_.active()) {
    return complete(slot, std::move(error));
  }
  waiter.possible = true;  // Until the log has answered.
  waiter.state = AppendWaiter::State::kAsking;
  watch(certain_by(waiter.request));
  waiter.last_error = std::make_unique<AppendError>(std::move(error));
  questions_.add(waiter.request.entry.id);
}

// The replica times out the appends that it holds. This function times out those that wait between
// attempts, that a decoration took, or that share an attempt with a later deadline.
void AppendFates::fail_overdue() {
  if (shared_.now < overdue_at_) {
    return;
  }
  overdue_at_ = Timestamp::max();
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    AppendWaiter& waiter = waiters_[slot];
    if (waiter.state == AppendWaiter::State::kFree) continue;
    const bool asks = waiter.state == AppendWaiter::State::kAsking && waiter.request.until_certain;
    const Timestamp end_by = asks ? certain_by(waiter.request) : waiter.request.deadline;
    if (end_by > shared_.now) {
      watch(end_by);
      continue;
    }
    SYNOD_MARK("runner.append-is-overdue");
    AppendError error;
    if (waiter.last_error != nullptr) {
      error = std::move(*waiter.last_error);
      error.detail = "the last attempt failed: " + reason_of(error);
    } else if (!shared_.replica->leader().is_known()) {
      error = shared_.replica->why_no_leader();
    }
    error.kind = AppendErrorKind::kDeadline;
    error.fate = is_out(waiter) ? Fate::kUnknown : Fate::kDidNotHappen;
    end(slot, std::move(error));
  }
  if (overdue_at_ == Timestamp::max()) return;
  overdue_at_ = std::max(overdue_at_, shared_.now.after(kOverdueSearchPause));
}

void AppendFates::end_all(const AppendError& refusal) {
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    const AppendWaiter& waiter = waiters_[slot];
    if (waiter.state != AppendWaiter::State::kFree) {
      SYNOD_MARK("runner.ends-with-appends-waiting");
      AppendError error = refusal;
      error.fate = fate_of_all(error.fate, waiter.possible || is_out(waiter));
      complete(slot, std::move(error));
    }
  }
}

// --- Cancellations -------------------------------------------------------------------------------

// Another append of the same entry goes on, so its entry may still take effect.
void AppendFates::end_cancelled() {
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    const AppendWaiter& waiter = waiters_[slot];
    if (waiter.state == AppendWaiter::State::kFree || waiter.cancellation == nullptr) continue;
    const bool has_copy =
        waiter.next != kNoWaiter || waiters_.first(waiter.request.entry.id) != slot;
    const Fate fate =
        fate_of_all(Fate::kDidNotHappen, waiter.possible || is_out(waiter) || has_copy);
    if (!waiter.cancellation->ends_with(fate)) continue;
    AppendWaiter removed = waiters_.remove(slot);
    cancel(removed, fate);
  }
}

bool AppendFates::end_if_cancelled(AppendWaiter& waiter) {
  const bool has_copy = waiters_.first(waiter.request.entry.id) != kNoWaiter;
  const Fate fate = fate_of_all(Fate::kDidNotHappen, waiter.possible || has_copy);
  if (!waiter.cancellation->ends_with(fate)) return false;
  cancel(waiter, fate);
  return true;
}

void AppendFates::cancel(AppendWaiter& waiter, Fate fate) {
  const EntryId id = waiter.request.entry.id;
  if (waiter.own) row_.release(id);
  completions_.push_back({std::move(waiter.request.done), cancelled_status(fate, id)});
}

// --- Questions -----------------------------------------------------------------------------------

std::optional<AppendRequest> AppendFates::next_question() {
  if (const auto failure = questions_.take_failure()) on_question_failed(*failure);
  const std::optional<CloseEntries> question = questions_.next();
  if (!question.has_value()) {
    return std::nullopt;
  }
  SYNOD_MARK("runner.asks-the-log");
  AppendRequest request;
  request.entry = entry_of(*question);
  request.done = [this](const absl::StatusOr<AppendReceipt>& result) {
    questions_.ended(append_error(result.status()));
  };
  return request;
}

// The question timed out, or this node cannot append it.
void AppendFates::on_question_failed(const LogQuestions::Failure& failure) {
  const AppendError& error = failure.error;
  const bool may_ask_again = error.kind == AppendErrorKind::kDeadline || error.curable();
  for (const EntryId& id : failure.ids) {
    const WaiterSlot first = waiters_.first(id);
    if (may_ask_again && first != kNoWaiter) {
      questions_.add(id);
      continue;
    }
    for (WaiterSlot slot = first; slot != kNoWaiter;) {
      const WaiterSlot next = waiters_[slot].next;
      if (waiters_[slot].state == AppendWaiter::State::kAsking) {
        complete(slot, std::move(*waiters_[slot].last_error));
      }
      slot = next;
    }
  }
}

}  // namespace synod
