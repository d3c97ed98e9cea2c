// File: client_command.hpp
//
// synod-calculator client: asks the cluster, whichever of its nodes answers.
#pragma once

#include <functional>
#include <iosfwd>
#include <optional>
#include <string>

#include "command_line.hpp"

namespace calculator {

// Empty at the end of the input.
using ReadLine = std::function<std::optional<std::string>()>;

// Prints values, and the answers to an operator's commands, to `out`, and everything else to `log`.
// The exit status: 3 if a request may have taken effect, 2 if one was not understood, 1 if one was
// refused or failed, otherwise 0.
[[nodiscard]] int run_client(const ClientCommand& command, const ReadLine& read_line,
                             std::ostream& out, std::ostream& log);

}  // namespace calculator
