// Keeps an operator from removing a machine that a group needs for its quorum.
#pragma once

#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/groups/detail/host_core.hpp>

namespace synod::groups {

// Runs a `member` command at group 0. Without `force`, it refuses one that would leave a group no
// quorums of working copies on the remaining machines: such a group cannot replace
// the others. So it does with `replace`, whose removal comes too late to be checked.
void run_member_command(const HostCorePtr& host, std::vector<std::string> words,
                        absl::AnyInvocable<void(std::string)> done);

}  // namespace synod::groups
