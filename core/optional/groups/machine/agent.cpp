#include "groups/machine/agent.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <synod/component_access.hpp>
#include <synod/decorations/membership.hpp>

namespace synod::groups {

Agent::Agent(std::shared_ptr<AgentLink> link, News known, std::function<void(const News&)> tell)
    : link_(std::move(link)), tell_(std::move(tell)), news_(std::move(known)) {
  link_->agent = this;
}

void Agent::take(Order order, Duration spread) {
  if (order.should_lead != order_.should_lead || order.heirs != order_.heirs ||
      order.spares_rest != order_.spares_rest) {
    seeker_.begin_anew(spread);
  }
  order_ = std::move(order);
  if (context_ != nullptr) look_at_ = context_->now();
}

std::uint64_t Agent::held_bytes() const { return context_ != nullptr ? context_->held_bytes() : 0; }

void Agent::on_start(DecorationContext& context) {
  context_ = &context;
  look_at_ = context.now();
}

void Agent::on_event(DecorationContext& context, const Event& event) {
  link_->has_stirred.store(true, std::memory_order_relaxed);
  const auto* const ended = std::get_if<TransferEnded>(&event);
  if (ended != nullptr) seeker_.on(*ended);
  const bool has_worked = std::holds_alternative<Applied>(event);
  if (has_worked) follower_.follow(context, order_.format);
  const bool is_first_work = order_.spares_rest && has_worked && seeker_.note_work();
  const bool matters =
      ended != nullptr || is_first_work || news_.identity == ClusterId() ||
      may_change<Membership>(event) || std::holds_alternative<LeaderChanged>(event) ||
      std::holds_alternative<ClusterChanged>(event) ||
      std::holds_alternative<ParticipationChanged>(event) ||
      std::holds_alternative<StandingChanged>(event) ||
      std::holds_alternative<SnapshotTaken>(event) || std::holds_alternative<Ejected>(event) ||
      std::holds_alternative<Installed>(event);
  if (matters) look_at_ = context.now();
}

void Agent::on_deadline(DecorationContext& context) {
  const ReplicaView view = context.replica();
  News news = news_;
  news.identity = view.cluster_id;
  news.can_move = news.can_move || context.component<Membership>() != nullptr;
  news.leads = view.leader.is_self();
  news.awaits_first_leader = news.awaits_first_leader && !view.leader.is_known();
  news.votes = view.participation == Participation::kActive;
  news.is_only_member = news.leads && view.cluster != nullptr && view.cluster->members.size() == 1;
  news.snapshot_bytes = view.snapshots.saved.has_value() ? view.snapshots.saved->size : 0;
  news.failure = view.failure != nullptr ? view.failure->detail : "";
  look_at_ = mover_.look(context, view, order_, news);
  look_at_ = std::min(look_at_, seeker_.look(context, view, order_));
  if (std::exchange(news_, news) != news) tell_(news);
}

void Agent::on_shut_down(DecorationContext& /*context*/) {
  context_ = nullptr;
  look_at_ = Timestamp::max();
}

}  // namespace synod::groups
