// Messages as the client and the harness print them.
#pragma once

#include <string>
#include <vector>

namespace chat {

using Messages = std::vector<std::string>;

// In quotes, with escapes for quotes and control characters.
[[nodiscard]] std::string message_text(const std::string& message);
// The same, but only the beginning of a long one: for an error.
[[nodiscard]] std::string excerpt(const std::string& message);
// Such as ["a", "b"].
[[nodiscard]] std::string list_text(const Messages& messages);

}  // namespace chat
