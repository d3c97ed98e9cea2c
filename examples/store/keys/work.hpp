// Counts the work of commands, in estimated nanoseconds. An entry runs on every node, and again
// after each restart, so a command that ran for hours would end the cluster. A real clock cannot
// set the limit: all nodes must stop at the same command.
#pragma once

#include <cstdint>

#include "store/resp/text.hpp"

namespace store {

inline constexpr std::uint64_t kMillisecondOfWork = 1'000'000;
inline constexpr std::uint64_t kWorkMax = 10'000 * kMillisecondOfWork;
// One search or insertion in a tree. Touching a byte counts as 1.
inline constexpr std::uint64_t kStep = 250;
inline constexpr Text kTooMuchWork =
    "ERR this command or transaction needs too much work: do less at a time";

struct Work {
  std::uint64_t done = 0;
  std::uint64_t max = kWorkMax;
  // For compiling stored scripts, which only a node without them in its cache has to do.
  std::uint64_t risked = 0;
  std::uint64_t last_script = 0;

  // Call this before the work, and before the command changes anything.
  void spend(std::uint64_t amount) {
    if (done + amount > max) {
      throw Error{std::string(kTooMuchWork), true};
    }
    done += amount;
  }
};

}  // namespace store
