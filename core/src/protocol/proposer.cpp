#include "protocol/proposer.hpp"

#include <algorithm>
#include <utility>

#include <synod/check.hpp>
#include <synod/probe.hpp>

#include "base/mutants.hpp"

namespace synod {

bool Proposer::enqueue(Append&& append) {
  const Limits& limits = shared_.options.limits;
  const std::uint64_t bytes = room_of(append.entry);
  if (queue_.size() >= limits.queue_entries_max || queue_bytes_ + bytes > limits.queue_bytes_max) {
    SYNOD_MARK("proposer.queue-full");
    return false;
  }
  queue_bytes_ += bytes;
  // Steps of time go first, so a lease would expire while its extension waits behind the clients.
  const bool is_early = append.entry.kind == EntryKind::kComponent;
  is_early ? queue_.push_early(std::move(append)) : queue_.push_back(std::move(append));
  return true;
}

void Proposer::enqueue_first(Append append) {
  queue_bytes_ += room_of(append.entry);
  queue_.push_front(std::move(append));
}

void Proposer::enqueue_built_in(EntryKind kind, Payload payload) {
  Append append;
  append.entry.id = shared_.prng.entry_id();
  append.entry.kind = kind;
  append.entry.payload = std::move(payload);
  append.deadline = shared_.now.after(shared_.options.campaign_timeout * 4);
  enqueue_first(std::move(append));
}

void Proposer::fail(const Append& append, AppendErrorKind kind, Fate fate) {
  shared_.outbox.event(AppendFailed{append.entry.id, {.kind = kind, .fate = fate}});
}

void Proposer::fail_queue(const AppendError& error) {
  for (const Append& append : queue_) {
    shared_.outbox.event(AppendFailed{append.entry.id, error});
  }
  queue_.clear();
  queue_bytes_ = 0;
}

void Proposer::expire_queue() {
  if (queue_.empty()) return;
  const auto expired = [&](const Append& append) {
    if (append.deadline > shared_.now) return false;
    SYNOD_MARK("proposer.deadline-in-the-queue");
    queue_bytes_ -= room_of(append.entry);
    fail(append, AppendErrorKind::kDeadline, Fate::kDidNotHappen);
    return true;
  };
  queue_.erase_if(expired);
}

void Proposer::assume(Mandate mandate) {
  SYNOD_CHECK(!leads(), "one mandate at a time");
  mandate_ = std::move(mandate);
  if (!SYNOD_MUTANT("old-mandate-covers-the-next")) covered_ = nullptr;
  lacks_promises_ = false;
  ask_promises_at_ = shared_.now;
  next_ = std::max(mandate_->first(), learner_.applied().next());
  listened_end_ = RoundNum(0);
  flight_ = RoundRing<Slot>(learner_.applied().next());
  unchosen_ = 0;
  unchosen_bytes_ = 0;
  quorum_at_ = shared_.now;
  echoed_ = 0;
  withheld_from_.clear();
  waiting_since_ = shared_.now;
  resend_at_ = Timestamp::max();
  resends_ = 0;
  postpone_renewal();
  // One round above all that phase 1 found: an earlier leader may hold an entry there that no other
  // node knows, and that must not be chosen much later (H28).
  if (!SYNOD_MUTANT("lost-leader-leaves-entries")) {
    settle_up_to(std::max({mandate_->forced_end(), learner_.end(), next_}));
  }
}

void Proposer::resign(const CoordNum& to, const AppendError& error) {
  if (!leads()) return;
  flush_commits();
  for (RoundNum round = flight_.first(); round < flight_.end(); round = round.next()) {
    const Slot* slot = flight_.find(round);
    if (slot == nullptr || slot->chosen || !slot->appended_here) continue;
    SYNOD_MARK("proposer.resigns-over-an-open-round");
    AppendError unknown = error;
    unknown.fate = SYNOD_MUTANT("definite-failure") ? Fate::kDidNotHappen : Fate::kUnknown;
    unknown.rejections = slot->rejections;
    shared_.outbox.event(AppendFailed{slot->entry.id, std::move(unknown)});
  }
  const CoordNum coord = mandate_->coord();
  mandate_.reset();
  flight_ = RoundRing<Slot>(learner_.applied().next());
  unchosen_ = 0;
  unchosen_bytes_ = 0;
  resend_at_ = Timestamp::max();
  renewals_ = 0;
  fail_queue(error);
  shared_.outbox.event(MandateLost{coord, to});
}

bool Proposer::on(NodeId from, Incarnation incarnation, const Promise& promise) {
  if (!leads() || promise.coord != mandate_->coord()) return true;
  SYNOD_MARK("proposer.late-promise");
  const Mandate::Added added = mandate_->add(from, incarnation, promise);
  if (added == Mandate::Added::kPart && lacks_promises_) {
    waiting_since_ = shared_.now;
    ask_promises_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after));
  }
  return added != Mandate::Added::kContradiction;
}

// H2: a promise given by one electorate is worth nothing in a round of another, unless the
// acceptors that gave it are a phase-1 quorum there too.
bool Proposer::covers(const ElectoratePtr& electorate, RoundNum round) {
  if (covered_ == electorate || SYNOD_MUTANT("mandate-across-clusters")) return true;
  const AcceptorSet promisers = mandate_->promisers(*electorate, round);
  if (electorate->is_phase1_quorum(promisers)) {
    covered_ = electorate;
    lacks_promises_ = false;
    return true;
  }
  if (!lacks_promises_ || shared_.now >= ask_promises_at_) {
    SYNOD_MARK("proposer.new-electorate-has-not-promised");
    if (!lacks_promises_) waiting_since_ = shared_.now;
    mandate_->ask(without_self(electorate->ids(electorate->all() & ~promisers)), round,
                  shared_.outbox);
    ask_promises_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after));
    lacks_promises_ = true;
  }
  return false;
}

bool Proposer::must_fill(RoundNum round, RoundNum window_end) const {
  // H14: a new leader closes every hole below what it learned of, without waiting for an append.
  // A late promise can report rounds above those that the leader has set out to settle.
  const bool is_below_bound =
      round < mandate_->forced_end() && !SYNOD_MUTANT("late-promise-leaves-holes");
  const bool is_expected = round <= settle_to_ || round < learner_.end() || is_below_bound;
  if (is_expected && !SYNOD_MUTANT("hole-not-filled")) return true;
  return std::any_of(queue_.begin(), queue_.end(), [&](const Append& append) {
    return append.rounds.first > round && append.rounds.first <= window_end;
  });
}

std::optional<Append> Proposer::next_append(RoundNum round) {
  for (auto waiting = queue_.begin(); waiting != queue_.end();) {
    if (waiting->rounds.first > round && !SYNOD_MUTANT("reservation-starts-early")) {
      ++waiting;
      continue;
    }
    Append append = std::move(*waiting);
    waiting = queue_.erase(waiting);
    queue_bytes_ -= room_of(append.entry);
    if (append.deadline <= shared_.now) {
      fail(append, AppendErrorKind::kDeadline, Fate::kDidNotHappen);
    } else if (append.rounds.last < round && !SYNOD_MUTANT("reservation-never-ends")) {
      fail(append, AppendErrorKind::kRangeFull, Fate::kDidNotHappen);
    } else {
      allowance_.spend(Learner::cost(append.entry), shared_.now);
      return append;
    }
  }
  return std::nullopt;
}

// Phase 2a. An entry that the promises report may be chosen already, so the leader must propose it
// again (Lamport, "Paxos Made Simple", P2c). It fills the gaps between such entries with no-ops,
// because no node can apply a round behind a gap (section 3).
std::optional<Append> Proposer::content(RoundNum round, RoundNum window_end) {
  const Mandate::Forced* forced = mandate_->forced(round);
  if (forced != nullptr && !SYNOD_MUTANT("phase1-ignores-accepted")) {
    SYNOD_MARK("proposer.proposes-what-binds");
    Append bound;
    bound.entry = forced->entry;
    return bound;
  }
  if (round >= mandate_->forced_end() || SYNOD_MUTANT("phase1-ignores-accepted")) {
    if (!queue_.empty() && !allowance_.is_left(shared_.now)) return std::nullopt;
    if (std::optional<Append> append = next_append(round); append.has_value()) return append;
  }
  if (!must_fill(round, window_end)) return std::nullopt;
  SYNOD_MARK("proposer.fills-a-hole");
  Append filler;
  filler.entry.id = shared_.prng.entry_id();
  return filler;
}

bool Proposer::waits_for_open_rounds(const Batch& batch) const {
  if (queue_.empty() || next_ < mandate_->forced_end()) return false;
  const EntryKind kind = queue_.begin()->entry.kind;
  const bool says_who_votes = kind == EntryKind::kReadmit || kind == EntryKind::kMembers;
  return says_who_votes && (unchosen_ > 0 || !batch.entries.empty()) &&
         !SYNOD_MUTANT("change-among-others");
}

std::optional<Proposer::Batch> Proposer::next_batch(RoundNum window_end) {
  if (!leads() || wants_renewal()) return std::nullopt;
  const Limits& limits = shared_.options.limits;
  const std::size_t entries_max =
      SYNOD_BUGGIFY("proposer.batch-of-one") ? 1 : limits.batch_entries_max;
  next_ = std::max(next_, learner_.applied().next());
  Batch batch;
  std::size_t bytes = 0;
  while (next_ <= window_end && batch.entries.size() < entries_max &&
         bytes < limits.batch_bytes_max && unchosen_bytes_ <= limits.window_bytes_max) {
    if (learner_.settled(next_) != nullptr) {
      SYNOD_MARK("proposer.round-settled-elsewhere");
      if (!batch.entries.empty()) break;
      next_ = next_.next();
      continue;
    }
    const ElectoratePtr& electorate = electorates_.at(next_);
    if (electorate == nullptr) break;
    if (batch.electorate != nullptr && batch.electorate != electorate) break;
    if (!covers(electorate, next_) || waits_for_open_rounds(batch)) break;
    std::optional<Append> append = content(next_, window_end);
    if (!append.has_value()) break;
    if (batch.entries.empty()) {
      batch.first = next_;
      batch.electorate = electorate;
      batch.entries.reserve(std::min(queue_.size() + 1, entries_max));
    }
    bytes += room_of(append->entry);
    if (place(next_, *append, electorate).bound) ++batch.bound;
    batch.entries.push_back(std::move(append->entry));
    next_ = next_.next();
  }
  mandate_->forget_below(next_);
  if (batch.entries.empty()) return std::nullopt;
  batch.listeners = listening_learners(*batch.electorate);
  return batch;
}

std::vector<NodeId> Proposer::listening_learners(const Electorate& electorate) const {
  if (!shared_.options.acceptances_to_learners) return {};
  return without_self(electorate.non_acceptors());
}

// Under load the additional messages would cost more than they save.
void Proposer::let_origin_listen(Batch& batch) {
  Slot& slot = *flight_.find(batch.first);
  const NodeId origin = slot.tell_at_once;
  if (unchosen_ > 1 || origin == NodeId(0) || origin == shared_.options.id) return;
  const Electorate& voters = *batch.electorate;
  if (voters.bit_of(origin) == 0) return;
  batch.listeners.push_back(origin);
  // The listener may not hear the other acceptors. If the two are a quorum, it does not need them.
  const AcceptorSet both = voters.bit_of(origin) | voters.bit_of(shared_.options.id);
  if (voters.is_phase2_quorum(both)) slot.tell_at_once = {};
}

const Proposer::Slot& Proposer::place(RoundNum round, const Append& append,
                                      const ElectoratePtr& electorate) {
  SYNOD_CHECK(flight_.find(round) == nullptr, "a second entry for a round under one mandate");
  const Slot& slot = flight_.put(round, {.entry = append.entry,
                                         .electorate = electorate,
                                         .appended_here = mandate_->forced(round) == nullptr,
                                         .bound = round < mandate_->forced_end(),
                                         .tell_at_once = append.on_behalf_of,
                                         .sent_at = shared_.now,
                                         .asked_at = shared_.now,
                                         .rejections = {}});
  if (unchosen_ == 0) waiting_since_ = shared_.now;
  ++unchosen_;
  unchosen_bytes_ += slot.entry.payload.size();
  return slot;
}

void Proposer::replace_refused(Batch& batch, RoundNum round, const VoteSections& vote) {
  Slot* slot = flight_.find(round);
  SYNOD_CHECK(slot != nullptr, "a refused round that was not placed");
  shared_.outbox.event(AppendFailed{slot->entry.id,
                                    {.kind = AppendErrorKind::kUnacceptable,
                                     .fate = Fate::kDidNotHappen,
                                     .rejections = {{shared_.options.id, vote}}}});
  unchosen_bytes_ -= slot->entry.payload.size();
  slot->entry = Entry{};
  slot->entry.id = shared_.prng.entry_id();
  slot->appended_here = false;
  batch.entries[static_cast<std::size_t>(round.above(batch.first))] = slot->entry;
}

std::vector<NodeId> Proposer::without_self(const std::vector<NodeId>& ids) const {
  std::vector<NodeId> others;
  others.reserve(ids.size());
  for (const NodeId id : ids) {
    if (id != shared_.options.id) others.push_back(id);
  }
  return others;
}

void Proposer::send(Batch batch) {
  shared_.pace.asked(Pace::Question::kAcceptance, mandate_->coord(), batch.first, batch.electorate,
                     shared_.now);
  if (untold_to_ != nullptr && untold_to_ != batch.electorate) flush_commits();
  const bool to_all = shared_.options.acceptances_to_learners;
  if (!batch.listeners.empty()) listened_end_ = batch.first.plus(batch.entries.size());
  Propose propose;
  propose.coord = mandate_->coord();
  propose.first = batch.first;
  propose.listeners = std::move(batch.listeners);
  propose.entries = std::move(batch.entries);
  propose.trust = trust();
  propose.bound = batch.bound;
  std::vector<NodeId> to =
      without_self(to_all ? batch.electorate->members() : batch.electorate->acceptors());
  const bool rides = !SYNOD_BUGGIFY("proposer.commits-do-not-ride");
  if (!untold_.empty() && !to.empty() && rides) {
    std::erase_if(told_at_once_, [&](NodeId origin) {
      return std::find(to.begin(), to.end(), origin) != to.end();
    });
    tell_origins();
    propose.commits = std::exchange(untold_, {});
    if (untold_whole_.empty()) tell_by_ = Timestamp::max();
  }
  shared_.outbox.send(std::move(to), std::move(propose));
  if (resend_at_ == Timestamp::max()) {
    resend_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after));
  }
}

// The leader is the distinguished learner of "Paxos Made Simple", section 2.3. It counts acceptors,
// not messages, because the network can duplicate an acceptance.
void Proposer::on(NodeId from, Incarnation incarnation, const Acceptance& acceptance,
                  std::vector<PlacedEntry>& chosen) {
  const bool any_number = SYNOD_MUTANT("acceptance-of-another-number");
  if (!leads() || (acceptance.coord != mandate_->coord() && !any_number)) return;
  const RoundNum end = std::min(acceptance.first.plus(acceptance.count), flight_.end());
  for (RoundNum round = std::max(acceptance.first, flight_.first()); round < end;
       round = round.next()) {
    Slot* slot = flight_.find(round);
    if (slot == nullptr) continue;
    AcceptorSet bit = slot->electorate->bit_of(from, incarnation);
    if ((slot->accepted & bit) != 0 && SYNOD_MUTANT("count-replies")) {
      bit = (slot->accepted + 1) & ~slot->accepted;  // The next free one.
    }
    slot->accepted |= bit;
    if (!slot->chosen && slot->electorate->is_phase2_quorum(slot->accepted)) {
      if (chosen.empty()) chosen.reserve(end.above(round));
      choose(round, *slot, chosen);
    }
  }
}

void Proposer::close(Slot& slot) {
  slot.chosen = true;
  --unchosen_;
  unchosen_bytes_ -= slot.entry.payload.size();
}

void Proposer::choose(RoundNum round, Slot& slot, std::vector<PlacedEntry>& chosen) {
  close(slot);
  quorum_at_ = shared_.now;
  waiting_since_ = shared_.now;
  // Not later because of this: a round that was lost on the way stays open below it.
  if (unchosen_ == 0) {
    resends_ = 0;
    resend_at_ = Timestamp::max();
  } else if (std::exchange(resends_, 0) > 0) {
    // What was sent again gets through: the rest follows soon.
    const Timestamp soon = resent_at_.after(shared_.options.retransmit_after / 8);
    resend_at_ = std::min(resend_at_, std::max(soon, shared_.now));
  }
  chosen.push_back({round, mandate_->coord(), slot.entry});
  tell(round, slot);
}

bool Proposer::on(NodeId from, Incarnation incarnation, const Rejection& rejection) {
  if (!leads() || rejection.coord != mandate_->coord()) return false;
  Slot* slot = flight_.find(rejection.round);
  if (slot == nullptr || slot->chosen) return false;
  const AcceptorSet bit = slot->electorate->bit_of(from, incarnation);
  if (bit == 0 || (slot->rejected & bit) != 0) return false;
  slot->rejected |= bit;
  slot->rejections.push_back({from, rejection.vote});
  return !slot->electorate->can_reach_phase2(slot->rejected | slot->refused);
}

// An acceptor that promised a higher number refuses every open round. One such node is no veto.
bool Proposer::on(NodeId from, Incarnation incarnation, const Conflict& conflict) {
  if (!leads() || conflict.coord != mandate_->coord()) return false;
  if (conflict.promised <= conflict.coord) return false;
  heard_a_stray(from, incarnation);
  bool hopeless = false;
  for (RoundNum round = flight_.first(); round < flight_.end(); round = round.next()) {
    Slot* slot = flight_.find(round);
    if (slot == nullptr || slot->chosen) continue;
    slot->refused |= slot->electorate->bit_of(from, incarnation);
    hopeless |= !slot->electorate->can_reach_phase2(slot->rejected | slot->refused);
  }
  SYNOD_MARK("proposer.outranked");
  if (hopeless) SYNOD_MARK("proposer.outranked-by-too-many");
  return hopeless;
}

template <class Predicate>
bool Proposer::holds(Predicate matches, RoundNum except) const {
  for (RoundNum round = flight_.first(); round < flight_.end(); round = round.next()) {
    const Slot* slot = flight_.find(round);
    if (round != except && slot != nullptr && matches(slot->entry)) return true;
  }
  return std::any_of(queue_.begin(), queue_.end(),
                     [&](const Append& append) { return matches(append.entry); });
}

bool Proposer::is_under_way(EntryKind kind) const {
  return holds([kind](const Entry& entry) { return entry.kind == kind; });
}

void Proposer::settled(const PlacedEntry& placed) {
  Slot* slot = flight_.find(placed.round);
  if (slot == nullptr || slot->chosen) return;
  close(*slot);
  if (unchosen_ == 0) resend_at_ = Timestamp::max();
  // A listener has counted faster. The other nodes still wait for the commit.
  if (placed.coord == coord()) tell(placed.round, *slot);
  if (slot->entry.id == placed.entry.id || !slot->appended_here) return;
  SYNOD_MARK("proposer.round-lost-to-another-entry");
  const auto is_another_attempt = [slot](const Entry& entry) { return entry.id == slot->entry.id; };
  const Fate fate = holds(is_another_attempt, placed.round) ? Fate::kUnknown : Fate::kDidNotHappen;
  shared_.outbox.event(
      AppendFailed{slot->entry.id, {.kind = AppendErrorKind::kRoundTaken, .fate = fate}});
}

void Proposer::forget_applied() { flight_.drop_below(learner_.applied().next()); }

}  // namespace synod
