// File: node_command.hpp
//
// synod-calculator node: one member of the cluster, until SIGTERM or SIGINT.
#pragma once

#include "command_line.hpp"

namespace calculator {

// The exit status: 0 after a signal, 1 if the node stopped by itself, 3 if it could not start.
[[nodiscard]] int run_node(NodeCommand& command);

}  // namespace calculator
