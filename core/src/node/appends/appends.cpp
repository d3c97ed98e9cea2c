// The attempts at an append, and what follows when one fails.
#include "node/appends/appends.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include <synod/probe.hpp>

namespace synod {
namespace {

// If a turn made all retries that are due, more could fall due meanwhile than it has made. The node
// would then hardly get to the votes and writes that end the overload.
constexpr int kRetriesInTurnMax = 1024;

bool same_attempt(const AppendTerms& a, const AppendTerms& b) {
  return a.rounds == b.rounds && a.importance == b.importance;
}

AppendError reused_number() {
  return {.kind = AppendErrorKind::kInvalid,
          .fate = Fate::kUnknown,
          .detail =
              "another entry has the same number. Perhaps two processes use one session: after a "
              "fork, in a copied virtual machine, or because a client that restarted opened its "
              "session with the same nonce"};
}

}  // namespace

// --- Attempts ------------------------------------------------------------------------------------

void Appends::attempt(AppendWaiter&& waiter) {
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  // Only single appends end here: another thread may have cancelled a run since count_alike().
  const bool is_single = waiter.size() == 1;
  if (is_single && waiter.terms.deadline <= shared_.now) {
    fates_.end(waiters_.add(std::move(waiter)),
               {.kind = AppendErrorKind::kDeadline, .fate = Fate::kDidNotHappen});
    return;
  }
  if (is_single && waiter.cancellation != nullptr && fates_.end_if_cancelled(waiter)) return;
  if (waiter.own && !row_.number(waiter)) {
    wait_for_number(std::move(waiter));
    return;
  }
  const EntryId id = waiter.id();
  const bool is_first = waiter.own && waiter.attempts == 0;
  if (!id.origin.is_nil() && !is_first && shared_.replica->fate_of(id) != EntryFate::kOpen) {
    const bool is_reused = waiter.terms.is_first && waiter.attempts == 0 &&
                           shared_.replica->fate_of(id) == EntryFate::kHappened;
    const WaiterSlot slot = waiters_.add(std::move(waiter));
    return is_reused ? fates_.complete(slot, reused_number()) : fates_.end_by_fate(slot);
  }
  if (const WaiterSlot other = waiter.own ? kNoWaiter : waiters_.begin_at(id); other != kNoWaiter) {
    if (!(waiters_[other].entry().shared_content() == waiter.entry().shared_content())) {
      return fates_.complete(waiters_.add(std::move(waiter)), reused_number());
    }
  }
  if (early_.has_one_before(id)) return hold_back(waiters_.add(std::move(waiter)));
  // The replica refuses such an entry for certain. Once a decoration takes it, its fate is unknown.
  if (is_too_large(waiter.entry())) return step_or_share(std::move(waiter));
  if (hooks_.want_announcements()) hooks_.announce(waiter.payload_bytes(waiter.size()));
  hooks_.want_each_entry(EntryStage::kAppended) ? offer(std::move(waiter))
                                                : step_or_share(std::move(waiter));
}

// The decorations judge each append. The run splits where their verdicts differ.
void Appends::offer(AppendWaiter&& waiter) {
  // A hook cannot call the `done` of a constant request.
  AppendRequest shown{.entry = {}, .retry = {}, .done = [](const auto& /*result*/) {}};
  terms_of(shown) = terms_of(waiter.terms);
  Hooks::Taker taker;
  for (std::size_t alike = 0; alike < waiter.size();) {
    shown.entry = waiter.entries()[alike];
    const Hooks::Taker before = std::exchange(taker, hooks_.offer(shown, waiter.below));
    if (alike > 0 && taker != before) {
      SYNOD_MARK("runner.verdicts-split-a-run");
      hand_to(before, waiter.split_off(std::exchange(alike, 0)));
    }
    ++alike;
  }
  hand_to(taker, std::move(waiter));
}

void Appends::hand_to(Hooks::Taker taker, AppendWaiter&& waiter) {
  if (taker.verdict == AppendVerdict::kProceed) return step_or_share(std::move(waiter));
  waiter.taken_by = taker.place;
  if (taker.verdict == AppendVerdict::kTaken) {
    waiter.state = AppendWaiter::State::kTaken;
    waiter.possible = true;
    ++waiter.attempts;
  }
  fates_.watch(waiter.terms.deadline);
  (void)waiters_.add(std::move(waiter));
}

// Two appends of one entry that have the same rounds and importance share one attempt: an answer of
// the replica names the entry, not the append.
void Appends::step_or_share(AppendWaiter&& added) {
  ++added.attempts;
  added.state = AppendWaiter::State::kInReplica;
  AppendWaiter& waiter = waiters_[waiters_.add(std::move(added))];
  bool shared = false;
  for (WaiterSlot slot = waiter.next; slot != kNoWaiter; slot = waiters_[slot].next) {
    const AppendWaiter& other = waiters_[slot];
    shared = shared || (other.state == AppendWaiter::State::kInReplica &&
                        same_attempt(other.terms, waiter.terms));
  }
  const AppendTerms& terms = waiter.terms;
  fates_.watch(terms.deadline);
  if (shared) return SYNOD_MARK("runner.two-appends-share-an-attempt");
  const auto step = [&](const Entry& lone, EntryRun&& run) {
    shared_.step(std::in_place_type<protocol::Append>, lone, terms.importance, terms.rounds,
                 terms.deadline, terms.on_behalf_of, std::move(run));
  };
  waiter.size() == 1 ? step(waiter.entry(), {}) : step({}, waiter.share());
}

// Handles the attempts that decorations failed or resumed, and the appends that await a number.
void Appends::go_on() {
  if (std::exchange(has_cancellations_, false)) fates_.end_cancelled();
  for (const auto& [place, id] : std::exchange(resumptions_, {})) {
    for (WaiterSlot slot = waiters_.isolate(id); slot != kNoWaiter; slot = waiters_[slot].next) {
      if (waiters_[slot].taken_by == place) resumed_.push_back(waiters_.handle(slot));
    }
  }
  for (const Failure& failure : std::exchange(failures_, {})) {
    WaiterSlot slot = waiters_.isolate(failure.id);
    while (slot != kNoWaiter) {
      const WaiterSlot next = waiters_[slot].next;
      const AppendWaiter& waiter = waiters_[slot];
      if (waiter.state == AppendWaiter::State::kTaken && waiter.taken_by == failure.place) {
        attempt_failed(slot, failure.error);
      }
      slot = next;
    }
  }
  for (const WaiterHandle& resumed : std::exchange(resumed_, {})) {
    if (waiters_.holds(resumed)) attempt(waiters_.remove(resumed.slot));
  }
  number_those_that_wait();
  queue_awaited(fates_.next_question());
}

void Appends::on(const protocol::AppliedRun& applied) {
  if (applied.skipped == SkipReason::kEarly) return on_early(applied.held.at(applied.first).id);
  fates_.on(applied);
  if (!early_.empty()) resume_early(applied);
}

// --- Attempts that fail --------------------------------------------------------------------------

void Appends::on(const AppendFailed& failed) {
  std::uint32_t affected = 0;
  const AppendWaiter* one = nullptr;
  bool alike = true;
  const WaiterSlot first = waiters_.isolate(failed.id);
  for (WaiterSlot slot = first; slot != kNoWaiter; slot = waiters_[slot].next) {
    if (waiters_[slot].state == AppendWaiter::State::kInReplica) {
      alike = alike && (one == nullptr || same_attempt(one->terms, waiters_[slot].terms));
      one = &waiters_[slot];
      ++affected;
    }
  }
  AppendError error = failed.error;
  if (affected > 1 && !alike) {
    // One of several different attempts at this entry has failed: the others go on.
    error.fate = fate_of_all(error.fate, true);
  }
  WaiterSlot slot = first;
  while (slot != kNoWaiter) {
    const WaiterSlot next = waiters_[slot].next;
    if (waiters_[slot].state == AppendWaiter::State::kInReplica) {
      attempt_failed(slot, error);
    }
    slot = next;
  }
}

void Appends::attempt_failed(WaiterSlot slot, AppendError error) {
  AppendWaiter& waiter = waiters_[slot];
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  waiter.possible = waiter.possible || error.fate == Fate::kUnknown;
  const bool time_is_left = shared_.now < waiter.terms.deadline;
  // A shared attempt may have ended at the deadline of the other append.
  const bool curable =
      error.curable() || (error.kind == AppendErrorKind::kDeadline && time_is_left);
  if (error.fate == Fate::kHappened || !curable || !time_is_left || !shared_.active()) {
    fates_.end(slot, std::move(error));
    return;
  }
  RetryPolicy& policy = waiter.terms.retry != nullptr ? *waiter.terms.retry : *default_retry_;
  const Duration pause = policy.pause(error, waiter.attempts, shared_.prng);
  if (pause < Duration::zero()) {
    fates_.end(slot, std::move(error));
    return;
  }
  SYNOD_MARK("runner.tries-again");
  waiter.last_error = std::make_unique<AppendError>(std::move(error));
  retries_.push_back({shared_.now.after(pause), waiters_.handle(slot)});
  std::push_heap(retries_.begin(), retries_.end(),
                 [](const Retry& a, const Retry& b) { return a.due > b.due; });
}

void Appends::run_timers() {
  fates_.fail_overdue();
  const auto later = [](const Retry& a, const Retry& b) { return a.due > b.due; };
  for (int made = 0; made < kRetriesInTurnMax; ++made) {
    if (retries_.empty() || retries_.front().due > shared_.now) return;
    std::pop_heap(retries_.begin(), retries_.end(), later);
    const WaiterHandle waiter = retries_.back().waiter;
    retries_.pop_back();
    if (waiters_.holds(waiter)) attempt(waiters_.remove(waiter.slot));
  }
}

// The node skipped rounds by installing a snapshot, whose table of origins shows which entries took
// effect. The replica has dropped its open appends, so their attempts fail.
void Appends::on_installed() {
  SYNOD_MARK("runner.snapshot-passed-over-rounds");
  waiters_.split_up();
  look_for_row(true);
  early_.take_if([](const EntryId& /*id*/) { return true; }, resumed_);
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    const AppendWaiter& waiter = waiters_[slot];
    if (waiter.state == AppendWaiter::State::kFree) {
      continue;
    }
    const EntryId& id = waiter.id();
    if (!id.origin.is_nil() && shared_.replica->fate_of(id) != EntryFate::kOpen) {
      fates_.end_by_fate(slot);
    } else if (waiter.state == AppendWaiter::State::kInReplica) {
      attempt_failed(slot, {.kind = AppendErrorKind::kLost, .fate = Fate::kUnknown});
    }
  }
}

}  // namespace synod
