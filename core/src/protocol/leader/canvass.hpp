// When a node without a leader may campaign of its own accord (ADR 31).
#pragma once

#include <algorithm>
#include <optional>

#include "protocol/leader/leadership.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A node campaigns only if a phase-1 quorum answers its beats and trusts no leader. A leader that
// works has the trust of a phase-2 quorum, and the two intersect (H15). Ongaro, "Consensus:
// Bridging Theory and Practice", section 9.6, calls this a pre-vote.
class Canvass {
 public:
  Canvass(Shared& shared, const Peers& peers, const Leadership& leadership)
      : shared_(shared),
        peers_(peers),
        leadership_(leadership),
        not_before_(shared.now.after(shared.beat())) {}

  // `candidate` campaigns, or (0) this node has just failed to lead: the others get time to win.
  void stand_back(NodeId candidate = {});
  // Stands back if `from` has promised to a candidate of which this node knows nothing.
  void on(NodeId from, const PeerReport& report, const CoordNum& own_promise);
  // A candidate that is gone needs no more time.
  void gone(NodeId node);
  // The node rests, so the last election has succeeded. The next one need not wait for it.
  void begin_rest();
  void end_pause_by(Timestamp latest) {
    not_before_ = std::min(not_before_, latest);
    asked_from_ = std::min(asked_from_, latest);
  }
  // The echo of an earlier beat is no pre-vote.
  void count_echoes_from(Timestamp time) { counts_from_ = time; }
  // Call it in every turn. If it returns true, the node must campaign. `electorate` is that of the
  // round after `applied`; null if this node cannot campaign now.
  [[nodiscard]] bool take_turn(const Electorate* electorate, RoundNum applied);
  // Whether this node knows a leader, and no quorum lacks one.
  [[nodiscard]] bool is_refuted(const Electorate& electorate, RoundNum applied) const {
    return leadership_.view().is_known() && !rank(electorate, applied).has_value();
  }
  [[nodiscard]] Timestamp deadline() const { return turn_; }

 private:
  // How many better candidates there are; nothing unless a quorum lacks a leader.
  [[nodiscard]] std::optional<int> rank(const Electorate& electorate, RoundNum applied) const;

  Shared& shared_;
  const Peers& peers_;
  const Leadership& leadership_;
  Timestamp not_before_;
  NodeId waits_for_;  // Until then.
  // The echo of an earlier beat may predate that candidate's victory.
  Timestamp asked_from_;
  Timestamp counts_from_;
  CoordNum rival_;  // The last campaign of which this node heard through a peer.
  // After a campaign, the node lets all others go first for a while: it may be unable to lead.
  Timestamp goes_last_until_;
  int places_back_ = 0;
  Timestamp vacant_since_ = Timestamp::max();
  Timestamp turn_ = Timestamp::max();

  SYNOD_RECORDED(not_before_, waits_for_, asked_from_, rival_, goes_last_until_, places_back_,
                 vacant_since_, turn_, counts_from_);
};

}  // namespace synod::protocol
