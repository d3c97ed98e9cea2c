// The descriptors with which a context waits.
#pragma once

#include <string>
#include <system_error>

#include <absl/status/status.h>
#include <asio/any_io_executor.hpp>
#include <asio/steady_timer.hpp>

namespace synod {

// A context opens them for its first timer or socket, whose constructor throws if that fails. After
// this has succeeded, none does.
[[nodiscard]] inline absl::Status open_reactor(const asio::any_io_executor& executor) {
  try {
    const asio::steady_timer first(executor);
  } catch (const std::system_error& thrown) {
    return absl::UnavailableError("cannot open the descriptors for events: " +
                                  thrown.code().message());
  }
  return absl::OkStatus();
}

}  // namespace synod
