// Tells groups::memories() from the storages that outlive a node.
#pragma once

#include <synod/groups/group_storages.hpp>

namespace synod::groups {

[[nodiscard]] bool are_memories(const GroupStorages& storages);

}  // namespace synod::groups
