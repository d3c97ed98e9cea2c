#include <synod/decorations/track_leadership.hpp>

#include <utility>

namespace synod {

void TrackLeadership::subscribe(Subscriber subscriber) {
  subscribers_.push_back(std::move(subscriber));
}

std::optional<NodeId> TrackLeadership::leader() const {
  return record_.is_known() ? std::optional(record_.id()) : std::nullopt;
}

std::optional<NodeId> TrackLeadership::lax_leader() const {
  return candidate_ != CoordNum() ? std::optional(candidate_.proposer) : leader();
}

void TrackLeadership::on_event(DecorationContext& /*context*/, const Event& event) {
  if (const auto* directive = std::get_if<Directive>(&event)) {
    const bool is_later = directive->coord > record_.coord;
    if (directive->kind == DirectiveKind::kPrepare && is_later) candidate_ = directive->coord;
  } else if (const auto* changed = std::get_if<LeaderChanged>(&event)) {
    const NodeId before = std::exchange(record_, changed->leader).id();
    if (record_.coord >= candidate_) candidate_ = CoordNum();
    if (record_.id() == before) return;
    for (Subscriber& subscriber : subscribers_) subscriber(leader());
  }
}

}  // namespace synod
