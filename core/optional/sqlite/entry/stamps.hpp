// File: stamps.hpp
//
// How time and chance reach the entries: through the log (docs/formats/database.md).
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include <synod/bytes.hpp>
#include <synod/log_time.hpp>
#include <synod/types.hpp>

namespace synod::detail {

// Its key in synod_head. Rows with negative keys belong to the data, and travel in snapshots.
inline constexpr std::int64_t kStampRow = -1;

struct SqlStamp {
  std::int64_t milliseconds = 0;  // Since 1970.
  std::array<std::uint32_t, 8> seed = {};
  std::uint32_t sqlite_version = 0;  // Of the node that made it.

  [[nodiscard]] static std::optional<SqlStamp> decode(std::span<const std::byte> bytes);
  [[nodiscard]] Bytes encode() const;
  [[nodiscard]] LogDate date() const { return LogDate(std::chrono::milliseconds(milliseconds)); }
  // This stamp, as it takes effect after `last`.
  [[nodiscard]] SqlStamp after(const SqlStamp& last) const;
};

// Makes this node's stamps, and compares those of others with it.
class SqlStamper {
 public:
  // Zero: it makes none.
  explicit SqlStamper(std::chrono::milliseconds interval);

  // Empty if none is due.
  [[nodiscard]] Payload make();
  // A warning, or nothing. Another thread may call this one.
  [[nodiscard]] std::string compare(const SqlStamp& stamp);

 private:
  const std::chrono::milliseconds interval_;
  const std::int64_t started_at_;
  std::optional<std::int64_t> made_at_;
  std::uint32_t warned_of_ = 0;  // A version.
};

// The random bytes of one entry. They are the key stream of ChaCha20 (RFC 8439), because programs
// use them as secrets, and SQLite's own cannot be predicted from earlier ones either.
class SqlChance {
 public:
  SqlChance(const std::array<std::uint32_t, 8>& seed, RoundNum round);

  void fill(std::span<std::byte> bytes);

 private:
  using Block = std::array<std::uint32_t, 16>;

  void next_block();

  Block input_ = {};
  Block block_ = {};
  std::size_t used_ = sizeof(Block);
};

}  // namespace synod::detail
