// Writes the new directories of `synod migrate`.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include "old_data/migration.hpp"

namespace synod::tools {

// The name of a node's directory in the target.
[[nodiscard]] std::string directory_name(NodeId node);

// Makes `target`, with a directory for the first node and for each one that may be a member.
// However the process ends, `target` is complete or as it was. If it is the result of the same
// migration, it stays as it is. Returns the identity of its cluster.
[[nodiscard]] absl::StatusOr<ClusterId> write_target(const std::filesystem::path& target,
                                                     const std::vector<std::string>& sources,
                                                     migrate::Migration::Result result);

}  // namespace synod::tools
