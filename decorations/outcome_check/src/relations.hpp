// What one state knows of the states of the other nodes: where they agree with it, and where not.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/detail/outcomes/outcome_sums.hpp>
#include <synod/event.hpp>

#include "outcome_report.hpp"

namespace synod::outcome_check {

// Invariant: a difference stays until the other node has another state, or leaves.
class Relations {
 public:
  // Call it first for each report. Returns whether a difference has ended.
  [[nodiscard]] bool meet(NodeId node, std::uint64_t state);
  // Returns whether a difference has ended.
  [[nodiscard]] bool keep_only(const Cluster& cluster);
  // These two return whether they have found a difference that is new.
  [[nodiscard]] bool compare(NodeId node, std::span<const OutcomeSums::Sum> theirs,
                             const OutcomeSums& own);
  [[nodiscard]] bool believe(NodeId node, const Stretch& difference);

  [[nodiscard]] bool has_difference() const;
  // Without `detail`. Requires: there is a difference.
  [[nodiscard]] Divergence divergence() const;
  [[nodiscard]] std::vector<Accusation> accusations(NodeId self, const Cluster& cluster) const;
  // Whether a majority sides with this state against each acceptor that differs.
  [[nodiscard]] bool is_backed(NodeId self, const Cluster& cluster) const;
  // The acceptors that are not known to differ, `self` among them if it is one.
  [[nodiscard]] std::vector<NodeId> possible_allies(const Cluster& cluster) const;

 private:
  struct Relation {
    std::uint64_t state = 0;
    std::optional<std::uint32_t> lead = {};  // Of their sums over this state's, while they agree.
    Stretch agreed = {};
    std::optional<Stretch> difference = {};
  };

  [[nodiscard]] std::vector<NodeId> majority_in(const Stretch& rounds, NodeId self,
                                                const Cluster& cluster) const;

  std::map<NodeId, Relation> relations_;
};

[[nodiscard]] bool is_majority(std::span<const NodeId> acceptors, const Cluster& cluster);

}  // namespace synod::outcome_check
