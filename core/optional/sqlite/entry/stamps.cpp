#include "sqlite/entry/stamps.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <utility>

#include <absl/strings/str_cat.h>

#include <synod/detail/stamp.hpp>

namespace synod::detail {
namespace {

std::int64_t milliseconds_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::floor<std::chrono::milliseconds>(now).count();
}

std::string dotted_version(std::uint32_t number) {
  return absl::StrCat(number / 1'000'000, ".", number / 1000 % 1000, ".", number % 1000);
}

void quarter_round(std::uint32_t& a, std::uint32_t& b, std::uint32_t& c, std::uint32_t& d) {
  d = std::rotl(d ^ (a += b), 16);
  b = std::rotl(b ^ (c += d), 12);
  d = std::rotl(d ^ (a += b), 8);
  b = std::rotl(b ^ (c += d), 7);
}

}  // namespace

std::optional<SqlStamp> SqlStamp::decode(std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  SqlStamp stamp;
  const std::optional<LogDate> date = read_stamp_date(in);
  if (!date.has_value()) return std::nullopt;
  stamp.milliseconds = date->time_since_epoch().count();
  for (std::uint32_t& word : stamp.seed) word = in.u32();
  stamp.sqlite_version = in.u32();
  return in.done() ? std::optional(stamp) : std::nullopt;
}

Bytes SqlStamp::encode() const {
  Bytes bytes;
  ByteWriter out(bytes);
  write_stamp_date(date(), out);
  for (const std::uint32_t word : seed) out.u32(word);
  out.u32(sqlite_version);
  return bytes;
}

SqlStamp SqlStamp::after(const SqlStamp& last) const {
  SqlStamp result = *this;
  result.milliseconds = date_after_stamp(last.date(), date()).time_since_epoch().count();
  return result;
}

SqlStamper::SqlStamper(std::chrono::milliseconds interval)
    : interval_(interval), started_at_(milliseconds_now()) {}

Payload SqlStamper::make() {
  if (interval_.count() <= 0) return {};
  const std::int64_t now = milliseconds_now();
  if (made_at_.has_value() && std::abs(now - *made_at_) < interval_.count()) return {};
  made_at_ = now;
  SqlStamp stamp{.milliseconds = now, .sqlite_version = std::uint32_t(sqlite3_libversion_number())};
  sqlite3_randomness(sizeof(stamp.seed), stamp.seed.data());
  return Payload::of(stamp.encode());
}

std::string SqlStamper::compare(const SqlStamp& stamp) {
  // An earlier stamp may be of this node, before its update.
  const bool is_news = stamp.milliseconds >= started_at_ &&
                       std::cmp_not_equal(stamp.sqlite_version, sqlite3_libversion_number());
  if (!is_news || std::exchange(warned_of_, stamp.sqlite_version) == stamp.sqlite_version)
    return {};
  return absl::StrCat("this node has SQLite ", sqlite3_libversion(), ", but another one has ",
                      dotted_version(stamp.sqlite_version),
                      ". They may compute different results, such as sums of REAL values: install "
                      "one version at all nodes");
}

SqlChance::SqlChance(const std::array<std::uint32_t, 8>& seed, RoundNum round)
    : input_{0x61707865, 0x3320646e, 0x79622d32, 0x6b206574} {
  std::ranges::copy(seed, input_.begin() + 4);
  input_[14] = std::uint32_t(round.value());
  input_[15] = std::uint32_t(round.value() >> 32);
}

void SqlChance::next_block() {
  Block& x = block_ = input_;
  for (int half = 0; half < 20; ++half) {
    const int shift = half % 2;  // Columns, and then diagonals.
    for (int i = 0; i < 4; ++i) {
      quarter_round(x[i], x[4 + (i + shift) % 4], x[8 + (i + 2 * shift) % 4],
                    x[12 + (i + 3 * shift) % 4]);
    }
  }
  for (std::size_t i = 0; i < x.size(); ++i) x[i] += input_[i];
  if (++input_[12] == 0) ++input_[13];
  used_ = 0;
}

void SqlChance::fill(std::span<std::byte> bytes) {
  for (std::byte& each : bytes) {
    if (used_ == sizeof(Block)) next_block();
    each = std::as_bytes(std::span(block_))[used_++];
  }
}

}  // namespace synod::detail
