// Runs the admin port's commands, or forwards them to the node's decorations.
#pragma once

#include <string>

#include <absl/functional/any_invocable.h>

#include <synod/detail/node_core.hpp>

namespace synod {

// From any thread. `done` gets one line that begins with ok, failed, unknown or error.
void run_admin_command(const NodeCorePtr& core, const std::string& line,
                       absl::AnyInvocable<void(std::string)> done);

// Whether the command writes to a path that the line names.
[[nodiscard]] bool writes_where_it_is_told(const std::string& line);

}  // namespace synod
