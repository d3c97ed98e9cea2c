// Keeps count of the work on threads that nobody joins.
#pragma once

#include <chrono>
#include <memory>

namespace synod::posix {

// A call of a name server, a disk or the log's writer may hang, so its owner does not wait for it.
// The thread that makes the call holds an Errand instead, and ends when it has dropped that.
using Errand = std::shared_ptr<const void>;

// Any thread may call this, and any thread may drop the result.
[[nodiscard]] Errand begin_errand();

// Returns whether the errands that have begun so far ended within `patience`. No later call waits
// for the same errands, so one that hangs delays the process only once.
bool await_errands(std::chrono::milliseconds patience);

}  // namespace synod::posix
