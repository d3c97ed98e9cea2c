#include "protocol/leader/leadership.hpp"

#include <algorithm>

#include <synod/probe.hpp>

namespace synod::protocol {

void Leadership::shown(const CoordNum& coord, Duration trust) {
  if (coord < view_.coord || (coord < trusted_ && shared_.now < until_)) {
    SYNOD_MARK("leadership.an-earlier-leader-comes-late");
    return;
  }
  if (coord != trusted_) {
    trusted_ = coord;
    until_ = Timestamp();
    is_heard_ = true;
  }
  is_presumed_ = false;
  shown_at_ = shared_.now;
  // The leader may have another quorum_timeout than this node.
  until_ =
      std::max(until_, shared_.now.after(std::min(trust, 10 * shared_.options.quorum_timeout)));
}

void Leadership::on(NodeId from, Incarnation incarnation, const PeerReport& report) {
  if (report.leader.proposer == from) return shown(report.leader, report.trust);
  // A report with a lower promise predates the leader's campaign.
  const bool is_later = report.promised >= trusted_ || incarnation != trusted_.incarnation;
  const bool has_resigned = from == trusted_.proposer && is_later && shared_.now < until_;
  if (!has_resigned) return;
  SYNOD_MARK("leadership.leader-says-that-it-resigned");
  until_ = Timestamp();
}

void Leadership::heard_by(NodeId from, bool hears) {
  if (from == trusted_.proposer) is_heard_ = hears;
}

void Leadership::gone(NodeId node) {
  if (node != trusted_.proposer || shared_.now >= until_) return;
  SYNOD_MARK("leadership.leader-is-gone");
  until_ = Timestamp();
}

// 1. All nodes stand still, as on one overloaded host. 2. The followers wake first, and find that
// the trust has ended. 3. They would elect another leader before this one has had a turn.
void Leadership::excuse_own_pause(Timestamp asked_until) {
  if (view_.hops != 1 || until_ <= shown_at_) return;
  if (until_.after(-time_to_renew()) <= asked_until) return;
  const Timestamp latest = shown_at_.after(shared_.options.quorum_timeout);
  until_ = std::max(until_, std::min(shared_.now.after(time_to_renew()), latest));
}

void Leadership::presume() {
  if (view_.coord != trusted_ || shown_at_ == shared_.now) return;
  until_ = std::max(until_, shared_.now.after(shared_.options.quorum_timeout));
  is_presumed_ = true;
}

bool Leadership::update(const CoordNum& own) {
  const bool leads = own != CoordNum();
  if (leads) until_ = Timestamp();
  Leader next;
  if (leads || (shared_.now < until_ && is_heard_)) {
    out_of_touch_since_.reset();
    next.coord = leads ? own : trusted_;
    next.via = next.coord.proposer;
    next.hops = leads ? 0 : 1;
  } else {
    if (!out_of_touch_since_.has_value()) out_of_touch_since_ = shared_.now;
    next = route();
  }
  if (next.coord == view_.coord && next.via == view_.via && next.hops == view_.hops) return false;
  if (next.is_known()) {
    next.since = next.coord == last_known_.coord ? last_known_.since : shared_.now;
    last_known_ = next;
  }
  view_ = next;
  shared_.outbox.event(LeaderChanged{view_});
  return true;
}

// The shortest route to the latest leader. A report from before this node lost touch may name a
// leader that has died.
Leader Leadership::route() const {
  Leader best;
  const NodeId self = shared_.options.id;
  for (const auto& [node, row] : peers_.rows()) {
    if (!row.answers(*out_of_touch_since_, shared_)) continue;
    const PeerReport& report = *row.report;
    const bool leads_on = report.hops > 0 && report.hops < Leader::kHopsMax &&
                          report.leader.proposer != self && report.via != self;
    const bool is_better =
        report.leader > best.coord || (report.leader == best.coord && report.hops + 1 < best.hops);
    if (leads_on && is_better) best = {report.leader, Timestamp(), node, report.hops + 1};
  }
  if (best.is_known()) SYNOD_MARK("leadership.takes-a-detour");
  return best;
}

}  // namespace synod::protocol
