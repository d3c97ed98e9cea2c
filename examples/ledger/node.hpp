// `synod-ledger node`: one node of the ledger.
#pragma once

#include <string>
#include <vector>

namespace ledger {

// Serves until a signal or an error, and returns the exit status.
[[nodiscard]] int run_node(std::vector<std::string> arguments);

}  // namespace ledger
