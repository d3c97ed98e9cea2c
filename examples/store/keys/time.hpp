// The time of the replicated state. It comes from the log, never from a clock.
#pragma once

#include <cstdint>

namespace store {

using Time = std::int64_t;  // Milliseconds since 1970.

}  // namespace store
