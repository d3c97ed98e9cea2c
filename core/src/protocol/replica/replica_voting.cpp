// How an entry gets chosen: the way of an append to the proposer, the way of each message of phases
// 1 and 2 to the acceptor or the proposer, and what follows from a vote for the other parts.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/proposer/live_format.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

bool is_too_large(const Entry& entry, const Limits& limits) {
  return entry.payload.size() > limits.entry_bytes_max;
}

// Whether the verdict on a run's first entry holds for the others, and they may share a place in
// the queue.
bool is_uniform(const Append& append, const Limits& limits) {
  return std::ranges::all_of(append.run, [&limits](const Entry& entry) {
    return entry.kind == EntryKind::kState && !entry.id.is_nil() && !is_too_large(entry, limits);
  });
}

// The operator must be able to remove a member that will not return, and to upgrade.
bool is_write(const Entry& entry) {
  return entry.kind == EntryKind::kState || (entry.kind == EntryKind::kComponent &&
                                             entry.tag != kMembershipTag && !entry.is_upgrade());
}

}  // namespace

// --- Into the proposer's queue. An append that fails here has no effect.

// A run goes into the queue as a whole, or else each of its entries is judged by itself.
[[gnu::flatten]] void Replica::Implementation::on(Append&& append) {
  if (append.run.empty() && append.entry.id.is_nil()) append.entry.id = shared_.prng.entry_id();
  const std::optional<AppendErrorKind> refusal = refusal_of(append);
  const bool is_whole = !refusal.has_value() && is_uniform(append, shared_.options.limits);
  QueuedRun run{std::move(append)};
  if (is_whole && proposer_.waiting().try_to_enqueue(run)) return;
  run.append.run.empty() ? refuse(run.append, refusal) : append_each(run);
}

[[gnu::noinline]] void Replica::Implementation::append_each(QueuedRun& run) {
  SYNOD_MARK("intake.splits-a-run");
  while (run.size() > 0) on(run.take_append());
}

std::optional<AppendErrorKind> Replica::Implementation::refusal_of(const Append& append) const {
  if (shared_.is_shut_down) return AppendErrorKind::kShutDown;
  if (is_too_large(append.entries()[0], shared_.options.limits)) return AppendErrorKind::kTooLarge;
  if (participant_.has_storage_trouble()) return AppendErrorKind::kStorage;
  if (removal_.is_shut_out()) return AppendErrorKind::kWrongNode;
  if (!may_vote()) {
    // A node that lacks entries may be a member without knowing it.
    const bool is_outsider =
        standing_ != Standing::kLagging && !electorates_.welcomes(shared_.options.id);
    return is_outsider ? AppendErrorKind::kWrongNode : AppendErrorKind::kPassive;
  }
  if (!serves() || learner_.leap().has_value()) return AppendErrorKind::kNoState;
  if (!participant_.may_campaign()) return AppendErrorKind::kWrongNode;
  if (reconfiguration_.holds_writes(learner_.applied().next()) && is_write(append.entries()[0]))
    return AppendErrorKind::kNoQuorum;
  if (append.rounds.last <= learner_.applied()) return AppendErrorKind::kRangeFull;
  const bool only_leading = append.importance != Importance::kGainLeadership;
  if (only_leading && !proposer_.leads()) return AppendErrorKind::kLost;
  return std::nullopt;
}

// Fails an append of one entry. Without a `refusal`, the queue was full.
[[gnu::noinline]] void Replica::Implementation::refuse(const Append& append,
                                                       std::optional<AppendErrorKind> refusal) {
  const AppendErrorKind kind = refusal.value_or(AppendErrorKind::kOverloaded);
  const bool fetches = append.importance == Importance::kMaintainOrFetch && refusal.has_value() &&
                       kind != AppendErrorKind::kShutDown;
  if (fetches && !sources_.all().empty()) {
    // Fetching the next round keeps this node in touch, although it cannot append.
    const NodeId peer = sources_.all()[shared_.prng.below(sources_.all().size())];
    const RoundNum next = learner_.applied().next();
    shared_.outbox.send(peer, Fetch{shared_.prng.next(), next, next});
  }
  AppendError error{.kind = kind, .fate = Fate::kDidNotHappen};
  if (kind == AppendErrorKind::kPassive) error.detail = participant_.detail();
  if (kind == AppendErrorKind::kNoState) error.detail = ejected_;
  if (kind == AppendErrorKind::kNoQuorum) error.detail = reconfiguration_.why_writes_wait();
  if (kind == AppendErrorKind::kTooLarge) {
    error.detail = "the entry is longer than Limits::entry_bytes_max, " +
                   std::to_string(shared_.options.limits.entry_bytes_max) + " bytes";
  }
  shared_.outbox.event(AppendFailed{append.entry.id, std::move(error)});
}

// --- To the acceptor.

void Replica::Implementation::on(From from, const Prepare& prepare) {
  if (!sender_owns_ballot(from, prepare.coord)) return;
  const NodeId candidate = from.first;
  acceptor_.note_counter(prepare.coord);
  // This node may be unable to vote only because it lacks the lower rounds.
  if (!may_vote()) return fetcher_.gap_below(prepare.round.previous(), candidate);
  // A node that has left the cluster, or a stranger, may not unseat a leader. A node that is behind
  // cannot tell whether the candidate is one.
  const ElectoratePtr& electorate = electorates_.at_or_newest(prepare.round);
  const bool is_stranger = electorate != nullptr && !electorate->has_member(candidate);
  if (is_stranger && !fetcher_.is_behind(learner_.applied()))
    return SYNOD_MARK("replica.stranger-prepares");

  AcceptorRole::PrepareAnswer answer = acceptor_.prepare(prepare);
  if (const auto* const promising = std::get_if<AcceptorRole::Promising>(&answer)) {
    shared_.report_directive(DirectiveKind::kPrepare, prepare.round, prepare.coord);
    if (!promising->is_repeated) proposer_.canvass().stand_back(candidate);
    if (proposer_.leads() && proposer_.ballot() < prepare.coord) {
      SYNOD_MARK("replica.leader-promises-another");
      proposer_.step_down(StepDownReason::kOutranked, prepare.coord);
    }
  }
  if (!acceptor_.answer(prepare, std::move(answer))) beats_.send_soon();
}

// A Propose has three meanings, and its format does not name them.
Replica::Implementation::ProposeKind Replica::Implementation::kind_of(
    const Propose& propose) const {
  // While this node's journal has lost rounds, peers pass on the proposals that they have accepted.
  if (repair_.is_passed_on(propose)) return ProposeKind::kRepair;
  // A leader that comes to rest names the members that have all rounds (Rest).
  if (propose.entries.empty()) return ProposeKind::kRollCall;
  // Phase 2a: a leader asks the acceptors to accept entries.
  return ProposeKind::kProposal;
}

void Replica::Implementation::on(From from, const Propose& propose) {
  if (propose.first == RoundNum(0)) return;  // Rounds begin at 1, so no honest peer sends this.

  // 1. Only a repair may come from another node than the owner of its ballot. Otherwise two
  // processes could propose different entries with one ballot (H3). Messages call a ballot `coord`.
  const ProposeKind kind = kind_of(propose);
  if (kind == ProposeKind::kRepair) return repair_.take(propose);
  if (!sender_owns_ballot(from, propose.coord)) return;

  // 2. It stands in for a beat of the leader.
  note_leader_alive(propose);

  // 3. It carries the commits of earlier rounds. These hold whatever this node has promised, and
  // even if it may not vote: what is chosen stays chosen.
  for (const CommitRun& run : propose.commits) commits_.commit_by_id(run, from.first);
  if (kind == ProposeKind::kRollCall) {
    if (shared_.options.rests) rest_.on_roll(from.first, propose);
    return;
  }

  // 4. Phase 2b. A node that may have lost its promises only learns (H1, H21).
  const bool listens = std::ranges::contains(propose.listeners, shared_.options.id);
  if (may_vote()) vote_on(propose, listens);

  // 5. A listener, such as a node that has forwarded one of these entries, counts the acceptances
  // itself. They come from other nodes than the proposal, so a quorum of them may be here already.
  if (!listens || violations_.any()) return;
  std::vector<PlacedEntry> chosen;
  listener_.on(propose, chosen);
  commit_chosen(runs_of(chosen));
}

void Replica::Implementation::note_leader_alive(const Propose& propose) {
  // A leader whose proposal is not accepted repeats it. A node that lacks the rounds below, and
  // whose vote the leader may need, must go on asking for them.
  if (!propose.commits.empty() || propose.first <= learner_.applied().next()) fetcher_.heard();
  // This node's next campaign must outrank that ballot.
  acceptor_.note_counter(propose.coord);
  // A repeated or late message must not extend the trust in a leader that may be dead. A recent one
  // does, even if this node has promised more: a leader that a quorum follows needs no other vote
  // (H15).
  if (!recency_.admit(propose)) return;
  leadership_.shown(propose.coord, propose.trust);
  if (shared_.options.rests && rest_.is_awake() && leader().hops == 1) beats_.extend_pause();
}

void Replica::Implementation::vote_on(const Propose& proposal, bool listens) {
  SYNOD_CHECK(may_vote(), "a node that may have lost its promises does not vote");
  SYNOD_CHECK(!proposal.entries.empty(), "a roll call gets no vote");

  // The acceptor decides (paxos/acceptor.hpp), and puts out the record of what it accepts. It may
  // also stay silent, for a lease or for lack of room. The user's voter is asked too, but cannot
  // refuse the `bound` entries, which an earlier leader may have had chosen.
  AcceptorRole::Accepting vote =
      acceptor_.accept(proposal.coord, proposal.first, proposal.entries, proposal.bound);
  if (!vote.violation.empty()) return violations_.report_contradiction(vote.violation);
  if (!vote.rejected.empty()) SYNOD_MARK("replica.voter-refuses");

  // The proposal shows how far the log goes. If it is too far ahead to keep, fetch what is below.
  const RoundNum last = proposal.first.plus(proposal.entries.size() - 1);
  if (vote.too_far) fetcher_.gap_below(proposal.first.previous());
  if (last.above(learner_.applied()) <= shared_.options.limits.accepted_ahead_max)
    learner_.saw(last);

  // To accept is also to promise. So if this node leads with a lower ballot, it has lost its own
  // vote, and steps down.
  if (!vote.accepted.empty()) {
    SYNOD_CHECK(acceptor_.promised() == proposal.coord, "an acceptance is also a promise");
    shared_.report_directive(DirectiveKind::kAccept, last, proposal.coord);
    if (proposer_.leads() && proposer_.ballot() < proposal.coord) {
      SYNOD_MARK("replica.leader-accepts-from-another");
      proposer_.step_down(StepDownReason::kOutranked, proposal.coord);
    }
  }

  // A refusal leaves at once. An acceptance waits until its record is durable: that is the one
  // rule.
  acceptor_.answer(proposal, std::move(vote), electorates_, listens);
}

// --- To the proposer.

void Replica::Implementation::on(From from, const Promise& promise) {
  note_vote(from, {promise.coord, {}});
  proposer_.on(from.first, from.second, promise);
}

void Replica::Implementation::on(From from, const Conflict& conflict) {
  acceptor_.note_counter(conflict.promised);
  fetcher_.settled_elsewhere(from.first, conflict.settled_to);
  if (conflict.settled.has_value()) commits_.commit(*conflict.settled, from.first);
  // A settled round is an answer, not a refusal.
  if (conflict.promised > conflict.coord) proposer_.on(from.first, from.second, conflict);
}

void Replica::Implementation::on(From from, const Abstention& abstention) {
  proposer_.on(from.first, from.second, abstention);
}

void Replica::Implementation::on(From from, const Rejection& rejection) {
  proposer_.on(from.first, from.second, rejection);
}

void Replica::Implementation::on(From /*from*/, const SettleRequest& request) {
  // Nothing above the window can be open.
  if (learner_.has_state()) settle_requests_.want(std::min(request.round, window_.last()));
}

void Replica::Implementation::campaign_if_due() {
  if (!rest_.is_resting() && (failure_ == nullptr || !learner_.has_state()))
    proposer_.review_campaign(leader(), snapshots_.receiver().is_fetching());
}

void Replica::Implementation::resign_if_unfit() {
  if (proposer_.leads() && !participant_.may_campaign())
    proposer_.step_down(StepDownReason::kMayNotPropose);
}

void Replica::Implementation::propose() {
  if (!proposer_.leads() || timekeeper_.holds_proposals()) return;
  if (settle_requests_.is_open()) proposer_.waiting().settle_up_to(settle_requests_.round());
  // A change of members or memories binds once the rounds before it are settled.
  proposer_.waiting().settle_up_to(electorates_.last_change().previous());
  RoundNum last = window_.last();
  if (needs_live_format(shared_, learner_))
    last = std::min(last, raise_to_live_format(proposer_, learner_));
  // A read by the lease would have to wait for a round that has a listener.
  proposer_.propose(last, !lease_.is_wanted());
}

void Replica::Implementation::count_own_votes(std::uint64_t sequence) {
  const From self{shared_.options.id, shared_.options.incarnation};
  while (!violations_.any()) {
    const std::optional<AcceptorRole::OwnVote> own = acceptor_.take_durable(sequence);
    if (!own.has_value()) return;
    if (const auto* const promise = std::get_if<Promise>(&*own)) lease_.spend(promise->coord);
    std::visit([&](const auto& vote) { on(self, vote); }, *own);
  }
}

void Replica::Implementation::on(From from, const Acceptance& acceptance) {
  const RoundNum last = acceptance.first.plus(acceptance.count).previous();
  note_vote(from, {acceptance.coord, last});
  if (shared_.options.rests) rest_.roll_call().holds(from.first, last);
  if (acceptance.coord.proposer == shared_.options.id) {
    shared_.pace.answered(Pace::Question::kAcceptance, acceptance.coord, acceptance.first,
                          acceptance.count, from.first, from.second, shared_.now);
    shared_.outbox.frequent_event([&] {
      const Leading* const leading = proposer_.leading();
      const OwnProposal* const asked =
          leading ? leading->proposals().find(acceptance.first) : nullptr;
      return VoteReceived{from.first,       true,
                          acceptance.coord, acceptance.first,
                          acceptance.vote,  asked ? asked->notes().sent_at : shared_.now};
    });
    return commit_chosen(proposer_.on(from.first, from.second, acceptance));
  }
  std::vector<PlacedEntry> chosen;
  listener_.on(from.first, from.second, acceptance, chosen);
  commit_chosen(runs_of(chosen));
}

void Replica::Implementation::commit_chosen(std::span<const PlacedRun> chosen) {
  if (chosen.empty()) return;
  proposer_.history().forgive();
  fetcher_.heard();
  const RoundNum last = chosen.back().last();
  const CoordNum coord = chosen.back().coord;
  for (const PlacedRun& run : chosen) commits_.commit(run, shared_.options.id);
  if (coord == proposer_.ballot()) shared_.report_directive(DirectiveKind::kCommit, last, coord);
}

}  // namespace synod::protocol
