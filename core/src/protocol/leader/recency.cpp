#include "protocol/leader/recency.hpp"

namespace synod::protocol {

bool Recency::follow(const CoordNum& coord) {
  if (coord > latest_.coord) latest_ = {coord, shared_.now};
  return coord == latest_.coord;
}

bool Recency::admit(const Speaker& sender, const Beat& beat) {
  const PeerReport& report = beat.report;
  if (report.leader.proposer == sender.id) {
    if (!follow(report.leader) || beat.sent_at <= latest_.beat) return false;
  } else {
    if (sender.id != latest_.coord.proposer) return true;
    // Another memory has another clock, and a lower promise predates the campaign. A leader that
    // stops may send its last two beats at the same time.
    const bool is_comparable =
        sender.incarnation == latest_.coord.incarnation && report.promised >= latest_.coord;
    if (!is_comparable || beat.sent_at < latest_.beat) return false;
  }
  latest_.beat = beat.sent_at;
  return true;
}

bool Recency::admit(NodeId sender, const Echo& echo) {
  const CoordNum& coord = echo.report.leader;
  const Timestamp asked_at(static_cast<std::int64_t>(echo.sent_at));
  // An earlier process of this node, with another clock, may have sent the beat.
  if (asked_at > shared_.now) return false;
  if (coord.proposer != sender) {
    return sender != latest_.coord.proposer || asked_at >= latest_.known_since;
  }
  if (!follow(coord)) {
    // An earlier leader counts again only if it answers after the later one has fallen silent.
    const std::optional<Timestamp> lost_at = leadership_.out_of_touch_since();
    if (!lost_at.has_value() || asked_at < *lost_at) return false;
    if (leadership_.trust() > Duration::zero()) return false;
    latest_ = {coord, shared_.now};
  }
  if (asked_at <= latest_.echo) return false;
  latest_.echo = asked_at;
  return true;
}

// A proposal carries no time, so only its rounds can show that it is no copy.
bool Recency::admit(const Propose& propose) {
  const RoundNum end = propose.first.plus(propose.entries.size());
  if (!follow(propose.coord) || end <= latest_.proposed_end) return false;
  latest_.proposed_end = end;
  return true;
}

}  // namespace synod::protocol
