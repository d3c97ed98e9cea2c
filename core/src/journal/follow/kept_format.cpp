#include "journal/follow/kept_format.hpp"

#include <charconv>

#include <absl/strings/str_cat.h>

#include <synod/checksum.hpp>

namespace synod::follow {
namespace {

constexpr std::string_view kKeptSegment = "kept-segment-";
constexpr std::string_view kKeptHead = "kept-head-";
constexpr std::size_t kNumberDigits = 16;

std::string digits_of(std::uint64_t number) {
  return absl::StrCat(absl::Hex(number, absl::kZeroPad16));
}

// 0 if there is no number. The callers compare the whole name.
std::uint64_t number_at(std::string_view name, std::size_t offset) {
  std::uint64_t number = 0;
  if (name.size() < offset + kNumberDigits) return number;
  (void)std::from_chars(name.data() + offset, name.data() + offset + kNumberDigits, number, 16);
  return number;
}

}  // namespace

std::string name_of(const KeptSegmentName& segment) {
  return std::string(kKeptSegment) + digits_of(segment.sequence) + "-" + digits_of(segment.bytes);
}

std::string head_name(RoundNum round) { return std::string(kKeptHead) + digits_of(round.value()); }

std::optional<KeptSegmentName> kept_segment(std::string_view name) {
  const KeptSegmentName segment{number_at(name, kKeptSegment.size()),
                                number_at(name, kKeptSegment.size() + kNumberDigits + 1)};
  return name == name_of(segment) ? std::optional(segment) : std::nullopt;
}

std::optional<RoundNum> head_round(std::string_view name) {
  const RoundNum round(number_at(name, kKeptHead.size()));
  return name == head_name(round) ? std::optional(round) : std::nullopt;
}

bool is_kept_file(std::string_view name) {
  if (head_round(name).has_value()) return true;
  if (name.ends_with(journal_format::kTemporarySuffix)) {
    name.remove_suffix(journal_format::kTemporarySuffix.size());
  }
  return kept_segment(name).has_value();
}

Bytes head_file(journal_format::SnapshotHeader header, std::uint64_t digest,
                std::span<const std::byte> section) {
  Bytes file(journal_format::kHeaderBytes);
  ByteWriter out(file);
  out.u64(digest);
  out.raw(section);
  const auto body = std::span(file).subspan(journal_format::kHeaderBytes);
  header.body_bytes = body.size();
  header.body_checksum = crc32c(body);
  journal_format::put(header, file);
  return file;
}

std::optional<protocol::SnapshotHead> head_in(std::span<const std::byte> file, RoundNum round) {
  journal_format::SnapshotHeader header;
  const bool is_sound = file.size() >= kHeadStartBytes &&
                        journal_format::get(file, header) == journal_format::HeaderKind::kSound &&
                        crc32c(file.subspan(journal_format::kHeaderBytes)) == header.body_checksum;
  return is_sound ? protocol::decode_head(round, file.subspan(kHeadStartBytes)) : std::nullopt;
}

}  // namespace synod::follow
