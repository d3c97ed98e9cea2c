// File: page_trailer.hpp
//
// The checksum in the reserved bytes at the end of each page (docs/formats/database.md).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include <absl/functional/function_ref.h>

namespace synod::detail {

inline constexpr int kPageTrailerBytes = 24;
inline constexpr std::size_t kSqliteHeaderBytes = 100;
inline constexpr std::int64_t kLogHeaderBytes = 32;
inline constexpr std::int64_t kFrameHeaderBytes = 24;

// SQLite's own numbers are big-endian.
[[nodiscard]] std::uint32_t big_endian(std::span<const std::byte> bytes);
// Zero if `header` is not that of a database.
[[nodiscard]] std::size_t page_bytes_in(std::span<const std::byte> header);
// Exactly a trailer's bytes, or at least as many.
[[nodiscard]] bool reserves_trailers(std::span<const std::byte> header);
[[nodiscard]] bool has_room_for_trailers(std::span<const std::byte> header);
// SQLite never writes the page on which it takes its locks.
[[nodiscard]] bool is_lock_page(std::uint32_t number, std::size_t page_bytes);

// SQLite's checksum in the write-ahead log. Requires: the size is a multiple of 8.
using LogSum = std::array<std::uint32_t, 2>;
[[nodiscard]] LogSum log_sum_of(std::span<const std::byte> bytes);

// The first salt is in the upper half.
[[nodiscard]] std::uint64_t salts_in_log_header(std::span<const std::byte> header);

// The frame of a write-ahead log in which a page was written; zeros if there was none.
struct PageBirth {
  std::uint32_t salt = 0;   // The second one of the log.
  std::uint32_t frame = 0;  // Counted from 1.
  bool operator==(const PageBirth&) const = default;
};

// The offset in the log at which a frame ends, and so its page.
[[nodiscard]] std::uint64_t end_of_frame(std::uint64_t frame, std::size_t page_bytes);

// Tells the writes of a page apart, because the checksum also covers the birth.
struct PageVersion {
  std::uint32_t number = 0;
  std::uint32_t checksum = 0;
  bool operator==(const PageVersion&) const = default;
};

// Pages count from 1. The checksum that the write-ahead log has for the page stays the same.
void write_trailer(std::span<std::byte> page, std::uint32_t number, PageBirth birth);
// These three need only the end of a page, and check nothing.
[[nodiscard]] PageBirth birth_of(std::span<const std::byte> page);
[[nodiscard]] std::uint32_t number_named_by(std::span<const std::byte> page);
[[nodiscard]] PageVersion version_of(std::span<const std::byte> page);
// Requires: the page has a trailer. This one does not check that it is in its place.
[[nodiscard]] bool is_intact(std::span<const std::byte> page);
// Zero unless the page is intact.
[[nodiscard]] std::uint32_t number_of_intact(std::span<const std::byte> page);

// Fills the bytes from an offset of a file; with zeros beyond its end.
using ReadBytes = absl::FunctionRef<void(std::uint64_t, std::span<std::byte>)>;
// The size of a file's pages if they have trailers, or else zero. It does not rely on the header.
[[nodiscard]] std::size_t checked_page_bytes(ReadBytes read);

}  // namespace synod::detail
