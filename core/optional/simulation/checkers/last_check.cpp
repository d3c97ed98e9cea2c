// Reads the acknowledged entries back at the end of a run (I9).
#include <memory>
#include <utility>
#include <vector>

#include "simulation/checkers/read_back.hpp"
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

constexpr Duration kBackupMax = std::chrono::seconds(60);

bool may_cost_any_memory(const Faults& faults) {
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    const auto fault = static_cast<Fault>(i);
    if (faults.has(fault) && may_cost_a_memory(fault)) return true;
  }
  return false;
}

}  // namespace

// Even in a cluster that works, the only node that has applied the last entry may be down by now.
void Simulation::read_back() {
  ReadBack reading(world_);
  reading.read_nodes(nodes_);
  if (world_.checker.ok() && (!unrecoverable_.empty() || !reading.has_found_all())) {
    // A recovery cannot read a database, and the node that has one may not answer.
    const std::vector<SnapshotPtr> backups =
        options_.on_disk ? take_stale_backups() : std::vector<SnapshotPtr>();
    const bool may_destroy = options_.on_disk || may_cost_any_memory(plan_.faults);
    reading.read_recovery(recover_disks(world_, nodes_, backups), may_destroy);
  }
  read_back_ = reading.counts();
}

std::vector<SnapshotPtr> Simulation::take_stale_backups() {
  const auto answers = std::make_shared<std::vector<SnapshotPtr>>();
  std::size_t asked = 0;
  for (const auto& node : nodes_) {
    if (!in_core(*node) || !node->has_state() || node->applied() == RoundNum(0)) continue;
    ++asked;
    node->copy_snapshot([answers](const absl::StatusOr<SnapshotPtr>& backup) {
      answers->push_back(backup.value_or(nullptr));
    });
  }
  (void)run_until(kBackupMax, [&] { return answers->size() == asked; });
  std::vector<SnapshotPtr> backups = *answers;
  std::erase(backups, nullptr);
  return backups;
}

}  // namespace synod::simulation
