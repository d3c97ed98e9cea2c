// File: prompt.hpp
//
// Where the client's lines come from.
#pragma once

#include <optional>
#include <string>

namespace calculator {

// The next line of standard input; empty at its end. On a terminal it shows a prompt on standard
// error, with history and completion.
[[nodiscard]] std::optional<std::string> read_line();

}  // namespace calculator
