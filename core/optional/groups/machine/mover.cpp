#include "groups/machine/mover.hpp"

#include <algorithm>
#include <utility>

#include <synod/component_access.hpp>
#include <synod/decorations/membership.hpp>

namespace synod::groups {
namespace {

// No event says that a round is durable, or that the new members take part.
constexpr Duration kMoverLooksEvery = std::chrono::milliseconds(20);
constexpr Duration kMoverWakesEvery = std::chrono::seconds(1);

// An entry of the Membership. It takes effect only if its version is the next one.
struct RosterEntry {
  std::uint64_t version = 0;
  std::uint64_t author = 0;
  Roster roster;

  static auto fields(auto& m) { return std::tie(m.version, m.author, m.roster); }
};

// A mark is the lower half of an entry's author. The upper half tells it from the random authors of
// MemberControl, and from the marks before a recovery.
std::uint64_t signature_of(ClusterId identity) { return mix(identity.value()) >> 32; }

Cluster wanted_by_state(const DecorationContext& context, const ReplicaView& view) {
  const std::shared_ptr<const Cluster> wanted = context.component<Membership>()->cluster();
  if (wanted != nullptr) return *wanted;
  const std::shared_ptr<const Cluster> own = context.state().cluster();
  return own != nullptr ? *own : view.genesis->cluster();
}

}  // namespace

Mover::Mark Mover::last_mark(const Membership& state, ClusterId identity) {
  for (std::uint64_t version = state.version(); version > 0; --version) {
    const std::optional<std::uint64_t> author = state.author_of(version);
    if (!author.has_value()) break;
    if (*author >> 32 != signature_of(identity)) continue;
    return {static_cast<std::uint32_t>(*author) >> 2, static_cast<Stage>(*author & 3)};
  }
  return {};
}

Timestamp Mover::look(DecorationContext& context, const ReplicaView& view, const Order& order,
                      News& news) {
  const Membership* const state = context.component<Membership>();
  if (state == nullptr || view.cluster == nullptr) return Timestamp::max();
  const Timestamp soon = context.now().after(kMoverLooksEvery);
  // A state on disk may be ahead of the view.
  if (std::exchange(version_, state->version()) != state->version()) {
    changed_by_ = std::max(view.applied, view.settled_to);
  }
  if (view.applied < changed_by_) return soon;
  const Mark mark = last_mark(*state, view.cluster_id);
  if (mark.move > order.move || view.cluster->find(view.id) == nullptr) return Timestamp::max();
  if (!order.next.has_value()) {
    // After a recovery, an adoption, or a change by hand.
    if (!view.leader.is_self() || wanted_by_state(context, view) == order.present) {
      return Timestamp::max();
    }
    write(context, view.cluster_id, order.present, {order.move, Stage::kStayed});
  } else if (mark.move == order.move && mark.stage != Stage::kOpen) {
    if (view.durably_applied < changed_by_) return soon;
    news.sealed_move = mark.move;
    news.has_moved = mark.stage == Stage::kMoved;
    return Timestamp::max();
  } else if (view.leader.is_self()) {
    lead(context, view, order, mark);
  } else if (view.is_resting && context.now() >= wake_at_) {
    // Only work replaces a dead leader.
    wake_at_ = context.now().after(kMoverWakesEvery);
    context.read({.done = [](const absl::Status& /*status*/) {}});
  }
  return soon;
}

// A move that is given up keeps the members that take part, because the others may be dead.
void Mover::lead(DecorationContext& context, const ReplicaView& view, const Order& order,
                 Mark mark) {
  const bool moves = !order.is_abandoned || *view.cluster == *order.next;
  const Cluster& goal = moves ? *order.next : order.present;
  if (mark.move != order.move || wanted_by_state(context, view) != goal) {
    write(context, view.cluster_id, goal, {order.move, Stage::kOpen});
  } else if (view.wanted == nullptr && *view.cluster == goal) {
    write(context, view.cluster_id, goal, {order.move, moves ? Stage::kMoved : Stage::kStayed});
  }
}

void Mover::write(DecorationContext& context, ClusterId identity, const Cluster& cluster,
                  Mark mark) {
  if (std::exchange(is_writing_, true)) return;
  const std::uint64_t author = signature_of(identity) << 32 | std::uint64_t{mark.move} << 2 |
                               static_cast<std::uint64_t>(mark.stage);
  AppendRequest request = append_to<Membership>(RosterEntry{version_ + 1, author, {cluster}});
  request.importance = Importance::kMaintainLeadership;
  request.retry = do_not_retry();
  request.done = [this](const absl::StatusOr<AppendReceipt>& /*result*/) { is_writing_ = false; };
  context.append(std::move(request));
}

}  // namespace synod::groups
