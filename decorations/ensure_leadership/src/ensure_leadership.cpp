#include <synod/decorations/ensure_leadership.hpp>

#include <algorithm>
#include <utility>

namespace synod {
namespace {

constexpr Duration kLookEvery = std::chrono::milliseconds(100);
constexpr Duration kBusyFor = std::chrono::seconds(1);
constexpr int kTimesAsFast = 4;
constexpr int kDoublingsMax = 6;

}  // namespace

void EnsureLeadership::on_event(DecorationContext& context, const Event& event) {
  if (is_paused_) resume_if_busy(context.now());
  if (const auto* changed = std::get_if<LeaderChanged>(&event)) {
    due_ = changed->leader.is_self() ? context.now().after(kLookEvery) : Timestamp::max();
    is_paused_ = false;
    fit_since_.clear();
    if (changed->leader.is_known()) note_leader(changed->leader.id(), context.now());
  } else if (const auto* ended = std::get_if<TransferEnded>(&event)) {
    if (ended->successor != successor_) return;
    if (!ended->failure.empty()) note_failure(successor_, context.now());
    successor_ = NodeId();
  }
}

// A look after each lone append would cost a turn, and find the node at rest.
void EnsureLeadership::resume_if_busy(Timestamp now) {
  if (now.since(std::exchange(last_event_, now)) > kBusyFor) busy_since_ = now;
  if (now.since(busy_since_) < kBusyFor) return;
  is_paused_ = false;
  due_ = now.after(kLookEvery);
}

// Every node keeps count, because any of them may lead next.
void EnsureLeadership::note_leader(NodeId leader, Timestamp now) {
  if (leader == last_leader_) return;
  const bool has_lasted =
      now.since(last_leader_since_) >= options_.probation * (1 << kDoublingsMax);
  if (has_lasted) {
    failures_.erase(last_leader_);
  } else {
    note_failure(last_leader_, now);
  }
  last_leader_ = leader;
  last_leader_since_ = now;
}

void EnsureLeadership::note_failure(NodeId node, Timestamp now) {
  fit_since_.erase(node);
  failures_[node] = {std::min(failures_[node].in_a_row + 1, kDoublingsMax), now};
}

void EnsureLeadership::on_deadline(DecorationContext& context) {
  due_ = context.now().after(kLookEvery);
  if (successor_ != NodeId()) return;
  const ReplicaView own = context.replica();
  is_paused_ = own.is_resting;
  if (is_paused_) {
    due_ = Timestamp::max();
    busy_since_ = last_event_ = context.now();
    return;
  }
  const std::vector<PeerStatus> peers = context.peers();
  const PeerStatus* next = faster(peers, own.write_time, context.now());
  if (next == nullptr) next = preferred(peers, own, context.now());
  if (next == nullptr) return;
  successor_ = next->id;
  context.transfer_leadership(successor_);
}

const PeerStatus* EnsureLeadership::faster(const std::vector<PeerStatus>& peers, Duration own,
                                           Timestamp now) const {
  if (options_.slow_write <= Duration::zero() || own < options_.slow_write) return nullptr;
  const PeerStatus* best = nullptr;
  for (const PeerStatus& peer : peers) {
    const auto failed = failures_.find(peer.id);
    const bool waits =
        failed != failures_.end() && now.since(failed->second.last) < probation_of(peer.id);
    if (!peer.could_lead || waits) continue;
    // Its write may have hung since its last report, as on a disk that all nodes share.
    const Duration at_worst = peer.write_time + peer.reached_ago.value_or(own) -
                              peer.round_trip.value_or(Duration::zero());
    if (at_worst * kTimesAsFast > own) continue;
    if (best == nullptr || priority_of(peer.id) > priority_of(best->id)) best = &peer;
  }
  return best;
}

const PeerStatus* EnsureLeadership::preferred(const std::vector<PeerStatus>& peers,
                                              const ReplicaView& own, Timestamp now) {
  // Otherwise the member would hand the lead back.
  const Duration write_time_max =
      options_.slow_write <= Duration::zero()
          ? Duration::max()
          : std::max(options_.slow_write / kTimesAsFast, own.write_time);
  const PeerStatus* best = nullptr;
  for (const PeerStatus& peer : peers) {
    if (!peer.could_lead || peer.write_time > write_time_max) {
      fit_since_.erase(peer.id);
      continue;
    }
    const Timestamp since = fit_since_.try_emplace(peer.id, now).first->second;
    const bool is_better = priority_of(peer.id) > priority_of(best == nullptr ? own.id : best->id);
    if (is_better && now.since(since) >= probation_of(peer.id)) best = &peer;
  }
  return best;
}

int EnsureLeadership::priority_of(NodeId node) const {
  const auto found = options_.priorities.find(node);
  return found == options_.priorities.end() ? 0 : found->second;
}

Duration EnsureLeadership::probation_of(NodeId node) const {
  const auto found = failures_.find(node);
  return options_.probation * (1 << (found == failures_.end() ? 0 : found->second.in_a_row));
}

}  // namespace synod
