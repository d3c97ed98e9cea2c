// Runs the requests of a batch, for the log and for reads alike.
#pragma once

#include "store/presence/usher.hpp"

namespace store {

// Where a batch runs.
struct Stage {
  Database& database;
  const Audience& audience;
  Usher* usher;  // Null in a read.
  synod::StateVersion version;
  std::uint64_t seed;
  std::uint64_t script_milliseconds;
};

// Throws std::runtime_error for a batch that this program cannot have made. The node then drops its
// state, rather than differ from the others.
[[nodiscard]] Answer run_batch(const Batch& batch, const Stage& stage);
// The highest `since` of its commands.
[[nodiscard]] synod::StateVersion newest_version_in(const Batch& batch);

}  // namespace store
