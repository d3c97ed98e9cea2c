// Runs simulated clusters (docs/testing/simulator.md).
#pragma once

#include "tools/shared/flags.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// Returns the exit status: 0, 1 if a seed failed, 2 for wrong usage, or 130 after an interrupt. It
// may fork, and handle SIGINT and SIGTERM, so the process must have no other thread.
[[nodiscard]] int run_simulate(const Words& words, Output& output);

}  // namespace synod::tools
