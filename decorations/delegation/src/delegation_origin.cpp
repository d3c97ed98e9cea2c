#include <algorithm>

#include <synod/fields.hpp>
#include <synod/probe.hpp>

#include "delegation_implementation.hpp"

namespace synod {
namespace {

// What another node's trouble is may go well at a third one, or here.
AppendError seen_from_here(const AppendError& error, NodeId node) {
  AppendError seen = error;
  seen.fate = Fate::kUnknown;
  switch (error.kind) {
    case AppendErrorKind::kShutDown:
    case AppendErrorKind::kStorage:
    case AppendErrorKind::kPassive:
    case AppendErrorKind::kDisoriented:
    case AppendErrorKind::kExiled:
    case AppendErrorKind::kDeadline:
      seen.kind = AppendErrorKind::kLost;
      seen.detail = "node " + to_string(node) + " could not append it: " + reason_of(error);
      break;
    default:
      break;
  }
  return seen;
}

}  // namespace

// --- Deciding which node appends it --------------------------------------------------------------

AppendVerdict Delegation::Implementation::on_append(const AppendRequest& request) {
  const std::optional<NodeId> known = leader();
  if (stopped_ || request.importance != Importance::kGainLeadership ||
      request.on_behalf_of != NodeId(0) || leads() || known == self_ || is_outsider()) {
    return AppendVerdict::kProceed;
  }
  const EntryId& id = request.entry.id;
  if (forwarded_.contains(id)) {
    return AppendVerdict::kTaken;  // A copy of it is under way already.
  }
  if (window_is_full()) {
    backlog_.push_back({id, request.entry.payload.size()});
    return AppendVerdict::kHeld;
  }
  NodeId to = known.value_or(NodeId(0));
  const bool by_detour = to == NodeId(0) && knows_better_ != NodeId(0);
  if (by_detour) to = std::exchange(knows_better_, NodeId(0));
  const bool lead = to == NodeId(0) && !may_lead();
  if (lead) {
    // One that did not answer once may be the only one there is.
    const std::optional<NodeId> other = next_member(true, suspect_);
    to = other.has_value() ? *other : next_member(true, NodeId(0)).value_or(NodeId(0));
  }
  if (to == NodeId(0)) {
    return hold(id);
  }
  Forwarded& forwarded = forwarded_[id];
  forwarded_bytes_ += request.entry.payload.size();
  forwarded.entry = request.entry;
  forwarded.rounds = request.rounds;
  forwarded.deadline = request.deadline;
  if (by_detour) {
    take_detour(forwarded, to);
  } else {
    forward(forwarded, to, lead);
  }
  return AppendVerdict::kTaken;
}

// No leader is known. After a random time this node leads, or asks again: so two do not begin
// together.
AppendVerdict Delegation::Implementation::hold(const EntryId& id) {
  held_.push_back(id);
  if (turn_at_ == Timestamp::max()) {
    turn_at_ = context_->now().after(context_->prng().between(Duration::zero(), options_.turn));
  }
  return AppendVerdict::kHeld;
}

void Delegation::Implementation::take_turn() {
  turn_at_ = Timestamp::max();
  if (!held_.empty() && !leads() && !leader().has_value() && may_lead()) {
    SYNOD_MARK("delegation.leads-itself");
    ++stats.led_itself;
    leading_until_ = context_->now().after(5 * options_.turn);
  }
  for (const EntryId& id : std::exchange(held_, {})) {
    context_->resume(id);
  }
}

// Forwarded entries are sent again and again. Without a window, a burst of large ones would keep
// the leader so busy with copies that the other nodes take it for dead.
void Delegation::Implementation::resume_backlog() {
  std::size_t bytes = forwarded_bytes_;
  for (; !backlog_.empty() && bytes <= options_.window_bytes_max; backlog_.pop_front()) {
    bytes += backlog_.front().bytes;
    context_->resume(backlog_.front().id);
  }
}

void Delegation::Implementation::forget(ForwardedById::iterator forwarded) {
  forwarded_bytes_ -= forwarded->second.entry.payload.size();
  forwarded_.erase(forwarded);
}

void Delegation::Implementation::forward(Forwarded& forwarded, NodeId to, bool lead) {
  const Timestamp now = context_->now();
  if (forwarded.asked != to) {
    forwarded.asked_since = now;
  }
  forwarded.asked = to;
  forwarded.lead = lead;
  forwarded.due = std::min(now.after(options_.resend_after), forwarded.deadline);
  wake(forwarded.due);
  ++stats.forwarded;
  put(to, delegation::Forward{self_, false, lead, {}},
      {forwarded.entry, forwarded.rounds, forwarded.deadline.since(now)});
}

// Through a node that reaches a leader that this one does not.
void Delegation::Implementation::take_detour(Forwarded& forwarded, NodeId over) {
  SYNOD_MARK("delegation.takes-a-detour");
  forwarded.by_detour = true;
  forwarded.asked_since = context_->now();
  forward(forwarded, over, false);
}

void Delegation::Implementation::decide_anew(ForwardedById::iterator forwarded) {
  const EntryId id = forwarded->first;
  forget(forwarded);
  context_->resume(id);
}

// This node may not lead: any member that votes may, in rotation.
std::optional<NodeId> Delegation::Implementation::next_member(bool voting, NodeId except) {
  const ReplicaView view = context_->replica();
  if (view.cluster == nullptr) {
    return std::nullopt;
  }
  std::vector<NodeId> fit;
  for (const Member& member : view.cluster->members) {
    const bool votes = member.roles.accept && member.roles.propose;
    if (member.id != self_ && member.id != except && (votes || !voting)) {
      fit.push_back(member.id);
    }
  }
  if (fit.empty()) {
    return std::nullopt;
  }
  return fit[rotation_++ % fit.size()];
}

// --- What becomes of it --------------------------------------------------------------------------

void Delegation::Implementation::look_after_all() {
  due_ = Timestamp::max();
  for (auto place = forwarded_.begin(); place != forwarded_.end();) {
    const auto current = place++;
    wake(current->second.due);
    look_after(current);
  }
}

void Delegation::Implementation::look_after(ForwardedById::iterator place) {
  Forwarded& forwarded = place->second;
  const std::optional<NodeId> known = leader();
  const bool due = forwarded.due <= context_->now();
  const bool leader_changed = known.has_value() && known != forwarded.asked &&
                              !forwarded.by_detour && forwarded.redirections == 0;
  const bool leader_is_gone = due && !known.has_value() && !forwarded.lead && !forwarded.by_detour;
  if (forwarded.deadline <= context_->now()) {
    forget(place);  // The node ends the append.
  } else if (leads() || leader_changed || leader_is_gone) {
    decide_anew(place);
  } else if (due) {
    ask_again(place);
  }
}

// No answer came, and the entry was not applied.
void Delegation::Implementation::ask_again(ForwardedById::iterator place) {
  Forwarded& forwarded = place->second;
  if (forwarded.by_detour) {
    learn_from(forwarded.asked);
  }
  if (context_->now() < forwarded.asked_since.after(options_.leader_timeout)) {
    forward(forwarded, forwarded.asked, forwarded.lead);
    return;
  }
  forwarded.redirections = 0;
  // A leader that is heard but does not answer may not hear this node: then it must not be unseated
  // (H15), but asked by a node that reaches it.
  const std::optional<NodeId> known = leader();
  const bool heard = !forwarded.lead && known.has_value() &&
                     leadership_->last_seen(*known) > forwarded.asked_since;
  const std::optional<NodeId> other = heard ? next_member(false, *known) : std::nullopt;
  if (other.has_value()) {
    take_detour(forwarded, *other);
    return;
  }
  suspect(forwarded.lead || !known.has_value() ? forwarded.asked : *known);
  decide_anew(place);
}

// The leader that was reached by a detour may not reach this node, which then hears of what is
// settled from others only.
void Delegation::Implementation::learn_from(NodeId node) {
  constexpr std::uint64_t kRoundsMax = 256;
  if (context_->now() < learned_at_.after(options_.resend_after / 2)) {
    return;
  }
  learned_at_ = context_->now();
  const RoundNum applied = context_->replica().applied;
  context_->fetch({node, applied.next(), applied.plus(kRoundsMax)});
}

void Delegation::Implementation::on_answer(NodeId from, const delegation::Answer& answer) {
  const auto place = forwarded_.find(answer.id);
  if (place == forwarded_.end()) {
    return;
  }
  Forwarded& forwarded = place->second;
  switch (answer.kind) {
    case delegation::AnswerKind::kSettled:
      SYNOD_MARK("delegation.settled-unseen");
      learn_from(from);
      [[fallthrough]];
    case delegation::AnswerKind::kWorking:
      forwarded.asked_since = context_->now();
      forwarded.due = context_->now().after(4 * options_.resend_after);
      break;
    case delegation::AnswerKind::kNotLeader:
      if (forwarded.asked == from) on_not_leader(place, from, answer.leader);
      break;
    case delegation::AnswerKind::kFailed:
      forget(place);
      context_->fail(answer.id, seen_from_here(answer.error, from));
      break;
  }
}

void Delegation::Implementation::on_not_leader(ForwardedById::iterator place, NodeId from,
                                               NodeId leader_there) {
  Forwarded& forwarded = place->second;
  const bool better = leader_there != NodeId(0) && leader_there != self_ && leader_there != from &&
                      forwarded.redirections < 2;
  if (better) {
    SYNOD_MARK("delegation.leader-is-elsewhere");
    ++forwarded.redirections;
    forward(forwarded, leader_there, false);
    return;
  }
  if (leader() == from) {
    suspect(from);
  }
  if (leader().has_value()) {
    decide_anew(place);
    return;
  }
  // No other node is known that does it now, and to ask at once would never end.
  const EntryId id = place->first;
  forget(place);
  (void)hold(id);
}

// A node that abstained from this one may follow a leader (H15), and can pass an entry on to it.
void Delegation::Implementation::on(const AppendFailed& failed) {
  std::vector<NodeId> others;
  for (const Refusal& refusal : failed.error.abstentions) {
    if (refusal.node != self_) {
      others.push_back(refusal.node);
    }
  }
  if (!others.empty()) {
    knows_better_ = others[rotation_++ % others.size()];
    leading_until_ = Timestamp();  // The turn was no use.
  }
}

}  // namespace synod
