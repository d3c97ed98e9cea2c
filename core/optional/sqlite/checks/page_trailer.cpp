#include "sqlite/checks/page_trailer.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

#include <synod/bytes.hpp>
#include <synod/checksum.hpp>

namespace synod::detail {
namespace {

// Turns the number of an early page into bytes that no text has.
constexpr std::uint32_t kPageNumberMask = 0xf5c1fec0;
constexpr std::size_t kPageBytesMin = 512;
constexpr std::size_t kSqlitePageBytesMax = 65536;
constexpr std::size_t kLockOffset = 1 << 30;

struct PageTrailer {
  PageBirth birth = {};
  std::uint32_t masked_number = 0;
  std::uint32_t checksum = 0;  // Of all bytes before it.
  std::array<std::uint32_t, 2> balance = {};
};
static_assert(sizeof(PageTrailer) == kPageTrailerBytes);
static_assert(std::endian::native == std::endian::little);

PageTrailer trailer_of(std::span<const std::byte> page) {
  std::array<std::byte, sizeof(PageTrailer)> bytes = {};
  std::ranges::copy(page.last(bytes.size()), bytes.begin());
  return std::bit_cast<PageTrailer>(bytes);
}

std::uint32_t checksum_of_page(std::span<const std::byte> page) {
  return crc32c(page.first(page.size() - sizeof(PageTrailer) + offsetof(PageTrailer, checksum)));
}

PageTrailer read_trailer(ReadBytes read, std::uint32_t number, std::size_t page_bytes) {
  std::array<std::byte, kPageTrailerBytes> bytes = {};
  read(number * page_bytes - bytes.size(), bytes);
  return trailer_of(bytes);
}

bool names_page(const PageTrailer& trailer, std::uint32_t number) {
  return (trailer.masked_number ^ kPageNumberMask) == number;
}

}  // namespace

std::uint32_t big_endian(std::span<const std::byte> bytes) {
  std::uint32_t number = 0;
  for (const std::byte each : bytes) number = number << 8 | std::to_integer<std::uint32_t>(each);
  return number;
}

std::size_t page_bytes_in(std::span<const std::byte> header) {
  if (!std::ranges::equal(header.first(16), std::as_bytes(std::span("SQLite format 3")))) return 0;
  const std::size_t size = big_endian(header.subspan(16, 2));
  if (size == 1) return kSqlitePageBytesMax;
  return size >= kPageBytesMin && std::has_single_bit(size) ? size : 0;
}

bool reserves_trailers(std::span<const std::byte> header) {
  return header[20] == std::byte{kPageTrailerBytes};
}

bool has_room_for_trailers(std::span<const std::byte> header) {
  return header[20] >= std::byte{kPageTrailerBytes};
}

std::uint64_t end_of_frame(std::uint64_t frame, std::size_t page_bytes) {
  return kLogHeaderBytes + frame * (kFrameHeaderBytes + page_bytes);
}

bool is_lock_page(std::uint32_t number, std::size_t page_bytes) {
  return number == kLockOffset / page_bytes + 1;
}

LogSum log_sum_of(std::span<const std::byte> bytes) {
  LogSum sum = {};
  for (ByteReader words(bytes); words.left() > 0;) {
    sum[0] += words.u32() + sum[1];
    sum[1] += words.u32() + sum[0];
  }
  return sum;
}

std::uint64_t salts_in_log_header(std::span<const std::byte> header) {
  return std::uint64_t(big_endian(header.subspan(16, 4))) << 32 | big_endian(header.subspan(20, 4));
}

// SQLite has summed the page before it writes it. The sum is linear, so the last two words can
// cancel any change of those before them.
void write_trailer(std::span<std::byte> page, std::uint32_t number, PageBirth birth) {
  const std::span place = page.last(sizeof(PageTrailer));
  const LogSum wanted = log_sum_of(place);
  PageTrailer trailer{.birth = birth, .masked_number = number ^ kPageNumberMask};
  std::memcpy(place.data(), &trailer, sizeof(trailer));
  trailer.checksum = checksum_of_page(page);
  const LogSum sum =
      log_sum_of(std::as_bytes(std::span(&trailer, 1)).first(offsetof(PageTrailer, balance)));
  trailer.balance = {wanted[0] - sum[0] - sum[1], wanted[1] - sum[1] - wanted[0]};
  std::memcpy(place.data(), &trailer, sizeof(trailer));
}

PageBirth birth_of(std::span<const std::byte> page) { return trailer_of(page).birth; }

std::uint32_t number_named_by(std::span<const std::byte> page) {
  return trailer_of(page).masked_number ^ kPageNumberMask;
}

PageVersion version_of(std::span<const std::byte> page) {
  return {number_named_by(page), trailer_of(page).checksum};
}

bool is_intact(std::span<const std::byte> page) {
  return trailer_of(page).checksum == checksum_of_page(page);
}

std::uint32_t number_of_intact(std::span<const std::byte> page) {
  return is_intact(page) ? number_named_by(page) : 0;
}

std::size_t checked_page_bytes(ReadBytes read) {
  std::array<std::byte, kSqliteHeaderBytes> header = {};
  read(0, header);
  if (const std::size_t size = page_bytes_in(header); size != 0) {
    // Any sign is enough, so that one flipped bit cannot turn the checks off.
    const PageTrailer first = read_trailer(read, 1, size);
    if (names_page(first, 1)) return size;
    if (first.masked_number == 0 || !has_room_for_trailers(header)) return 0;
    return reserves_trailers(header) || names_page(read_trailer(read, 2, size), 2) ? size : 0;
  }
  for (std::size_t size = kPageBytesMin; size <= kSqlitePageBytesMax; size *= 2) {
    for (const std::uint32_t number : {1, 2}) {
      if (names_page(read_trailer(read, number, size), number)) return size;
    }
  }
  return 0;
}

}  // namespace synod::detail
