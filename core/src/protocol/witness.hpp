// A listener counts the acceptances itself: it learns an entry one message delay earlier than by
// the leader's commit (ADR 41).
#pragma once

#include <algorithm>
#include <vector>

#include <synod/message.hpp>
#include <synod/replica.hpp>

#include "base/add_once.hpp"
#include "base/mutants.hpp"
#include "protocol/electorates.hpp"
#include "protocol/round_ring.hpp"

namespace synod {

// The nodes that get this node's acceptance of `propose`. Only a hostile list is longer than the
// cluster can be.
[[nodiscard]] inline std::vector<NodeId> recipients_of(const Propose& propose,
                                                       const ReplicaOptions& options) {
  std::vector<NodeId> recipients;
  if (propose.listeners.size() <= options.limits.members_max) {
    for (const NodeId listener : propose.listeners) {
      if (listener != options.id) add_once(recipients, listener);
    }
  }
  add_once(recipients, propose.coord.proposer);
  return recipients;
}

// Counts, for each round, the acceptors of the entry that a Propose showed. It passes over entries
// that exceed the limits: the leader's commit tells the node of those.
class Witness {
 public:
  // Requires: `propose` names this node as a listener. A leader with a lease relies on that.
  void saw(const Propose& propose, RoundNum applied, const Limits& limits) {
    RoundNum round = propose.first;
    for (const Entry& entry : propose.entries) {
      const bool useful = round > applied && round.above(applied) <= limits.accepted_ahead_max;
      const bool fits = bytes_ + entry.payload.size() <= limits.ahead_bytes_max;
      if (useful && fits) consider(round, propose.coord, entry);
      round = round.next();
    }
  }

  void on(NodeId from, Incarnation incarnation, const Acceptance& acceptance,
          const Electorates& electorates, std::vector<PlacedEntry>& chosen) {
    const RoundNum end = std::min(acceptance.first.plus(acceptance.count), seen_.end());
    for (RoundNum round = std::max(acceptance.first, seen_.first()); round < end;
         round = round.next()) {
      Seen* seen = seen_.find(round);
      const ElectoratePtr& electorate = electorates.at(round);
      if (seen != nullptr && electorate != nullptr &&
          (seen->coord == acceptance.coord || SYNOD_MUTANT("learner-counts-any-number"))) {
        seen->accepted |= electorate->bit_of(from, incarnation);
        if (electorate->is_phase2_quorum(seen->accepted) ||
            SYNOD_MUTANT("learner-needs-no-quorum")) {
          chosen.push_back({round, seen->coord, seen->entry});
        }
      }
    }
  }

  void forget_applied(RoundNum applied) {
    for (RoundNum at = seen_.first(); at <= applied && at < seen_.end(); at = at.next()) {
      if (const Seen* const seen = seen_.find(at)) bytes_ -= seen->entry.payload.size();
    }
    seen_.drop_below(applied.next());
  }

 private:
  struct Seen {
    CoordNum coord;
    Entry entry;
    AcceptorSet accepted = 0;
  };

  void consider(RoundNum round, CoordNum coord, const Entry& entry) {
    if (round < seen_.first()) return;
    const Seen* const seen = seen_.find(round);
    if (seen != nullptr && seen->coord >= coord) return;
    if (seen != nullptr) bytes_ -= seen->entry.payload.size();
    bytes_ += entry.payload.size();
    seen_.put(round, {coord, entry, 0});
  }

  RoundRing<Seen> seen_;
  std::uint64_t bytes_ = 0;  // Of their payloads.
};

}  // namespace synod
