// Beats and their echoes: they tell how far each member is, who leads, and which links work.
#include <algorithm>

#include <synod/probe.hpp>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

PeerReport Replica::Implementation::report() const {
  const Leader& leader = leadership_.view();
  const bool could_win = participant_.may_campaign() &&
                         peers_.reaches_quorums(*electorates_.newest()) &&
                         !acceptor_.lessor().bars(leader.coord);
  return {
      // A passive node without its state, or with a floor, must not seem to know nothing
      // (Assurances::lost).
      .applied = may_vote()
                     ? learner_.applied()
                     : std::max(learner_.settled_to(), participant_.held_before_the_damage()),
      .promised = acceptor_.promised(),
      .leader = leader.coord,
      .trust = proposer_.leads() ? proposer_.leading()->trust()
                                 : std::max(leadership_.trust(), acceptor_.lessor().time_left()),
      .via = leader.via,
      .hops = leader.hops,
      .may_vote = may_vote(),
      .may_campaign = participant_.may_campaign() && !shared_.state_hangs,
      .rate_max = snapshots_.sender().rate_max(),
      .could_win = may_vote() ? could_win : participant_.has_files_aside(),
      .write_time = shared_.pace.write_time(shared_.now),
      .released =
          lease_.released(proposer_.leads() ? proposer_.ballot() : proposer_.campaign_ballot())};
}

// The leader appends no faster than every sender of a snapshot allows (ADR 33).
void Replica::Implementation::limit_rate() {
  std::uint64_t rate = snapshots_.sender().rate_max();
  for (const auto& [node, row] : peers_.rows()) {
    const bool is_fresh = row.reached_at >= shared_.lately();
    if (is_fresh && row.report.has_value()) rate = lower_rate(rate, row.report->rate_max);
  }
  proposer_.waiting().set_rate_max(rate);
}

void Replica::Implementation::follow_leader() {
  lease_.follow(proposer_.ballot());
  // A node keeps its leader while it rests, so that it can forward an append at once.
  if (rest_.is_resting() && leader().is_another() && leadership_.trust() == Duration::zero())
    return;
  if (shared_.trust_limit.is_on()) leadership_.excuse_own_pause(beats_.asked_until());
  const Leader before = leadership_.view();
  if (!leadership_.update(proposer_.ballot())) return;
  if (before.is_self() && !proposer_.leads()) proposer_.canvass().stand_back();
  if (rest_.must_announce(before)) beats_.send_soon();
}

// A follower asks for an echo before its trust ends. The leader's next beat may come too late: it
// rests, its clock is slow, or beats are lost. A node that loses one message could then win the
// pre-vote (H15).
Timestamp Replica::Implementation::next_beat() const {
  const Timestamp renewal = leadership_.renewal_at();
  if (renewal >= beats_.deadline()) return beats_.deadline();
  const bool needs_trust =
      shared_.options.rests ? rest_.is_awake() : electorates_.has_member(shared_.options.id);
  return needs_trust && renewal > beats_.asked_until() ? renewal : beats_.deadline();
}

void Replica::Implementation::beat() {
  if (rest_.is_resting() || shared_.now < next_beat()) return;
  shared_.trust_limit.review(proposer_.leads(), learner_.applied(), shared_.now);
  beats_.send(report(), proposer_.leads());
  peers_.note_beat(learner_.applied());
  if (shared_.options.rests) rest_.note_beat();
  limit_rate();
  warn_if_out_of_touch();
}

void Replica::Implementation::warn_if_out_of_touch() {
  const bool is_out = may_vote() && leadership_.out_of_touch_since().has_value();
  if (!beats_.count_out_of_touch(is_out)) return;
  if (!leader().is_known()) return shared_.outbox.event(Warning{why_no_leader().detail});
  shared_.outbox.event(Warning{"this node reaches the leader, node " + to_string(leader().id()) +
                               ", only through node " + to_string(leader().via) +
                               ": check the network between this node and the leader"});
}

// A node that this one does not know gets its echo, too: it may have been removed without hearing
// of it.
void Replica::Implementation::on(From from, const Beat& beat) {
  if (!electorates_.has_member(from.first)) {
    growth_.on(from.first, beat.report, may_vote());
    if (growth_.has_open_claim(from.first)) return;
  }
  if (knows(from.first)) heed(from, beat);
  follow_leader();
  if (is_last_summary(from.first, beat)) return;
  Echo echo{beat.sent_at, report()};
  // A removed node would otherwise wait for ever for rounds that it does not get.
  const RoundNum last = electorates_.last_round_for(from.first, shared_.options.peers);
  if (last > RoundNum(0)) echo.report.applied = std::min(echo.report.applied, last);
  shared_.outbox.send(from.first, echo);
}

void Replica::Implementation::heed(From from, const Beat& beat) {
  if (shared_.options.rests && electorates_.has_member(from.first)) {
    rest_.on(from.first, from.second, beat);
    if (!rest_.is_awake() && is_summary(from.first, beat)) {
      fetch_server_.offer(from.first, beat.report.applied);
      return take(from, beat.report);
    }
  }
  const bool seeks = leadership_.out_of_touch_since().has_value();
  if (seeks && peers_.is_news(from.first, beat.report)) beats_.send_soon();
  take(from, beat.report);
  if (recency_.admit({from.first, from.second, cluster_id_}, beat)) {
    leadership_.on(from.first, from.second, beat.report);
    // A leader that has rested names no member, so only its echo shows that it hears this node.
    const bool is_named = std::ranges::contains(beat.unheard, shared_.options.id);
    if (is_named || !shared_.options.rests) leadership_.heard_by(from.first, !is_named);
  } else if (from.first == leader().id() && beat.report.leader.proposer != from.first) {
    // The leader may have restarted with another clock or memory. Its echo will tell.
    beats_.send_soon();
  }
}

void Replica::Implementation::on(From from, const Echo& echo) {
  const Timestamp asked_at(static_cast<std::int64_t>(echo.sent_at));
  if (peers_.on(from.first, echo, learner_.applied())) {
    shared_.trust_limit.note_delay(asked_at, shared_.now);
    proposer_.on(from.first, from.second, echo);
    if (shared_.options.rests) rest_.on(from.first, from.second, echo);
  }
  take(from, echo.report);
  if (recency_.admit(from.first, echo)) leadership_.on(from.first, from.second, echo.report);
  if (echo.report.applied > learner_.applied() && !peers_.has_transit(from.first))
    fetcher_.echoed_by(from.first, asked_at);
  limit_rate();
  // No commit is on its way to a node that does not hear a leader, or has just started.
  const bool hears_commits = proposer_.leads() || leadership_.trust() > Duration::zero();
  if (!hears_commits || rest_.is_starting())
    fetcher_.settled_elsewhere(from.first, echo.report.applied);
}

void Replica::Implementation::on(const PeerGone& gone) {
  peers_.gone(gone.node);
  leadership_.gone(gone.node);
  proposer_.canvass().gone(gone.node);
  rest_.roll_call().gone(gone.node);
  if (gone.node == acceptor_.promised().proposer)
    acceptor_.promise_sender().end_pause_by(shared_.now);
}

void Replica::Implementation::on(const PeerSeen& seen) {
  if (!shared_.options.rests) return;
  rest_.on(seen);
  rest_.roll_call().keep_only(
      [this](NodeId node) { return knows(node) || electorates_.welcomes(node); });
}

// Slowdown and Pace each stretch a pause up to tenfold. When the load falls, no pause may keep the
// node from campaigning for longer than the longest that could begin now.
void Replica::Implementation::adapt_to_pause_and_load() {
  if (!rest_.begin_step()) return;
  const Timestamp latest =
      shared_.now.after(acceptor_.promise_sender().pause_for(PromiseSender::kPagesAtOnce));
  calm_.reset();
  acceptor_.promise_sender().end_pause_by(latest);
  proposer_.history().end_pause_by(latest);
  proposer_.canvass().end_pause_by(latest);
}

// Large messages that are on their way (ADR 50). Reports only postpone repeats and time-outs.
void Replica::Implementation::on(const Transit& transit) {
  peers_.on(transit);
  proposer_.on(transit);
  if (transit.cargo == Cargo::kProposal || transit.cargo == Cargo::kNote) fetcher_.link_is_busy();
  if (!transit.is_incoming) {
    if (transit.cargo == Cargo::kPromise) acceptor_.promise_sender().is_leaving();
    return;
  }
  if (transit.cargo == Cargo::kFetched && fetcher_.answer_arrives(transit.node))
    proposer_.entries_arrive();
  // If later rounds are settled here, the missing ones are not among those that arrive.
  const bool is_kept =
      transit.cargo == Cargo::kCommit || (transit.cargo == Cargo::kProposal && may_vote());
  if (is_kept && !learner_.has_pending()) fetcher_.entries_arrive(learner_.applied());
}

void Replica::Implementation::take(From from, const PeerReport& report) {
  acceptor_.note_counter(report.promised);
  acceptor_.lessor().release({report.released, from.first, from.second});
  if (report.leader.proposer == from.first && report.leader > proposer_.ballot()) {
    proposer_.step_down(StepDownReason::kOutranked, report.leader);
  }
  const CoordNum& promised = acceptor_.promised();
  const bool has_resigned = from.first == promised.proposer && leadership_.latest() == promised &&
                            report.promised >= promised && report.leader.proposer != from.first;
  if (has_resigned) acceptor_.promise_sender().end_pause_by(shared_.now);
  proposer_.canvass().on(from.first, report, promised);
  if (report.applied > learner_.applied()) fetcher_.gap_below(report.applied, from.first);
}

void Replica::Implementation::on(From from, const TransferRequest& request) {
  const bool is_own = from.first == shared_.options.id;
  if (!is_own && proposer_.succession().is_late(request)) {
    // A leader that often rests may send no beats, and only a beat can date the repeat.
    if (shared_.options.rests && proposer_.leads()) beats_.send_soon();
    return;
  }
  if (request.coord == proposer_.ballot()) {
    proposer_.succession().on(request);
    return beats_.send_soon();
  }
  if (request.coord == leader().coord && (is_own || leader().hops == 1)) {
    shared_.outbox.send(leader().via, proposer_.succession().dated_for(leader().via, request));
  }
}

void Replica::Implementation::pass_on_the_lead() {
  if (shared_.is_shut_down) return proposer_.succession().end("this node is shutting down");
  if (const auto request = proposer_.succession().pursue(leader())) {
    on({shared_.options.id, shared_.options.incarnation}, *request);
  }
  const NodeId successor = proposer_.succession().due_successor(proposer_.ballot());
  if (proposer_.leads() && successor != NodeId()) hand_over(successor, StepDownReason::kHandsOver);
}

// The successor's phase 1 finds the rounds that are still open.
void Replica::Implementation::hand_over(NodeId successor, StepDownReason reason) {
  const CoordNum coord = proposer_.ballot();
  proposer_.step_down(reason);
  if (coord == CoordNum() || successor == NodeId()) return;
  SYNOD_MARK("replica.hands-over");
  proposer_.canvass().stand_back(successor);
  shared_.outbox.send(shared_.without_self(electorates_.members_left()),
                      HandOver{coord, successor});
}

// A late copy must not unseat a later leader.
void Replica::Implementation::on(From from, const HandOver& message) {
  const bool is_late = message.coord < std::max(acceptor_.promised(), leadership_.latest());
  if (!sender_owns_ballot(from, message.coord) || is_late) return;
  acceptor_.note_counter(message.coord);
  acceptor_.lessor().release(message.coord);
  acceptor_.promise_sender().end_pause_by(
      shared_.now);  // The campaign that needed the promise is over.
  if (message.successor != shared_.options.id)
    return proposer_.canvass().stand_back(message.successor);
  // A follower has timed no quorum, and would give up its campaign before distant promises arrive.
  shared_.pace.expect_answer_after(peers_.round_trip_to(from.first));
  proposer_.succession().designate();
}

std::vector<PeerStatus> Replica::Implementation::peers(Timestamp now) const {
  std::vector<PeerStatus> peers = peers_.status(now);
  for (PeerStatus& peer : peers) {
    peer.could_lead = proposer_.succession().could_lead(peer.id);
    rest_.amend(peer);
  }
  return peers;
}

// The mandate may have ended since the last follow_leader().
Leader Replica::Implementation::leader() const {
  const Leader& leader = leadership_.view();
  return leader.is_self() && !proposer_.leads() ? Leader() : leader;
}

}  // namespace synod::protocol
