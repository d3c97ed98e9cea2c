#include "chat/list_text.hpp"

#include <absl/strings/escaping.h>
#include <absl/strings/str_replace.h>

namespace chat {

std::string message_text(const std::string& message) {
  return '"' + absl::StrReplaceAll(absl::Utf8SafeCEscape(message), {{"\\'", "'"}}) + '"';
}

std::string excerpt(const std::string& message) {
  constexpr std::size_t kBytesMax = 40;
  return message_text(message.substr(0, kBytesMax)) + (message.size() > kBytesMax ? "..." : "");
}

std::string list_text(const Messages& messages) {
  std::string text = "[";
  for (const std::string& message : messages) {
    text += (text.size() > 1 ? ", " : "") + message_text(message);
  }
  return text + "]";
}

}  // namespace chat
