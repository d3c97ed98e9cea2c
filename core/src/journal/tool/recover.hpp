// synod-journal recover: makes a new cluster from the journals that are left after a quorum is
// lost.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <absl/status/status.h>

// Prints what the directories hold, and changes none of them. With `into`, writes there the journal
// with which the node of the first directory begins the new cluster.
[[nodiscard]] absl::Status recover_cluster(const std::vector<std::string>& directories,
                                           const std::optional<std::string>& into);
