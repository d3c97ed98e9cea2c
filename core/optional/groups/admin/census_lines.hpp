// A census as the admin port's pairs of key=value. docs/reference/command.md lists the keys.
#pragma once

#include <optional>
#include <span>
#include <string>

#include <synod/groups/group_plan.hpp>

#include "groups/admin/census.hpp"

namespace synod::groups {

// The status line of group 0, and the pairs that sum up the others.
[[nodiscard]] std::string host_status_line(const Census& census);
// The sums, the machines, the first moves and the worst groups.
[[nodiscard]] std::string overview_line(const Census& census);

// These list groups by ascending id, above `after`. If the line is full, it ends with `more_after`.
// The groups of this machine, or only those in one condition.
[[nodiscard]] std::string page_of_machine(const Census& census, std::optional<GroupCondition> only,
                                          GroupId after);
[[nodiscard]] std::string page_of_cluster(const Census& census, std::span<const GroupLocation> all,
                                          GroupId after);

}  // namespace synod::groups
