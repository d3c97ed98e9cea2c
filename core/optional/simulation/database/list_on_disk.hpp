// The built-in state on disk. Its items are in a ListDatabase, and a ListState has its fields.
#pragma once

#include <memory>

#include <synod/simulation/cluster.hpp>
#include <synod/simulation/detail/state_on_disk.hpp>

namespace synod::simulation {

// It can import a ListState. The seed decides how its database restores snapshots.
[[nodiscard]] std::unique_ptr<StateOnDisk> make_list_on_disk(const SimulationOptions& options);

}  // namespace synod::simulation
