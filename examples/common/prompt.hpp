// Reads commands from standard input. On a terminal, libedit adds editing, history and completion.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace examples {

// Of a longer line, read_line() returns only the first kLineBytesMax + 1 bytes.
inline constexpr std::size_t kLineBytesMax = 1u << 20;

// The words that can complete the last word of `line`.
using Completer = std::function<std::vector<std::string_view>(std::string_view line)>;

// Runs before the reader waits for input or ends the process, so that earlier lines get their
// answers. If it returns false, the reader does neither, and the input counts as ended.
using BeforePause = std::function<bool()>;

[[nodiscard]] bool reads_from_a_terminal();

// Blocks until it has a line, and returns nothing at the end of the input. It shows the prompt only
// on a terminal, on standard error. Other input loses a UTF-8 mark before a line, and a "\r" after
// it. If it has the mark of UTF-16, or ends its lines with CR alone, the process ends with a
// message and kWrongUsage.
[[nodiscard]] std::optional<std::string> read_line(
    const std::string& prompt, Completer completer = nullptr,
    const BeforePause& before_pause = [] { return true; });
// The same for a program that must not store or skip other bytes: the process ends in that way at
// any line of a script that is not UTF-8, or that has a CR alone.
[[nodiscard]] std::optional<std::string> read_text_line(
    const std::string& prompt, Completer completer = nullptr,
    const BeforePause& before_pause = [] { return true; });

}  // namespace examples
