// The commands of the ledger's client.
#pragma once

#include <string>
#include <vector>

#include "ledger/connection.hpp"

namespace ledger {

// One line for each command.
[[nodiscard]] std::string help_of_commands();
// Runs the command in `words`, which is not empty. Returns the exit status.
[[nodiscard]] int run_command(Connection& connection, const std::vector<std::string>& words);
// Runs one command for each line of standard input. It goes on after a refusal, and ends after any
// other failure. Returns the exit status of the last failure.
[[nodiscard]] int run_commands_from_input(Connection& connection);

}  // namespace ledger
