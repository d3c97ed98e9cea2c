// The listener's count of "chosen". A listener gets the acceptances too, so it learns an entry one
// message delay earlier than by the leader's commit (section 2.3). ballot.hpp has the terms.
#pragma once

#include <optional>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/limits.hpp>
#include <synod/message.hpp>

#include "protocol/paxos/ballot.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/round_ring.hpp"

namespace synod::protocol::paxos {

// Counts, for each round, the acceptances at the highest ballot. They come from other nodes than
// the proposal does, so they can arrive before it. An entry is chosen when the listener has both
// the proposal and a quorum. The listener ignores what exceeds the limits; the node learns those
// entries from the leader's commit.
class Listener {
 public:
  Listener(const Limits& limits, const Electorates& electorates, const Assurances& assurances)
      : limits_(limits), electorates_(electorates), assurances_(assurances) {}

  // Both add the entries that are now chosen to `chosen`.
  // Requires: `propose` names this node as a listener. A leader with a lease relies on that.
  void on(const Propose& propose, std::vector<PlacedEntry>& chosen);
  void on(NodeId from, Incarnation incarnation, const Acceptance& acceptance,
          std::vector<PlacedEntry>& chosen);

  // Call this whenever the applied round rises.
  void forget_applied(RoundNum applied);
  void trim() { tallies_.trim(); }

 private:
  struct Tally {
    Ballot ballot;
    Votes accepted = {};
    std::optional<Entry> entry = {};  // Empty until the proposal arrives.

    [[nodiscard]] std::size_t bytes() const { return entry ? entry->payload.size() : 0; }
  };

  // The first round that is too far ahead.
  [[nodiscard]] RoundNum end() const { return tallies_.first().plus(limits_.accepted_ahead_max); }
  // Replaces a tally at a lower ballot. Null if the round has one at a higher ballot.
  [[nodiscard]] Tally* tally_of(RoundNum round, const Ballot& ballot);
  void report_if_chosen(RoundNum round, const Tally& tally, std::vector<PlacedEntry>& chosen) const;

  const Limits& limits_;
  const Electorates& electorates_;
  const Assurances& assurances_;
  RoundRing<Tally> tallies_;
  std::uint64_t bytes_ = 0;  // Of their entries.

  SYNOD_RECORDED(tallies_, bytes_);
};

}  // namespace synod::protocol::paxos
