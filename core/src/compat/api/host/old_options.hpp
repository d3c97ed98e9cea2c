// What the host does for programs of release 0.1.
#pragma once

#include <memory>

#include <synod/node_options.hpp>
#include <synod/state_machine.hpp>

namespace synod::compat {

// Moves each option of 0.1 that differs from its default to the option that replaces it.
[[nodiscard]] NodeOptions with_old_options(NodeOptions options, const StateMachine& state);

// Wraps a storage that is not one of the library's in a StorageAdapter.
[[nodiscard]] std::unique_ptr<Storage> adapted(std::unique_ptr<Storage> storage, Runtime& runtime);

}  // namespace synod::compat
