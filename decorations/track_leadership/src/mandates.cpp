// The functions of release 0.1.
#include <synod/decorations/track_leadership.hpp>

#include <algorithm>

SYNOD_OLD_NAMES_BEGIN
namespace synod {

const std::vector<TrackLeadership::Mandate>& TrackLeadership::mandates() const {
  mandates_.clear();
  const auto add = [this](const View& view, bool strict) {
    const std::optional<Duration> ago = as_of_now(view).heard_ago;
    const Timestamp seen = ago.has_value() ? context_->now().after(-*ago) : view.since;
    mandates_.push_back({view.coord.proposer, view.coord,
                         view.rounds.has_value() ? view.rounds->last : RoundNum(), seen,
                         strict ? seen : view.since, strict});
  };
  if (last_leader_.coord != CoordNum()) add(last_leader_, true);
  if (has_candidate()) add(latest_, false);
  return mandates_;
}

Timestamp TrackLeadership::last_seen(NodeId node) const {
  Timestamp last;
  for (const Mandate& mandate : mandates()) {
    if (mandate.leader == node) last = std::max(last, mandate.last_seen);
  }
  return last;
}

}  // namespace synod
SYNOD_OLD_NAMES_END
