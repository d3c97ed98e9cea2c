// The two exceptions that end a run early.
#pragma once

#include <stdexcept>

namespace chat {

// The servers did something wrong, so the verdict is "fail".
struct Failure : std::runtime_error {
  using runtime_error::runtime_error;
};

// The harness cannot go on, so there is no verdict.
struct Obstacle : std::runtime_error {
  using runtime_error::runtime_error;
};

}  // namespace chat
