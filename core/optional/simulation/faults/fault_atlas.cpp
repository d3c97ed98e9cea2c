#include "simulation/faults/fault_atlas.hpp"

#include <algorithm>

namespace synod::simulation {

void FaultAtlas::lose(SimulatedNode& node) {
  at_risk_[node.id()] = node.memory();
  node.expect_memory_loss();
}

void FaultAtlas::lose_state(const SimulatedNode& node) {
  at_risk_.try_emplace(node.id(), node.memory());
  needs_state_.insert(node.id());
}

bool FaultAtlas::may_forget(const SimulatedNode& node) {
  return world_.checker.genesis().has_value() && none_at_risk() && may_lose(node);
}

void FaultAtlas::forget(SimulatedNode& node) {
  lose(node);
  node.need_doubt(true);
  world_.checker.on_rolled_back(node.id());
}

bool FaultAtlas::must_keep_its_journal(const SimulatedNode& node) {
  return is_at_risk(node) && std::ranges::any_of(nodes_, &SimulatedNode::needs_doubt);
}

void FaultAtlas::doubt(const SimulatedNode& node) {
  at_risk_[node.id()] = node.memory();
  in_doubt_.insert(node.id());
}

// A node that votes with another memory than the one that was lost is as good as any other, and so
// is one whose damaged files a checkpoint has replaced.
void FaultAtlas::look_again() {
  for (const auto& node : nodes_) {
    const auto lost = at_risk_.find(node->id());
    if (lost == at_risk_.end() || in_doubt_.contains(node->id()) || !node->ready()) continue;
    const ReplicaView view = node->view();
    const bool votes = view.participation == Participation::kActive && !view.is_unsure;
    if (!votes || (needs_state_.contains(node->id()) && !node->has_state())) continue;
    if (node->is_on_disk() && node->database().damage() != SimulatedDatabase::Damage::kNone)
      continue;
    const bool is_another = view.incarnation != lost->second;
    if (!is_another && !node->audit().whole) continue;
    at_risk_.erase(lost);
    needs_state_.erase(node->id());
    node->need_doubt(false);
  }
}

bool FaultAtlas::is_at_risk(const SimulatedNode& node) {
  look_again();
  return at_risk_.contains(node.id());
}

bool FaultAtlas::none_at_risk() {
  look_again();
  return at_risk_.empty();
}

Checker::Memories FaultAtlas::intact() {
  look_again();
  Checker::Memories memories;
  for (const auto& node : nodes_) {
    if (node->in_service() && !at_risk_.contains(node->id())) memories[node->id()] = node->memory();
  }
  return memories;
}

bool FaultAtlas::can_run(const Cluster& cluster) {
  return world_.checker.form_quorums(cluster, intact());
}

bool FaultAtlas::may_lose(const SimulatedNode& node) {
  if (!changes_.empty()) return false;
  Checker::Memories memories = intact();
  if (std::ranges::any_of(nodes_, &SimulatedNode::needs_doubt)) return false;
  if (memories.erase(node.id()) == 0 || !world_.checker.can_carry_on(memories)) return false;
  return wanted_.empty() || world_.checker.form_quorums(wanted_.rbegin()->second, memories);
}

std::vector<SimulatedNode*> FaultAtlas::too_many(Prng& prng) {
  std::vector<SimulatedNode*> chosen;
  Checker::Memories memories = intact();
  const std::size_t first = prng.below(nodes_.size());
  const bool all = prng.chance(0.5);
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    if (!all && !world_.checker.can_carry_on(memories)) break;
    SimulatedNode& node = *nodes_[(first + i) % nodes_.size()];
    if (memories.erase(node.id()) > 0) chosen.push_back(&node);
  }
  return chosen;
}

// --- The oracle ----------------------------------------------------------------------------------

Incarnation FaultAtlas::memory_of(const SimulatedNode& node) const {
  if (node.ready() && node.stopped().ok()) return node.view().incarnation;
  return node.audit_as_a_start_reads().incarnation;
}

std::string FaultAtlas::unrecoverable() const {
  Checker::Memories memories;
  for (const auto& node : nodes_) {
    if (node->in_service()) memories[node->id()] = memory_of(*node);
  }
  return world_.checker.what_stops(memories);
}

}  // namespace synod::simulation
