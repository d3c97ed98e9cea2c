#include "journal/format.hpp"

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>
#include <synod/detail/encoding/number_text.hpp>
#include <synod/fields.hpp>

#include <algorithm>
#include <cstring>

namespace synod::journal_format {
namespace {

constexpr std::size_t kChecked = kHeaderBytes - sizeof(std::uint32_t);
constexpr std::string_view kSegmentPrefix = "segment-";
constexpr std::string_view kSnapshotPrefix = "snapshot-";

struct FileHeader {
  FileIdentity file;
  static auto fields(auto& h) { return std::tie("SYNODFIL", h.file); }
};

// It repeats the mark's batch, because a torn write may leave it behind another mark.
struct EndingHeader {
  std::uint64_t number = 0;
  std::uint32_t checksum = 0;
  Ending ending;
  std::uint32_t summary_bytes = 0;
  std::uint32_t summary_checksum = 0;
  static auto fields(auto& h) {
    return std::tie("SYNODEND", h.number, h.checksum, h.ending, h.summary_bytes,
                    h.summary_checksum);
  }
};
constexpr std::size_t kEndingAt = 2 * kHeaderBytes;
constexpr std::size_t kSummaryAt = kEndingAt + kHeaderBytes;
static_assert(kSummaryAt + kSummaryBytesMax == kMarkSlotBytes);

// The format's version follows a file's magic, but not a batch's, which is shorter.
template <std::size_t kSize>
constexpr bool kBeginsFile = kSize > sizeof(kBatchMagic) + 1;

class HeaderWriter {
 public:
  explicit HeaderWriter(std::byte* at, std::uint64_t version = kVersion)
      : at_(at), version_(version) {}

  template <Listed Struct>
  void put(const Struct& value) {
    std::apply([this](const auto&... fields) { (this->put(fields), ...); }, Struct::fields(value));
  }
  template <std::size_t kSize>
  void put(const char (&magic)[kSize]) {
    for (std::size_t i = 0; i + 1 < kSize; ++i) *at_++ = static_cast<std::byte>(magic[i]);
    if (kBeginsFile<kSize>) put(version_);
  }
  template <std::unsigned_integral Integer>
  void put(Integer value) {
    for (std::size_t i = 0; i < sizeof(value); ++i) *at_++ = static_cast<std::byte>(value >> 8 * i);
  }
  template <class Tag>
  void put(Number<Tag> number) {
    put(number.value());
  }
  void put(bool flag) { put(std::uint32_t{flag}); }
  void put(Checkpoint kind) { put(static_cast<std::uint16_t>(kind)); }

 private:
  std::byte* at_;
  std::uint64_t version_;
};

class HeaderReader {
 public:
  HeaderReader(std::span<const std::byte> in, std::uint64_t version) : in_(in), version_(version) {}

  template <Listed Struct>
  void get(Struct& value) {
    std::apply([this](auto&... fields) { (this->get(fields), ...); }, Struct::fields(value));
  }
  template <std::size_t kSize>
  void get(const char (&magic)[kSize]) {
    const std::string_view wanted = magic;
    const bool same = std::ranges::equal(in_.raw(kSize - 1), std::as_bytes(std::span(wanted)));
    const bool other = kBeginsFile<kSize> && in_.u64() != version_;
    if (other) kind_ = HeaderKind::kOtherVersion;
    if (!same) kind_ = HeaderKind::kBad;
  }
  void get(std::uint64_t& value) { value = in_.u64(); }
  void get(std::uint32_t& value) { value = in_.u32(); }
  void get(std::uint16_t& value) {
    const unsigned low = in_.u8();
    value = static_cast<std::uint16_t>(low | unsigned{in_.u8()} << 8);
  }
  void get(bool& flag) { flag = in_.u32() != 0; }
  void get(Checkpoint& kind) {
    std::uint16_t value = 0;
    get(value);
    kind = static_cast<Checkpoint>(value);
    if (kind > Checkpoint::kAhead) kind_ = HeaderKind::kBad;
  }
  template <class Tag>
  void get(Number<Tag>& number) {
    number = Number<Tag>(in_.u64());
  }
  [[nodiscard]] HeaderKind kind() const { return kind_; }

 private:
  ByteReader in_;
  std::uint64_t version_;
  HeaderKind kind_ = HeaderKind::kSound;
};

// Writes the fields, zeros, and the checksum of both. Returns the checksum.
template <class Header>
std::uint32_t put_header(const Header& header, std::span<std::byte> out,
                         std::uint64_t version = kVersion) {
  SYNOD_CHECK(out.size() >= kHeaderBytes, "a header needs 64 bytes");
  std::ranges::fill(out.first(kChecked), std::byte{0});
  HeaderWriter(out.data(), version).put(header);
  const std::uint32_t sum = crc32c(out.first(kChecked));
  HeaderWriter(out.data() + kChecked).put(sum);
  return sum;
}

std::uint32_t sum_in(std::span<const std::byte> in) {
  return ByteReader(in.subspan(kChecked, sizeof(std::uint32_t))).u32();
}

template <class Header>
HeaderKind get_header(std::span<const std::byte> in, Header& header,
                      std::uint64_t version = kVersion) {
  if (in.size() < kHeaderBytes || sum_in(in) != crc32c(in.first(kChecked))) return HeaderKind::kBad;
  HeaderReader reader(in, version);
  reader.get(header);
  return reader.kind();
}

template <class Header>
HeaderKind get_with_file(std::span<const std::byte> in, Header& header,
                         std::uint64_t version = kVersion) {
  const HeaderKind kind = get_header(in, header, version);
  if (kind != HeaderKind::kSound) return kind;
  FileHeader file;
  if (get_header(in.subspan(kHeaderBytes), file) != HeaderKind::kSound) return HeaderKind::kBad;
  header.file = file.file;
  return kind;
}

// The eight bytes behind a segment's magic.
std::uint64_t version_of(const SegmentHeader& header) {
  if (header.sector_bytes == 0) return kVersion;
  return kPaddedVersion | std::uint64_t{header.sector_bytes} << 32;
}

std::optional<std::uint64_t> number_in(std::string_view prefix, std::string_view name) {
  std::uint64_t number = 0;
  if (!name.starts_with(prefix) || !parse_whole(name.substr(prefix.size()), number, 16))
    return std::nullopt;
  // One name for each number: 16 digits, and no upper case.
  return name == hex_text(prefix, number) ? std::optional(number) : std::nullopt;
}

}  // namespace

void put(const SegmentHeader& header, std::span<std::byte> out) {
  put_header(header, out, version_of(header));
  put(header.file, out.subspan(kHeaderBytes));
}
void put(const FileIdentity& file, std::span<std::byte> out) { put_header(FileHeader{file}, out); }
std::uint32_t put(const BatchHeader& header, std::span<std::byte> out) {
  return put_header(header, out);
}
void put(const Mark& mark, std::span<std::byte> out) {
  put_header(mark, out);
  put(mark.file, out.subspan(kHeaderBytes));
  if (!mark.ending.has_value()) return;
  const std::span<const std::byte> summary = mark.summary;
  SYNOD_CHECK(summary.size() <= kSummaryBytesMax, "a summary fits into the mark");
  std::ranges::copy(summary, out.subspan(kSummaryAt).begin());
  put_header(EndingHeader{mark.number, mark.checksum, *mark.ending,
                          static_cast<std::uint32_t>(summary.size()), crc32c(summary)},
             out.subspan(kEndingAt));
}
void put(const SnapshotHeader& header, std::span<std::byte> out) { put_header(header, out); }

HeaderKind get(std::span<const std::byte> in, SegmentHeader& header) {
  constexpr std::size_t kSectorAt = 12;
  const std::uint32_t sector =
      in.size() < kHeaderBytes ? 0 : ByteReader(in.subspan(kSectorAt)).u32();
  header.sector_bytes = is_sector_size(sector) ? static_cast<std::uint16_t>(sector) : 0;
  return get_with_file(in, header, version_of(header));
}
HeaderKind get(std::span<const std::byte> in, Mark& mark) {
  const HeaderKind kind = get_with_file(in, mark);
  EndingHeader header;
  const bool has_ending = kind == HeaderKind::kSound &&
                          get_header(in.subspan(kEndingAt), header) == HeaderKind::kSound &&
                          header.number == mark.number && header.checksum == mark.checksum;
  mark.ending = has_ending ? std::optional(header.ending) : std::nullopt;
  mark.summary.clear();
  if (has_ending && header.summary_bytes <= in.size() - kSummaryAt) {
    const auto summary = in.subspan(kSummaryAt, header.summary_bytes);
    if (crc32c(summary) == header.summary_checksum)
      mark.summary.assign(summary.begin(), summary.end());
  }
  return kind;
}
HeaderKind get(std::span<const std::byte> in, SnapshotHeader& header) {
  return get_header(in, header);
}
bool get(std::span<const std::byte> in, BatchHeader& header) {
  if (!may_be_batch(in) || get_header(in, header) != HeaderKind::kSound) return false;
  header.checksum = sum_in(in);
  return header.sector_bytes == 0 || is_sector_size(header.sector_bytes);
}

std::optional<Owner> owner_of(std::span<const std::byte> content) {
  SegmentHeader segment;
  Mark mark;
  SnapshotHeader snapshot;
  if (get(content, segment) == HeaderKind::kSound) return segment.owner;
  if (get(content, mark) == HeaderKind::kSound) return mark.owner;
  if (get(content, snapshot) == HeaderKind::kSound) return snapshot.owner;
  return std::nullopt;
}

std::string segment_name(std::uint64_t sequence) { return hex_text(kSegmentPrefix, sequence); }
std::string snapshot_name(RoundNum round) { return hex_text(kSnapshotPrefix, round.value()); }

std::optional<std::uint64_t> segment_sequence(std::string_view name) {
  return number_in(kSegmentPrefix, name);
}

std::optional<RoundNum> snapshot_round(std::string_view name) {
  const auto number = number_in(kSnapshotPrefix, name);
  if (!number.has_value()) return std::nullopt;
  return RoundNum(*number);
}

bool is_temporary(std::string_view name) {
  if (name == kUnfinishedSnapshotName || name == kUnfinishedMarkName) return true;
  if (!name.ends_with(kTemporarySuffix)) return false;
  name.remove_suffix(kTemporarySuffix.size());
  return segment_sequence(name).has_value() || snapshot_round(name).has_value();
}

bool all_zero(std::span<const std::byte> bytes) {
  // Comparing the bytes with themselves, shifted by one, runs at the speed of memory.
  return bytes.empty() || (bytes.front() == std::byte{0} &&
                           std::memcmp(bytes.data(), bytes.data() + 1, bytes.size() - 1) == 0);
}

std::string describe(const FileIdentity& file) {
  if (file == FileIdentity{}) return "unknown";
  const std::string number = file.number == 0 ? "" : "inode " + std::to_string(file.number) + ", ";
  const std::string nanoseconds = std::to_string(1'000'000'000 + file.born % 1'000'000'000);
  return number + "born " + std::to_string(file.born / 1'000'000'000) + "." + nanoseconds.substr(1);
}

std::string describe(const Owner& owner) { return "node " + to_string(owner.node); }

}  // namespace synod::journal_format
