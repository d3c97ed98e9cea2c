// The commands for journals and backups: inspect, verify, adopt, recover and import.
#pragma once

#include "tools/shared/flags.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// `words` begin with the command. Returns the exit status: 0, 1 if the files are not whole, 2 for
// wrong usage, or 3 if they cannot be used.
[[nodiscard]] int run_journal(const Words& words, Output& output);

}  // namespace synod::tools
