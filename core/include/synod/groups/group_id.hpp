// File: group_id.hpp
//
// The name of one of the groups that share a set of machines.
#pragma once

#include <string>

#include <synod/types.hpp>

namespace synod::groups {

// The application chooses it, and uses it for one group only, even after that group's removal.
// 0 is the cluster of the machines themselves.
using GroupId = Number<struct GroupTag>;

// "group 7".
[[nodiscard]] std::string describe(GroupId group);

SYNOD_PRINTS_AS(GroupId, describe);

}  // namespace synod::groups
