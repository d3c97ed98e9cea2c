#include "simulation/checkers/health.hpp"

#include <algorithm>
#include <vector>

#include <synod/simulation/faults.hpp>

namespace synod::simulation {
namespace {

bool has_sound_disk(SimulatedNode& node) {
  const DiskFaults& faults = node.disk_faults();
  const bool will_fail = faults.read_errors > 0 || faults.write_errors > 0 ||
                         faults.open_errors > 0 || faults.rename_errors > 0 ||
                         faults.sync_errors > 0;
  return !will_fail && !node.disk_failed() && !faults.hung && !faults.capacity.has_value() &&
         faults.delay_max <= FaultPlan().disk_delay_max;
}

bool is_healthy(SimulatedNode& node) {
  const bool runs = node.in_service() && node.ready() && node.stopped().ok() &&
                    !node.shuts_down() && !node.paused() && !node.applies_slowly();
  if (runs && node.is_on_disk() && node.database().faults().any()) return false;
  if (!runs || !has_sound_disk(node) || !node.moods().is_calm()) return false;
  const ReplicaView view = node.view();
  return view.participation == Participation::kActive && view.standing != Standing::kNoState &&
         view.pledged == RoundNum(0) && !node.defect().exists();
}

bool is_linked_to(NodeSet some, NodeId node, const World& world, const Workload::Nodes& nodes) {
  return std::ranges::all_of(nodes, [&](const auto& other) {
    const NodeId id = other->id();
    return id == node || !has(some, id) ||
           (world.network.is_sound(node, id) && world.network.is_sound(id, node));
  });
}

}  // namespace

bool is_healthy_majority(NodeSet some, const World& world, const Workload::Nodes& nodes) {
  Checker::Memories memories;
  for (const auto& node : nodes) {
    if (!has(some, node->id())) continue;
    if (!is_healthy(*node) || !is_linked_to(some, node->id(), world, nodes)) return false;
    memories[node->id()] = node->memory();
  }
  if (!world.checker.can_carry_on(memories)) return false;
  // An unsure node that does not waive must be one to spare, unless no node is missing.
  const auto is_missing = [some](const auto& node) {
    return node->in_service() && !has(some, node->id());
  };
  if (std::ranges::none_of(nodes, is_missing)) return true;
  return std::ranges::all_of(nodes, [&](const auto& node) {
    const bool waives = !world.is_patient && !node->needs_doubt();
    if (!has(some, node->id()) || waives || !node->view().is_unsure) return true;
    Checker::Memories others = memories;
    others.erase(node->id());
    return world.checker.can_carry_on(others);
  });
}

NodeSet find_healthy_majority(NodeSet among, const World& world, const Workload::Nodes& nodes) {
  std::vector<NodeId> healthy;
  for (const auto& node : nodes) {
    if (has(among, node->id()) && is_healthy(*node)) healthy.push_back(node->id());
  }
  NodeSet tried = 0;
  for (const NodeId first : healthy) {
    if (has(tried, first)) continue;
    NodeSet linked = set_of(first);
    for (const NodeId id : healthy) {
      if (is_linked_to(linked, id, world, nodes)) linked |= set_of(id);
    }
    if (is_healthy_majority(linked, world, nodes)) return linked;
    tried |= linked;
  }
  return 0;
}

std::uint64_t rounds_behind(NodeSet some, const World& world, const Workload::Nodes& nodes) {
  const auto counts = [some](const auto& node) {
    return has(some, node->id()) && node->in_service();
  };
  // The leader fills the rounds before a change.
  RoundNum highest = std::max(world.checker.settled_to(), world.checker.last_change().previous());
  for (const auto& node : nodes) {
    if (counts(node) && node->ready()) highest = std::max(highest, node->view().highest_seen);
  }
  std::uint64_t rounds = 0;
  for (const auto& node : nodes) {
    if (counts(node)) rounds += highest.above(node->ready() ? node->applied() : RoundNum());
  }
  const std::uint64_t chosen = world.checker.rounds_chosen();
  return rounds + (highest.value() > chosen ? highest.value() - chosen : 0);
}

bool leaves_a_state_unused(const Workload::Nodes& nodes) {
  std::optional<RoundNum> had;
  RoundNum needed = RoundNum::max();
  for (const auto& node : nodes) {
    if (!node->in_service() || !node->ready()) continue;
    const ReplicaView view = node->view();
    if (node->has_state()) had = std::max(had.value_or(view.applied), view.applied);
    if (!node->has_state() && view.failure == nullptr && !view.is_shut_out)
      needed = std::min(needed, std::max(view.applied, view.floor));
  }
  return had >= needed;
}

}  // namespace synod::simulation
