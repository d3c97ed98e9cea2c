// The admin port's commands that begin with the word `groups`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/groups/detail/host_core.hpp>

namespace synod::groups {

[[nodiscard]] std::vector<std::string_view> forms_of_groups_commands();
// From any thread, and `done` may be called on any.
void run_groups_command(const HostCorePtr& host, std::vector<std::string> words,
                        absl::AnyInvocable<void(std::string)> done);

}  // namespace synod::groups
