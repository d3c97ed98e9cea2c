// The leader's side of a master lease (ADR 35).
#pragma once

#include <map>

#include <synod/message.hpp>

#include "protocol/membership.hpp"
#include "protocol/shared.hpp"

namespace synod {

// Collects grants for one number. The leader asks only while it is read from, so a cluster without
// reads does not wait for a lease when its leader dies.
class Lease {
 public:
  Lease(Shared& shared, const Membership& membership) : shared_(shared), membership_(membership) {}

  // Call it once, with the promise that the journal holds: this process leads at higher numbers
  // only.
  void start_above(const CoordNum& promised) { released_ = promised.counter; }
  // Call it in every turn, with this node's mandate or zero. Grants for another number count no
  // more.
  void follow(const CoordNum& mandate);
  // For PeerReport::released. Only durable numbers count: a restart may forget any other, and the
  // node could then lead at a number that a late beat releases.
  [[nodiscard]] std::uint64_t released() const { return released_; }
  // A read asks for a lease of this length.
  void want(Duration duration) { duration_ = duration; }
  [[nodiscard]] bool is_wanted() const { return duration_ > Duration::zero(); }
  // Call it while reads wait. Asks the acceptors of `round` and later ones, four times in each
  // lease.
  void renew(RoundNum round);
  // When renew() would ask again.
  [[nodiscard]] Timestamp deadline() const;
  void on(NodeId from, Incarnation incarnation, const LeaseGrant& grant);

  // Whether too few acceptors of `electorate` are free to elect another leader and accept its
  // entries. Requires: this node's own acceptor has promised nothing above the mandate.
  [[nodiscard]] bool excludes_rivals(const CoordNum& mandate, const Electorate& electorate) const;

 private:
  struct Grant {
    Incarnation memory;
    Timestamp trusted_until;
  };

  Shared& shared_;
  const Membership& membership_;
  CoordNum mandate_;
  Duration duration_ = Duration::zero();
  Timestamp ask_at_;
  std::uint64_t released_ = 0;
  std::map<NodeId, Grant> grants_;
};

}  // namespace synod
