#include "node/appends/appends.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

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
          .detail =
              "another entry has the same number. Perhaps two processes use one session: after a "
              "fork, in a copied virtual machine, or because a client that restarted opened its "
              "session with the same nonce"};
}

}  // namespace

// --- Calls that wait for hand_over() -------------------------------------------------------------

void Appends::queue_of_decoration(AppendRequest request, std::size_t place) {
  hooks_.adopt(request);
  queue(std::move(request), place);
}

void Appends::resume(const EntryId& id, std::size_t place) {
  if (offered_ != nullptr && *offered_ == id) offer_resumed_by_ = place;
  for (WaiterSlot slot = waiters_.first(id); slot != kNoWaiter; slot = waiters_[slot].next) {
    if (waiters_[slot].taken_by == place) resumed_.push_back(waiters_.handle(slot));
  }
}

void Appends::fail(const EntryId& id, std::size_t place, AppendError error) {
  failures_.push_back({place, id, std::move(error)});
}

// The node accepts this request even if the queue is full: the queued appends may depend on it.
void Appends::queue_awaited(std::optional<AppendRequest> request) {
  if (request.has_value())
    queued_.emplace_back(*std::move(request), hooks_.size()).is_awaited = true;
}

// --- Attempts ------------------------------------------------------------------------------------

void Appends::hand_over(DiskLoad disk) {
  if (may_go_on()) go_on();
  if (queued_.empty()) return;
  std::swap(queued_, queued_at_hand_);
  for (AppendWaiter& queued : queued_at_hand_) {
    ++stats_.appends;
    accept(std::move(queued), disk);
  }
  queued_at_hand_.clear();
}

inline Appends::Overload Appends::overload(const AppendRequest& request, DiskLoad disk) {
  // A client waits for a node that is overloaded, but leaves one whose disk does not work.
  if (disk == DiskLoad::kBehindInTrouble)
    return {"the node's disk is full or hangs", AppendErrorKind::kStorage};
  if (disk != DiskLoad::kKeepsUp) return {"the disk does not keep up"};
  if (copies_of(request.entry.id, waiters_) >= kCopiesMax)
    return {"too many repeats of this entry are waiting: wait for their answer"};
  if (held_bytes() >= shared_.memory.bytes_max) {
    return {
        "this node has used up its share of a budget of memory: wait for earlier appends, or raise "
        "the budget"};
  }
  const Limits& limits = shared_.options.replica.limits;
  if (waiters_.size() < limits.appends_max && waiters_.payload_bytes() < limits.appends_bytes_max) {
    return {};
  }
  return {"wait for earlier appends, or raise Limits::appends_max and appends_bytes_max"};
}

[[gnu::noinline]] void Appends::refuse(AppendRequest&& request, const Overload& why) {
  const bool has_copy = copies_of(request.entry.id, waiters_) > 0 || may_be_elsewhere(request);
  fates_.refuse(
      std::move(request.done),
      {.kind = why.kind, .fate = fate_of_all(Fate::kDidNotHappen, has_copy), .detail = why.detail});
}

inline void Appends::accept(AppendWaiter&& waiter, DiskLoad disk) {
  AppendRequest& request = waiter.request;
  if (const Overload why = overload(request, disk); why.detail != nullptr && !waiter.is_awaited) {
    return refuse(std::move(request), why);
  }
  const EntryKind kind = request.entry.kind;
  if (request.entry.id.is_nil()) {
    waiter.own = kind == EntryKind::kState || kind == EntryKind::kComponent;
    if (!waiter.own) request.entry.id = shared_.prng.entry_id();
  } else {
    waiter.possible = may_be_elsewhere(request);
  }
  if (request.deadline == Timestamp::max()) {
    request.deadline = shared_.now.after(shared_.options.replica.append_timeout);
  }
  attempt(std::move(waiter));
}

void Appends::attempt(AppendWaiter&& waiter) {
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  if (waiter.request.deadline <= shared_.now) {
    fates_.end(waiters_.add(std::move(waiter)),
               {.kind = AppendErrorKind::kDeadline, .fate = Fate::kDidNotHappen});
    return;
  }
  if (waiter.cancellation != nullptr && fates_.end_if_cancelled(waiter)) return;
  if (waiter.own && !row_.number(waiter.request.entry)) {
    wait_for_number(std::move(waiter));
    return;
  }
  const EntryId id = waiter.request.entry.id;
  const bool is_first = waiter.own && waiter.attempts == 0;
  if (!id.origin.is_nil() && !is_first && shared_.replica->fate_of(id) != EntryFate::kOpen) {
    const bool is_reused = waiter.request.is_first && waiter.attempts == 0 &&
                           shared_.replica->fate_of(id) == EntryFate::kHappened;
    const WaiterSlot slot = waiters_.add(std::move(waiter));
    return is_reused ? fates_.complete(slot, reused_number()) : fates_.end_by_fate(slot);
  }
  if (const WaiterSlot other = waiter.own ? kNoWaiter : waiters_.first(id); other != kNoWaiter) {
    if (!(waiters_[other].request.entry.payload == waiter.request.entry.payload)) {
      return fates_.complete(waiters_.add(std::move(waiter)), reused_number());
    }
  }
  if (early_.has_one_before(id)) return hold_back(waiters_.add(std::move(waiter)));
  // The replica refuses such an entry for certain. Once a decoration takes it, its fate is unknown.
  const bool is_too_large =
      waiter.request.entry.payload.size() > shared_.options.replica.limits.entry_bytes_max;
  if (is_too_large || !offer(waiter)) {
    step_or_share(std::move(waiter));
  }
}

// Returns true, and keeps `waiter`, if a decoration takes or holds the append.
bool Appends::offer(AppendWaiter& waiter) {
  offered_ = &waiter.request.entry.id;
  offer_resumed_by_ = AppendWaiter::kNoDecoration;
  const Hooks::Taker taker = hooks_.offer(waiter.request, waiter.below, waiter.possible);
  offered_ = nullptr;
  if (taker.verdict == AppendVerdict::kProceed) {
    return false;
  }
  waiter.taken_by = taker.place;
  if (taker.verdict == AppendVerdict::kTaken) {
    waiter.state = AppendWaiter::State::kTaken;
    waiter.possible = true;
    ++waiter.attempts;
  }
  fates_.watch(waiter.request.deadline);
  const WaiterSlot slot = waiters_.add(std::move(waiter));
  if (offer_resumed_by_ == taker.place) resumed_.push_back(waiters_.handle(slot));
  return true;
}

// Two appends of one entry that have the same rounds and importance share one attempt: an answer of
// the replica names the entry, not the append.
void Appends::step_or_share(AppendWaiter&& added) {
  ++added.attempts;
  added.state = AppendWaiter::State::kInReplica;
  const AppendWaiter& waiter = waiters_[waiters_.add(std::move(added))];
  bool shared = false;
  for (WaiterSlot slot = waiter.next; slot != kNoWaiter; slot = waiters_[slot].next) {
    const AppendWaiter& other = waiters_[slot];
    shared = shared || (other.state == AppendWaiter::State::kInReplica &&
                        same_attempt(other.request, waiter.request));
  }
  const AppendRequest& request = waiter.request;
  fates_.watch(request.deadline);
  if (shared) return SYNOD_MARK("runner.two-appends-share-an-attempt");
  shared_.step(std::in_place_type<protocol::Append>, request.entry, request.importance,
               request.rounds, request.deadline, request.on_behalf_of);
}

// Handles the attempts that decorations failed or resumed, and the appends that await a number.
void Appends::go_on() {
  if (std::exchange(has_cancellations_, false)) fates_.end_cancelled();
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
  queue_awaited(fates_.next_question());
}

// --- Attempts that fail --------------------------------------------------------------------------

void Appends::on(const AppendFailed& failed) {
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

void Appends::attempt_failed(WaiterSlot slot, AppendError error) {
  AppendWaiter& waiter = waiters_[slot];
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  waiter.possible = waiter.possible || error.fate == Fate::kUnknown;
  const bool time_is_left = shared_.now < waiter.request.deadline;
  // A shared attempt may have ended at the deadline of the other append.
  const bool curable =
      error.curable() || (error.kind == AppendErrorKind::kDeadline && time_is_left);
  if (error.fate == Fate::kHappened || !curable || !time_is_left || !shared_.active()) {
    fates_.end(slot, std::move(error));
    return;
  }
  RetryPolicy& policy = waiter.request.retry != nullptr ? *waiter.request.retry : *default_retry_;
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
  while (!retries_.empty() && retries_.front().due <= shared_.now) {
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
  look_for_row(true);
  early_.take_if([](const EntryId& /*id*/) { return true; }, resumed_);
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    const AppendWaiter& waiter = waiters_[slot];
    if (waiter.state == AppendWaiter::State::kFree) {
      continue;
    }
    const EntryId& id = waiter.request.entry.id;
    if (!id.origin.is_nil() && shared_.replica->fate_of(id) != EntryFate::kOpen) {
      fates_.end_by_fate(slot);
    } else if (waiter.state == AppendWaiter::State::kInReplica) {
      attempt_failed(slot, {.kind = AppendErrorKind::kLost, .fate = Fate::kUnknown});
    }
  }
}

void Appends::end_all(const AppendError& refusal) {
  fates_.end_all(refusal);
  for (AppendWaiter& queued : std::exchange(queued_, {})) {
    AppendError error = refusal;
    error.id = queued.request.entry.id;
    error.fate = fate_of_all(error.fate, may_be_elsewhere(queued.request));
    fates_.refuse(std::move(queued.request.done), error);
  }
}

void Appends::end_cancelled_before_start() {
  // Another append that waits here may have the same entry.
  const auto has_copy = [this](const AppendWaiter& one) {
    return std::ranges::any_of(queued_, [&](const AppendWaiter& other) {
      return &other != &one && other.request.entry.id == one.request.entry.id;
    });
  };
  for (AppendWaiter& queued : queued_) {
    if (!is_cancelled(queued.cancellation, Fate::kDidNotHappen)) continue;
    queued.possible =
        may_be_elsewhere(queued.request) || (!queued.request.entry.id.is_nil() && has_copy(queued));
    if (fates_.end_if_cancelled(queued)) queued.request.done = nullptr;
  }
  std::erase_if(queued_, [](const AppendWaiter& queued) {
    return queued.cancellation != nullptr && !queued.request.done;
  });
  fates_.run_completions();
}

// --- Appends of ordered streams ------------------------------------------------------------------

// Appends in any other state have their next attempt coming.
void Appends::on_early(const EntryId& id) {
  for (WaiterSlot slot = waiters_.first(id); slot != kNoWaiter; slot = waiters_[slot].next) {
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
  waiter.state = AppendWaiter::State::kPausing;
  waiter.taken_by = AppendWaiter::kNoDecoration;
  fates_.watch(waiter.request.deadline);
  early_.add(waiter.request.entry.id, waiters_.handle(slot));
}

void Appends::resume_early(const Applied& applied) {
  const Entry& entry = applied.placed.entry;
  if (!applied.skipped.has_value()) return early_.take_after(entry.id, resumed_);
  if (entry.kind != EntryKind::kOrigin) return;
  // A stream may have ended, or lost an entry for good.
  early_.take_if(
      [this](const EntryId& id) { return shared_.replica->fate_of(id) != EntryFate::kOpen; },
      resumed_);
}

// --- Appends that need the own row ---------------------------------------------------------------

void Appends::wait_for_number(AppendWaiter&& waiter) {
  fates_.watch(waiter.request.deadline);
  queue_awaited(row_.open_for(waiter.request));
  waiter.request.entry.id = shared_.prng.entry_id();  // A provisional id, until it has a number.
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
  for (WaiterSlot slot = 0; slot < waiters_.slots(); ++slot) {
    AppendWaiter& waiter = waiters_[slot];
    const bool concerned = waiter.state != AppendWaiter::State::kFree && waiter.own &&
                           waiter.request.entry.id.origin == *lost;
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
