#include "protocol/paxos/proposer.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {

bool Proposer::try_to_enqueue(QueuedRun& run) {
  const Limits& limits = shared_.options.limits;
  const std::uint64_t bytes = run.room();
  if (queue_.size() + run.size() > limits.queue_entries_max ||
      queue_.bytes() + bytes > limits.queue_bytes_max) {
    SYNOD_MARK("proposer.queue-full");
    return false;
  }
  // Steps of time go first, so a lease would expire while its extension waits behind the clients.
  const bool is_early = run[0].kind == EntryKind::kComponent;
  is_early ? queue_.push_early(std::move(run)) : queue_.push_back(std::move(run), bytes);
  return true;
}

void Proposer::enqueue_first(Append append) { queue_.push_front({std::move(append)}); }

void Proposer::enqueue_built_in(EntryKind kind, Payload payload) {
  Append append;
  append.entry.id = shared_.prng.entry_id();
  append.entry.kind = kind;
  append.entry.payload = std::move(payload);
  append.deadline = shared_.now.after(shared_.options.campaign_timeout * 4);
  enqueue_first(std::move(append));
}

[[gnu::noinline]] void Proposer::fail(AppendQueue::Iterator run, const AppendError& error) {
  while (run->size() > 0) {
    const Entry entry = queue_.take(run);
    shared_.outbox.event(AppendFailed{entry.id, error});
  }
}

void Proposer::fail_queue(const AppendError& error) {
  for (auto run = queue_.begin(); run != queue_.end(); ++run) fail(run, error);
  queue_.sweep();
}

void Proposer::expire_queue() {
  const std::size_t before = queue_.size();
  for (auto run = queue_.begin(); run != queue_.end(); ++run) {
    if (run->append.deadline > shared_.now) continue;
    SYNOD_MARK("proposer.deadline-in-the-queue");
    fail(run, {.kind = AppendErrorKind::kDeadline, .fate = Fate::kDidNotHappen});
  }
  if (queue_.size() < before) queue_.sweep();
}

void Proposer::assume(Mandate mandate) {
  SYNOD_CHECK(!leads(), "one mandate at a time");
  mandate_ = std::move(mandate);
  covered_ = nullptr;
  lacks_promises_ = false;
  ask_promises_at_ = shared_.now;
  next_ = std::max(mandate_->first(), learner_.applied().next());
  listened_end_ = RoundNum(0);
  flights_ = {};
  unchosen_ = 0;
  unchosen_bytes_ = 0;
  quorum_at_ = shared_.now;
  echoed_ = 0;
  withheld_from_.clear();
  waiting_since_ = shared_.now;
  ticked_at_ = shared_.now;
  excused_at_ = excused_until_ = Timestamp();
  resend_at_ = Timestamp::max();
  resends_ = 0;
  postpone_renewal();
  // One round above all that phase 1 found: an earlier leader may hold an entry there that no other
  // node knows, and that must not be chosen much later (H28).
  settle_up_to(std::max({mandate_->forced_end(), learner_.end(), next_}));
}

void Proposer::resign(const CoordNum& to, const AppendError& error) {
  if (!leads()) return;
  flush_commits();
  for (const Flight& flight : flights_) {
    if (flight.is_chosen || !flight.provenance.is_appended_here) continue;
    // An acceptor may hold the entries, and the next leader may then settle them.
    SYNOD_MARK("proposer.resigns-over-an-open-round");
    AppendError unknown = error;
    unknown.fate = Fate::kUnknown;
    unknown.rejections = flight.rejections;
    for (const Entry& entry : flight.run.entries)
      shared_.outbox.event(AppendFailed{entry.id, unknown});
  }
  const CoordNum coord = mandate_->coord();
  mandate_.reset();
  flights_ = {};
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
  if (covered_ == electorate) return true;
  const Votes promises = mandate_->promises(*electorate, round);
  if (electorate->elects(promises, shared_.assurances)) {
    // An assurance can lapse: a node that seemed lost comes back with its journal, and its votes.
    if (electorate->elects(promises, {})) covered_ = electorate;
    lacks_promises_ = false;
    return true;
  }
  if (!lacks_promises_ || shared_.now >= ask_promises_at_) {
    SYNOD_MARK("proposer.new-electorate-has-not-promised");
    if (!lacks_promises_) waiting_since_ = shared_.now;
    mandate_->ask(without_self(electorate->ids(electorate->all() & ~promises.all)), round,
                  shared_.outbox);
    ask_promises_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after));
    lacks_promises_ = true;
  }
  return false;
}

bool Proposer::is_expected(RoundNum round) const {
  // H14: a new leader closes every hole below what it learned of, without waiting for an append.
  // A late promise can report rounds above those that the leader has set out to settle.
  const bool is_below_bound = round < mandate_->forced_end();
  return round <= settle_to_ || round < learner_.end() || is_below_bound;
}

[[gnu::noinline]] bool Proposer::must_fill(RoundNum round, RoundNum window_end) const {
  if (is_expected(round)) return true;
  return std::any_of(queue_.begin(), queue_.end(), [&](const QueuedRun& run) {
    return run.append.rounds.first > round && run.append.rounds.first <= window_end;
  });
}

// The first run that may take `round`. Fails those before it that can take no round any more.
inline AppendQueue::Iterator Proposer::next_append(RoundNum round) {
  for (auto waiting = queue_.begin(); waiting != queue_.end();) {
    const Append& wish = waiting->append;
    if (wish.rounds.first > round) {
      ++waiting;
      continue;
    }
    const bool is_late = wish.deadline <= shared_.now;
    const bool fits = wish.rounds.last >= round;
    if (fits && !is_late) return waiting;
    fail(waiting, {.kind = is_late ? AppendErrorKind::kDeadline : AppendErrorKind::kRangeFull,
                   .fate = Fate::kDidNotHappen});
    waiting = queue_.erase(waiting);
  }
  return queue_.end();
}

inline bool Proposer::has_room(const Gathering& batch) const {
  const Limits& limits = shared_.options.limits;
  return next_ < batch.end && gathered_.size() < batch.entries_max &&
         batch.bytes < limits.batch_bytes_max && unchosen_bytes_ <= limits.window_bytes_max;
}

inline void Proposer::note_gathered(Gathering& batch, std::size_t count, std::uint64_t payload) {
  batch.bytes += payload + count * kEntryOverhead;
  unchosen_bytes_ += payload;
  if (unchosen_ == 0) waiting_since_ = shared_.now;
  unchosen_ += count;
  next_ = next_.plus(count);
}

// A run that waits for later rounds has the first claim to them, so a run behind it gives one entry
// at a time.
inline void Proposer::add_appends(Gathering& batch, AppendQueue::Iterator run) {
  const RoundNum last = run == queue_.begin() ? run->append.rounds.last : next_;
  const Limits& limits = shared_.options.limits;
  const auto most =
      std::min<std::uint64_t>({run->size(), std::min(batch.end.previous(), last).above(next_) + 1,
                               batch.entries_max - gathered_.size()});
  const std::uint64_t bytes_left = limits.batch_bytes_max - batch.bytes;
  const std::uint64_t window_left = limits.window_bytes_max - unchosen_bytes_;
  std::size_t count = 0;
  std::uint64_t payload = 0;
  do {
    const Entry& entry = (*run)[count++];
    payload += entry.payload.size();
    allowance_.spend(Learner::cost(entry), shared_.now);
  } while (count < most && payload + count * kEntryOverhead < bytes_left &&
           payload <= window_left && allowance_.is_left(shared_.now));
  if (gathered_.empty()) gathered_.reserve(std::min(queue_.size(), batch.entries_max));
  queue_.take(run, count, payload, gathered_);
  note_gathered(batch, count, payload);
  if (run->size() > 0) return SYNOD_MARK("proposer.takes-part-of-a-run");
  queue_.erase(run);
}

// Phase 2a. An entry that the promises report may be chosen already, so the leader must propose it
// again (Lamport, "Paxos Made Simple", P2c). It fills the gaps between such entries with no-ops,
// because no node can apply a round behind a gap (section 3).
inline std::optional<Provenance> Proposer::add_entries(Gathering& batch, RoundNum window_end) {
  const bool is_bound = next_ < mandate_->forced_end();
  if (!is_bound) {
    if (!queue_.empty() && !allowance_.is_left(shared_.now)) return std::nullopt;
    if (const auto run = next_append(next_); run != queue_.end()) {
      const NodeId origin = run->append.on_behalf_of;
      add_appends(batch, run);
      return Provenance{.is_appended_here = true, .is_bound = is_bound, .tell_at_once = origin};
    }
  } else if (const Mandate::Forced* const forced = mandate_->forced(next_)) {
    SYNOD_MARK("proposer.proposes-what-binds");
    note_gathered(batch, 1, gathered_.emplace_back(forced->entry).payload.size());
    return Provenance{.is_bound = true};
  }
  if (!must_fill(next_, window_end)) return std::nullopt;
  SYNOD_MARK("proposer.fills-a-hole");
  gathered_.emplace_back().id = shared_.prng.entry_id();
  note_gathered(batch, 1, 0);
  return Provenance{.is_appended_here = true, .is_bound = is_bound};
}

bool Proposer::waits_for_open_rounds() const {
  if (queue_.empty() || next_ < mandate_->forced_end()) return false;
  const EntryKind kind = (*queue_.begin())[0].kind;
  const bool says_who_votes = kind == EntryKind::kReadmit || kind == EntryKind::kMembers;
  return says_who_votes && unchosen_ > 0;
}

bool Proposer::is_idle() const {
  return queue_.empty() && !is_expected(next_) && electorates_.at(next_) == covered_;
}

std::optional<Proposer::Batch> Proposer::next_batch(RoundNum window_end) {
  if (!leads() || wants_renewal()) return std::nullopt;
  const std::size_t entries_max =
      SYNOD_BUGGIFY("proposer.batch-of-one") ? 1 : shared_.options.limits.batch_entries_max;
  next_ = std::max(next_, learner_.applied().next());
  std::optional<Batch> batch = is_idle() ? std::nullopt : gather(window_end, entries_max);
  mandate_->forget_below(next_);
  return batch;
}

// Only the first round of a batch may have a new electorate, and a settled round ends the batch.
std::optional<Proposer::Batch> Proposer::gather(RoundNum window_end, std::size_t entries_max) {
  if (!has_room({RoundNum::max(), entries_max})) return std::nullopt;
  RunTable::Stretch open = learner_.settled_from(next_);
  for (; open.run != nullptr && next_ <= window_end; open = learner_.settled_from(next_)) {
    SYNOD_MARK("proposer.round-settled-elsewhere");
    next_ = std::min(open.end, window_end.next());
  }
  if (next_ > window_end) return std::nullopt;
  Batch batch{.first = next_, .entries = {}, .electorate = electorates_.at(next_)};
  if (batch.electorate == nullptr || !covers(batch.electorate, next_)) return std::nullopt;
  std::vector<Entry>& entries = gathered_;
  provenances_.clear();
  fill({std::min(open.end, window_end.next()), entries_max}, batch.electorate, window_end);
  if (entries.empty()) return std::nullopt;
  // A lone entry needs no vector, so the next batch can use this one.
  batch.entries = entries.size() == 1 ? EntryRun(std::move(entries[0])) : std::move(entries);
  entries.clear();
  batch.listeners = listening_learners(*batch.electorate);
  launch(batch);
  return batch;
}

[[gnu::flatten]] void Proposer::fill(Gathering batch, const ElectoratePtr& electorate,
                                     RoundNum window_end) {
  batch.end = std::min(batch.end, electorates_.end_of_epoch(next_));
  while (has_room(batch) && !waits_for_open_rounds()) {
    const RoundNum first = next_;
    const std::optional<Provenance> provenance = add_entries(batch, window_end);
    if (!provenance.has_value()) break;
    if (provenances_.empty() || provenances_.back().provenance != *provenance)
      provenances_.push_back({*provenance});
    provenances_.back().rounds += next_.above(first);
  }
  SYNOD_CHECK(gathered_.empty() || electorates_.at(next_.previous()) == electorate,
              "a batch has one electorate");
}

// Makes one flight of each stretch of rounds with the same provenance.
void Proposer::launch(Batch& batch) {
  std::size_t from = 0;
  for (const auto& [provenance, rounds] : provenances_) {
    flights_.add({.run = {batch.first.plus(from), coord(), batch.entries.slice(from, rounds)},
                  .electorate = batch.electorate,
                  .provenance = provenance,
                  .sent_at = shared_.now,
                  .asked_at = shared_.now});
    if (provenance.is_bound) batch.bound += static_cast<std::uint32_t>(rounds);
    from += rounds;
  }
  SYNOD_CHECK(from == batch.entries.size(), "each entry has a provenance");
}

std::vector<NodeId> Proposer::listening_learners(const Electorate& electorate) const {
  if (!shared_.options.acceptances_to_learners) return {};
  return without_self(electorate.non_acceptors());
}

// Under load the additional messages would cost more than they save.
void Proposer::let_origin_listen(Batch& batch) {
  NodeId& origin = std::prev(flights_.end())->provenance.tell_at_once;
  if (unchosen_ > 1 || origin == NodeId(0) || origin == shared_.options.id) return;
  const Electorate& voters = *batch.electorate;
  if (voters.bit_of(origin) == 0) return;
  batch.listeners.push_back(origin);
  // The listener may not hear the other acceptors. If the two are a quorum, it does not need them.
  const AcceptorSet both = voters.bit_of(origin) | voters.bit_of(shared_.options.id);
  if (voters.is_phase2_quorum(both)) origin = {};
}

// The batch has not left this node, so the number still proposes only one entry for each round.
void Proposer::replace_refused(Batch& batch, const std::vector<Rejection>& rejections) {
  if (rejections.empty()) return;
  std::vector<Entry> entries(batch.entries.begin(), batch.entries.end());
  for (const Rejection& rejection : rejections) {
    Entry& entry = entries.at(rejection.round.above(batch.first));
    shared_.outbox.event(AppendFailed{entry.id,
                                      {.kind = AppendErrorKind::kUnacceptable,
                                       .fate = Fate::kDidNotHappen,
                                       .rejections = {{shared_.options.id, rejection.vote}}}});
    unchosen_bytes_ -= entry.payload.size();
    entry = {};
    entry.id = shared_.prng.entry_id();
    flights_.split_out(rejection.round, rejection.round.next()).from->provenance.is_appended_here =
        false;
  }
  batch.entries = std::move(entries);
  // All flights move to the new run. The old one would keep the refused payloads in memory.
  const PlacedRun run(batch.first, coord(), batch.entries);
  for (Flight& flight : flights_.split_out(run.first, run.end())) {
    flight.run = run.part(flight.run.first, flight.run.end());
  }
}

std::vector<NodeId> Proposer::without_self(std::vector<NodeId> ids) const {
  std::erase(ids, shared_.options.id);
  return ids;
}

void Proposer::send(Batch batch) {
  SYNOD_CHECK(leads() && !batch.entries.empty(), "a proposal needs a mandate and an entry");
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
  std::vector<NodeId> to = shared_.spares.recipients.take();
  to = to_all ? batch.electorate->members() : batch.electorate->acceptors();
  std::erase(to, shared_.options.id);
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
    resend_at_ = shared_.now.after(shared_.jittered(shared_.wait_for_votes()));
  }
}

// The leader is the distinguished learner of "Paxos Made Simple", section 2.3. It counts acceptors,
// not messages, because the network can duplicate an acceptance.
const std::vector<PlacedRun>& Proposer::on(NodeId from, Incarnation incarnation,
                                           const Acceptance& acceptance) {
  chosen_.clear();
  if (!leads() || acceptance.coord != mandate_->coord()) return chosen_;
  for (Flight& flight :
       flights_.split_out(acceptance.first, acceptance.first.plus(acceptance.count))) {
    flight.accepted |= flight.electorate->vote_of(from, incarnation);
    if (flight.is_chosen || !flight.electorate->chooses(flight.accepted, shared_.assurances))
      continue;
    choose(flight);
    chosen_.push_back(flight.run);
  }
  return chosen_;
}

void Proposer::close(Flight& flight) {
  SYNOD_CHECK(!flight.is_chosen && unchosen_ >= flight.run.entries.size(),
              "a round is closed once");
  flight.is_chosen = true;
  unchosen_ -= flight.run.entries.size();
  for (const Entry& entry : flight.run.entries) unchosen_bytes_ -= entry.payload.size();
}

void Proposer::choose(Flight& flight) {
  close(flight);
  quorum_at_ = shared_.now;
  waiting_since_ = shared_.now;
  // Do not postpone the next resend: the proposal for a lower round may have been lost.
  if (unchosen_ == 0) {
    resends_ = 0;
    resend_at_ = Timestamp::max();
  } else if (std::exchange(resends_, 0) > 0) {
    // The repeats get through, so resend the rest soon.
    const Timestamp soon = resent_at_.after(shared_.options.retransmit_after / 8);
    resend_at_ = std::min(resend_at_, std::max(soon, shared_.now));
  }
  tell(flight);
}

bool Proposer::on(NodeId from, Incarnation incarnation, const Rejection& rejection) {
  if (!leads() || rejection.coord != mandate_->coord()) return false;
  const auto [flight, end] = flights_.split_out(rejection.round, rejection.round.next());
  if (flight == end || flight->is_chosen) return false;
  const AcceptorSet bit = flight->electorate->bit_of(from, incarnation);
  if (bit == 0 || (flight->rejected & bit) != 0) return false;
  flight->rejected |= bit;
  flight->rejections.push_back({from, rejection.vote});
  return !flight->electorate->can_reach_phase2(flight->rejected | flight->refused);
}

// An acceptor that promised a higher number refuses every open round. One such node is no veto.
bool Proposer::on(NodeId from, Incarnation incarnation, const Conflict& conflict) {
  if (!leads() || conflict.coord != mandate_->coord()) return false;
  if (conflict.promised <= conflict.coord) return false;
  heard_a_stray(from, incarnation);
  bool hopeless = false;
  for (Flight& flight : flights_) {
    if (flight.is_chosen) continue;
    flight.refused |= flight.electorate->bit_of(from, incarnation);
    hopeless |= !flight.electorate->can_reach_phase2(flight.rejected | flight.refused);
  }
  SYNOD_MARK("proposer.outranked");
  if (hopeless) SYNOD_MARK("proposer.outranked-by-too-many");
  return hopeless;
}

template <class Predicate>
bool Proposer::holds(Predicate matches, RoundNum except) const {
  for (const Flight& flight : flights_) {
    for (RoundNum at = flight.run.first; at < flight.run.end(); at = at.next()) {
      if (at != except && matches(flight.run.at(at))) return true;
    }
  }
  for (const QueuedRun& run : queue_) {
    for (std::size_t place = 0; place < run.size(); ++place) {
      if (matches(run[place])) return true;
    }
  }
  return false;
}

bool Proposer::is_under_way(EntryKind kind) const {
  return holds([kind](const Entry& entry) { return entry.kind == kind; });
}

void Proposer::settled(const PlacedRun& run) {
  for (Flight& flight : flights_.split_out(run.first, run.end())) {
    if (flight.is_chosen) continue;
    close(flight);
    if (unchosen_ == 0) resend_at_ = Timestamp::max();
    // A listener has counted faster. The other nodes still wait for the commit.
    if (run.coord == coord()) tell(flight);
    if (flight.provenance.is_appended_here) fail_if_replaced(flight, run);
  }
}

void Proposer::fail_if_replaced(const Flight& flight, const PlacedRun& settled) {
  for (RoundNum at = flight.run.first; at < flight.run.end(); at = at.next()) {
    const EntryId& id = flight.run.at(at).id;
    if (id == settled.at(at).id) continue;
    SYNOD_MARK("proposer.round-lost-to-another-entry");
    const auto is_another_attempt = [&id](const Entry& entry) { return entry.id == id; };
    const Fate fate = holds(is_another_attempt, at) ? Fate::kUnknown : Fate::kDidNotHappen;
    shared_.outbox.event(AppendFailed{id, {.kind = AppendErrorKind::kRoundTaken, .fate = fate}});
  }
}

void Proposer::forget_applied() { flights_.drop_below(learner_.applied().next()); }

}  // namespace synod::protocol
