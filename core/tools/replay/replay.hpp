// Runs the protocol on the recordings of real nodes (docs/how-to/symptoms.md).
#pragma once

#include "tools/shared/flags.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// Returns the exit status: 0, 1 if a replay differs or a file cannot be used, or 2 for wrong usage.
[[nodiscard]] int run_replay(const Words& words, Output& output);

}  // namespace synod::tools
