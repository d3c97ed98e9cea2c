// Checks liveness while faults strike (I16).
//
// Faults that strike at random seldom leave one majority alone for long. So in a *siege* the
// simulator heals a core, and the faults go on at the other nodes and on their links.
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

constexpr Duration kSiegeMin = std::chrono::seconds(2);
constexpr Duration kSiegeMax = std::chrono::seconds(12);
// The watch has reported a majority that stalls long before.
constexpr Duration kOvertimeMax = std::chrono::seconds(600);
// The core may be unable to vote until the faults end, as when its only state is at a broken node.
constexpr Duration kUnwellMax = std::chrono::seconds(15);
constexpr std::uint64_t kSiegeEntries = 20;

}  // namespace

void Simulation::watch_progress() {
  if (trouble_ == Trouble::kNone) return;
  // In a siege, the clients of the core must be served.
  const bool counts_all = trouble_ == Trouble::kEverywhere;
  const NodeSet stalled = progress_->look(counts_all ? workload_->stats().acknowledged : 0);
  if (stalled == 0) return;
  std::string names;
  for (const auto& node : nodes_) {
    if (!has(stalled, node->id())) continue;
    if (!names.empty()) names.push_back(',');
    names.append(to_string(node->id()));
  }
  world_.checker.violation("I16", "an append does not complete although the nodes " + names +
                                      " are healthy: " + standings());
}

std::uint64_t Simulation::acknowledged_so_far() const {
  return workload_->stats().acknowledged + progress_->acknowledged();
}

// Every other run has a siege, and so has each whose workload has achieved nothing yet.
void Simulation::besiege(Prng prng) {
  const bool is_due = prng.chance(0.5) || workload_->stats().acknowledged == 0;
  if (!is_due || !plan_.faults.has_any(Fault{}, static_cast<Fault>(kFaultCount - 1))) return;
  NodeSet core = choose_core();
  // The fewer nodes it has, the more the faults can do.
  const Checker::Memories intact = nemesis_->intact_memories();
  for (const auto& node : nodes_) {
    const NodeSet rest = core & ~set_of(node->id());
    if (can_carry_on(rest, intact)) core = rest;
  }
  const auto is_outside = [core](const auto& node) {
    return node->in_service() && !has(core, node->id());
  };
  if (core == 0 || std::ranges::none_of(nodes_, is_outside)) return;
  core_ = core;
  world_.trace(NodeId(0), "the faults spare the core");
  nemesis_->besiege(core_);
  workload_->go_on(kSiegeEntries);
  trouble_ = Trouble::kOutsideTheCore;
  (void)run_until(prng.between(kSiegeMin, kSiegeMax), [] { return false; });
  const Timestamp from = world_.scheduler.now();
  (void)run_until(kOvertimeMax, [this, from, before = progress_->acknowledged()] {
    const Duration unwell = world_.scheduler.now().since(std::max(from, progress_->well_at()));
    return progress_->acknowledged() > before || unwell > kUnwellMax;
  });
}

}  // namespace synod::simulation
