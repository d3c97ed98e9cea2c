// Runs the requests of a batch, for the log and for reads alike.
#pragma once

#include "store/batch.hpp"
#include "store/keys/database.hpp"

namespace store {

// `listener` is null in a read. Throws std::runtime_error for a batch that this program cannot have
// made. The node then drops its state, rather than differ from the others.
[[nodiscard]] Answer run_batch(const Batch& batch, Database& database, Listener* listener,
                               std::uint64_t seed);

}  // namespace store
