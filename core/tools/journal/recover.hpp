// synod-journal recover: makes a new cluster from the journals that are left after a quorum is
// lost.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <absl/status/status.h>

#include <synod/types.hpp>

#include "tools/shared/output.hpp"

// A source is the directory of a journal, or the file of a backup. Prints what the sources hold.
// With `into`, writes there the journal with which the node of the first source begins the new
// cluster, and retires the directories. `leap_to` is as in Salvage::finish().
[[nodiscard]] absl::Status recover_cluster(const std::vector<std::string>& sources,
                                           const std::optional<std::string>& into,
                                           std::optional<synod::RoundNum> leap_to,
                                           synod::tools::Output& output);

// Keeps any node from starting with the journal in `source`, if that is a directory.
void retire_source(const std::string& source, const std::string& new_cluster,
                   synod::tools::Output& output);
