// The threads that have ever run a node's code, as the watchdog sees them.
#pragma once

#include <chrono>
#include <cstdint>

#include <absl/functional/function_ref.h>

#include <synod/detail/whereabouts.hpp>

namespace synod::watch {

// A thread that is where it was at the last look.
struct Stay {
  const Whereabouts* thread;
  WatchedNode* node;  // It may be gone: only compare it.
  std::uint64_t place;
  std::uint64_t looks;  // That have found it there, after the first.
  std::chrono::system_clock::time_point since;
};

// Lists the calling thread until it ends. Unless the thread has a stack for signals, it gets one,
// so that a handler can run after an endless recursion.
void enlist_this_thread();
// Looks at all threads, and calls `each` for those that stay. `each` must not call these functions.
void look_at_threads(absl::FunctionRef<void(const Stay&)> each);
// What the thread does at this moment. `has_called`: its call to its own node is still waiting.
[[nodiscard]] StallCause cause_of(const Whereabouts* thread, bool has_called);

}  // namespace synod::watch
