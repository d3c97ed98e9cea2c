// The one way in which the library starts a thread.
#pragma once

#include <system_error>
#include <thread>
#include <utility>

#include <absl/status/statusor.h>

#include "host/posix/blocked_signals.hpp"

namespace synod::posix {

// The thread takes none of the program's signals. If the system has no thread to give, `function`
// is destroyed without a call, and the error is kUnavailable: a later attempt may succeed.
template <class Function>
[[nodiscard]] absl::StatusOr<std::thread> start_thread(Function function) {
  const BlockedSignals blocked;
  try {
    return std::thread(std::move(function));
  } catch (const std::system_error& thrown) {
    return absl::UnavailableError("cannot start a thread: " + thrown.code().message() +
                                  " (check the limits on tasks, processes and memory)");
  }
}

}  // namespace synod::posix
