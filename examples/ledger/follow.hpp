// The change feed.
#pragma once

#include <synod/feed_page.hpp>

#include "ledger/connection.hpp"

namespace ledger {

enum class Until : bool { kCaughtUp, kForEver };

// Prints each change that took effect after `after`, once and in order, with its position.
// Returns the exit status.
[[nodiscard]] int print_feed(Connection& connection, synod::FeedPosition after, Until until);

}  // namespace ledger
