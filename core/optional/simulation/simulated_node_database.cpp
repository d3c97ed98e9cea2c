// What a simulated node does for a state on disk.
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>

#include "simulation/database/list_on_disk.hpp"
#include "simulation/database/watched_store.hpp"
#include "simulation/simulated_node.hpp"

namespace synod::simulation {

void SimulatedNode::make_database(std::uint64_t seed) {
  SYNOD_CHECK(!world_.options.state, "SimulationOptions::state cannot be on disk: use check().");
  if (world_.reference == nullptr) {
    std::unique_ptr<StateOnDisk> state = world_.observer->make_state_on_disk();
    if (state == nullptr) state = make_list_on_disk(world_.options);
    world_.reference =
        std::make_shared<ReferenceCopy>(std::move(state), world_.observer, world_.checker);
  }
  database_ =
      std::make_unique<SimulatedDatabase>(world_.reference->state().make_files(), mix(seed));
}

std::unique_ptr<StateMachine> SimulatedNode::make_state() {
  if (database_ == nullptr || keeps_state_in_memory_) return world_.observer->make_state(process());
  WatchedStore::Stage stage{world_.scheduler, world_.checker, *world_.reference,
                            world_.feeds.get()};
  if (world_.tracing()) stage.trace = std::bind_front(&World::trace, &world_, process());
  life_->store = std::make_shared<WatchedStore>(std::move(stage), lane_, *database_, process());
  life_->storage->listen(*life_->store);
  return life_->store->make_machine();
}

// A wiped machine may have had its database on another volume.
void SimulatedNode::replace_journal_of_database(bool is_wiped) {
  if (database_ == nullptr) return;
  database_->may_not_fit = true;
  if (is_wiped && database_->prng().chance(0.5)) database_->become({});
}

void SimulatedNode::read_database(Duration timeout,
                                  absl::AnyInvocable<void(const DiskReading&)> function,
                                  absl::AnyInvocable<void(absl::Status)> done) {
  life_->store->read(timeout, std::move(function), std::move(done));
}

void SimulatedNode::copy_snapshot(SnapshotCopied done) {
  if (is_on_disk()) life_->store->on_backup();
  life_->runner->copy_snapshot(std::move(done));
}

}  // namespace synod::simulation
