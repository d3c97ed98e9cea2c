// Judges a cluster in which too many journals have lost entries for the others to form a quorum.
#include <algorithm>
#include <utility>
#include <vector>

#include "simulation/checkers/health.hpp"
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

// As long as it may take to get a snapshot.
constexpr std::int64_t kRepairTimeouts = 200;

bool runs(const SimulatedNode& node) { return node.in_service() && node.ready(); }

// The votes and committed entries for `round` that are sound on the node's disk.
std::vector<PlacedEntry> sound_copies_at(SimulatedNode& node, RoundNum round) {
  std::vector<PlacedEntry> copies = compare(node.ledger(), node.disk().image()).sound_copies();
  std::erase_if(copies, [round](const PlacedEntry& copy) { return copy.round != round; });
  return copies;
}

// Whether a peer without a floor still has a vote that `repairing` may accept as its own. It does
// not matter what else that peer has forgotten.
bool is_offered_a_vote(const SimulatedNode& repairing, const Workload::Nodes& nodes,
                       const Checker& checker) {
  const ReplicaView view = repairing.view();
  const auto is_high_enough = [&](const PlacedEntry& copy) { return copy.coord >= view.promised; };
  return std::ranges::any_of(nodes, [&](const auto& peer) {
    if (!runs(*peer) || peer->view().floor != RoundNum(0)) return false;
    return checker.can_copy_vote(repairing.id(), repairing.memory(), view.floor, view.promised,
                                 {{peer->id(), peer->memory()}}) &&
           (!peer->needs_doubt() ||
            std::ranges::any_of(sound_copies_at(*peer, view.floor), is_high_enough));
  });
}

std::string explain_uncertain_round(const SimulatedNode& repairing, const Workload::Nodes& nodes) {
  const RoundNum round = repairing.view().floor;
  const std::string lost = "node " + to_string(repairing.id()) + " has lost ";
  if (!repairing.has_state()) return lost + "a snapshot that is further than all other nodes";
  const auto copies = std::ranges::count_if(nodes, [&](const auto& node) {
    return node.get() != &repairing && !sound_copies_at(*node, round).empty();
  });
  return lost + "round " + to_string(round) + "; other nodes have " + std::to_string(copies) +
         " sound copies, and none that is certain to be the last proposal";
}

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
  RoundNum furthest;
  for (const auto& node : nodes_) {
    if (runs(*node) && node->has_state()) furthest = std::max(furthest, node->applied());
  }
  for (const auto& node : nodes_) {
    if (!runs(*node) || node->view().floor <= furthest) continue;
    // No proposal makes up for a lost snapshot.
    if (node->has_state() && is_offered_a_vote(*node, nodes_, world_.checker)) continue;
    return explain_uncertain_round(*node, nodes_);
  }
  return {};
}

std::vector<SimulatedNode*> Simulation::awaited_with_files_aside() const {
  std::vector<SimulatedNode*> awaited;
  Checker::Memories voters;
  std::vector<NodeId> unsure;
  bool has_lone_asker = false;
  for (const auto& node : nodes_) {
    if (!node->in_service()) continue;
    if (!in_core(*node) || !node->ready()) return {};
    const ReplicaView view = node->view();
    const bool doubts = view.is_unsure && (world_.is_patient || node->needs_doubt());
    if (view.participation != Participation::kActive) {
      if (node->has_files_aside() && view.floor == RoundNum(0)) awaited.push_back(node.get());
      // An unsure node that is a quorum alone waits for the answers of all others (H33).
      if (doubts && world_.checker.can_carry_on({{node->id(), node->memory()}}))
        has_lone_asker = true;
      continue;
    }
    voters[node->id()] = node->memory();
    if (doubts) unsure.push_back(node->id());
  }
  const auto is_no_spare = [&](NodeId id) {
    Checker::Memories others = voters;
    others.erase(id);
    return !world_.checker.can_carry_on(others);
  };
  if (!has_lone_asker && std::ranges::none_of(unsure, is_no_spare)) awaited.clear();
  return awaited;
}

bool Simulation::give_up_files_aside() {
  const std::vector<SimulatedNode*> awaited = awaited_with_files_aside();
  for (SimulatedNode* const node : awaited) nemesis_->replace_disk(*node);
  return !awaited.empty();
}

std::string Simulation::entry_aside() const {
  const std::vector<SimulatedNode*> awaited = awaited_with_files_aside();
  const auto forgetful = std::ranges::find_if(nodes_, &SimulatedNode::needs_doubt);
  if (awaited.empty() || forgetful == nodes_.end()) return {};
  return "node " + to_string((*forgetful)->id()) + " has forgotten votes, and node " +
         to_string(awaited.front()->id()) + " has set its files aside";
}

std::string Simulation::await_repairs() {
  const auto is_whole = [](const auto& node) {
    return node->in_service() && node->ready() && node->view().floor == RoundNum(0);
  };
  const auto is_shut_out = [](const auto& node) {
    return node->ready() && node->view().is_shut_out;
  };
  const auto are_whole = [&] {
    return std::ranges::all_of(nodes_, [&](const auto& node) {
      return !node->in_service() || is_whole(node) || is_shut_out(node);
    });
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
    return node->in_service() && !is_whole(node) && !is_shut_out(node) &&
           node->view().floor <= furthest;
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
