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

[[gnu::flatten]] void Proposer::send(Batch batch) {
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
  shared_.outbox.send(std::move(to), Message(std::in_place_type<Propose>, std::move(propose)));
  if (resend_at_ == Timestamp::max()) {
    resend_at_ = shared_.now.after(shared_.jittered(shared_.wait_for_votes()));
  }
}

// The leader is the distinguished learner of "Paxos Made Simple", section 2.3. It counts acceptors,
// not messages, because the network can duplicate an acceptance.
[[gnu::flatten]] const std::vector<PlacedRun>& Proposer::on(NodeId from, Incarnation incarnation,
                                                            const Acceptance& acceptance) {
  chosen_.clear();
  if (!leads() || acceptance.coord != mandate_->coord()) return chosen_;
  const RoundNum end = acceptance.first.plus(acceptance.count);
  if (flights_.has_none_below(end)) return chosen_;
  for (Flight& flight : flights_.split_out(acceptance.first, end)) {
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
