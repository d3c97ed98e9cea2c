#include <algorithm>
#include <utility>

#include "delegation_implementation.hpp"

namespace synod {
namespace {

// Reports the leader's own problems as kLost, because another leader may succeed.
AppendError seen_from_here(const AppendError& error) {
  AppendError seen = error;
  seen.fate = Fate::kUnknown;
  switch (error.kind) {
    case AppendErrorKind::kShutDown:
    case AppendErrorKind::kStorage:
    case AppendErrorKind::kPassive:
    case AppendErrorKind::kNoState:
    case AppendErrorKind::kWrongNode:
    case AppendErrorKind::kDeadline:
      seen.kind = AppendErrorKind::kLost;
      seen.detail = "the leader could not append it: " + reason_of(error);
      break;
    default:
      break;
  }
  return seen;
}

}  // namespace

// Members ignore notes from non-members, so a non-member refuses its appends itself.
bool Delegation::Implementation::is_outsider() const {
  if (active_) {
    return false;
  }
  const ReplicaView view = context_->replica();
  return view.is_shut_out || (view.cluster != nullptr && view.cluster->find(self_) == nullptr);
}

AppendVerdict Delegation::Implementation::on_append(const AppendRequest& request) {
  const Leader leader = context_->leader();
  if (stopped_ || request.importance != Importance::kGainLeadership ||
      request.on_behalf_of != NodeId(0) || leader.is_self() || is_outsider()) {
    return AppendVerdict::kProceed;
  }
  const EntryId& id = request.entry.id;
  if (const auto copy = forwarded_.find(id); copy != forwarded_.end()) {
    copy->second.deadline = std::max(copy->second.deadline, request.deadline);
    return AppendVerdict::kTaken;
  }
  // A lease must not expire because its extension waits behind the clients.
  const bool is_urgent = request.entry.kind == EntryKind::kComponent && leader.is_another();
  if (!may_forward() && !is_urgent) {
    backlog_.push_back({id, request.deadline, request.entry.payload.size()});
    wake(context_->now().after(options_.resend_after));
    return AppendVerdict::kHeld;
  }
  forwarded_bytes_ += request.entry.payload.size();
  forwarded_[id] = {request.entry, request.rounds, request.deadline, Timestamp()};
  forward(forwarded_[id], leader);
  return AppendVerdict::kTaken;
}

ReadVerdict Delegation::Implementation::on_read(ReadRequest& request) {
  return stopped_ ? ReadVerdict::kProceed : reads_.on_read(*context_, request);
}

// This node may have taken the lead since the reads began.
void Delegation::Implementation::pursue_reads() {
  std::optional<AppendRequest> barrier = reads_.on_deadline(*context_);
  if (!barrier.has_value()) return;
  const Leader leader = context_->leader();
  if (leader.is_self()) return context_->append(*std::move(barrier));
  put(leader.via, own_path_, {barrier->entry, {}, barrier->deadline.since(context_->now())});
}

// Forwarded entries are sent again and again. Without a window, a burst of large ones would keep
// the leader so busy with copies that the other nodes take it for dead.
void Delegation::Implementation::resume_backlog() {
  if (!may_forward()) return;
  std::size_t entries = forwarded_.size();
  std::size_t bytes = forwarded_bytes_;
  for (; !backlog_.empty() && has_room(entries, bytes); backlog_.pop_front()) {
    ++entries;
    bytes += backlog_.front().bytes;
    context_->resume(backlog_.front().id);
  }
}

void Delegation::Implementation::forget(ForwardedById::iterator forwarded) {
  forwarded_bytes_ -= forwarded->second.entry.payload.size();
  forwarded_.erase(forwarded);
}

void Delegation::Implementation::forward(Forwarded& forwarded, const Leader& leader) {
  const Timestamp now = context_->now();
  forwarded.due = std::min(now.after(options_.resend_after), forwarded.deadline);
  forwarded.sent_at = now;
  wake(forwarded.due);
  // A leader with delegation answers a copy of an entry that it is working on.
  constexpr std::uint32_t kUnansweredMax = 30;
  if (++forwarded.unanswered == kUnansweredMax &&
      std::exchange(warned_of_, leader.id()) != leader.id()) {
    context_->warn("the leader, node " + to_string(leader.id()) +
                   ", does not answer the appends that this node forwards: check that it runs, "
                   "and that every node has the decoration delegation");
  }
  ++stats.forwarded;
  put(leader.via, own_path_, {forwarded.entry, forwarded.rounds, forwarded.deadline.since(now)});
}

void Delegation::Implementation::decide_anew() {
  forwarded_bytes_ = 0;
  for (const auto& [id, forwarded] : std::exchange(forwarded_, {})) context_->resume(id);
  for (const Deferred& deferred : std::exchange(backlog_, {})) context_->resume(deferred.id);
}

// Messages that left for `via` up to the returned time have arrived, or are lost. On a slow link,
// copies of later ones would queue up behind them. Returns max() if the entries are small, or if
// `via` has answered no beat.
Timestamp Delegation::Implementation::link_drained_to(NodeId via) const {
  constexpr std::size_t kSmallBytes = 16u << 10;
  if (forwarded_bytes_ <= kSmallBytes) return Timestamp::max();
  const std::vector<PeerStatus> peers = context_->peers();
  const auto peer = std::ranges::find(peers, via, &PeerStatus::id);
  if (peer == peers.end() || !peer->reached_ago.has_value()) return Timestamp::max();
  // The entries may still be leaving, or returning as proposals. Under load something always is.
  constexpr Duration kLately = std::chrono::milliseconds(500);
  constexpr Duration kTransitMax = std::chrono::seconds(5);
  const bool are_moving = peer->transit_ago.has_value() && *peer->transit_ago < kLately;
  return context_->now().after(
      -std::max(*peer->reached_ago, are_moving ? kTransitMax : Duration()));
}

// The node itself ends the appends that are overdue.
void Delegation::Implementation::resend() {
  const Timestamp now = context_->now();
  std::erase_if(backlog_, [now](const Deferred& deferred) { return deferred.deadline <= now; });
  due_ = backlog_.empty() ? Timestamp::max() : now.after(options_.resend_after);
  const Leader leader = context_->leader();
  const Timestamp drained_to = link_drained_to(leader.via);
  for (auto next = forwarded_.begin(); next != forwarded_.end();) {
    const auto place = next++;
    if (place->second.deadline <= now) {
      forget(place);
    } else if (place->second.due > now) {
      wake(place->second.due);
    } else if (place->second.is_closed) {
      context_->resume(place->first);  // The node looks the fate up before it offers the entry.
      forget(place);
    } else if (leader.is_another() && place->second.sent_at <= drained_to) {
      forward(place->second, leader);
    } else {
      wake(now.after(options_.resend_after));
    }
  }
}

void Delegation::Implementation::on_answer(const delegation::Answer& answer) {
  const auto place = forwarded_.find(answer.id);
  if (place == forwarded_.end()) {
    return;
  }
  place->second.unanswered = 0;
  if (answer.is_closed()) {
    // The node cannot rule out other copies of an entry that it has handed over, so a failure would
    // leave the caller with an unknown fate. The node's own log gives a certain one.
    place->second.is_closed = true;
  } else if (answer.kind == delegation::AnswerKind::kFailed) {
    if (options_.dissents) dissent.on_failure(*context_, place->second.entry, answer.error);
    forget(place);
    context_->fail(answer.id, seen_from_here(answer.error));
  } else {
    place->second.due =
        std::min(context_->now().after(4 * options_.resend_after), place->second.deadline);
  }
}

}  // namespace synod
