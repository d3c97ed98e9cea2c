#include <synod/decorations/ensure_leadership.hpp>

#include <algorithm>
#include <optional>
#include <utility>

#include "inheritance.hpp"
#include "lead_rule.hpp"
#include "prober.hpp"
#include "slow_watch.hpp"
#include "suspicion.hpp"
#include "traffic_meter.hpp"

namespace synod {
namespace {

using lead_choice::in_milliseconds;
using lead_choice::Move;
using lead_choice::Profile;
using lead_choice::Survey;

constexpr Duration kLookEvery = std::chrono::milliseconds(100);
constexpr Duration kBusyFor = std::chrono::seconds(1);
constexpr Duration kConfirmAfter = std::chrono::seconds(3);
constexpr Duration kWriteTimeMax = std::chrono::hours(24);  // No report may overflow a sum.
constexpr int kDoublingsMax = 6;

std::string reason_for(const Move& move) {
  const std::string present = in_milliseconds(move.present);
  return "this node hands the lead to node " + to_string(move.successor) +
         ", which would commit in " + in_milliseconds(move.expected) + ": " +
         (move.cause == lead_choice::Cause::kDisk
              ? "this node's writes take " + present + ". Check its disk and its load"
              : "a quorum answers this node after " + present +
                    ". Unless it is that far away, check its links and its processor");
}

}  // namespace

struct EnsureLeadership::Measuring {
  lead_choice::Prober prober;
  lead_choice::SlowWatch slow_watch;
  lead_choice::Inheritance inheritance;
  lead_choice::Suspicion suspicion{kConfirmAfter};  // That another member should lead.
  std::optional<lead_choice::TrafficMeter> meter;   // Only if it judges machines.
};

// Behind a shared address, either many nodes would measure the same machine, or each probe would
// go to all members.
void EnsureLeadership::on_start(DecorationContext& context) {
  measuring_ = context.shares_addresses() ? nullptr : std::make_shared<Measuring>();
  if (measuring_ != nullptr && traffic_ != nullptr)
    measuring_->meter.emplace(traffic_, context.now());
}

void EnsureLeadership::on_event(DecorationContext& context, const Event& event) {
  if (is_paused_) resume_if_busy(context.now());
  if (const auto* applied = std::get_if<Applied>(&event)) {
    if (measuring_ != nullptr) measuring_->prober.note_applied(applied->placed, context.now());
  } else if (const auto* changed = std::get_if<LeaderChanged>(&event)) {
    const bool takes_over = changed->leader.is_self() && changed->leader.id() != last_leader_;
    if (takes_over && measuring_ != nullptr) inherit(context);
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

void EnsureLeadership::on_message(DecorationContext& context, NodeId from,
                                  std::span<const std::byte> bytes) {
  if (measuring_ != nullptr) measuring_->prober.on_message(context, from, bytes);
}

Timestamp EnsureLeadership::deadline() const {
  if (measuring_ == nullptr) return due_;
  const Timestamp due = std::min(due_, measuring_->prober.deadline());
  return measuring_->meter.has_value() ? std::min(due, measuring_->meter->deadline()) : due;
}

void EnsureLeadership::on_deadline(DecorationContext& context) {
  if (measuring_ != nullptr && measuring_->meter.has_value()) read_traffic(context);
  if (measuring_ != nullptr && measuring_->prober.deadline() <= context.now()) measure(context);
  if (due_ <= context.now()) review_lead(context);
}

// A slow machine may have lost all its work, and must still be found fast again.
void EnsureLeadership::read_traffic(DecorationContext& context) {
  if (context.now() < measuring_->meter->deadline()) return;
  const lead_choice::Load load = measuring_->meter->read(context.now());
  if (load.bytes > 0 || measuring_->slow_watch.names_any())
    measuring_->prober.note_work(load, context.now());
}

void EnsureLeadership::measure(DecorationContext& context) {
  if (!measuring_->prober.wake(context.now())) return;
  const ReplicaView own = context.replica();
  if (own.is_resting || options_.margin <= Duration::zero() || own.cluster == nullptr) {
    context.show_slow_members({});
    measuring_->slow_watch = {};
    // A node that rests shares its machine with many others, and all would measure the same.
    return own.is_resting ? measuring_.reset() : measuring_->prober.stop();
  }
  const std::vector<PeerStatus> peers = context.peers();
  measuring_->prober.probe(context, peers);
  Survey present = survey(own, peers, context.now());
  // What came with the lead of group 0 excuses no machine towards its other groups.
  if (measuring_->meter.has_value()) present.inherited_delay = Duration::zero();
  measuring_->slow_watch.look(context, present);
}

// The links still show how the last leader has fared.
void EnsureLeadership::inherit(DecorationContext& context) {
  measuring_->suspicion.forget();
  const ReplicaView own = context.replica();
  if (own.cluster == nullptr) return;
  const Survey before = survey(own, context.peers(), context.now());
  measuring_->inheritance.begin(delay_of_quorum(before, last_leader_), context.now());
}

Survey EnsureLeadership::survey(const ReplicaView& own, const std::vector<PeerStatus>& peers,
                                Timestamp now) const {
  Survey survey{own.cluster, own.leader.id()};
  survey.members.reserve(peers.size() + 1);
  survey.members.push_back({.id = own.id,
                            .priority = priority_of(own.id),
                            .votes = own.participation != Participation::kPassive,
                            .write_time = own.write_time});
  for (const PeerStatus& peer : peers) {
    const auto failed = failures_.find(peer.id);
    const Duration age =
        peer.reached_ago.value_or(Duration::zero()) - peer.round_trip.value_or(Duration::zero());
    survey.members.push_back(
        {.id = peer.id,
         .priority = priority_of(peer.id),
         .votes = peer.votes,
         .could_lead = peer.could_lead,
         .is_on_probation =
             failed != failures_.end() && now.since(failed->second.last) < probation_of(peer.id),
         .write_time = std::min(peer.write_time, kWriteTimeMax),
         .report_age = age});
  }
  if (measuring_ == nullptr) return survey;
  measuring_->prober.complete(survey, own.id, now);
  if (measuring_->meter.has_value()) survey.margin_of_machines = options_.margin;
  if (own.leader.is_self()) survey.inherited_delay = measuring_->inheritance.delay();
  return survey;
}

void EnsureLeadership::review_lead(DecorationContext& context) {
  const Timestamp now = context.now();
  due_ = now.after(kLookEvery);
  if (successor_ != NodeId()) return;
  const ReplicaView own = context.replica();
  is_paused_ = own.is_resting;
  if (is_paused_) {
    due_ = Timestamp::max();
    busy_since_ = last_event_ = now;
    return;
  }
  if (own.cluster == nullptr || !own.leader.is_self()) return;
  if (measuring_ == nullptr && options_.priorities.empty() &&
      own.write_time < options_.slow_write) {
    // Only a slow write could move the lead, and none can have become slow before the next look.
    due_ = now.after(std::clamp(options_.slow_write - own.write_time, kLookEvery, kBusyFor));
    return;
  }
  const Survey present = survey(own, context.peers(), now);
  const std::optional<Move> move = faster_member(present, {options_.slow_write, options_.margin});
  bool is_confirmed = false;
  if (measuring_ != nullptr) {
    measuring_->inheritance.review(delay_of_quorum(present, own.id), now);
    measuring_->suspicion.look(move.has_value(), now);
    is_confirmed = measuring_->suspicion.is_confirmed();
  }
  if (move.has_value() && (move->is_urgent || is_confirmed)) {
    hand_over(context, move->successor, reason_for(*move));
  } else if (const NodeId next = preferred(present, now); next != NodeId()) {
    hand_over(context, next,
              "this node hands the lead to a preferred member, node " + to_string(next));
  }
}

NodeId EnsureLeadership::preferred(const Survey& survey, Timestamp now) {
  NodeId best = survey.leader;
  for (const Profile& member : survey.members) {
    if (member.id == survey.leader) continue;
    const bool is_fit =
        member.priority > priority_of(survey.leader)
            ? would_keep_the_lead(survey, member, {options_.slow_write, options_.margin})
            : member.could_lead;
    if (!is_fit) {
      fit_since_.erase(member.id);
      continue;
    }
    const Timestamp since = fit_since_.try_emplace(member.id, now).first->second;
    if (member.priority > priority_of(best) && now.since(since) >= probation_of(member.id))
      best = member.id;
  }
  return best == survey.leader ? NodeId() : best;
}

void EnsureLeadership::hand_over(DecorationContext& context, NodeId successor, std::string why) {
  if (measuring_ != nullptr) measuring_->suspicion.forget();
  successor_ = successor;
  context.warn(std::move(why));
  context.transfer_leadership(successor);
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
