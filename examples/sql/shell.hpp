// Reads SQL from standard input, as the sqlite3 shell does, and runs it on the cluster.
#pragma once

#include <synod/client.hpp>

namespace sql {

// It goes on after a statement that fails, and ends if the cluster gives no answer. With
// `in_parts`, a long transaction becomes several. Returns the exit status.
[[nodiscard]] int run_shell(synod::ClientOptions options, bool in_parts);

}  // namespace sql
