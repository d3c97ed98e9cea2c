// File: entry_key.hpp
//
// The key of an append, as its entry carries it. Not for applications: they set AppendOptions::key.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

namespace synod {

struct EntryKey {
  // A hash of the user's name. Callers choose only their keys, so none can aim at another's.
  std::uint64_t user = 0;
  // The two halves of a UUID of version 7, or two hashes of any other key.
  std::uint64_t high = 0;
  std::uint64_t low = 0;
  std::uint32_t request = 0;  // From AppendOptions::request_hash; 0 if there is none.
  bool is_dated = false;

  // `place` counts the entries of one call, which all get different keys of the same date.
  [[nodiscard]] static EntryKey of(std::string_view user, std::string_view key,
                                   std::uint64_t request_hash = 0, std::uint64_t place = 0);
  // Since 1970. Requires: the key is dated.
  [[nodiscard]] std::chrono::milliseconds date() const {
    return std::chrono::milliseconds(high >> 16);
  }

  friend bool operator==(const EntryKey&, const EntryKey&) = default;
};

}  // namespace synod
