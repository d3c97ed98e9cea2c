// Checks the nodes' state machines against each other and against the chosen entries.
#include <synod/simulation/checker.hpp>

#include <algorithm>
#include <utility>

#include <synod/hash.hpp>
#include <synod/replica.hpp>

#include "protocol/values/lineage.hpp"
#include "protocol/values/text.hpp"

namespace synod::simulation {

std::uint64_t fingerprint(const Entry& entry) {
  std::uint64_t print = hash_of(entry.id) ^ mix(static_cast<std::uint64_t>(entry.kind) + 1);
  print = mix(print + entry.tag);
  print = mix(print + entry.released_below);
  return mix(print + synod::fingerprint(entry.payload.bytes())) | 1;
}

void Checker::violation(const std::string& invariant, const std::string& text) {
  violations_.push_back(invariant + ": " + text);
  if (listener_.violation) listener_.violation(violations_.back());
}

Checker::Round& Checker::at(RoundNum round) {
  if (rounds_.size() <= round.value()) rounds_.resize(round.value() + 1);
  return rounds_[round.value()];
}

void Checker::on_started(NodeId node) {
  nodes_[node].applied = RoundNum();
  nodes_[node].knows_applied = true;
}

void Checker::on_cluster(NodeId node, RoundNum from, std::shared_ptr<const Cluster> cluster) {
  const auto known = clusters_.find(from);
  if (known == clusters_.end()) {
    if (!(cluster_at(from) == *cluster)) clusters_[from] = std::move(cluster);
  } else if (!(*known->second == *cluster)) {
    disagree(node, from);
  }
}

// Nodes report these changes in log order, and again after a restart.
void Checker::on_memory(NodeId node, NodeId changed, RoundNum from, Incarnation memory) {
  const Change change{changed, from, memory};
  if (std::find(changes_.begin(), changes_.end(), change) != changes_.end()) return;
  if (memory != Incarnation(0) && !admitted_.contains({changed, memory})) {
    violation("I13", "node " + to_string(node) + " counts a memory of node " + to_string(changed) +
                         " that no entry admitted");
  }
  const auto place = std::find_if(changes_.begin(), changes_.end(),
                                  [from](const Change& other) { return other.from > from; });
  changes_.insert(place, change);
}

void Checker::on_next_cluster(NodeId node, RoundNum round, std::shared_ptr<const Cluster> cluster) {
  nodes_[node].next_cluster = {round, std::move(cluster)};
}

void Checker::disagree(NodeId node, RoundNum round) {
  violation("I13", "node " + to_string(node) + " knows another cluster for " + text::round(round));
}

void Checker::on_applied(NodeId node, RoundNum round, const Entry& entry,
                         std::optional<SkipReason> skipped, std::uint64_t concurrency) {
  Node& state = nodes_[node];
  const bool follows = state.knows_applied ? round == state.applied.next() : round > state.applied;
  if (!follows) {
    violation("I7", "node " + to_string(node) + " applied " + text::round(round) + " after " +
                        text::round(state.applied));
  }
  state.applied = round;
  state.knows_applied = true;
  // By now the node has reported all changes before this round.
  const auto& [next, cluster] = state.next_cluster;
  if (next == round && !(*cluster == cluster_at(round))) disagree(node, round);
  Round& known = at(round);
  const std::uint64_t print = fingerprint(entry);
  if (known.applied != 0) {
    if (known.applied != print || known.skipped != skipped) {
      violation("I1", "node " + to_string(node) + " applied another entry in " +
                          text::round(round) + ": " + describe(entry));
    }
    return;
  }
  if (!is_held_by_a_quorum(round, print)) {
    violation("I6", "node " + to_string(node) + " applied " + describe(entry) + " in " +
                        text::round(round) + " before a quorum held it durably");
  }
  known.applied = print;
  known.id = entry.id;
  known.skipped = skipped;
  // `concurrency` is of the state before this round.
  window_end_ = std::max(window_end_, round.previous().plus(concurrency));
  Readmit readmit;
  if (entry.kind == EntryKind::kReadmit && decode(entry.payload, readmit)) {
    admitted_.emplace(readmit.node, readmit.incarnation);
  }
  MembersChange members;
  if (entry.kind == EntryKind::kMembers && decode(entry.payload, members)) {
    for (const auto& [id, memory] : members.admitted) admitted_.emplace(id, memory);
  }
  if (skipped) return;
  if (entry.id.origin.is_nil()) {
    effects_[entry.id] = round;  // It may take effect again.
  } else if (!effects_.emplace(entry.id, round).second) {
    violation("I10", describe(entry) + " took effect in " + text::round(effects_[entry.id]) +
                         " and in " + text::round(round));
  }
}

void Checker::on_state_loaded(NodeId node) { nodes_[node].knows_applied = false; }

void Checker::on_installed(NodeId node, RoundNum round) {
  Node& state = nodes_[node];
  if (state.knows_applied) return;  // It has applied more since.
  if (round < state.applied) {
    violation("I20", "node " + to_string(node) + " went back from " + text::round(state.applied) +
                         " to a snapshot of " + text::round(round));
  }
  state.applied = round;
  state.knows_applied = true;
}

void Checker::on_digest(NodeId node, RoundNum applied, std::uint64_t digest) {
  Round& known = at(applied);
  if (known.digest && *known.digest != digest) {
    violation("I8", "node " + to_string(node) + " has another digest at " + text::round(applied));
  }
  known.digest = digest;
}

// H20: the cluster must no longer need a node that reports its removal as complete.
void Checker::on_removal_complete(NodeId node, RoundNum boundary) {
  const Cluster& cluster = cluster_at(boundary);
  const auto held = [&](NodeId id) { return nodes_[id].held_by(journal_at(id, boundary)); };
  const auto holds = [&](NodeId id) { return held(id).next() >= boundary; };
  if (cluster.find(node) == nullptr && is_quorum(cluster, cluster.policy.phase1, holds) &&
      is_quorum(cluster, cluster.policy.phase2, holds)) {
    return;
  }
  std::string all;
  for (const Member& member : cluster.members) {
    all += (all.empty() ? "" : ", ") + to_string(member.id) + " to " + text::round(held(member.id));
  }
  violation("I13", "node " + to_string(node) +
                       " says that its removal is complete, and no quorum of the cluster of " +
                       text::round(boundary) + " holds all before it: " + all);
}

const Cluster& Checker::cluster_at(RoundNum round) const {
  const auto after = clusters_.upper_bound(round);
  return after == clusters_.begin() ? *cluster_ : *std::prev(after)->second;
}

const Cluster& Checker::newest_cluster() const {
  return clusters_.empty() ? *cluster_ : *clusters_.rbegin()->second;
}

bool Checker::is_needed(NodeId node) const {
  const RoundNum next = settled_to().next();
  if (cluster_at(next).find(node) != nullptr) return true;
  return std::any_of(clusters_.upper_bound(next), clusters_.end(),
                     [&](const auto& change) { return change.second->find(node) != nullptr; });
}

bool Checker::form_quorums(const Cluster& cluster, const Memories& memories) const {
  const auto counts = [&](NodeId id) {
    const auto memory = memories.find(id);
    return memory != memories.end() && protocol::is_same_journal(memory->second, last_chosen(id));
  };
  return can_settle(cluster, counts);
}

std::string Checker::what_stops(const Memories& memories) const {
  RoundNum held;
  for (const auto& [node, memory] : memories) {
    const auto known = nodes_.find(node);
    if (known == nodes_.end() || memory == Incarnation(0)) continue;
    held = std::max(held, known->second.held_by(protocol::lineage_of(memory)));
  }
  const RoundNum changed = clusters_.empty() ? RoundNum() : clusters_.rbegin()->first;
  const RoundNum last = std::max({window_end_, changed, settled_to().next(), held.next()});
  for (RoundNum round = held.next(); round <= last; round = round.next()) {
    const auto counts = [&](NodeId id) {
      const auto memory = memories.find(id);
      if (memory != memories.end() && needs_no_memory(id)) return true;
      if (memory == memories.end() || memory->second == Incarnation(0)) return false;
      const Incarnation counting = journal_at(id, round);
      return counting == protocol::lineage_of(memory->second) || counting == Incarnation::max();
    };
    const Cluster& cluster = cluster_at(round);
    if (can_settle(cluster, counts)) continue;
    std::string lost;
    for (const Member& member : cluster.members) {
      if (!counts(member.id)) lost += (lost.empty() ? "" : ",") + to_string(member.id);
    }
    return "no quorum or no proposer is left for " + text::round(round) + ": the memories of " +
           lost + " that count in it are gone";
  }
  return {};
}

RoundNum Checker::last_change() const {
  return std::max(clusters_.empty() ? RoundNum() : clusters_.rbegin()->first,
                  changes_.empty() ? RoundNum() : changes_.back().from);
}

RoundNum Checker::settled_to() const {
  RoundNum round;
  for (const auto& [node, state] : nodes_) round = std::max(round, state.applied);
  return round;
}

}  // namespace synod::simulation
