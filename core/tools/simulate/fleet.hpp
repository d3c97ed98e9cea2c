// Plays many seeds in child processes, so that one crash does not end the other runs.
#pragma once

#include "tools/simulate/arguments.hpp"
#include "tools/simulate/totals.hpp"

namespace synod::simulation::tool {

// Prints one run, and adds it to the list "runs".
void print_run(const RunReport& report, tools::Output& output);

// Prints the totals that --totals or --probes ask for.
void print_sums(const Arguments& arguments, const Totals& totals, tools::Output& output);

// Plays all seeds, and prints failures, progress and a summary. Returns the exit status: 0, 1 if a
// seed failed, or 130 after an interrupt.
[[nodiscard]] int play_fleet(const Arguments& arguments, tools::Output& output);

}  // namespace synod::simulation::tool
