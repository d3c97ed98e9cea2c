// What a simulated node knows of its disk.
#include <algorithm>
#include <memory>
#include <utility>

#include "journal/set_aside.hpp"
#include "simulation/faults/disk_audit.hpp"
#include "simulation/simulated_node.hpp"

namespace synod::simulation {

void SimulatedNode::open_files() {
  const auto schedule = [this](Duration delay, Work work) {
    world_.scheduler.at(world_.scheduler.now().after(delay), lane_, std::move(work));
  };
  life_->files = std::make_unique<WatchedFiles>(disk_.make_file_system(schedule), disk_, ledger_);
  life_->must_keep_its_memory =
      loss_expected_ && !disk_.will_misread() && audit_as_a_start_reads().is_kept();
}

DiskVerdict SimulatedNode::audit() const { return simulation::audit(ledger_, disk_.image()); }

// A start also reads what a killed process has left in the cache.
DiskVerdict SimulatedNode::audit_as_a_start_reads() const {
  SimulatedDisk::Image image;
  for (const std::string& name : disk_.names()) image[name] = *disk_.content(name);
  return simulation::audit(ledger_, image);
}

bool SimulatedNode::has_files_aside() const {
  return std::ranges::any_of(disk_.names(), [](const std::string& name) {
    return journal_format::set_aside_as(name).has_value();
  });
}

}  // namespace synod::simulation
