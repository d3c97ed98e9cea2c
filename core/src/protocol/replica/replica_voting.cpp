// Phases 1 and 2: promises, acceptances, campaigns and proposals.
#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/mutants.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(From from, const Prepare& prepare) {
  if (!is_own_number(from, prepare.coord)) return;
  acceptor_.note_counter(prepare.coord);
  if (!may_vote()) {
    // This node may be unable to vote only because it lacks the lower rounds.
    return fetcher_.gap_below(prepare.round.previous(), from.first);
  }
  // A node that left the cluster, or a stranger, may not unseat a leader. A node that is behind
  // cannot tell whether the candidate is one.
  const ElectoratePtr& in_window = electorates_.at(prepare.round);
  const ElectoratePtr& electorate = in_window != nullptr ? in_window : electorates_.newest();
  const bool stranger = electorate != nullptr && !electorate->has_member(from.first);
  if (stranger && !fetcher_.is_behind(learner_.applied())) {
    SYNOD_MARK("replica.stranger-prepares");
    return;
  }
  const bool repeated = prepare.coord == acceptor_.promised();
  Acceptor::PrepareAnswer answer = acceptor_.prepare(prepare);
  if (auto* conflict = std::get_if<Conflict>(&answer)) {
    shared_.outbox.send(from.first, std::move(*conflict));
  } else if (auto* abstention = std::get_if<Abstention>(&answer)) {
    shared_.outbox.send(from.first, std::move(*abstention));
  } else if (auto* promising = std::get_if<Acceptor::Promising>(&answer)) {
    shared_.report_directive(DirectiveKind::kPrepare, prepare.round, prepare.coord);
    if (!repeated) canvass_.stand_back(from.first);
    std::vector<Promise> pages = acceptor_.pages(prepare, std::move(promising->vote));
    const bool is_needed = !peers_.heard_quorums(shared_.lately(), false, from.first);
    if (!promises_.send({prepare.coord, prepare.page, repeated, is_needed}, std::move(pages)))
      beats_.send_soon();
    // This node has just promised a number above its own mandate.
    if (proposer_.leads() && proposer_.coord() < prepare.coord) {
      SYNOD_MARK("replica.leader-promises-another");
      resign(prepare.coord, AppendErrorKind::kLost);
    }
  }
}

void Replica::Implementation::on(From from, const Promise& promise) {
  const auto before = missing_page(promise, from.first);
  shared_.pace.answered(Pace::Question::kPromise, promise.coord, promise.round, 1, from.first,
                        from.second, shared_.now);
  if (promise.page == 0) {
    shared_.outbox.event(VoteReceived{from.first, false, promise.coord, promise.round, promise.vote,
                                      election_.asked_at()});
  }
  if (!proposer_.on(from.first, from.second, promise)) {
    return violations_.report_contradiction("the promises for " + to_string(promise.coord) +
                                            " contain two entries with one number");
  }
  // The promise starts above the requested round, so the acceptor has settled the rounds between.
  // The leader must fetch them, or it would ask a new electorate for promises for ever (H17).
  const bool asked = proposer_.leads() && promise.coord == proposer_.coord();
  if (asked && promise.speaks_from > promise.round) {
    fetcher_.settled_elsewhere(from.first, promise.speaks_from.previous());
  }
  conclude(election_.on(from.first, from.second, promise));
  const auto missing = missing_page(promise, from.first);
  if (!missing.has_value() || !before.has_value()) return;
  constexpr std::uint32_t kGroup = PromiseSender::kPagesAtOnce;
  if (*missing / kGroup == *before / kGroup || from.first == shared_.options.id) return;
  SYNOD_MARK("replica.asks-for-more-of-a-promise");
  shared_.outbox.send(from.first, Prepare{promise.round, promise.coord, *missing});
}

std::optional<std::uint32_t> Replica::Implementation::missing_page(const Promise& promise,
                                                                   NodeId from) const {
  const bool elects = election_.is_running() && promise.coord == election_.coord();
  if (elects) return election_.missing_page_of(from);
  return promise.coord == proposer_.coord() ? proposer_.missing_page_of(from) : std::nullopt;
}

void Replica::Implementation::on(From from, const Conflict& conflict) {
  acceptor_.note_counter(conflict.promised);
  fetcher_.settled_elsewhere(from.first, conflict.settled_to);
  if (conflict.settled.has_value()) commits_.commit(*conflict.settled, from.first);
  // A settled round is an answer, not a refusal.
  if (conflict.promised > conflict.coord) {
    conclude(election_.on(from.first, from.second, conflict));
    if (proposer_.on(from.first, from.second, conflict)) {
      resign(conflict.promised, AppendErrorKind::kLost);
    }
  }
}

void Replica::Implementation::on(From from, const Abstention& abstention) {
  conclude(election_.on(from.first, from.second, abstention));
}

void Replica::Implementation::on(From from, const Rejection& rejection) {
  if (!proposer_.on(from.first, from.second, rejection)) return;
  // The round is stuck at this number, and a number proposes one entry per round only: a new
  // campaign finds the round's accepted entry, or finds the round free.
  resign({}, AppendErrorKind::kNoQuorum);
  election_.overtaken();
}

void Replica::Implementation::on(From from, const SettleRequest& request) {
  (void)from;
  // Nothing above the window can be open.
  if (learner_.has_state()) settle_requests_.want(std::min(request.round, window_.last()));
}

// --- Phase 2, the acceptor's side.

void Replica::Implementation::on(From from, const Propose& propose) {
  if (!is_own_number(from, propose.coord) || propose.first == RoundNum(0)) return;
  // A leader whose proposal is not accepted repeats it. A node that lacks the rounds below, and
  // whose vote the leader may need, must go on asking for them.
  if (!propose.commits.empty() || propose.first <= learner_.applied().next()) fetcher_.heard();
  acceptor_.note_counter(propose.coord);
  // Even if this node promised more: a leader that a quorum follows works without its vote (H15).
  leadership_.shown(propose.coord, propose.trust);
  for (const CommitRun& run : propose.commits) commits_.commit_by_id(run, from.first);
  if (propose.entries.empty()) return;
  const bool listens = std::ranges::count(propose.listeners, shared_.options.id) > 0;
  if (may_vote()) vote_on(from.first, propose, listens);
  if (!listens || violations_.any()) return;
  std::vector<PlacedEntry> chosen;
  witness_.on(propose, chosen);
  commit_chosen(runs_of(chosen));
}

void Replica::Implementation::vote_on(NodeId leader, const Propose& propose, bool listens) {
  const std::uint64_t ahead = shared_.options.limits.accepted_ahead_max;
  const RoundNum last = propose.first.plus(propose.entries.size() - 1);
  Acceptor::Accepting answer =
      acceptor_.accept(propose.coord, propose.first, propose.entries, propose.bound);
  if (!answer.violation.empty()) return violations_.report_contradiction(answer.violation);
  if (!answer.rejected.empty()) SYNOD_MARK("replica.voter-refuses");
  if (answer.too_far) fetcher_.gap_below(propose.first.previous());
  if (last.above(learner_.applied()) <= ahead) learner_.saw(last);

  if (!answer.accepted.empty()) {
    shared_.report_directive(DirectiveKind::kAccept, last, propose.coord);
    if (proposer_.leads() && proposer_.coord() < propose.coord) {
      SYNOD_MARK("replica.leader-accepts-from-another");
      resign(propose.coord, AppendErrorKind::kLost);
    }
  }
  for (Acceptance& acceptance : answer.accepted) {
    // A member that only learns keeps the entry for its commit, but has no vote to send.
    const ElectoratePtr& voters = electorates_.at(acceptance.first);
    const NodeId self = shared_.options.id;
    const bool only_learns = voters != nullptr ? std::ranges::count(voters->acceptors(), self) == 0
                                               : electorates_.needs_no_memory(self);
    if (only_learns) continue;
    // A repeated proposal writes nothing, so no Written would follow.
    if (listens && shared_.outbox.has_records()) own_votes_.hold(acceptance);
    shared_.outbox.send_after_records(recipients_of(propose, shared_.options),
                                      std::move(acceptance));
  }
  for (Rejection& rejection : answer.rejected) {
    shared_.outbox.send(leader, std::move(rejection));
  }
  if (answer.conflict.has_value()) shared_.outbox.send(leader, std::move(*answer.conflict));
}

// --- The proposer's side.

bool Replica::Implementation::is_free_to_campaign() const {
  return !proposer_.leads() && election_.may_start() && !promises_.is_busy() &&
         participant_.may_campaign() && acceptor_.lessor().time_left() == Duration::zero();
}

// A node that is cut off cannot win a campaign. But the others may hear it, and each Prepare would
// unseat their leader (H15).
bool Replica::Implementation::is_cut_off() const {
  const ElectoratePtr& electorate = electorates_.at(learner_.applied().next());
  return !leader().is_known() && peers_.is_cut_off(shared_.lately(), *electorate) &&
         !SYNOD_MUTANT("deaf-node-campaigns");
}

AppendError Replica::Implementation::why_no_leader() const {
  AppendError error = election_.error();
  if (const Lessor& lessor = acceptor_.lessor(); lessor.time_left() > Duration::zero()) {
    error.detail = "this node reaches no leader, and waits for the master lease of node " +
                   to_string(lessor.holder()) + " to end in " +
                   std::to_string(lessor.time_left().count() / 1000) + " ms";
    return error;
  }
  error.detail = cluster_id_ == ClusterId() ? participant_.detail()
                 : error.abstentions.empty()
                     ? "this node reaches no leader: check that a quorum of the members runs, "
                       "that their disks work and have space, and "
                       "that they can connect to each other. If their disks are lost for good, see "
                       "docs/how-to/recover.md"
                     : "this node reaches no leader, and voters refused its last campaign: check "
                       "why they abstain";
  return error;
}

void Replica::Implementation::consider_campaign() {
  // A leader that waits for its renewal proposes nothing, and rounds that it lacks may be ones that
  // only it can settle.
  if (proposer_.wants_renewal() && !election_.is_running()) {
    // The leader gives up its number with the campaign, so it must be able to win.
    const bool can_win = peers_.heard_quorums(shared_.now.after(-2 * shared_.beat()), false);
    if (backlog_.exists() || !participant_.may_campaign() || !can_win) proposer_.postpone_renewal();
  }
  if (proposer_.wants_mandate() && is_free_to_campaign() && is_cut_off()) {
    proposer_.fail_queue({.kind = AppendErrorKind::kNoQuorum,
                          .fate = Fate::kDidNotHappen,
                          .detail = why_no_leader().detail});
  }
  // An append with kGainLeadership takes the lead even from a leader that works, but only if this
  // node has lately heard enough nodes to elect another one, and does not wait for a snapshot.
  const auto may_take_over = [this] {
    return peers_.heard_quorums(shared_.lately(), false) && !snapshots_.receiver().is_fetching();
  };
  const bool insists =
      proposer_.wants_mandate() && !proposer_.leads() && (!leader().is_known() || may_take_over());
  if (insists) acceptor_.lessor().yield();
  if (!insists && !proposer_.leads() && acceptor_.promised() > election_.coord()) election_.stop();
  const bool is_free =
      (insists || leadership_.out_of_touch_since().has_value()) && is_free_to_campaign();
  const RoundNum applied = learner_.applied();
  const bool is_due =
      canvass_.take_turn(is_free ? electorates_.at(applied.next()).get() : nullptr, applied);
  const bool renews_now = proposer_.may_renew() && !election_.is_running();
  const bool succeeds = succession_.is_designated() && is_free_to_campaign();
  if (is_due || (is_free && insists) || renews_now || succeeds) campaign();
}

// Phase 1a, for all rounds above the applied one (Lamport, "Paxos Made Simple", section 3).
void Replica::Implementation::campaign() {
  succession_.campaigns();
  CoordNum coord;
  const bool above = !SYNOD_MUTANT("reuse-number-after-restart");
  coord.counter = std::max(acceptor_.counter_seen(), above ? acceptor_.promised().counter : 0) + 1;
  coord.proposer = shared_.options.id;
  coord.incarnation = shared_.options.incarnation;
  const RoundNum round = learner_.applied().next();
  const Prepare prepare{round, coord};
  // The node's own promise must be durable before the Prepare leaves, even if it counts in no
  // quorum. Otherwise the node could reuse the number after a crash, and propose two entries for
  // one round (H7).
  Acceptor::PrepareAnswer own = acceptor_.prepare(prepare);
  auto* promising = std::get_if<Acceptor::Promising>(&own);
  if (promising == nullptr) {
    SYNOD_MARK("replica.own-voter-abstains");
    if (proposer_.leads()) return proposer_.postpone_renewal();
    AppendError error{.kind = AppendErrorKind::kNoQuorum, .fate = Fate::kDidNotHappen};
    if (auto* abstention = std::get_if<Abstention>(&own)) {
      error.abstentions.push_back({shared_.options.id, std::move(abstention->vote)});
    }
    election_.lose();
    return proposer_.fail_queue(error);
  }
  election_.start(coord, round, electorates_.at(round));
  shared_.report_directive(DirectiveKind::kPrepare, round, coord);
  for (Promise& page : acceptor_.pages(prepare, std::move(promising->vote))) {
    own_votes_.hold(std::move(page));
  }
}

void Replica::Implementation::conclude(Election::Verdict verdict) {
  if (verdict == Election::Verdict::kOpen || !election_.is_running()) return;
  if (verdict == Election::Verdict::kContradiction) {
    return violations_.report_contradiction("the promises for " + to_string(election_.coord()) +
                                            " contain two entries with one number");
  }
  if (verdict == Election::Verdict::kLost) {
    const AppendError error = election_.error();
    const CoordNum lost_at = election_.coord();
    election_.lose();
    // The own acceptor refuses the old number too: it promised the new one.
    proposer_.resign(lost_at, error);
    return proposer_.fail_queue(error);
  }
  Mandate mandate = election_.take_mandate();
  // The rounds below those that the promises cover are settled. Fetch them from the acceptor that
  // reported this (H17).
  if (mandate.first() > learner_.applied().next()) {
    SYNOD_MARK("replica.leads-and-lacks-rounds");
    fetcher_.settled_elsewhere(mandate.furthest(), mandate.first().previous());
  }
  const bool renewal = proposer_.leads();
  if (renewal) shared_.outbox.event(MandateLost{proposer_.coord(), mandate.coord()});
  shared_.outbox.event(MandateWon{mandate.coord(), mandate.first()});
  if (renewal) return proposer_.renew(std::move(mandate));
  proposer_.assume(std::move(mandate));
}

void Replica::Implementation::resign(const CoordNum& to, AppendErrorKind kind) {
  if (!proposer_.leads()) return;
  proposer_.resign(to, {.kind = kind, .fate = Fate::kDidNotHappen});
  if (kind == AppendErrorKind::kLost) election_.overtaken();
}

void Replica::Implementation::propose() {
  if (proposer_.leads() && !participant_.may_campaign()) resign({}, AppendErrorKind::kWrongNode);
  if (!proposer_.leads()) return;
  if (settle_requests_.is_open()) proposer_.settle_up_to(settle_requests_.round());
  // A change of members or memories binds once the rounds before it are settled.
  proposer_.settle_up_to(electorates_.last_change().previous());
  while (std::optional<Proposer::Batch> batch = proposer_.next_batch(window_.last())) {
    // A read by the lease would have to wait for that round.
    if (!lease_.is_wanted()) proposer_.let_origin_listen(*batch);
    if (const auto rival = own_votes_.vote_on(*batch)) resign(*rival, AppendErrorKind::kLost);
    if (!proposer_.leads() || violations_.any()) return;
    const RoundNum last = batch->first.plus(batch->entries.size() - 1);
    learner_.saw(last);
    shared_.report_directive(DirectiveKind::kAccept, last, proposer_.coord());
    proposer_.send(std::move(*batch));
  }
}

void Replica::Implementation::count_own_votes(std::uint64_t sequence) {
  const From self{shared_.options.id, shared_.options.incarnation};
  while (!violations_.any()) {
    const std::optional<OwnVotes::Vote> own = own_votes_.take_durable(sequence);
    if (!own.has_value()) return;
    if (const auto* const promise = std::get_if<Promise>(&*own)) lease_.spend(promise->coord);
    std::visit([&](const auto& vote) { on(self, vote); }, *own);
  }
}

void Replica::Implementation::on(From from, const Acceptance& acceptance) {
  if (acceptance.coord.proposer == shared_.options.id) {
    shared_.pace.answered(Pace::Question::kAcceptance, acceptance.coord, acceptance.first,
                          acceptance.count, from.first, from.second, shared_.now);
    shared_.outbox.event(VoteReceived{from.first, true, acceptance.coord, acceptance.first,
                                      acceptance.vote, proposer_.sent_at(acceptance.first)});
    return commit_chosen(proposer_.on(from.first, from.second, acceptance));
  }
  std::vector<PlacedEntry> chosen;
  witness_.on(from.first, from.second, acceptance, chosen);
  commit_chosen(runs_of(chosen));
}

void Replica::Implementation::commit_chosen(const std::vector<PlacedRun>& chosen) {
  if (chosen.empty()) return;
  election_.forgive();
  fetcher_.heard();
  const RoundNum last = chosen.back().last();
  const CoordNum coord = chosen.back().coord;
  for (const PlacedRun& run : chosen) commits_.commit(run, shared_.options.id);
  if (coord == proposer_.coord()) shared_.report_directive(DirectiveKind::kCommit, last, coord);
}

}  // namespace synod::protocol
