// Phases 1 and 2: the way of each message to the acceptor or the proposer, and what follows from a
// vote for the other parts.
#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/proposer/live_format.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

// --- To the acceptor.

void Replica::Implementation::on(From from, const Prepare& prepare) {
  if (!is_own_number(from, prepare.coord)) return;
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

void Replica::Implementation::on(From from, const Propose& propose) {
  if (propose.first == RoundNum(0)) return;
  if (repair_.is_passed_on(propose)) return repair_.take(propose);
  if (!is_own_number(from, propose.coord)) return;
  // A leader whose proposal is not accepted repeats it. A node that lacks the rounds below, and
  // whose vote the leader may need, must go on asking for them.
  if (!propose.commits.empty() || propose.first <= learner_.applied().next()) fetcher_.heard();
  acceptor_.note_counter(propose.coord);
  // Even if this node promised more: a leader that a quorum follows works without its vote (H15).
  if (recency_.admit(propose)) {
    leadership_.shown(propose.coord, propose.trust);
    if (shared_.options.rests && rest_.is_awake() && leader().hops == 1) beats_.extend_pause();
  }
  for (const CommitRun& run : propose.commits) commits_.commit_by_id(run, from.first);
  if (propose.entries.empty()) {
    if (shared_.options.rests) rest_.on_roll(from.first, propose);
    return;
  }

  const bool listens = std::ranges::contains(propose.listeners, shared_.options.id);
  if (may_vote()) {
    AcceptorRole::Accepting vote =
        acceptor_.accept(propose.coord, propose.first, propose.entries, propose.bound);
    if (!vote.violation.empty()) return violations_.report_contradiction(vote.violation);
    if (!vote.rejected.empty()) SYNOD_MARK("replica.voter-refuses");
    if (vote.too_far) fetcher_.gap_below(propose.first.previous());
    const RoundNum last = propose.first.plus(propose.entries.size() - 1);
    if (last.above(learner_.applied()) <= shared_.options.limits.accepted_ahead_max)
      learner_.saw(last);
    if (!vote.accepted.empty())
      shared_.report_directive(DirectiveKind::kAccept, last, propose.coord);
    if (!vote.accepted.empty() && proposer_.leads() && proposer_.ballot() < propose.coord) {
      SYNOD_MARK("replica.leader-accepts-from-another");
      proposer_.step_down(StepDownReason::kOutranked, propose.coord);
    }
    acceptor_.answer(propose, std::move(vote), electorates_, listens);
  }
  if (!listens || violations_.any()) return;
  std::vector<PlacedEntry> chosen;
  witness_.on(propose, chosen);
  commit_chosen(runs_of(chosen));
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

void Replica::Implementation::propose() {
  if (!proposer_.leads()) return;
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
  witness_.on(from.first, from.second, acceptance, chosen);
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
