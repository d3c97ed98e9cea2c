// Rest: a replica with nothing to do sends no beats, polls no peer and holds no election. It
// answers every message as usual. All of this runs only with Tuning::rests (ADR 64).
//
// A new part with lasting work needs a deadline in task_deadline(), or a condition in has_work().
//
// At rest, members do not call former founders (H26), and a leader that shuts down names no
// successor. ReplicaStatus::leader and `silent` stay as they were. A node that was removed while it
// was cut off learns of that only when it has work.
#include <algorithm>
#include <utility>
#include <vector>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::begin_step_among_many() {
  slowdown_.begin_step(shared_.now, shared_.options);
  if (is_resting_) proposer_.presume_quorum();
}

void Replica::Implementation::on(const PeerSeen& seen) {
  // A member that has missed a beat counts as down until it echoes one, even if it is level.
  const auto row = peers_.rows().find(seen.node);
  const bool owes_echo = row != peers_.rows().end() && row->second.reached_at < beats_.last();
  const bool returns = seen.presence == Presence::kHeard && !roll_call_.hears(seen.node);
  roll_call_.on(seen.node, returns && owes_echo ? Presence::kAnew : seen.presence);
  roll_call_.keep_only([this](NodeId node) { return knows(node) || electorates_.welcomes(node); });
}

// A beat shows that its sender is awake, and may need a leader that is awake too. Nothing wakes in
// the other direction, so two nodes cannot keep each other awake.
void Replica::Implementation::wake_for(const Beat& beat) {
  const PeerReport& report = beat.report;
  const bool is_in_touch = report.leader != CoordNum() && report.hops <= 1;
  if (proposer_.leads() || !is_in_touch) wake();
}

void Replica::Implementation::wake_for_work() {
  if (!has_work()) return;
  wake();
  // Most such work has ended, and the node rests again, before a beat is due.
  const bool is_routine = has_demand_ || !proposer_.has_finished() || !reads_.empty() ||
                          acceptor_.accepted_end() > learner_.applied().next();
  if (!is_routine) return;
  beats_.begin_pause();
  if (proposer_.leads()) slowdown_.note_pause(beats_.deadline(), shared_.beat());
}

void Replica::Implementation::wake() {
  is_resting_ = false;
  peers_.end_rest();
  alarm_.end_rest();
  fetcher_.heard();
  const Leader known = leader();
  if (known.is_another() && seems_to_run(known.id())) leadership_.presume();
}

bool Replica::Implementation::seems_to_run(NodeId node) const {
  const auto row = peers_.rows().find(node);
  const bool is_gone = row != peers_.rows().end() && row->second.gone_at >= row->second.heard_at;
  return !is_gone && roll_call_.hears(node);
}

// A node that rested on a presumption would renew it with each waking, and could keep a dead leader
// in office for ever.
void Replica::Implementation::review_rest() {
  if (is_resting_) return wake_for_work();
  if (proposer_.is_presumed() || leadership_.is_presumed() || has_work()) return;
  is_resting_ = true;
  slowdown_.note_rest();
  canvass_.begin_rest();
  peers_.begin_rest(beats_.last());
  alarm_.begin_rest(proposer_.leads(), awaited_sequence_ == 0 && !shared_.outbox.has_records());
  if (proposer_.leads()) call_the_roll();
}

// Only the leader sees the acceptances. Without its roll, each follower would have to ask all
// members. The roll is a proposal without entries, whose listeners are the level members.
void Replica::Implementation::call_the_roll() {
  const RoundNum applied = learner_.applied();
  std::vector<NodeId> level = roll_call_.take_roll(electorates_.newest()->members(), applied);
  Propose roll{.coord = proposer_.coord(),
               .first = applied.next(),
               .entries = {},
               .commits = {},
               .trust = proposer_.trust(),
               .listeners = level};
  shared_.outbox.send(std::move(level), std::move(roll));
}

void Replica::Implementation::on_roll(NodeId leader, const Propose& roll) {
  const RoundNum round = roll.first.previous();
  roll_call_.holds(leader, round);
  for (const NodeId member : roll.listeners) roll_call_.holds(member, round);
  if (round > learner_.applied()) fetcher_.gap_below(round, leader);
}

// What a busy node has most often comes first.
bool Replica::Implementation::has_work() const {
  if (has_demand_ || !proposer_.has_finished() || !reads_.empty() || has_open_rounds()) return true;
  const Leader known = leader();
  if (!known.is_known() || known.hops > 1 || beats_.has_news() || !is_settled_member()) return true;
  if (!roll_call_.is_complete(electorates_.newest()->members(), learner_.applied())) return true;
  if (next_step_of_time() <= shared_.now || task_deadline() != Timestamp::max()) return true;
  const SnapshotStatus snapshots = snapshots_.status();
  return snapshots.work != SnapshotWork::kNone || !snapshots.receivers.empty() ||
         !succession_.is_idle();
}

bool Replica::Implementation::has_open_rounds() const {
  const RoundNum applied = learner_.applied();
  return acceptor_.accepted_end() > applied.next() || learner_.has_pending() ||
         learner_.settled_to() > applied || !fetcher_.is_idle(applied);
}

// Whether the node votes, and neither its own standing nor the members are about to change.
bool Replica::Implementation::is_settled_member() const {
  if (!may_vote() || !learner_.has_state() || shared_.is_shut_down) return false;
  if (participant_.is_unsure() || participant_.is_behind_its_admission()) return false;
  return electorates_.has_member(shared_.options.id) && !reconfiguration_.is_wanted() &&
         electorates_.last_change() <= learner_.applied().next();
}

// Every node keeps this timer: otherwise no session or lease would end after the leader's death.
Timestamp Replica::Implementation::next_step_of_time() const {
  return timekeeper_.due_at(learner_.shortest_timeout());
}

Timestamp Replica::Implementation::deadline_at_rest() const {
  return std::min(next_step_of_time(), acceptor_.lessor().deadline());
}

}  // namespace synod::protocol
