// Decides whether some directories of a stopped cluster hold all that it has acknowledged.
#pragma once

#include <string>
#include <vector>

#include <absl/status/status.h>

#include "tools/shared/output.hpp"

namespace synod::tools {

// Ok if they are a quorum of every set of members that they know of since the newest snapshot. It
// says which nodes do not count. Requires: Survivors has accepted these sources.
[[nodiscard]] absl::Status check_quorum(const std::vector<std::string>& sources, Output& output);

}  // namespace synod::tools
