// What one process of synod-bench-disk can be. Each takes its flags, and returns the exit status.
#pragma once

#include <string>
#include <vector>

namespace synod::bench {

// A node. At its end it prints the bytes that Synod has written itself, the zeros among them, and
// the bytes of their pages.
[[nodiscard]] int run_bank_node(std::vector<std::string> arguments);
// Opens accounts.
[[nodiscard]] int fill_bank(std::vector<std::string> arguments);
// Clients that transfer. Prints the number of transfers, and the seconds since the first answer.
[[nodiscard]] int load_bank(std::vector<std::string> arguments);
// Prints the Audit of one node.
[[nodiscard]] int audit_bank(std::vector<std::string> arguments);
// The control: the same transfers in a local SQLite that syncs each. Prints as load_bank() does.
[[nodiscard]] int run_local_bank(std::vector<std::string> arguments);

}  // namespace synod::bench
