#include "common/prompt.hpp"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <utility>

#include <synod/text.hpp>

#include "common/exit_status.hpp"

#ifdef EXAMPLES_HAVE_EDITLINE
#include <editline/readline.h>
#endif

namespace examples {
namespace {

std::size_t lines_read = 0;

// The lines before this one have run, so the message says where to go on.
void exit_unless_text(std::string_view line, const BeforePause& before_pause) {
  const std::string flaw = synod::flaw_in_line(line);
  if (flaw.empty() || !before_pause()) return;
  std::cout.flush();
  std::cerr << "cannot read standard input: line " << lines_read << ' ' << flaw << std::endl;
  std::_Exit(kWrongUsage);
}

// As getchar(), whose buffer does not tell whether the next call would wait.
int next_byte(const BeforePause& before_pause) {
  static std::array<char, 4096> buffer;
  static std::string_view unread;
  if (unread.empty()) {
    pollfd input = {STDIN_FILENO, POLLIN, 0};
    if (poll(&input, 1, 0) <= 0 && !before_pause()) return EOF;
    const ssize_t size = read(STDIN_FILENO, buffer.data(), buffer.size());
    if (size <= 0) return EOF;
    unread = {buffer.data(), static_cast<std::size_t>(size)};
  }
  const auto next = static_cast<unsigned char>(unread.front());
  unread.remove_prefix(1);
  return next;
}

std::optional<std::string> read_plain_line(const BeforePause& before_pause) {
  std::string line;
  int next = 0;
  while ((next = next_byte(before_pause)) != EOF && next != '\n') {
    if (line.size() <= kLineBytesMax) line += static_cast<char>(next);
  }
  if (next == EOF && line.empty()) return std::nullopt;
  // A caller that takes any bytes still refuses a whole file of UTF-16, or of lines that end in CR.
  if (++lines_read == 1) {
    const bool is_utf16 = line.starts_with("\xff\xfe") || line.starts_with("\xfe\xff");
    if (is_utf16 || (next == EOF && line.contains('\r'))) exit_unless_text(line, before_pause);
  }
  if (line.size() > kLineBytesMax) return line;
  line = synod::without_byte_order_mark(line);
  if (line.ends_with('\r')) line.pop_back();
  return line;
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
  return read_plain_line([] { return true; });
}
#endif

}  // namespace

bool reads_from_a_terminal() {
  static const bool is_terminal = isatty(STDIN_FILENO) != 0;
  return is_terminal;
}

std::optional<std::string> read_line(const std::string& prompt, Completer completer,
                                     const BeforePause& before_pause) {
  if (!reads_from_a_terminal()) return read_plain_line(before_pause);
  if (!before_pause()) return std::nullopt;
  std::optional<std::string> line = read_edited_line(prompt, std::move(completer));
  if (!line.has_value()) std::cerr << std::endl;
  return line;
}

std::optional<std::string> read_text_line(const std::string& prompt, Completer completer,
                                          const BeforePause& before_pause) {
  std::optional<std::string> line = read_line(prompt, std::move(completer), before_pause);
  if (!line.has_value() || line->size() > kLineBytesMax || reads_from_a_terminal()) return line;
  exit_unless_text(*line, before_pause);
  return line;
}

}  // namespace examples
