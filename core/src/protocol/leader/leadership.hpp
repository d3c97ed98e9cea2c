// Who leads, as far as this node can tell, and how to reach it: the one record of that (ADR 31).
#pragma once

#include <optional>

#include <synod/leader.hpp>

#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A leader says with each beat and proposal how long it may be trusted. A node is *in touch* if it
// leads, or trusts a leader that hears it. Otherwise it looks for a route among its peers' reports.
class Leadership {
 public:
  Leadership(Shared& shared, const Peers& peers)
      : shared_(shared), peers_(peers), out_of_touch_since_(shared.now) {}

  // Another node showed that it leads. Ignores an earlier leader's delayed message while this node
  // knows a later leader.
  void shown(const CoordNum& coord, Duration trust);
  void on(NodeId from, Incarnation incarnation, const PeerReport& report);
  // A beat, an echo or the lack of one has shown whether `from` hears this node.
  void heard_by(NodeId from, bool hears);
  // The process of `node` seems to have ended. If it has not, its next beat restores the trust.
  void gone(NodeId node);
  // Prolongs a short trust if this node is late in asking for its renewal. `asked_until` is as in
  // Beats.
  void excuse_own_pause(Timestamp asked_until);
  // After a rest, the leader of view() gets one time-out to show itself, unless it just has.
  void presume();
  [[nodiscard]] bool is_presumed() const { return is_presumed_ && shared_.now < until_; }

  // Brings view() up to date, and tells of a change; true if there was one. `own` is this node's
  // mandate, or zero.
  bool update(const CoordNum& own);
  // Whether this node is in touch, and update() would change nothing.
  [[nodiscard]] bool stays_in_touch(const CoordNum& own) const {
    if (own != CoordNum()) return view_.coord == own && view_.hops == 0 && until_ == Timestamp();
    return shared_.now < until_ && is_heard_ && view_.coord == trusted_ && view_.hops == 1;
  }
  [[nodiscard]] const Leader& view() const { return view_; }
  // The number of the last leader that this node knew, also if it no longer trusts it.
  [[nodiscard]] const CoordNum& latest() const { return last_known_.coord; }
  // How much longer this node trusts a leader that it has heard directly.
  [[nodiscard]] Duration trust() const {
    return shared_.now < until_ ? until_.since(shared_.now) : Duration::zero();
  }
  [[nodiscard]] std::optional<Timestamp> out_of_touch_since() const { return out_of_touch_since_; }
  [[nodiscard]] Timestamp deadline() const {
    return shared_.now < until_ ? until_ : Timestamp::max();
  }
  // When a quarter of the trust is left. Never, unless this node is in touch with another node that
  // has shown its lead.
  [[nodiscard]] Timestamp renewal_at() const {
    if (view_.hops != 1 || is_presumed_ || shared_.now >= until_) return Timestamp::max();
    return until_.after(-time_to_renew());
  }

 private:
  [[nodiscard]] Leader route() const;
  [[nodiscard]] Duration time_to_renew() const { return until_.since(shown_at_) / 4; }

  Shared& shared_;
  const Peers& peers_;
  CoordNum trusted_;
  Timestamp until_;
  Timestamp shown_at_;
  bool is_heard_ = true;  // By that leader.
  bool is_presumed_ = false;
  std::optional<Timestamp> out_of_touch_since_;
  Leader view_;
  Leader last_known_;

  SYNOD_RECORDED(trusted_, until_, is_heard_, out_of_touch_since_, view_, last_known_, is_presumed_,
                 shown_at_);
};

}  // namespace synod::protocol
