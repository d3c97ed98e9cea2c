#include "relations.hpp"

#include <algorithm>
#include <ranges>

namespace synod::outcome_check {

bool is_majority(std::span<const NodeId> acceptors, const Cluster& cluster) {
  const auto accepts = [](const Member& member) { return member.roles.accept; };
  return 2 * std::ssize(acceptors) > std::ranges::count_if(cluster.members, accepts);
}

bool Relations::meet(NodeId node, std::uint64_t state) {
  Relation& relation = relations_[node];
  if (relation.state == state) return false;
  return std::exchange(relation, {state}).difference.has_value();
}

bool Relations::keep_only(const Cluster& cluster) {
  return 0 < std::erase_if(relations_, [&](const auto& each) {
           return each.second.difference.has_value() && !cluster.find(each.first);
         });
}

bool Relations::compare(NodeId node, std::span<const OutcomeSums::Sum> theirs,
                        const OutcomeSums& own) {
  Relation& relation = relations_[node];
  Stretch& agreed = relation.agreed;
  for (const auto& [round, sum] : theirs) {
    const std::optional<std::uint32_t> own_sum = own.at(round);
    if (!own_sum.has_value()) continue;
    const std::uint32_t lead = sum - *own_sum;
    if (!relation.lead.has_value()) {
      relation.lead = lead;
      agreed = {round, round};
    } else if (lead == *relation.lead) {
      agreed = {std::min(agreed.after, round), std::max(agreed.last, round)};
    } else {
      return believe(
          node, round > agreed.last ? Stretch{agreed.last, round} : Stretch{round, agreed.after});
    }
  }
  return false;
}

bool Relations::believe(NodeId node, const Stretch& difference) {
  std::optional<Stretch>& known = relations_[node].difference;
  if (known.has_value()) return false;
  known = difference;
  return true;
}

bool Relations::has_difference() const {
  return std::ranges::any_of(relations_ | std::views::values,
                             [](const Relation& each) { return each.difference.has_value(); });
}

Divergence Relations::divergence() const {
  Divergence divergence{RoundNum::max()};
  for (const auto& [node, relation] : relations_) {
    if (!relation.difference.has_value()) continue;
    divergence.round = std::min(divergence.round, relation.difference->last);
    divergence.nodes.push_back(node);
  }
  return divergence;
}

std::vector<Accusation> Relations::accusations(NodeId self, const Cluster& cluster) const {
  std::vector<Accusation> all;
  for (const Relation& each : relations_ | std::views::values) {
    if (each.difference.has_value())
      all.push_back({each.state, *each.difference, majority_in(*each.difference, self, cluster)});
  }
  return all;
}

bool Relations::is_backed(NodeId self, const Cluster& cluster) const {
  return std::ranges::none_of(cluster.members, [&](const Member& member) {
    const auto found = relations_.find(member.id);
    return member.roles.accept && found != relations_.end() &&
           found->second.difference.has_value() &&
           majority_in(*found->second.difference, self, cluster).empty();
  });
}

std::vector<NodeId> Relations::possible_allies(const Cluster& cluster) const {
  std::vector<NodeId> allies;
  for (const Member& member : cluster.members) {
    const auto found = relations_.find(member.id);
    const bool differs = found != relations_.end() && found->second.difference.has_value();
    if (member.roles.accept && !differs) allies.push_back(member.id);
  }
  return allies;
}

// A state that began later would agree with both sides, so it must have applied all of `rounds`.
std::vector<NodeId> Relations::majority_in(const Stretch& rounds, NodeId self,
                                           const Cluster& cluster) const {
  std::vector<NodeId> allies = possible_allies(cluster);
  std::erase_if(allies, [&](NodeId node) {
    if (node == self) return false;
    const auto found = relations_.find(node);
    return found == relations_.end() || found->second.agreed.after > rounds.after ||
           found->second.agreed.last < rounds.last;
  });
  return is_majority(allies, cluster) ? allies : std::vector<NodeId>();
}

}  // namespace synod::outcome_check
