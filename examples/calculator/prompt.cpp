#include "prompt.hpp"

#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <utility>
#include <vector>

#ifdef CALCULATOR_HAS_EDITLINE
#include <editline/readline.h>
#endif

#include "lines.hpp"

namespace calculator {
namespace {

std::optional<std::string> read_plain_line() {
  std::string line;
  return std::getline(std::cin, line) ? std::optional(line) : std::nullopt;
}

#ifdef CALCULATOR_HAS_EDITLINE
// libedit calls this with `count` 0, 1, … until it returns null, and frees the results.
char* next_completion(const char* /*word*/, int count) {
  const std::vector<std::string_view> words =
      completions({rl_line_buffer, static_cast<std::size_t>(rl_point)});
  const auto at = static_cast<std::size_t>(count);
  return at < words.size() ? strndup(words[at].data(), words[at].size()) : nullptr;
}

std::optional<std::string> read_edited_line() {
  rl_outstream = stderr;
  rl_attempted_completion_function = [](const char* word, int, int) {
    rl_attempted_completion_over = 1;  // No names of files.
    return rl_completion_matches(word, next_completion);
  };
  char* const read = readline("> ");
  if (read == nullptr) return std::nullopt;
  std::string line(read);
  std::free(read);
  if (!line.empty()) add_history(line.c_str());
  return line;
}
#else
std::optional<std::string> read_edited_line() {
  std::cerr << "> " << std::flush;
  return read_plain_line();
}
#endif

}  // namespace

std::optional<std::string> read_line() {
  if (isatty(STDIN_FILENO) == 0) return read_plain_line();
  static bool has_greeted = false;
  if (!std::exchange(has_greeted, true)) std::cerr << help_line() << std::endl;
  std::optional<std::string> line = read_edited_line();
  if (!line.has_value()) std::cerr << std::endl;
  return line;
}

}  // namespace calculator
