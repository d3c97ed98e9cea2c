#include "protocol/proposer/leading.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/add_once.hpp"
#include "base/earliest.hpp"

namespace synod::protocol {
namespace {

// Whether so many acceptors have said no that the proposal cannot get a quorum.
bool is_hopeless(const OwnProposal& proposal) {
  const ProposalNotes& notes = proposal.notes();
  return !proposal.electorate()->can_reach_phase2(notes.rejected | notes.refused);
}

}  // namespace

Leading::Leading(Shared& shared, const Electorates& electorates, const Learner& learner,
                 Peers& peers, Waiting& waiting, paxos::Phase1 phase1, PromiseJoiner joiner,
                 std::uint32_t renewals)
    : shared_(shared),
      electorates_(electorates),
      learner_(learner),
      waiting_(waiting),
      phase1_(std::move(phase1)),
      joiner_(std::move(joiner)),
      phase2_(phase1_),
      batcher_(shared, learner, waiting, std::max(phase1_.first(), learner.applied().next())),
      retransmitter_(shared, peers),
      commits_(shared),
      timer_(shared),
      renewals_(renewals) {}

// The leader also settles one round above all that phase 1 has found. An earlier leader may hold an
// entry there that no other node knows, and that must not be chosen much later (H28). This proposal
// also shows the new ballot to all acceptors, including the strays.
void Leading::begin() {
  SYNOD_CHECK(phase1_.is_won(), "a node leads only after phase 1");
  waiting_.settle_up_to(std::max({phase1_.bound_end(), learner_.end(), batcher_.next()}));
}

void Leading::end(const AppendError& error) {
  commits_.flush();
  for (const OwnProposal& proposal : phase2_.all()) {
    if (!proposal.is_open() || !proposal.notes().provenance.is_appended_here) continue;
    // An acceptor may hold the entries, and the next leader may then have them chosen.
    SYNOD_MARK("proposer.resigns-over-an-open-round");
    AppendError unknown = error;
    unknown.fate = Fate::kUnknown;
    unknown.rejections = proposal.notes().rejections;
    for (const Entry& entry : proposal.run().entries)
      shared_.outbox.event(AppendFailed{entry.id, unknown});
  }
}

// --- Phase 2a.

bool Leading::is_idle() const {
  return waiting_.appends().empty() && !batcher_.is_expected(phase1_) &&
         coverage_.lasts_for(electorates_.at(batcher_.next()));
}

std::optional<Batch> Leading::next_batch(RoundNum window_end) {
  if (wants_renewal()) return std::nullopt;
  const std::size_t entries_max =
      SYNOD_BUGGIFY("proposer.batch-of-one") ? 1 : shared_.options.limits.batch_entries_max;
  batcher_.pass_applied();
  std::optional<Batch> batch = is_idle() ? std::nullopt : gather(window_end, entries_max);
  if (!batch.has_value()) phase1_.forget_below(batcher_.next());
  return batch;
}

// A batch ends before a settled round, and before a round with another electorate.
[[gnu::flatten]] std::optional<Batch> Leading::gather(RoundNum window_end,
                                                      std::size_t entries_max) {
  const std::optional<RoundNum> open_end = batcher_.find_open_rounds(window_end);
  if (!open_end.has_value()) return std::nullopt;
  const RoundNum first = batcher_.next();
  Batch batch{.first = first, .entries = {}, .electorate = electorates_.at(first)};
  if (batch.electorate == nullptr || !has_promises_for(batch.electorate, first))
    return std::nullopt;
  const RoundNum end = std::min(*open_end, electorates_.end_of_epoch(first));
  batcher_.fill(batch, phase1_, {end, window_end, entries_max, phase2_.open_rounds() > 0});
  if (batch.entries.empty()) return std::nullopt;
  SYNOD_CHECK(electorates_.at(batcher_.next().previous()) == batch.electorate,
              "a batch has one electorate");
  batch.listeners = listening_learners(*batch.electorate, shared_);
  return batch;
}

// Whether phase 1 covers `round`. If it does not, this asks the acceptors that have not promised.
bool Leading::has_promises_for(const ElectoratePtr& electorate, RoundNum round) {
  if (coverage_.lasts_for(electorate)) return true;
  if (coverage_.holds(phase1_, electorate, round, shared_.assurances)) {
    coverage_.note(phase1_, electorate, round);
    ask_promises_at_.reset();
    return true;
  }
  if (lacks_promises() && shared_.now < *ask_promises_at_) return false;
  SYNOD_MARK("proposer.new-electorate-has-not-promised");
  if (!lacks_promises()) timer_.restart_wait();
  const AcceptorSet silent = ~phase1_.promises(*electorate, round).all;
  joiner_.ask(shared_.without_self(electorate->ids(silent)), phase1_.prepare(round),
              shared_.outbox);
  ask_promises_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after));
  return false;
}

bool Leading::take(NodeId from, Incarnation incarnation, const Promise& page) {
  SYNOD_MARK("proposer.late-promise");
  const PromiseJoiner::Added added = joiner_.add(phase1_, from, incarnation, page);
  if (added == PromiseJoiner::Added::kPart && lacks_promises()) {
    timer_.restart_wait();
    ask_promises_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after));
  }
  return added != PromiseJoiner::Added::kContradiction;
}

// Under load, the additional messages would cost more than they save, unless the origin is distant.
// Such a node listens to all entries for a while, because it applies its own only after the others.
void Leading::let_origins_listen(Batch& batch, Peers& peers) {
  const Electorate& voters = *batch.electorate;
  for (const Batcher::Stretch& stretch : batcher_.stretches())
    peers.note_delegation(stretch.provenance.tell_at_once);
  for (const auto& [node, row] : peers.rows()) {
    if (shared_.now < row.listens_until && voters.bit_of(node) != 0)
      batch.listeners.push_back(node);
  }
  if (phase2_.open_rounds() + batch.entries.size() > 1) return;
  NodeId& origin = batcher_.stretches().back().provenance.tell_at_once;
  if (origin == NodeId(0) || origin == shared_.options.id) return;
  if (voters.bit_of(origin) == 0) return;
  add_once(batch.listeners, origin);
  // The listener may not hear the other acceptors. If the two are a quorum, it does not need them.
  const AcceptorSet both = voters.bit_of(origin) | voters.bit_of(shared_.options.id);
  if (voters.is_phase2_quorum(both)) origin = {};
}

// Each stretch of rounds with the same provenance becomes one proposal.
[[gnu::flatten]] void Leading::propose(const Batch& batch) {
  if (phase2_.open_rounds() == 0) timer_.restart_wait();
  std::size_t from = 0;
  for (const auto& [provenance, rounds] : batcher_.stretches()) {
    phase2_.propose(phase1_, coverage_, shared_.assurances,
                    {batch.first.plus(from), ballot(), batch.entries.slice(from, rounds)},
                    batch.electorate, {provenance, shared_.now, shared_.now});
    from += rounds;
  }
  SYNOD_CHECK(from == batch.entries.size(), "each entry has a provenance");
  phase1_.forget_below(batcher_.next());
}

[[gnu::flatten]] void Leading::send(Batch batch) {
  SYNOD_CHECK(phase2_.open_rounds() >= batch.entries.size(), "only a proposed batch is sent");
  const Electorate& electorate = *batch.electorate;
  shared_.pace.asked(Pace::Question::kAcceptance, ballot(), batch.first, batch.electorate,
                     shared_.now);
  if (!batch.listeners.empty()) listened_end_ = batch.first.plus(batch.entries.size());
  Propose propose{ballot(), batch.first, std::move(batch.entries),  {},
                  trust(),  batch.bound, std::move(batch.listeners)};
  std::vector<NodeId> to = take_buffer<NodeId>();
  to = shared_.options.acceptances_to_learners ? electorate.members() : electorate.acceptors();
  std::erase(to, shared_.options.id);
  commits_.ride_on(propose, batch.electorate, to);
  shared_.outbox.send(std::move(to), Message(std::in_place_type<Propose>, std::move(propose)));
  retransmitter_.sent();
}

// The roll is a proposal without entries, whose listeners are the level members. It carries the
// commits if it goes to all members.
void Leading::call_roll(std::vector<NodeId> level) {
  const ElectoratePtr& electorate = electorates_.newest();
  Propose roll{ballot(), learner_.applied().next(), {}, {}, trust(), 0, level};
  if (level.size() + 1 == electorate->members().size()) commits_.ride_on(roll, electorate, level);
  commits_.flush();
  shared_.outbox.send(std::move(level), std::move(roll));
}

// --- The answers to proposals.

[[gnu::flatten]] const std::vector<PlacedRun>& Leading::on(NodeId from, Incarnation incarnation,
                                                           const Acceptance& acceptance) {
  chosen_.clear();
  phase2_.count(from, incarnation, acceptance, shared_.assurances,
                [this](const OwnProposal& chosen) {
                  batcher_.closed(chosen.run());
                  timer_.note_choice();
                  retransmitter_.chosen(phase2_.open_rounds() == 0);
                  commits_.add(chosen);
                  chosen_.push_back(chosen.run());
                });
  return chosen_;
}

bool Leading::survives(NodeId from, Incarnation incarnation, const Rejection& rejection) {
  if (rejection.coord != ballot()) return true;
  const std::span<OwnProposal> found = phase2_.exactly(rejection.round, rejection.round.next());
  if (found.empty() || !found.front().is_open()) return true;
  ProposalNotes& notes = found.front().notes();
  const AcceptorSet bit = found.front().electorate()->bit_of(from, incarnation);
  if (bit == 0 || (notes.rejected & bit) != 0) return true;
  notes.rejected |= bit;
  notes.rejections.push_back({from, rejection.vote});
  return !is_hopeless(found.front());
}

// An acceptor that has promised a higher ballot refuses every open round. One such node is no veto.
bool Leading::survives(NodeId from, Incarnation incarnation, const Conflict& conflict) {
  if (conflict.coord != ballot()) return true;
  SYNOD_MARK("proposer.outranked");
  note_stray(from, incarnation);
  bool has_hope = true;
  for (OwnProposal& proposal : phase2_.all()) {
    if (!proposal.is_open()) continue;
    proposal.notes().refused |= proposal.electorate()->bit_of(from, incarnation);
    has_hope = has_hope && !is_hopeless(proposal);
  }
  if (!has_hope) SYNOD_MARK("proposer.outranked-by-too-many");
  return has_hope;
}

void Leading::settled(const PlacedRun& run) {
  phase2_.settle(run.first, run.end(), [&](const OwnProposal& proposal) {
    batcher_.closed(proposal.run());
    if (phase2_.open_rounds() == 0) retransmitter_.stop();
    // A listener has counted faster than this leader. The other nodes still wait for the commit.
    if (run.coord == ballot()) commits_.add(proposal);
    if (proposal.notes().provenance.is_appended_here) fail_if_replaced(proposal, run);
  });
}

void Leading::fail_if_replaced(const OwnProposal& proposal, const PlacedRun& settled) {
  const PlacedRun& proposed = proposal.run();
  for (RoundNum at = proposed.first; at < proposed.end(); at = at.next()) {
    const EntryId& id = proposed.at(at).id;
    if (id == settled.at(at).id) continue;
    SYNOD_MARK("proposer.round-lost-to-another-entry");
    const auto is_same = [&id](const Entry& entry) { return entry.id == id; };
    const bool has_other_attempt = has_entry(waiting_, &phase2_, is_same, at);
    const Fate fate = has_other_attempt ? Fate::kUnknown : Fate::kDidNotHappen;
    shared_.outbox.event(AppendFailed{id, {.kind = AppendErrorKind::kRoundTaken, .fate = fate}});
  }
}

// --- Signs of a quorum, and time.

void Leading::on(NodeId from, Incarnation incarnation, const Echo& echo) {
  if (phase2_.open_rounds() > 0) retransmitter_.echoed_by(from);
  // An acceptor that has promised a higher ballot to another node echoes, but would not accept.
  const Ballot& promised = echo.report.promised;
  const bool is_stray = promised > ballot() && promised.proposer != shared_.options.id;
  is_stray ? note_stray(from, incarnation) : count_echo(from, incarnation);
}

void Leading::count_echo(NodeId from, Incarnation incarnation) {
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  if (electorate != nullptr) timer_.count_echo(*electorate, from, incarnation);
}

// The stray's candidate gets the time to win, after which nothing is chosen here any more. Each
// renewal in a row waits longer, in case a candidate makes strays again and again.
void Leading::note_stray(NodeId from, Incarnation incarnation) {
  const ElectoratePtr& electorate = electorates_.newest();
  if (electorate == nullptr || electorate->bit_of(from, incarnation) == 0) return;
  stray_at_ = shared_.now;
  if (renew_from_ != Timestamp::max()) return;
  const Duration wait = shared_.pace.patience(shared_.options.campaign_timeout);
  renew_from_ = shared_.now.after(shared_.backed_off(wait, renewals_));
}

// The wait for a quorum begins when the oldest open proposal has left. Copies and later proposals
// do not prolong it: a leader whose acceptors receive but never answer must step down (H15).
void Leading::on(const Transit& transit) {
  const bool is_progress =
      transit.is_incoming
          ? transit.cargo == Cargo::kPromise && lacks_promises()
          : transit.cargo == Cargo::kProposal && retransmitter_.note_transit(transit, phase2_);
  if (is_progress) timer_.restart_wait();
}

Leading::Ticked Leading::tick() {
  timer_.excuse_stall(waits());
  // The leader may be a quorum by itself.
  if (shared_.now >= timer_.quorum_at().after(shared_.beat()))
    count_echo(shared_.options.id, shared_.options.incarnation);
  if (shared_.now >= commits_.deadline() || SYNOD_BUGGIFY("proposer.commits-at-once"))
    commits_.flush();
  const bool repeats = phase2_.open_rounds() > 0 && shared_.now >= retransmitter_.deadline();
  const bool wants_echoes = repeats && !retransmitter_.resend(phase2_, open_bytes(), trust());
  const bool is_silent = timer_.has_run_out(waits());
  if (is_silent) SYNOD_MARK("proposer.quorum-is-silent");
  return {.has_quorum = !is_silent, .wants_echoes = wants_echoes};
}

Timestamp Leading::deadline() const {
  return earliest_of(commits_.deadline(), retransmitter_.deadline(), timer_.runs_out_at(waits()),
                     ask_promises_at_.value_or(Timestamp::max()));
}

}  // namespace synod::protocol
