// Appends from their request to their last attempt: the limits that admit them, the attempts, and
// the waits for another entry.
#include "node/appends/appends.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include <synod/probe.hpp>

namespace synod {

namespace {

// Whatever happens to an entry concerns all appends that wait for it, so their cost is quadratic.
constexpr std::size_t kCopiesMax = 16;

std::size_t copies_of(const EntryId& id, const AppendWaiters& waiters) {
  if (id.is_nil()) return 0;
  std::size_t copies = 0;
  for (WaiterSlot slot = waiters.find(id); slot != kNoWaiter; slot = waiters[slot].next) ++copies;
  return copies;
}

}  // namespace

// --- Calls that wait for hand_over() -------------------------------------------------------------

void Appends::queue(AppendRun&& run, std::size_t below, const Cancellation* cancellation) {
  const bool may_join = !queued_.empty() && queued_.back().below == below &&
                        queued_.back().cancellation == cancellation;
  if (may_join && queued_.back().try_to_join(run)) return SYNOD_MARK("runner.appends-join-a-run");
  queued_.emplace_back(std::move(run), below).cancellation = cancellation;
}

void Appends::resume(const EntryId& id, std::size_t place) { resumptions_.push_back({place, id}); }

void Appends::fail(const EntryId& id, std::size_t place, AppendError error) {
  failures_.push_back({place, id, std::move(error)});
}

// The node accepts this request even if the queue is full: the queued appends may depend on it.
void Appends::queue_awaited(std::optional<AppendRequest> request) {
  if (request.has_value())
    queued_.emplace_back(AppendRun(*std::move(request)), hooks_.size()).is_awaited = true;
}

void Appends::end_all(const AppendError& refusal) {
  fates_.end_all(refusal);
  split_up_queued();
  for (AppendWaiter& queued : std::exchange(queued_, {})) {
    AppendError error = refusal;
    error.id = queued.id();
    error.fate = fate_of_all(error.fate, queued.may_be_elsewhere());
    fates_.refuse(std::move(queued), error);
  }
}

void Appends::split_up_queued() {
  for (AppendWaiter& run : std::exchange(queued_, {})) {
    while (run.size() > 1) queued_.push_back(run.split_off(1));
    queued_.push_back(std::move(run));
  }
}

void Appends::end_cancelled_before_start() {
  split_up_queued();
  // Another append that waits here may have the same entry.
  std::map<EntryId, std::size_t> copies;
  for (const AppendWaiter& queued : queued_) ++copies[queued.id()];
  for (AppendWaiter& queued : std::exchange(queued_, {})) {
    if (is_cancelled(queued.cancellation, Fate::kDidNotHappen)) {
      queued.possible =
          queued.may_be_elsewhere() || (!queued.id().is_nil() && copies[queued.id()] > 1);
      if (fates_.end_if_cancelled(queued)) continue;
    }
    queued_.push_back(std::move(queued));
  }
  fates_.run_completions();
}

// --- The limits ----------------------------------------------------------------------------------

void Appends::hand_over(DiskLoad disk) {
  if (may_go_on()) go_on();
  if (queued_.empty()) return;
  std::swap(queued_, queued_at_hand_);
  for (AppendWaiter& queued : queued_at_hand_) {
    stats_.appends += queued.size();
    for (std::size_t alike = count_alike(queued, disk); alike < queued.size();
         alike = count_alike(queued, disk)) {
      SYNOD_MARK("runner.splits-a-queued-run");
      accept(queued.split_off(alike), disk);
    }
    accept(std::move(queued), disk);
  }
  queued_at_hand_.clear();
}

inline Appends::Overload Appends::lack_of_room(std::size_t count, std::uint64_t bytes) const {
  if (held_bytes() + count * kWaiterBytes + bytes >= shared_.memory.bytes_max) {
    return {
        "this node has used up its share of a budget of memory: wait for earlier appends, or raise "
        "the budget"};
  }
  const Limits& limits = shared_.options.replica.limits;
  if (waiters_.size() + count < limits.appends_max &&
      waiters_.payload_bytes() + bytes < limits.appends_bytes_max) {
    return {};
  }
  return {"wait for earlier appends, or raise Limits::appends_max and appends_bytes_max"};
}

inline Appends::Overload Appends::overload(const EntryId& id, DiskLoad disk) const {
  // A client waits for a node that is overloaded, but leaves one whose disk does not work.
  if (disk == DiskLoad::kBehindInTrouble)
    return {"the node's disk is full or hangs", AppendErrorKind::kStorage};
  if (disk != DiskLoad::kKeepsUp) return {"the disk does not keep up"};
  if (copies_of(id, waiters_) >= kCopiesMax)
    return {"too many repeats of this entry are waiting: wait for their answer"};
  return lack_of_room(0, 0);
}

// They are alike if none is refused, ends at once, waits, or has a copy. Otherwise the first one
// goes by itself.
std::size_t Appends::count_alike(const AppendWaiter& run, DiskLoad disk) const {
  const bool is_own = run.id().is_nil();
  if (run.size() == 1 || disk != DiskLoad::kKeepsUp || run.terms.deadline <= shared_.now ||
      is_cancelled(run.cancellation, Fate::kDidNotHappen) ||
      (is_own ? row_.id().is_nil() : early_.has_one_before(run.entries().back().id))) {
    return 1;
  }
  const std::uint64_t unused = waiters_.unused_from(is_own ? row_.next_id() : run.id());
  // A decoration may lower the node's share of memory when it sees what the node holds.
  const std::uint64_t bytes_max = shared_.memory.bytes_max / 8;
  const auto has_room_after = [&](std::size_t count, std::uint64_t bytes) {
    return bytes < bytes_max && count < unused && lack_of_room(count, bytes).detail == nullptr;
  };
  if (!has_room_after(0, 0)) return 1;
  const bool all_have_room = has_room_after(run.size() - 1, run.payload_bytes(run.size() - 1));
  std::size_t count = 0;
  std::uint64_t bytes = 0;
  for (const Entry& entry : run.entries()) {
    if ((!all_have_room && !has_room_after(count, bytes)) || is_too_large(entry)) break;
    if (!is_own && shared_.replica->fate_of(entry.id) != EntryFate::kOpen) break;
    ++count;
    bytes += entry.payload.size();
  }
  return std::max<std::size_t>(count, 1);
}

void Appends::refuse(AppendRun&& run, const Overload& why) {
  const bool has_copy = copies_of(run.id(), waiters_) > 0 || run.may_be_elsewhere();
  fates_.refuse(
      std::move(run),
      {.kind = why.kind, .fate = fate_of_all(Fate::kDidNotHappen, has_copy), .detail = why.detail});
}

void Appends::accept(AppendWaiter&& waiter, DiskLoad disk) {
  if (const Overload why = overload(waiter.id(), disk);
      why.detail != nullptr && !waiter.is_awaited) {
    return refuse(std::move(waiter), why);
  }
  if (Entry& entry = waiter.entries_to_change()[0]; entry.id.is_nil()) {
    waiter.own = entry.kind == EntryKind::kState || entry.kind == EntryKind::kComponent;
    if (!waiter.own) entry.id = shared_.prng.entry_id();
  } else {
    waiter.possible = waiter.may_be_elsewhere();
  }
  if (waiter.terms.deadline == Timestamp::max()) {
    waiter.terms.deadline = shared_.now.after(shared_.options.replica.append_timeout);
  }
  attempt(std::move(waiter));
}

namespace {

// If a turn made all retries that are due, more could fall due meanwhile than it has made. The node
// would then hardly get to the votes and writes that end the overload.
constexpr int kRetriesInTurnMax = 1024;

bool same_attempt(const AppendTerms& a, const AppendTerms& b) {
  return a.rounds == b.rounds && a.importance == b.importance;
}

// Answers name only the id, so two different entries with one id take turns until the log decides.
bool has_rival(const Entry& entry, AppendWaiters& waiters) {
  for (WaiterSlot slot = waiters.begin_at(entry.id); slot != kNoWaiter; slot = waiters[slot].next) {
    if (waiters[slot].is_out() && !is_same_append(waiters[slot].entry(), entry)) return true;
  }
  return false;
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
  if (!waiter.own && has_rival(waiter.entry(), waiters_)) {
    ++waiter.attempts;
    return attempt_failed(waiters_.add(std::move(waiter)),
                          {.kind = AppendErrorKind::kOverloaded,
                           .fate = Fate::kDidNotHappen,
                           .detail = "another entry with the same number is under way"});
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
  if (!applied.skipped.has_value() || applied.skipped == SkipReason::kKeyRepeat) {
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
