// Ends a program with a message if the system refuses it a descriptor or a thread.
#pragma once

#include <iostream>
#include <system_error>

#include "common/exit_status.hpp"

namespace examples {

// Returns the exit status of `run`. The constructors of Asio and of threads throw at such a lack.
template <class Run>
[[nodiscard]] int reporting_lack(const char* program, Run run) {
  try {
    return run();
  } catch (const std::system_error& error) {
    std::cerr << program << ": cannot run: " << error.what() << '\n';
    return kCannotStart;
  }
}

}  // namespace examples
