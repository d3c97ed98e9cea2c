#include <synod/groups/group_id.hpp>

namespace synod::groups {

std::string describe(GroupId group) { return "group " + std::to_string(group.value()); }

}  // namespace synod::groups
