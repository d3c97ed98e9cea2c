// The limits that decide what a command does. All nodes must have the same ones, so they are not
// options.
#pragma once

#include <cstddef>
#include <cstdint>

#include <synod/version.hpp>

namespace store {

inline constexpr std::size_t kValueBytesMax = 64u << 20;  // One word of a request.
// One request, or one transaction.
inline constexpr std::size_t kRequestBytesMax = kValueBytesMax + (1u << 20);
// What one log entry holds of a batch. From version 1 on, longer requests arrive in parts.
inline constexpr std::size_t kBatchBytesMax = 4u << 20;
inline constexpr std::size_t kInlineBytesMax = 64u << 10;
inline constexpr std::size_t kStringBytesMax = 32u << 20;
inline constexpr std::size_t kReplyBytesMax = 128u << 20;
// What a transaction or a script that has begun may add above --max-memory.
inline constexpr std::size_t kReserveBytes = 256u << 20;
inline constexpr std::size_t kPatternBytesMax = 1024;
inline constexpr std::size_t kRandomPicksMax = 1'000'000;
inline constexpr std::size_t kWatchesMax = 16'384;
// The default and the highest value of script-work-limit. The first lets BullMQ remove 200,000
// jobs. The default of --leader-timeout depends on the first.
inline constexpr std::uint64_t kScriptMilliseconds = 2000;
inline constexpr std::uint64_t kScriptMillisecondsMax = 9000;

// For a string that commands such as APPEND build.
[[nodiscard]] constexpr std::size_t string_bytes_max(synod::StateVersion version) {
  return version >= 1 ? kValueBytesMax : kStringBytesMax;
}

}  // namespace store
