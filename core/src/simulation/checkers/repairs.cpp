// Judges a cluster in which too many journals have lost entries for the others to form a quorum.
#include <algorithm>
#include <utility>

#include "simulation/checkers/health.hpp"
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

// As long as it may take to get a snapshot.
constexpr std::int64_t kRepairTimeouts = 200;

bool runs(const SimulatedNode& node) { return node.in_service() && node.ready(); }

}  // namespace

bool Simulation::waits_for_a_floor() const {
  Checker::Memories sure;
  bool has_floor = false;
  bool has_doubt = false;
  for (const auto& node : nodes_) {
    if (!runs(*node)) continue;
    const ReplicaView view = node->view();
    const bool doubts = view.is_unsure && (world_.is_patient || node->needs_doubt());
    has_doubt = has_doubt || doubts;
    has_floor = has_floor || view.floor != RoundNum(0);
    if (!doubts && view.floor == RoundNum(0)) sure[node->id()] = node->memory();
  }
  return has_floor && has_doubt && !world_.checker.can_carry_on(sure);
}

// An attempt ends only if its parties are there, unless the operator begins another and vouches for
// them. That needs a quorum of the round's members, and that no node can apply the entry.
std::string Simulation::blocked_skip() const {
  const bool lacks_a_party =
      world_.poison.may_have_lost_a_party || std::ranges::any_of(nodes_, [this](const auto& node) {
        return node->lives() > 0 && !in_core(*node);
      });
  for (const auto& node : nodes_) {
    if (!lacks_a_party || !runs(*node)) continue;
    const ReplicaView view = node->view();
    const RoundNum round = view.failure != nullptr ? view.failure->round : view.pledged;
    if (view.pledged == RoundNum(0)) continue;
    const bool has_quorum = world_.checker.form_quorums(*view.cluster, nemesis_->intact_memories());
    if (has_quorum && !world_.poison.was_corrected(round)) continue;
    return "the attempt to skip round " + to_string(round) + " waits for a party that is gone";
  }
  return {};
}

std::string Simulation::lost_entry() const {
  if (!waits_for_a_floor()) return {};
  Checker::Memories unharmed;
  RoundNum furthest;
  for (const auto& node : nodes_) {
    if (!runs(*node)) continue;
    if (node->has_state()) furthest = std::max(furthest, node->applied());
    if (node->view().floor == RoundNum(0) && !node->needs_doubt())
      unharmed[node->id()] = node->memory();
  }
  for (const auto& node : nodes_) {
    if (!runs(*node) || node->view().floor <= furthest) continue;
    const ReplicaView view = node->view();
    // No proposal makes up for a lost snapshot.
    if (node->has_state() && world_.checker.can_copy_vote(node->id(), node->memory(), view.floor,
                                                          view.promised, unharmed)) {
      continue;
    }
    return "the entry of round " + to_string(view.floor) + " may have lost all its copies";
  }
  return {};
}

std::string Simulation::await_repairs() {
  const auto is_whole = [](const auto& node) {
    return node->in_service() && node->ready() && node->view().floor == RoundNum(0);
  };
  const auto are_whole = [&] {
    return std::ranges::all_of(
        nodes_, [&](const auto& node) { return !node->in_service() || is_whole(node); });
  };
  const auto behind = [this] { return rounds_behind(core_, world_, nodes_); };
  for (std::uint64_t least = ~std::uint64_t{0}; behind() < least;) {
    least = behind();
    if (run_until(patience(kRepairTimeouts), are_whole)) return {};
  }
  Checker::Memories memories;
  RoundNum furthest;
  for (const auto& node : nodes_) {
    if (is_whole(node)) memories[node->id()] = node->memory();
    if (!node->in_service()) continue;
    if (!node->ready()) return {};
    if (node->has_state()) furthest = std::max(furthest, node->applied());
  }
  const auto has_source = [&](const auto& node) {
    return node->in_service() && !is_whole(node) && node->view().floor <= furthest;
  };
  if (world_.checker.can_carry_on(memories)) {
    if (!waits_for_a_floor()) return {};
    std::string why = lost_entry();
    if (why.empty())
      world_.checker.violation("I16", "a node takes no copy of what it has lost: " + standings());
    return why;
  }
  // A node with a pledge serves no entries.
  if (std::string why = blocked_skip(); !why.empty()) return why;
  if (std::ranges::any_of(nodes_, has_source)) {
    world_.checker.violation("I16", "a node does not fetch what it has lost: " + standings());
  }
  return "too many nodes lack entries that no node has applied";
}

}  // namespace synod::simulation
