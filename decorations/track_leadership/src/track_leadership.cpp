#include <synod/decorations/track_leadership.hpp>

#include <algorithm>
#include <utility>

namespace synod {

void TrackLeadership::subscribe(Subscriber subscriber) {
  subscribers_.push_back(std::move(subscriber));
}

std::optional<NodeId> TrackLeadership::leader() const {
  return record_.is_known() ? std::optional(record_.id()) : std::nullopt;
}

std::optional<NodeId> TrackLeadership::lax_leader() const {
  return has_candidate() ? std::optional(latest_.coord.proposer) : leader();
}

std::optional<TrackLeadership::View> TrackLeadership::strict() const {
  return record_.is_known() ? std::optional(as_of_now(last_leader_)) : std::nullopt;
}

std::optional<TrackLeadership::View> TrackLeadership::lax() const {
  return has_candidate() ? std::optional(as_of_now(latest_)) : strict();
}

// Beats cause no event, so only the table of peers knows the last message.
TrackLeadership::View TrackLeadership::as_of_now(View view) const {
  if (view.coord.proposer == self_) view.heard_ago = Duration::zero();
  for (const PeerStatus& peer : context_->peers()) {
    if (peer.id == view.coord.proposer) view.heard_ago = peer.heard_ago;
  }
  return view;
}

void TrackLeadership::on_start(DecorationContext& context) {
  context_ = &context;
  self_ = context.replica().id;
}

void TrackLeadership::on_event(DecorationContext& /*context*/, const Event& event) {
  if (const auto* directive = std::get_if<Directive>(&event)) {
    if (directive->coord > latest_.coord) latest_ = {directive->coord, {}, directive->at};
    note_round(directive->coord, directive->round);
  } else if (const auto* committed = std::get_if<Committed>(&event)) {
    // A node that takes a detour gets no message from the leader, but fetches its entries.
    note_round(committed->run.coord, committed->run.first);
    note_round(committed->run.coord, committed->run.last());
  } else if (const auto* changed = std::get_if<LeaderChanged>(&event)) {
    on_leader(changed->leader);
  }
}

void TrackLeadership::note_round(const CoordNum& coord, RoundNum round) {
  for (View* view : {&last_leader_, &latest_}) {
    if (view->coord != coord) continue;
    const RoundRange seen = view->rounds.value_or(RoundRange{round, round});
    view->rounds = {std::min(seen.first, round), std::max(seen.last, round)};
  }
}

void TrackLeadership::on_leader(const Leader& next) {
  if (next.is_known() && next.coord != last_leader_.coord) {
    last_leader_ = next.coord == latest_.coord ? latest_ : View{next.coord};
    last_leader_.since = next.since;
  }
  if (std::exchange(record_, next).id() == next.id()) return;
  for (Subscriber& subscriber : subscribers_) subscriber(leader());
}

}  // namespace synod
