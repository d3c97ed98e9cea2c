// The right to propose at one coordination number, and the entries that phase 1 prescribes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/message.hpp>

#include "protocol/shared/electorate.hpp"
#include "protocol/shared/round_ring.hpp"

namespace synod::protocol {

class Outbox;

// A mandate belongs to the set of acceptors that promised it, and every round checks that set
// against its own electorate (H2). The mandate merges their reports: the entry accepted at the
// highest number binds. An acceptor that accepted nothing adds no condition (H5).
class Mandate {
 public:
  Mandate() = default;
  // To propose from `first` on, at `coord`.
  Mandate(CoordNum coord, RoundNum first) : coord_(coord), first_(first), forced_(first) {}

  [[nodiscard]] CoordNum coord() const { return coord_; }
  // The lowest round in which the leader may propose. All lower rounds are settled.
  [[nodiscard]] RoundNum first() const { return first_; }

  enum class Added { kNothing, kPart, kComplete, kContradiction };
  // Takes one page of a promise; the promise counts once all its pages have come. kNothing: no new
  // page.
  Added add(NodeId from, Incarnation incarnation, const Promise& page);
  // The acceptors that promised for `round` and count in it.
  [[nodiscard]] Votes promises(const Electorate& electorate, RoundNum round) const;
  [[nodiscard]] AcceptorSet promisers(const Electorate& electorate, RoundNum round) const {
    return promises(electorate, round).all;
  }
  // Whether the promises show that nothing was chosen in `round` at a lower number.
  [[nodiscard]] bool finds_free(const Electorate& electorate, RoundNum round,
                                const Assurances& assurances) const;
  // The first round that all promises so far cover. All lower rounds are settled.
  [[nodiscard]] RoundNum spoken_for_from() const;
  // A node that knows the rounds below spoken_for_from(); none: 0.
  [[nodiscard]] NodeId furthest() const;
  [[nodiscard]] bool has_promise_of(NodeId id) const;
  // The first missing page of that acceptor's promise; empty if the promise is complete.
  [[nodiscard]] std::optional<std::uint32_t> missing_page_of(NodeId id) const;
  // Asks these acceptors for their promises from `round` on, or for what is missing of them.
  void ask(std::vector<NodeId> acceptors, RoundNum round, Outbox& outbox) const;
  // Starts at spoken_for_from().
  void start_where_spoken_for();

  struct Forced {
    CoordNum coord;
    Entry entry;
  };
  // The entry that the leader must propose in `round`; null if the promises report none.
  [[nodiscard]] const Forced* forced(RoundNum round) const { return forced_.find(round); }
  // One past the highest round with a prescribed entry.
  [[nodiscard]] RoundNum forced_end() const { return forced_.end(); }
  void forget_below(RoundNum round) {
    if (round > forced_.first()) forced_.drop_below(round);
  }

 private:
  struct Promiser {
    NodeId id;
    Incarnation incarnation;
    RoundNum speaks_from;
    std::uint32_t telling = 0;
    std::vector<bool> pages_seen;
    std::size_t pages_missing = 1;
    RoundNum asked_for = {};  // The highest round of a Prepare that this incarnation answered.
    [[nodiscard]] bool complete() const { return pages_missing == 0; }
  };

  [[nodiscard]] bool merge(const PlacedEntry& placed);

  CoordNum coord_;
  RoundNum first_;
  bool electing_ = true;  // Until start_where_spoken_for().
  std::vector<Promiser> promisers_;
  RoundRing<Forced> forced_;
  RoundNum last_reported_;  // The highest round with a reported entry, forgotten or not.

  SYNOD_RECORDED(coord_, first_, electing_, promisers_, forced_, last_reported_);
};

}  // namespace synod::protocol
