// What decorations for release 0.1 do with appends (ADR 56).
#pragma once

#include <synod/decoration.hpp>

namespace synod::compat {

// Offers the append to the hook that may change it, or take its `done`. The request keeps its id,
// and always has a `done` afterwards if it had one before.
[[nodiscard]] AppendVerdict offer_to_old_hook(Decoration& decoration, DecorationContext& context,
                                              AppendRequest& request);

// If the decoration has chosen the entry's id, moves that into a label. The node then numbers the
// entry like any other.
void label_own_id(AppendRequest& request);

}  // namespace synod::compat
