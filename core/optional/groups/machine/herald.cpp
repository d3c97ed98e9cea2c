#include "groups/machine/herald.hpp"

#include <synod/fields.hpp>

namespace synod::groups {

void Herald::on_message(DecorationContext& context, NodeId from, std::span<const std::byte> bytes) {
  Bulletin bulletin;
  if (from_bytes(bytes, bulletin)) board_->posted[from] = {std::move(bulletin), context.now()};
}

}  // namespace synod::groups
