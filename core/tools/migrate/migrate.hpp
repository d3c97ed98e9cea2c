// synod migrate: makes a cluster of this release from the directories of one of Synod 0.1.
#pragma once

#include "tools/shared/flags.hpp"
#include "tools/shared/output.hpp"

namespace synod::tools {

// Returns the exit status: 0 done, 1 acknowledged entries may be missing, 2 wrong usage, 3 a
// directory cannot be used.
[[nodiscard]] int run_migrate(const Words& words, Output& output);

}  // namespace synod::tools
