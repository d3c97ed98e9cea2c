// The change feed.
#pragma once

#include <synod/types.hpp>

#include "ledger/connection.hpp"

namespace ledger {

enum class Until : bool { kCaughtUp, kForEver };

// Prints each change that took effect after round `after`, once and in order, with its round.
// Returns the exit status.
[[nodiscard]] int print_feed(Connection& connection, synod::RoundNum after, Until until);

}  // namespace ledger
