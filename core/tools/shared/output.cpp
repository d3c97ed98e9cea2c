#include "tools/shared/output.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdarg>
#include <cstdio>

#include <synod/text.hpp>

namespace synod::tools {
namespace {

[[gnu::format(printf, 1, 0)]] std::string formatted(const char* format, std::va_list values) {
  std::va_list again;
  va_copy(again, values);
  std::string text(std::max(0, std::vsnprintf(nullptr, 0, format, again)), '\0');
  va_end(again);
  std::vsnprintf(text.data(), text.size() + 1, format, values);
  return text;
}

}  // namespace

std::string printable_lines(std::string_view text) {
  std::string lines;
  for (std::size_t end = 0; (end = text.find_first_of("\n\t")) != text.npos;) {
    lines += printable_text(text.substr(0, end)) + text[end];
    text.remove_prefix(end + 1);
  }
  return lines + printable_text(text);
}

void Output::print_line(std::string_view line) {
  write(Stream::kResults, line);
  write(Stream::kResults, "\n");
}

void Output::print(const char* format, ...) {
  std::va_list values;
  va_start(values, format);
  write(Stream::kResults, formatted(format, values));
  va_end(values);
}

void Output::remark(const char* format, ...) {
  std::va_list values;
  va_start(values, format);
  write(Stream::kRemarks, formatted(format, values));
  va_end(values);
}

void StandardOutput::write(Stream stream, std::string_view text) {
  if (text.empty()) return;
  if (stream == Stream::kRemarks) flush();  // Keeps the order if both go to one file.
  constexpr std::string_view kRedraw = "\r\x1b[K";
  const bool redraws = stream == Stream::kRemarks && text.starts_with(kRedraw);
  const std::size_t kept = redraws ? kRedraw.size() : 0;
  const std::string shown = std::string(text.substr(0, kept)) + printable_lines(text.substr(kept));
  std::fwrite(shown.data(), 1, shown.size(), stream == Stream::kResults ? stdout : stderr);
}

void StandardOutput::flush() { std::fflush(stdout); }

bool StandardOutput::is_terminal() const { return ::isatty(STDERR_FILENO) != 0; }

}  // namespace synod::tools
