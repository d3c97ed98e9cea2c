#include "tools/shared/output.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdarg>
#include <cstdio>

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
  std::fwrite(text.data(), 1, text.size(), stream == Stream::kResults ? stdout : stderr);
}

void StandardOutput::flush() { std::fflush(stdout); }

bool StandardOutput::is_terminal() const { return ::isatty(STDERR_FILENO) != 0; }

}  // namespace synod::tools
