// What each of the three processes does.
#pragma once

#include <cstdint>
#include <string>

namespace board {

inline constexpr std::uint64_t kNodes = 3;

struct Settings {
  std::string directory;  // For the pipes and the storages.
  bool is_verbose = false;
};

// Runs a node, and prints one line when it has heard the others. Then it answers each line of
// standard input with one line: it shows the board for an empty line, and posts any other line. The
// process ends with its input.
[[noreturn]] void run_node(std::uint64_t id, const Settings& settings);

}  // namespace board
