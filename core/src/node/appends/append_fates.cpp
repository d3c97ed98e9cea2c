#include "node/appends/append_fates.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <synod/origin.hpp>
#include <synod/probe.hpp>
#include <synod/status.hpp>

namespace synod {
namespace {

// The shortest pause between searches for overdue appends: each search visits all waiters.
constexpr Duration kOverdueSearchPause = std::chrono::milliseconds(1);
constexpr const char* kLastAttempt = "the last attempt failed: ";
constexpr const char* kNoRoomForKeys =
    "the cluster holds as many keys without a date as it can: try again in some minutes, or use "
    "UUIDs of version 7 as keys";

// Until when the node asks the log for the entry's fate. Requires: `terms` has a deadline.
Timestamp certain_by(const AppendTerms& terms) {
  return terms.certain_within > Duration::zero() ? terms.deadline.after(terms.certain_within)
                                                 : Timestamp::max();
}

// These errors are also what a failed state leads to.
bool is_symptom(AppendErrorKind kind) {
  return kind == AppendErrorKind::kDeadline || kind == AppendErrorKind::kNoState ||
         kind == AppendErrorKind::kLost || kind == AppendErrorKind::kNoQuorum;
}

Timestamp end_by(const AppendWaiter& waiter) {
  const bool asks = waiter.state == AppendWaiter::State::kAsking && waiter.terms.until_certain;
  return asks ? certain_by(waiter.terms) : waiter.terms.deadline;
}

std::optional<Payload> outcome_in(const protocol::AppliedRun& applied, RoundNum round) {
  const protocol::AppliedRun::Detail* const detail = applied.detail_of(round);
  return detail != nullptr ? detail->outcome : std::nullopt;
}

}  // namespace

bool is_same_append(const Entry& a, const Entry& b) {
  return a.payload == b.payload ||
         (a.has_key() == b.has_key() && (!a.has_key() || a.key() == b.key()) &&
          std::ranges::equal(a.content(), b.content()));
}

void AppendFates::on(const protocol::AppliedRun& applied) {
  const bool took_effect = !applied.skipped || applied.skipped == SkipReason::kNoop ||
                           applied.skipped == SkipReason::kTime;
  if (!took_effect) return on_skipped(applied);
  for (RoundNum round = applied.first; round < applied.end && waiters_.size() > 0;) {
    round = complete_from(applied, round);
  }
  const Entry& entry = applied.held.at(applied.first);
  if (entry.kind == EntryKind::kOrigin) on_origin_change(entry);
}

[[gnu::flatten]] RoundNum AppendFates::complete_from(const protocol::AppliedRun& applied,
                                                     RoundNum round) {
  const Entry* const entries = &applied.held.at(round);
  WaiterSlot slot = waiters_.begin_at(entries[0].id);
  if (slot == kNoWaiter) return round.next();
  const std::span<const Entry> waiting = waiters_[slot].entries();
  std::size_t count = std::min<std::uint64_t>(waiting.size(), applied.end.above(round));
  // A client may have given one number to two entries. The table of origins cannot tell: an older
  // format has no prints, and a later round of this turn may have released the number.
  const bool is_of_client = !waiters_[slot].own && !entries[0].id.origin.is_nil();
  for (WaiterSlot each = slot; is_of_client && each != kNoWaiter; each = waiters_[each].next) {
    if (waiters_[each].terms.copies_may_differ) continue;
    const auto other =
        std::ranges::mismatch(std::span(entries, count), waiters_[each].entries(), is_same_append);
    count = other.in1 - std::span(entries, count).begin();
  }
  if (count == 0) {
    end_displaced_by(entries[0]);
    return round;
  }
  SYNOD_CHECK(entries[count - 1].id == waiting[count - 1].id, "Both runs count alike.");
  if (count < waiting.size()) SYNOD_MARK("runner.part-of-a-run-takes-effect");
  while (slot != kNoWaiter) {
    const bool has_outcomes = !waiters_[slot].own && !applied.details.empty();
    RunResult& ended = complete(std::exchange(slot, waiters_[slot].next), count,
                                {.id = entries[0].id, .round = round, .coord = applied.held.coord});
    if (!has_outcomes) continue;
    ended.first->kept_outcome = outcome_in(applied, round);
    ended.later_outcomes.reserve(count - 1);
    for (std::size_t place = 1; place < count; ++place) {
      ended.later_outcomes.push_back(outcome_in(applied, round.plus(place)));
    }
  }
  return round.plus(count);
}

void AppendFates::end_displaced_by(const Entry& applied) {
  for (WaiterSlot next = waiters_.isolate(applied.id); next != kNoWaiter;) {
    const WaiterSlot slot = std::exchange(next, waiters_[next].next);
    const AppendWaiter& waiter = waiters_[slot];
    if (!waiter.terms.copies_may_differ && !is_same_append(waiter.entry(), applied))
      end_as_displaced(slot);
  }
}

// To a caller with a key, kReused would say that the key is spent, and that no repeat has happened.
void AppendFates::end_as_displaced(WaiterSlot slot) {
  if (!waiters_[slot].entry().has_key())
    return complete(slot, {.kind = AppendErrorKind::kReused, .fate = Fate::kDidNotHappen});
  complete(slot, {.kind = AppendErrorKind::kReleased,
                  .fate = Fate::kUnknown,
                  .detail = "another entry has its number in the session: repeat it with its key"});
}

void AppendFates::on_skipped(const protocol::AppliedRun& applied) {
  SYNOD_CHECK(applied.end == applied.first.next(), "A round that is skipped is a run of one.");
  const EntryId& id = applied.held.at(applied.first).id;
  // The node lost its row before this round. Appends retries the entries that name that row.
  if (id.origin == row_.id() && applied.skipped == SkipReason::kNoOrigin) return row_.doubt();
  for (WaiterSlot slot = waiters_.isolate(id); slot != kNoWaiter; slot = waiters_.find(id)) {
    if (applied.skipped == SkipReason::kVoid) {
      end_as_void(slot, applied.first);
    } else if (applied.skipped == SkipReason::kNoRoomForKey) {
      complete(slot, {.kind = AppendErrorKind::kOverloaded, .detail = kNoRoomForKeys});
    } else {
      end_by_fate(slot);
    }
  }
}

// An entry without a row has no number to close, so a copy of it may still take effect.
void AppendFates::end_as_void(WaiterSlot slot, RoundNum round) {
  const EntryId id = waiters_[slot].id();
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
  if (!decode(entry.shared_content(), change)) {
    return;
  }
  const auto* closed = std::get_if<CloseEntries>(&change);
  if (closed == nullptr) {
    return;
  }
  for (const EntryId& id : closed->ids) {
    for (WaiterSlot slot = waiters_.isolate(id); slot != kNoWaiter; slot = waiters_.find(id)) {
      end_by_fate(slot);
    }
  }
}

void AppendFates::end_by_fate(WaiterSlot slot) {
  AppendWaiter& waiter = waiters_[slot];
  SYNOD_CHECK(waiter.size() == 1, "Each entry has a fate of its own.");
  const EntryId id = waiter.id();
  const EntryFate fate = shared_.replica->fate_of(id);
  Recollection known = shared_.replica->recall(waiter.entry());
  if (fate == EntryFate::kHappened && known.is_reused) {
    if (!waiter.terms.copies_may_differ) return end_as_displaced(slot);
    known.outcome = shared_.replica->outcome_of(id);
  }
  if (fate == EntryFate::kClosed) {
    if (known.is_reused)
      return complete(slot, {.kind = AppendErrorKind::kReused, .fate = Fate::kDidNotHappen});
    if (known.is_out_of_date) return complete(slot, {.kind = AppendErrorKind::kKeyOutOfDate});
  }
  switch (fate) {
    case EntryFate::kHappened: {
      AppendReceipt receipt{id, {}, {}, true};
      receipt.kept_outcome = std::move(known.outcome);
      return (void)complete(slot, 1, std::move(receipt));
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

RunResult& AppendFates::complete(WaiterSlot slot, std::size_t count, AppendReceipt&& first) {
  if (waiters_[slot].own) row_.release(first.id, count);
  completions_.push_back({waiters_.drop_front(slot, count), {std::move(first), count}});
  return completions_.back().result;
}

void AppendFates::complete(WaiterSlot slot, AppendError error) {
  AppendWaiter waiter = waiters_.remove(slot);
  error.id = waiter.id();
  if (is_symptom(error.kind) && error.fate != Fate::kHappened) {
    if (std::string why = shared_.replica->why_stuck(); !why.empty()) error.detail = std::move(why);
  }
  if (waiter.own) row_.release(error.id);  // No caller needs its outcome any more.
  refuse(std::move(waiter), error);
}

void AppendFates::refuse(AppendRun&& run, const AppendError& error) {
  SYNOD_CHECK(run.size() == 1, "Each append has an error of its own.");
  completions_.push_back({run.drop_front(1), {to_status(error)}});
}

void AppendFates::tell_callers() {
  std::swap(completions_, completions_at_hand_);
  for (auto& [callers, result] : completions_at_hand_) {
    callers.all->end(callers.place, std::move(result));
  }
  completions_at_hand_.clear();
}

// --- Without an answer ---------------------------------------------------------------------------

void AppendFates::end(WaiterSlot slot, AppendError error) {
  AppendWaiter& waiter = waiters_[slot];
  SYNOD_CHECK(waiter.size() == 1, "Each append has an error of its own.");
  error.fate = fate_of_all(error.fate, waiter.possible);
  // No retry cures a refusal by the leader's voter, so a client would be left with an unknown fate.
  const bool is_last_word = waiter.own || (error.kind == AppendErrorKind::kUnacceptable &&
                                           waiter.terms.on_behalf_of == NodeId(0));
  const bool may_ask = (waiter.terms.until_certain && shared_.now < certain_by(waiter.terms)) ||
                       (is_last_word && waiter.terms.importance == Importance::kGainLeadership &&
                        shared_.now < waiter.terms.deadline);
  const bool has_origin = !waiter.id().origin.is_nil();
  if (error.fate != Fate::kUnknown || !may_ask || !has_origin || !shared_.active()) {
    return complete(slot, std::move(error));
  }
  waiter.possible = true;  // Until the log has answered.
  waiter.state = AppendWaiter::State::kAsking;
  watch(certain_by(waiter.terms));
  waiter.last_error = std::make_unique<AppendError>(std::move(error));
  questions_.add(waiter.id());
}

// The replica times out the appends that it holds. This function times out those that wait between
// attempts, that a decoration took, or that share an attempt with a later deadline.
void AppendFates::fail_overdue() {
  if (shared_.now < overdue_at_) {
    return;
  }
  overdue_at_ = Timestamp::max();
  waiters_.split_up_if([this](const AppendWaiter& run) { return end_by(run) <= shared_.now; });
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    AppendWaiter& waiter = waiters_[slot];
    if (waiter.state == AppendWaiter::State::kFree) continue;
    if (end_by(waiter) > shared_.now) {
      watch(end_by(waiter));
      continue;
    }
    SYNOD_MARK("runner.append-is-overdue");
    AppendError error;
    if (waiter.last_error != nullptr) {
      error = std::move(*waiter.last_error);
      // An append that asks the log can be overdue a second time.
      if (!std::exchange(waiter.was_overdue, true)) error.detail = kLastAttempt + reason_of(error);
    } else if (!shared_.replica->leader().is_known()) {
      error = shared_.replica->why_no_leader();
    }
    if (waiter.state == AppendWaiter::State::kEarly && error.detail.empty()) {
      error.detail =
          "an earlier entry of its ordered stream has not arrived: see the error of that call";
    }
    error.kind = AppendErrorKind::kDeadline;
    error.fate = waiter.is_out() ? Fate::kUnknown : Fate::kDidNotHappen;
    end(slot, std::move(error));
  }
  if (overdue_at_ == Timestamp::max()) return;
  overdue_at_ = std::max(overdue_at_, shared_.now.after(kOverdueSearchPause));
}

void AppendFates::end_all(const AppendError& refusal) {
  waiters_.split_up();
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    const AppendWaiter& waiter = waiters_[slot];
    if (waiter.state != AppendWaiter::State::kFree) {
      SYNOD_MARK("runner.ends-with-appends-waiting");
      AppendError error = refusal;
      error.fate = fate_of_all(error.fate, waiter.possible || waiter.is_out());
      complete(slot, std::move(error));
    }
  }
}

// --- Cancellations -------------------------------------------------------------------------------

// Another append of the same entry goes on, so its entry may still take effect.
void AppendFates::end_cancelled() {
  waiters_.split_up_if(
      [](const AppendWaiter& run) { return is_cancelled(run.cancellation, Fate::kDidNotHappen); });
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    const AppendWaiter& waiter = waiters_[slot];
    // Another thread may cancel a run at any time. The node then looks again.
    if (waiter.size() != 1 || waiter.cancellation == nullptr) continue;
    const bool has_copy = waiter.next != kNoWaiter || waiters_.find(waiter.id()) != slot;
    const Fate fate =
        fate_of_all(Fate::kDidNotHappen, waiter.possible || waiter.is_out() || has_copy);
    if (!waiter.cancellation->ends_with(fate)) continue;
    AppendWaiter removed = waiters_.remove(slot);
    cancel(removed, fate);
  }
}

bool AppendFates::end_if_cancelled(AppendWaiter& waiter) {
  SYNOD_CHECK(waiter.size() == 1, "Each append has an error of its own.");
  const bool has_copy = waiters_.find(waiter.id()) != kNoWaiter;
  const Fate fate = fate_of_all(Fate::kDidNotHappen, waiter.possible || has_copy);
  if (!waiter.cancellation->ends_with(fate)) return false;
  cancel(waiter, fate);
  return true;
}

void AppendFates::cancel(AppendWaiter& waiter, Fate fate) {
  const EntryId id = waiter.id();
  if (waiter.own) row_.release(id);
  completions_.push_back({waiter.drop_front(1), {cancelled_status(fate, id)}});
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
    const WaiterSlot first = waiters_.find(id);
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
