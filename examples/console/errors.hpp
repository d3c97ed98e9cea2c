// The two ways in which a command fails. Each text is one line that says what to do.
#pragma once

#include <stdexcept>

namespace console {

// The command was wrong, and has changed nothing. The session goes on.
struct Mistake : std::runtime_error {
  using runtime_error::runtime_error;
};

// A port or the data directory cannot be used. The session ends.
struct CannotRun : std::runtime_error {
  using runtime_error::runtime_error;
};

}  // namespace console
