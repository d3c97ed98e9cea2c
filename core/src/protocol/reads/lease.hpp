// The leader's side of a master lease (ADR 35).
#pragma once

#include <algorithm>
#include <map>

#include <synod/message.hpp>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Collects grants for one number. The leader asks only while it is read from, so a cluster without
// reads does not wait for a lease when its leader dies.
class MasterLease {
 public:
  MasterLease(Shared& shared, const Electorates& electorates)
      : shared_(shared), electorates_(electorates) {}

  // Call it in every turn, with this node's mandate or zero. Grants for another number count no
  // more.
  void follow(const CoordNum& mandate);
  // This node's promise of `coord` is durable, so its later campaigns use higher counters.
  void spend(const CoordNum& coord) { spent_ = std::max(spent_, coord.counter); }
  // For PeerReport::released. `live` is the number of this node's mandate or campaign, or zero.
  // Only spent numbers count: after a restart the node could lead at any other, and a late beat
  // would release that lease.
  [[nodiscard]] std::uint64_t released(const CoordNum& live) const {
    return live == CoordNum() ? spent_ : std::min(spent_, live.counter - 1);
  }
  // A read asks for a lease of this length.
  void want(Duration duration) { duration_ = duration; }
  [[nodiscard]] bool is_wanted() const { return duration_ > Duration::zero(); }
  // Call it while reads wait. Asks the acceptors of `round` and later ones, four times in each
  // lease.
  void renew(RoundNum round);
  // When renew() would ask again.
  [[nodiscard]] Timestamp deadline() const;
  // Whether the leader has asked for a lease of this length, and need not ask again yet.
  [[nodiscard]] bool needs_no_request(Duration duration, Timestamp now) const {
    return duration == duration_ && now < ask_at_;
  }
  void on(NodeId from, Incarnation incarnation, const LeaseGrant& grant);

  // Whether too few acceptors of `electorate` are free to elect another leader and accept its
  // entries. Requires: this node's own acceptor has promised nothing above the mandate.
  [[nodiscard]] bool excludes_rivals(const CoordNum& mandate, const Electorate& electorate,
                                     Timestamp now) const;

 private:
  struct Grant {
    Incarnation memory;
    Timestamp trusted_until;
  };

  Shared& shared_;
  const Electorates& electorates_;
  CoordNum mandate_;
  Duration duration_ = Duration::zero();
  Timestamp ask_at_;
  std::uint64_t spent_ = 0;
  std::map<NodeId, Grant> grants_;

  SYNOD_RECORDED(mandate_, duration_, ask_at_, spent_, grants_);
};

}  // namespace synod::protocol
