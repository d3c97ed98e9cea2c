// File: client_command.hpp
//
// synod-calculator client: asks the cluster, whichever of its nodes answers.
#pragma once

#include <iosfwd>

#include "command_line.hpp"

namespace calculator {

// Prints values, and the answers to an operator's commands, to `out`, and everything else to `log`.
// The exit status: 3 if a request may have taken effect, 2 if one was not understood, 1 if one was
// refused or failed, otherwise 0.
[[nodiscard]] int run_client(const ClientCommand& command, std::ostream& out, std::ostream& log);

}  // namespace calculator
