#include "protocol/rest/rest.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <synod/detail/check.hpp>

namespace synod::protocol {

bool Rest::begin_step() {
  const std::int64_t before = slowdown_.factor();
  slowdown_.begin_step(shared_.now, shared_.options);
  if (is_resting()) proposer_.presume_quorum();
  if (is_awake() && is_unheard_by_leader()) leadership_.heard_by(leadership_.view().id(), false);
  return slowdown_.factor() < before;
}

// 1. The link to the leader fails in one direction. 2. The leader often wakes and rests, so
// it names no node as unheard. 3. Its beats or proposals renew the trust, and this
// node would forward into that link for ever (H15). The host's word alone may be out of date.
bool Rest::is_unheard_by_leader() const {
  const NodeId leader = leadership_.view().id();
  if (!follows_directly() || roll_call_.hears(leader) || has_fresh_summary(leader)) return false;
  if (shared_.now.since(beats_.last()) < shared_.beat() / 2) return false;
  const auto row = peers_.rows().find(leader);
  return row == peers_.rows().end() || !row->second.has_echoed(beats_.last());
}

// --- What the host and the members say.

void Rest::on(const PeerSeen& seen) {
  const NodeId node = seen.node;
  const bool returns = seen.presence != Presence::kUnheard && !roll_call_.hears(node);
  // The host notices a return later than the member's summary can come.
  if (returns && has_fresh_summary(node)) return roll_call_.on(node, Presence::kHeard);
  // A member that has missed a beat counts as down until it echoes one, even if it is level.
  const auto row = peers_.rows().find(node);
  const bool owes_echo = row != peers_.rows().end() && row->second.reached_at < beats_.last();
  roll_call_.on(node, returns && owes_echo ? Presence::kAnew : seen.presence);
  if (seen.presence == Presence::kAnew) roll_call_.excuse(node);
}

// A beat shows that its sender is awake, and may need a leader that is awake too. Nothing wakes in
// the other direction, so two nodes cannot keep each other awake.
void Rest::on(NodeId from, Incarnation incarnation, const Beat& beat) {
  const PeerReport& report = beat.report;
  if (is_summary(from, beat)) {
    roll_call_.on_summary(from, incarnation, report.applied);
    if (report.applied != learner_.applied()) roll_call_.excuse(from);
    return compare(from, incarnation, report);
  }
  const bool is_in_touch = report.leader != CoordNum() && report.hops <= 1;
  if (is_in_touch && !proposer_.leads()) return;
  if (is_resting()) wake();
  if (is_starting()) end_start();
}

void Rest::on(NodeId from, Incarnation incarnation, const Echo& echo) {
  slowdown_.note_echo(peers_.rows().at(from).round_trip, shared_.now, shared_.options);
  leadership_.heard_by(from, true);
  if (is_starting()) compare(from, incarnation, echo.report);
}

void Rest::on_roll(NodeId leader, const Propose& roll) {
  const RoundNum round = roll.first.previous();
  roll_call_.holds(leader, round);
  for (const NodeId member : roll.listeners) roll_call_.holds(member, round);
  if (round > learner_.applied()) fetcher_.gap_below(round, leader);
}

bool Rest::has_fresh_summary(NodeId node) const {
  return roll_call_.summary_at(node) >= beats_.last();
}

void Rest::amend(PeerStatus& peer) const {
  if (!roll_call_.hears(peer.id)) {
    peer.link = PeerLink::kDown;
    peer.round_trip.reset();
    peer.votes = peer.has_caught_up = peer.could_lead = false;
  } else if (peer.link == PeerLink::kIncomingOnly && has_fresh_summary(peer.id)) {
    peer.link = PeerLink::kUp;
    peer.votes = true;
    peer.has_caught_up = roll_call_.is_level(peer.id, learner_.applied());
  }
}

bool Rest::hears_majority() const {
  const std::vector<NodeId>& acceptors = electorates_.newest()->acceptors();
  const auto is_heard = [this](NodeId node) {
    return node == shared_.options.id || roll_call_.hears(node);
  };
  return 2 * std::ranges::count_if(acceptors, is_heard) > std::ssize(acceptors);
}

// --- Waking.

void Rest::wake_for_work() {
  wake();
  // Most such work has ended, and the node rests again, before a beat is due.
  const bool is_routine =
      has_callers() || !reads_.empty() || acceptor_.accepted_end() > learner_.applied().next();
  if (!is_routine) return;
  beats_.begin_pause();
  if (proposer_.leads()) slowdown_.note_pause(beats_.deadline(), shared_.beat());
}

void Rest::wake() {
  SYNOD_CHECK(is_resting(), "only a node that rests wakes");
  state_ = State::kAwake;
  peers_.end_rest();
  if (!holds_commits()) alarm_.end_rest();
  fetcher_.heard();
  // The last pause was planned with time-outs that may shrink before it ends.
  beats_.plan(std::min(beats_.deadline(), shared_.now.after(shared_.beat())));
  if (seems_to_lead(leadership_.view())) leadership_.presume();
}

// A mandate ends with its process, and a summary shows a new one.
bool Rest::seems_to_lead(const Leader& leader) const {
  if (!leader.is_another() || roll_call_.summary_at(leader.id()) > leader.since) return false;
  return !peers_.is_gone(leader.id()) && roll_call_.hears(leader.id());
}

// A leader that has only taken a new number changes no route.
bool Rest::must_announce(const Leader& before) const {
  if (!shared_.options.rests) return true;
  const Leader& leader = leadership_.view();
  const bool is_renewal = before.hops == 1 && leader.hops == 1 && before.id() == leader.id();
  return !is_starting() && !is_renewal;
}

// A node that is left alone, or cut off, gets no echo, not even of an earlier beat. That is no sign
// of load, and must not keep its time-outs stretched.
void Rest::note_beat() {
  const auto may_echo = [this](NodeId node) {
    return node != shared_.options.id && roll_call_.hears(node);
  };
  const bool is_alone =
      peers_.rows().empty() || std::ranges::none_of(electorates_.members_left(), may_echo);
  is_alone ? slowdown_.note_rest() : slowdown_.note_beat(shared_.now);
}

// --- Coming to rest.

// A node that rested on a presumption would renew it with each waking, and could keep a dead leader
// in office for ever.
void Rest::begin_rest() {
  if (proposer_.is_presumed() || leadership_.is_presumed()) return;
  if (is_starting()) end_start();
  state_ = State::kResting;
  slowdown_.note_rest();
  proposer_.canvass().begin_rest();
  peers_.begin_rest(beats_.last());
  if (!holds_commits()) announce_rest();
}

// Only the leader sees the acceptances. Without its roll, each follower would have to ask all
// members. While commits wait, all this waits with them, because the next proposal replaces it.
void Rest::announce_rest() {
  alarm_.begin_rest(proposer_.leads(), awaited_sequence_ == 0 && !shared_.outbox.has_records());
  if (!proposer_.leads()) return;
  proposer_.call_roll(roll_call_.take_roll(electorates_.newest()->members(), learner_.applied()));
}

// What a busy node has most often comes first.
bool Rest::has_work() const {
  if (has_callers() || has_open_rounds()) return true;
  if (!proposer_.leads() && !follows_directly()) return true;
  if (beats_.has_news() || !is_settled_member() || !proposer_.succession().is_idle()) return true;
  return !roll_call_.is_complete(electorates_.newest()->members(), learner_.applied()) ||
         next_step_of_time() <= shared_.now;
}

bool Rest::follows_directly() const { return leadership_.view().hops == 1; }

bool Rest::has_open_rounds() const {
  const RoundNum applied = learner_.applied();
  return acceptor_.accepted_end() > applied.next() || learner_.has_pending() ||
         learner_.settled_to() > applied || !fetcher_.is_idle(applied);
}

// Whether the node votes, and neither its own standing nor the members are about to change.
bool Rest::is_settled_member() const {
  if (!participant_.may_vote() || !learner_.has_state() || shared_.is_shut_down) return false;
  if (participant_.is_unsure() || participant_.is_behind_its_admission()) return false;
  const bool wants_others = electorates_.wanted() != nullptr || !electorates_.refusal().empty();
  return electorates_.has_member(shared_.options.id) && !wants_others &&
         electorates_.last_change() <= learner_.applied().next();
}

// Every node keeps this timer: otherwise no session or lease would end after the leader's death.
Timestamp Rest::next_step_of_time() const {
  return timekeeper_.due_at(learner_.shortest_timeout());
}

Timestamp Rest::deadline() const { return std::min(next_step_of_time(), roll_call_.deadline()); }

}  // namespace synod::protocol
