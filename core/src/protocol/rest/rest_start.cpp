// The start of a node that may rest. Its first beat is a *summary*: the members echo it without
// waking, and take it for an echo of their own. So an idle cluster needs two frames on each link.
//
// A node that is behind catches up, and sends a second summary. If the first echoes show all
// members level, that needs no echo, and no caller waits for it. So it leaves later, when the
// machine has probably started its other nodes. A node that differs otherwise, or gets no answer,
// wakes and goes on with ordinary beats. A program that knows no summary takes it for a search for
// a leader, and wakes.
#include <algorithm>
#include <utility>
#include <variant>

#include "protocol/rest/rest.hpp"

namespace synod::protocol {

// An unsure or passive node needs the log to admit it, and so a cluster that is awake.
bool Rest::starts_at_rest() const {
  return is_starting() && is_settled_member() && acceptor_.at_start().coord != CoordNum();
}

void Rest::go_on_starting(const PeerReport& report) {
  if (!starts_at_rest() || beats_.has_news()) return end_start();
  if (proposer_.leads()) {
    end_start();
    return beats_.begin_pause();
  }
  const RoundNum applied = learner_.applied();
  if (!start_.has_value()) {
    // A caller may have waited for this start. Then each member handles both in one turn.
    const Timestamp due = beats_.last().after(shared_.beat() / 4);
    if (shared_.now < due && !has_callers() && reads_.empty()) return beats_.plan(due);
    start_ = Start{shared_.now, applied};
    // The trust of a resting follower has run out, and only an ordinary beat makes it presume.
    proposer_.canvass().count_echoes_from(Timestamp::max());
    alarm_.rely_on_summaries();
    beats_.send_summary(report);
  } else if (shared_.now >= end_of_start()) {
    return end_start();
  } else if (start_->told < start_->goal && start_->goal <= applied) {
    const bool is_level = roll_call_.is_complete(electorates_.newest()->members(), applied);
    const Timestamp echoes_due = start_->at.after(shared_.beat());
    if (!is_level && shared_.now < echoes_due) return beats_.plan(echoes_due);
    start_->told = applied;
    start_->has_caught_up = true;
    if (is_level) {
      // The members' excuse must outlast this, although their time-outs may not be stretched.
      last_summary_at_ = start_->at.after(roll_call_.time_to_start() * 2 / 3 / slowdown_.factor());
    } else {
      beats_.send_summary(report);
    }
  }
  beats_.plan(end_of_start());
}

// The members would take a leader's summary for the end of its mandate.
void Rest::send_last_summary(const PeerReport& report) {
  last_summary_at_ = Timestamp::max();
  if (!proposer_.leads()) beats_.send_last_summary(report);
}

// A later summary no longer shows where the journal ended.
bool Rest::is_answer_to_start(const Message& message) const {
  if (!start_.has_value() || start_->has_caught_up) return false;
  return std::holds_alternative<Echo>(message) || std::holds_alternative<Entries>(message) ||
         std::holds_alternative<ReadAnswer>(message);
}

// After a restart of all machines, the other members may start much later.
Timestamp Rest::end_of_start() const {
  const bool misses_leader =
      has_callers() || has_open_rounds() || leadership_.latest() != CoordNum();
  const bool is_urgent = misses_leader && !follows_directly();
  return start_->at.after(is_urgent ? shared_.beat() : roll_call_.time_to_start());
}

void Rest::end_start() {
  state_ = State::kAwake;
  if (!std::exchange(start_, std::nullopt).has_value()) return;
  proposer_.canvass().count_echoes_from(shared_.now);
  beats_.plan(shared_.now);
}

// `report` is from a summary, or answers one.
void Rest::compare(NodeId node, Incarnation incarnation, const PeerReport& report) {
  alarm_.check(node, incarnation, report);
  if (!start_.has_value()) return;
  start_->goal = std::max(start_->goal, report.applied);
  const VoteMark& found = acceptor_.at_start();
  std::erase(start_->unmoved, node);
  if (report.may_vote && report.promised == found.coord && report.applied <= found.round) {
    start_->unmoved.push_back(node);
  }
}

// No other leader can work while quorums have promised this node's old number, so that replaces the
// pre-vote. The node waits for all members that are heard: any one may know that it has lost votes.
void Rest::reclaim_lead() {
  const NodeId self = shared_.options.id;
  const CoordNum& last = acceptor_.at_start().coord;
  if (last.proposer != self || acceptor_.promised() != last || !starts_at_rest()) return;
  // Each leader writes its open rounds again. If all nodes of a machine did so in the same moment,
  // the copies could take the space that a nearly full disk has left.
  if (acceptor_.accepted_end() > learner_.applied().next()) return;
  const Electorate& electorate = *electorates_.newest();
  AcceptorSet unmoved = 0;
  for (const NodeId node : electorate.acceptors()) {
    if (node == self || (start_.has_value() && std::ranges::contains(start_->unmoved, node))) {
      unmoved |= electorate.bit_of(node);
    } else if (roll_call_.hears(node)) {
      return;
    }
  }
  if (electorate.is_quorum_of_both(unmoved)) {
    proposer_.succession().designate();
  }
}

}  // namespace synod::protocol
