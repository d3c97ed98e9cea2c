// The attempts at an append: taken up, offered to the decorations, handed to the replica, and made
// again after a pause.
#include <algorithm>
#include <utility>

#include <synod/probe.hpp>
#include <synod/status.hpp>

#include "base/mutants.hpp"
#include "node/runner_implementation.hpp"

namespace synod {
namespace {

// Whatever happens to an entry concerns all appends that wait for it, so their cost is quadratic.
constexpr std::size_t kCopiesMax = 16;

std::size_t copies_of(const EntryId& id, AppendWaiters& waiters) {
  if (id.is_nil()) return 0;
  std::size_t copies = 0;
  for (WaiterSlot slot = waiters.first(id); slot != kNoWaiter; slot = waiters[slot].next) ++copies;
  return copies;
}

bool same_attempt(const AppendRequest& a, const AppendRequest& b) {
  return a.rounds == b.rounds && a.importance == b.importance;
}

AppendError reused_number() {
  return {.kind = AppendErrorKind::kInvalid,
          .fate = Fate::kUnknown,
          .detail = "another entry has the same number. Perhaps two processes use one session: after a "
                    "fork, in a copied virtual machine, or because a client that restarted opened its "
                    "session with the same nonce"};
}

}  // namespace

// --- Attempts ------------------------------------------------------------------------------------

std::optional<AppendError> Runner::Implementation::overload(const AppendRequest& request) {
  const std::size_t copies = copies_of(request.entry.id, waiters_);
  const auto refused = [&](AppendErrorKind kind, const char* why) {
    const Fate fate = fate_of_all(Fate::kDidNotHappen, copies > 0 || may_be_elsewhere(request));
    return AppendError{.kind = kind, .fate = fate, .detail = why};
  };
  if (disk_is_behind()) {
    // A client waits for a node that is overloaded, but leaves one whose disk does not work.
    return trouble_ ? refused(AppendErrorKind::kStorage, "the node's disk is full or hangs")
                    : refused(AppendErrorKind::kOverloaded, "the disk does not keep up");
  }
  if (copies >= kCopiesMax) {
    return refused(AppendErrorKind::kOverloaded,
                   "too many repeats of this entry are waiting: wait for their answer");
  }
  const Limits& limits = options_.replica.limits;
  if (waiters_.size() < limits.appends_max && waiters_.payload_bytes() < limits.appends_bytes_max) {
    return std::nullopt;
  }
  return refused(AppendErrorKind::kOverloaded,
                 "wait for earlier appends, or raise Limits::appends_max and appends_bytes_max");
}

void Runner::Implementation::accept(QueuedAppend&& queued) {
  if (const auto error = overload(queued.request); error.has_value() && !queued.is_awaited) {
    if (queued.request.done) {
      completions_.push_back({std::move(queued.request.done), to_status(*error)});
    }
    return;
  }
  AppendWaiter waiter{.request = std::move(queued.request), .below = queued.below};
  AppendRequest& request = waiter.request;
  const EntryKind kind = request.entry.kind;
  if (request.entry.id.is_nil()) {
    waiter.own = kind == EntryKind::kState || kind == EntryKind::kComponent;
    if (!waiter.own) request.entry.id = prng_.entry_id();
  } else {
    waiter.possible = may_be_elsewhere(request);
  }
  if (request.deadline == Timestamp::max()) {
    request.deadline = now_.after(options_.append_timeout);
  }
  attempt(std::move(waiter));
}

void Runner::Implementation::attempt(AppendWaiter&& waiter) {
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  if (waiter.request.deadline <= now_) {
    end(waiters_.add(std::move(waiter)),
        {.kind = AppendErrorKind::kDeadline, .fate = Fate::kDidNotHappen});
    return;
  }
  if (waiter.own && !number(waiter)) {
    wait_for_number(std::move(waiter));
    return;
  }
  const EntryId id = waiter.request.entry.id;
  const bool is_first = waiter.own && waiter.attempts == 0;
  if (!id.origin.is_nil() && !is_first && replica_->fate_of(id) != EntryFate::kOpen) {
    const bool is_reused = waiter.request.is_first && waiter.attempts == 0 &&
                           replica_->fate_of(id) == EntryFate::kHappened;
    const WaiterSlot slot = waiters_.add(std::move(waiter));
    return is_reused ? complete(slot, reused_number()) : end_by_fate(slot);
  }
  if (const WaiterSlot other = waiters_.first(id); !waiter.own && other != kNoWaiter) {
    if (!(waiters_[other].request.entry.payload == waiter.request.entry.payload)) {
      return complete(waiters_.add(std::move(waiter)), reused_number());
    }
  }
  // The replica refuses such an entry for certain. Once a decoration takes it, its fate is unknown.
  const bool is_too_large =
      waiter.request.entry.payload.size() > options_.replica.limits.entry_bytes_max;
  if (is_too_large || !offer(waiter)) {
    step_or_share(std::move(waiter));
  }
}

// True where a decoration took or holds it; `waiter` is then kept.
bool Runner::Implementation::offer(AppendWaiter& waiter) {
  for (std::size_t place = waiter.below; place-- > 0;) {
    Hook& hook = hooks_[place];
    const AppendVerdict verdict = hook.decoration->on_append(*hook.context, waiter.request);
    if (verdict == AppendVerdict::kProceed) {
      continue;
    }
    waiter.taken_by = place;
    if (verdict == AppendVerdict::kTaken) {
      waiter.state = AppendWaiter::State::kTaken;
      waiter.possible = true;
      ++waiter.attempts;
    }
    overdue_at_ = std::min(overdue_at_, waiter.request.deadline);
    waiters_.add(std::move(waiter));
    return true;
  }
  return false;
}

// Two appends of one entry that ask for the same share one attempt: an answer of the replica names
// the entry, not the append.
void Runner::Implementation::step_or_share(AppendWaiter&& waiter) {
  bool shared = false;
  for (WaiterSlot slot = waiters_.first(waiter.request.entry.id); slot != kNoWaiter;
       slot = waiters_[slot].next) {
    const AppendWaiter& other = waiters_[slot];
    shared = shared || (other.state == AppendWaiter::State::kInReplica &&
                        same_attempt(other.request, waiter.request));
  }
  const AppendRequest& request = waiter.request;
  overdue_at_ = std::min(overdue_at_, request.deadline);
  if (shared) SYNOD_MARK("runner.two-appends-share-an-attempt");
  if (!shared) {
    step(Append{request.entry, request.importance, request.rounds, request.deadline,
                request.on_behalf_of});
  }
  ++waiter.attempts;
  waiter.state = AppendWaiter::State::kInReplica;
  waiters_.add(std::move(waiter));
}

void Runner::Implementation::Context::resume(const EntryId& id) {
  for (WaiterSlot slot = runner_->waiters_.first(id); slot != kNoWaiter;
       slot = runner_->waiters_[slot].next) {
    if (runner_->waiters_[slot].taken_by == place_) runner_->resume(slot);
  }
  runner_->schedule_turn();
}

void Runner::Implementation::Context::fail(const EntryId& id, AppendError error) {
  runner_->failures_.push_back({place_, id, std::move(error)});
  runner_->schedule_turn();
}

void Runner::Implementation::resume(WaiterSlot slot) { resumed_.push_back(waiters_.handle(slot)); }

bool Runner::Implementation::may_go_on() const {
  const bool may_number = row_failed_.has_value() || !origin_.row().is_nil();
  return !resumed_.empty() || !failures_.empty() || (!without_number_.empty() && may_number) ||
         questions_.may_go_on();
}

// What decorations said, and what waited for a number.
void Runner::Implementation::go_on() {
  for (const Failure& failure : std::exchange(failures_, {})) {
    WaiterSlot slot = waiters_.first(failure.id);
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
  ask_log();
}

// --- Attempts that fail --------------------------------------------------------------------------

void Runner::Implementation::on(const AppendFailed& failed) {
  std::uint32_t affected = 0;
  const AppendWaiter* one = nullptr;
  bool alike = true;
  for (WaiterSlot slot = waiters_.first(failed.id); slot != kNoWaiter; slot = waiters_[slot].next) {
    if (waiters_[slot].state == AppendWaiter::State::kInReplica) {
      alike = alike && (one == nullptr || same_attempt(one->request, waiters_[slot].request));
      one = &waiters_[slot];
      ++affected;
    }
  }
  AppendError error = failed.error;
  if (affected > 1 && !alike) {
    // One of several different attempts at this entry has failed: the others go on.
    error.fate = fate_of_all(error.fate, true);
  }
  WaiterSlot slot = waiters_.first(failed.id);
  while (slot != kNoWaiter) {
    const WaiterSlot next = waiters_[slot].next;
    if (waiters_[slot].state == AppendWaiter::State::kInReplica) {
      attempt_failed(slot, error);
    }
    slot = next;
  }
}

void Runner::Implementation::attempt_failed(WaiterSlot slot, AppendError error) {
  AppendWaiter& waiter = waiters_[slot];
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  waiter.possible = waiter.possible || error.fate == Fate::kUnknown;
  if (SYNOD_MUTANT("unknown-attempt-forgotten")) waiter.possible = false;
  const bool time_is_left = now_ < waiter.request.deadline;
  // A shared attempt may have ended at the deadline of the other append.
  const bool curable =
      error.curable() || (error.kind == AppendErrorKind::kDeadline && time_is_left);
  if (error.fate == Fate::kHappened || !curable || !time_is_left || !active()) {
    end(slot, std::move(error));
    return;
  }
  RetryPolicy& policy = waiter.request.retry != nullptr ? *waiter.request.retry : *default_retry_;
  const Duration pause = policy.pause(error, waiter.attempts, prng_);
  if (pause < Duration::zero()) {
    end(slot, std::move(error));
    return;
  }
  SYNOD_MARK("runner.tries-again");
  waiter.last_error = std::make_unique<AppendError>(std::move(error));
  retries_.push_back({now_.after(pause), waiters_.handle(slot)});
  std::push_heap(retries_.begin(), retries_.end(),
                 [](const Retry& a, const Retry& b) { return a.due > b.due; });
}

void Runner::Implementation::run_retries() {
  const auto later = [](const Retry& a, const Retry& b) { return a.due > b.due; };
  while (!retries_.empty() && retries_.front().due <= now_) {
    std::pop_heap(retries_.begin(), retries_.end(), later);
    const WaiterHandle waiter = retries_.back().waiter;
    retries_.pop_back();
    if (waiters_.holds(waiter)) attempt(waiters_.remove(waiter.slot));
  }
}

}  // namespace synod
