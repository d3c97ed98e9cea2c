// The flags of the programs in core/tools. CLI11 parses them, as it does those of a server.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace synod::tools {

using Words = std::vector<std::string>;

struct Flag {
  std::string name;  // With its dashes.
  // What its value must be, as in "--seed needs a number". Empty if it takes no value. If it names
  // a directory, a file or a path, the parser refuses the slips in paths, such as a leading ~.
  std::string wants;
  // Called at each use of the flag, in order. Returns false to refuse the value, which is not
  // empty.
  std::function<bool(std::string_view value)> read;
};

// A flag without a value, which sets `is_given`.
[[nodiscard]] Flag switch_flag(std::string name, bool& is_given);
// A flag whose value is any text.
[[nodiscard]] Flag text_flag(std::string name, std::string wants, std::string& text);

struct Syntax {
  std::vector<Flag> flags;
  // Asked after each operand. If it says yes, all later words are operands too.
  std::function<bool(const Words& operands)> ends_flags = nullptr;
};

struct CommandLine {
  Words operands;
  std::string mistake;  // One of them, for a person. Empty if there is none.
};

// Flags and operands may alternate. A value follows its flag after "=" or as the next word, unless
// that looks like a flag. "-" is an operand, and so is every word after "--". The flags after a
// mistake are still read, because they may say how to report it.
[[nodiscard]] CommandLine parse_flags(std::span<const std::string> words, const Syntax& syntax);

// Whether --help or -h stands before any "--".
[[nodiscard]] bool asks_for_help(const Words& words);

// The arguments of main(), without the program's name.
[[nodiscard]] Words arguments_of(int count, const char* const* arguments);

}  // namespace synod::tools
