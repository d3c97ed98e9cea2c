// A server's data directory. It holds the folder `journal`, and the file `owner` with a line such
// as "server 0 of 3". The journal checks its node's id itself, but knows nothing of --id and
// --count.
#pragma once

#include <absl/status/status.h>

#include "chat/server/arguments.hpp"

namespace chat {

inline constexpr char kJournalFolder[] = "journal";

// Creates the directory, and locks it until the process ends. With --fresh, it deletes the journal
// and nothing else. Fails if the directory is another server's.
[[nodiscard]] absl::Status claim_data_directory(const ServerArguments& arguments);

}  // namespace chat
