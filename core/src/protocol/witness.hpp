// Learning from acceptances directly, where acceptors send them to the learners as well: one message
// delay less, and no need of the proposer's word (`ReplicaOptions::acceptances_to_learners`).
#pragma once

#include <algorithm>
#include <vector>

#include <synod/message.hpp>
#include <synod/replica.hpp>

#include "base/mutants.hpp"
#include "protocol/electorates.hpp"
#include "protocol/round_ring.hpp"

namespace synod {

// The nodes that hear of this node's acceptance.
[[nodiscard]] inline std::vector<NodeId> listeners_of(NodeId proposer,
                                                      const ReplicaOptions& options,
                                                      const Electorates& electorates) {
  std::vector<NodeId> listeners{proposer};
  if (!options.acceptances_to_learners || electorates.newest() == nullptr) return listeners;
  for (const Member& member : electorates.newest()->cluster()->members) {
    const bool is_another = member.id != proposer && member.id != options.id;
    if (is_another && member.roles.learn && !member.roles.accept) listeners.push_back(member.id);
  }
  return listeners;
}

// Counts, for each round, the acceptors of the entry that a Propose showed. Bounded by what its
// owner lets in.
class Witness {
 public:
  explicit Witness(NodeId self) : self_(self) {}

  void saw(const Propose& propose, RoundNum applied, std::uint64_t ahead_max) {
    RoundNum round = propose.first;
    for (const Entry& entry : propose.entries) {
      const bool useful = round > applied && round.above(applied) <= ahead_max;
      if (useful) consider(round, propose.coord, entry);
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
      // A leader with a lease expects only non-acceptors to count, and only if it showed them the
      // entry.
      if (seen != nullptr && electorate != nullptr &&
          std::ranges::count(electorate->acceptors(), self_) == 0 &&
          (seen->coord == acceptance.coord || SYNOD_MUTANT("learner-counts-any-number"))) {
        seen->accepted |= electorate->bit_of(from, incarnation);
        if (electorate->is_phase2_quorum(seen->accepted) ||
            SYNOD_MUTANT("learner-needs-no-quorum")) {
          chosen.push_back({round, seen->coord, seen->entry});
        }
      }
    }
  }

  void forget_applied(RoundNum applied) { seen_.drop_below(applied.next()); }

 private:
  struct Seen {
    CoordNum coord;
    Entry entry;
    AcceptorSet accepted = 0;
  };

  void consider(RoundNum round, CoordNum coord, const Entry& entry) {
    if (round < seen_.first()) return;
    const Seen* const seen = seen_.find(round);
    if (seen == nullptr || seen->coord < coord) seen_.put(round, {coord, entry, 0});
  }

  NodeId self_;
  RoundRing<Seen> seen_;
};

}  // namespace synod
