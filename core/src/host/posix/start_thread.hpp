// The one way in which the library starts a thread.
#pragma once

#include <memory>
#include <system_error>
#include <thread>
#include <utility>

#include <absl/status/statusor.h>

#include "host/posix/blocked_signals.hpp"
#include "host/posix/errand.hpp"

namespace synod::posix {

// glibc does not unload a module while a thread has yet to destroy one of its thread_local objects.
// So after this call, dlclose() cannot take the code away from under the calling thread.
inline void keep_module_loaded() {
  [[maybe_unused]] thread_local const std::unique_ptr<int> anchor;
}

// The thread takes none of the program's signals. If the system has no thread to give, `function`
// is destroyed without a call, and the error is kUnavailable: a later attempt may succeed.
template <class Function>
[[nodiscard]] absl::StatusOr<std::thread> start_thread(Function function) {
  const BlockedSignals blocked;
  try {
    return std::thread([work = std::move(function)]() mutable {
      keep_module_loaded();
      work();
    });
  } catch (const std::system_error& thrown) {
    return absl::UnavailableError("cannot start a thread: " + thrown.code().message() +
                                  " (check the limits on tasks, processes and memory)");
  }
}

// As start_thread(), but nobody joins the thread. It counts as an errand until `function` returns.
template <class Function>
[[nodiscard]] absl::Status start_errand(Function function) {
  absl::StatusOr<std::thread> thread =
      start_thread([errand = begin_errand(), work = std::move(function)]() mutable { work(); });
  if (thread.ok()) thread->detach();
  return thread.status();
}

}  // namespace synod::posix
