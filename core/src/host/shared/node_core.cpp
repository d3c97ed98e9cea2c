// The functions of NodeCore that an implementation need not override.
#include <synod/detail/node_core.hpp>

#include <memory>

#include <synod/decoration.hpp>

namespace synod {

Decoration* NodeCore::find_or_add(std::unique_ptr<Decoration> /*decoration*/) { return nullptr; }

}  // namespace synod
