#include "common/prompt.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <utility>

#include <synod/text.hpp>

#ifdef EXAMPLES_HAVE_EDITLINE
#include <editline/readline.h>
#endif

namespace examples {
namespace {

std::optional<std::string> read_plain_line() {
  static synod::TextDecoder decoder;
  static std::string unread;  // At the start, the decoder can give more than one line at once.
  static bool has_newline = false;
  std::string line;
  for (bool has_ended = false;;) {
    const std::size_t end = unread.find('\n');
    line.append(unread, 0, std::min(end, kLineBytesMax + 1 - line.size()));
    unread.erase(0, end == unread.npos ? end : end + 1);
    has_newline = has_newline || end != unread.npos;
    if (end != unread.npos) return line;
    if (has_ended && !has_newline && !line.empty() && line.size() <= kLineBytesMax) {
      std::ranges::replace(line, '\r', '\n');  // As synod::decode_text() does.
      unread = std::exchange(line, {}) + '\n';
      continue;
    }
    if (has_ended) return line.empty() ? std::nullopt : std::optional(line);
    const int next = std::getchar();
    const char byte = static_cast<char>(next);
    has_ended = next == EOF;
    has_ended ? decoder.finish(unread) : decoder.add({&byte, 1}, unread);
  }
}

#ifdef EXAMPLES_HAVE_EDITLINE
Completer present_completer;  // libedit's callbacks have no argument for it.

// libedit calls this with `count` 0, 1, … until it returns null, and frees the results.
char* next_completion(const char* /*word*/, int count) {
  if (present_completer == nullptr) return nullptr;
  const std::vector<std::string_view> words =
      present_completer({rl_line_buffer, static_cast<std::size_t>(rl_point)});
  const auto at = static_cast<std::size_t>(count);
  return at < words.size() ? strndup(words[at].data(), words[at].size()) : nullptr;
}

std::optional<std::string> read_edited_line(const std::string& prompt, Completer completer) {
  present_completer = std::move(completer);
  rl_outstream = stderr;
  rl_attempted_completion_function = [](const char* word, int, int) {
    rl_attempted_completion_over = 1;  // No names of files.
    return rl_completion_matches(word, next_completion);
  };
  char* const read = readline(prompt.c_str());
  if (read == nullptr) return std::nullopt;
  std::string line(read);
  std::free(read);
  if (!line.empty()) add_history(line.c_str());
  return line;
}
#else
std::optional<std::string> read_edited_line(const std::string& prompt, Completer /*completer*/) {
  std::cerr << prompt << std::flush;
  return read_plain_line();
}
#endif

}  // namespace

bool reads_from_a_terminal() { return isatty(STDIN_FILENO) != 0; }

std::optional<std::string> read_line(const std::string& prompt, Completer completer) {
  if (!reads_from_a_terminal()) return read_plain_line();
  std::optional<std::string> line = read_edited_line(prompt, std::move(completer));
  if (!line.has_value()) std::cerr << std::endl;
  return line;
}

}  // namespace examples
