// What the live page of a host adds to that of a node: groups.js, and the census that it reads.
#pragma once

#include <string>

#include "groups/admin/census.hpp"

namespace synod::groups {

extern const char* const kGroupsScript;

// Its size does not grow with the number of groups.
[[nodiscard]] std::string census_json(const Census& census);

}  // namespace synod::groups
