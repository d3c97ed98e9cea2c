// The limits that decide what a command does. All nodes must have the same ones, so they are not
// options. README.md lists them.
#pragma once

#include <cstddef>

namespace store {

// One request, or one transaction with its watched keys. It must fit into one log entry.
inline constexpr std::size_t kRequestBytesMax = 4u << 20;
inline constexpr std::size_t kInlineBytesMax = 64u << 10;
inline constexpr std::size_t kStringBytesMax = 32u << 20;
inline constexpr std::size_t kReplyBytesMax = 128u << 20;
inline constexpr std::size_t kPatternBytesMax = 1024;
inline constexpr std::size_t kRandomPicksMax = 1'000'000;
inline constexpr std::size_t kWatchesMax = 16'384;

}  // namespace store
