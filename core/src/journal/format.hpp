// The files of a journal in bytes. docs/formats/journal.md says the same in tables. Every header
// takes 64 bytes and ends in its own checksum, so that the reader can check all fields before it
// uses them. It lists its fields once, behind its magic; each stands there at its full width.
#pragma once

#include <bit>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>

#include <synod/bytes.hpp>
#include <synod/file_system.hpp>
#include <synod/types.hpp>

namespace synod::journal_format {

inline constexpr std::uint32_t kVersion = 5;
// In the header of a segment whose batches fill whole sectors. Release 0.2 refuses it.
inline constexpr std::uint32_t kPaddedVersion = 6;
inline constexpr std::size_t kHeaderBytes = 64;
// A segment's header, and behind it the header that says which file it was written to.
inline constexpr std::size_t kSegmentHeaderBytes = 2 * kHeaderBytes;
// Batches start at multiples of this, so that a search for headers need not look at every byte.
inline constexpr std::size_t kAlignment = 8;
inline constexpr std::size_t kMarkSlotBytes = 512;
inline constexpr std::size_t kSummaryBytesMax = kMarkSlotBytes - 3 * kHeaderBytes;
inline constexpr std::size_t kMarkFileBytes = 2 * kMarkSlotBytes;
inline constexpr std::string_view kMarkName = "mark";
inline constexpr std::string_view kDoubtName = "doubt";
inline constexpr std::string_view kViolationName = "violation";
inline constexpr std::string_view kTemporarySuffix = ".new";
inline constexpr std::string_view kUnfinishedMarkName = "mark.new";
inline constexpr std::string_view kUnfinishedSnapshotName = "snapshot.new";

// The cluster and the node that a file belongs to.
struct Owner {
  ClusterId cluster;
  NodeId node;
  friend bool operator==(const Owner&, const Owner&) = default;
  static auto fields(auto& o) { return std::tie(o.cluster, o.node); }
};

struct SegmentHeader {
  Owner owner;
  Incarnation incarnation;
  std::uint64_t sequence = 0;
  // The segment begins with `first_batch`, which follows the batch whose checksum is `chain`.
  std::uint64_t first_batch = 0;
  std::uint32_t chain = 0;
  // The original file; a segment in any other file is a copy. This field has its own header.
  FileIdentity file;
  std::uint16_t sector_bytes = 0;  // 0: the batches are not padded. It stands behind the version.
  static auto fields(auto& h) {
    return std::tie("SYNODSEG", h.owner, h.incarnation, h.sequence, h.first_batch, h.chain);
  }
};

enum class Checkpoint : std::uint16_t {
  kNone = 0,
  kComplete = 1,  // Its snapshot, or a newer one, was saved before: nothing earlier is needed.
  // Its snapshot was still to be saved: until it is, a start needs the earlier batches.
  kAhead = 2,
};

struct BatchHeader {
  Checkpoint checkpoint = Checkpoint::kNone;
  std::uint64_t number = 0;
  // The batch's position. The scan rejects a batch that it finds anywhere else.
  std::uint64_t segment = 0;
  std::uint64_t offset = 0;
  Incarnation incarnation;
  RoundNum checkpoint_round;
  std::uint32_t body_bytes = 0;
  std::uint32_t body_checksum = 0;
  std::uint32_t chain = 0;         // The checksum of the batch before; 0 at the first of all.
  std::uint32_t checksum = 0;      // Of this header, in its last bytes.
  std::uint16_t sector_bytes = 0;  // As in the segment's header.
  static auto fields(auto& h) {
    return std::tie("SYNB", h.checkpoint, h.sector_bytes, h.number, h.segment, h.offset,
                    h.incarnation, h.checkpoint_round, h.body_bytes, h.body_checksum, h.chain);
  }
};

// How the journal ended when a mark was written.
struct Ending {
  std::uint64_t segment_bytes = 0;  // The size of the last segment.
  bool is_closed = false;           // No batch follows until a start has replaced the mark.
  static auto fields(auto& e) { return std::tie(e.segment_bytes, e.is_closed); }
};

// Batch `number` and everything before it is durable.
struct Mark {
  Owner owner;
  Incarnation incarnation;
  std::uint64_t number = 0;
  std::uint64_t segment = 0;
  std::uint32_t checksum = 0;  // The batch's.
  FileIdentity file = {};      // Has a header of its own, as in a segment.
  // Has a header of its own, too. Release 0.2 neither writes nor reads it.
  std::optional<Ending> ending = std::nullopt;
  // An encoded Summary of the batches up to `number`, of at most kSummaryBytesMax. Empty without
  // an ending, or if the writer had none.
  Bytes summary = {};
  static auto fields(auto& m) {
    return std::tie("SYNODMRK", m.owner, m.incarnation, m.number, m.segment, m.checksum);
  }
};

struct SnapshotHeader {
  Owner owner;
  RoundNum round;
  std::uint64_t body_bytes = 0;
  std::uint32_t body_checksum = 0;
  Incarnation memory;  // Of the journal that it belongs to.
  static auto fields(auto& h) {
    return std::tie("SYNODSNP", h.owner, h.round, h.body_bytes, h.body_checksum, h.memory);
  }
};

// The result of checking the first 64 bytes of a file or slot.
enum class HeaderKind : std::uint8_t { kSound, kBad, kOtherVersion };

// Each writes 64 bytes to the start of `out`, which must hold them; for a segment 128, and for a
// mark a slot.
void put(const SegmentHeader& header, std::span<std::byte> out);
// The second half alone.
void put(const FileIdentity& file, std::span<std::byte> out);
std::uint32_t put(const BatchHeader& header, std::span<std::byte> out);  // Returns its checksum.
void put(const Mark& mark, std::span<std::byte> out);
void put(const SnapshotHeader& header, std::span<std::byte> out);

[[nodiscard]] HeaderKind get(std::span<const std::byte> in, SegmentHeader& header);
[[nodiscard]] HeaderKind get(std::span<const std::byte> in, Mark& mark);
[[nodiscard]] HeaderKind get(std::span<const std::byte> in, SnapshotHeader& header);
[[nodiscard]] bool get(std::span<const std::byte> in, BatchHeader& header);
// The file's owner, if `content` begins with a sound header that names one.
[[nodiscard]] std::optional<Owner> owner_of(std::span<const std::byte> content);

inline constexpr std::uint32_t kBatchMagic = 0x424e5953;  // "SYNB"
// False if `in` cannot begin a batch header. Cheap, because a search tries every eighth byte.
[[nodiscard]] inline bool may_be_batch(std::span<const std::byte> in) {
  if (in.size() < kHeaderBytes) return false;
  std::uint32_t magic = 0;
  for (std::size_t i = 0; i < sizeof(magic); ++i) {
    magic |= std::to_integer<std::uint32_t>(in[i]) << (8 * i);
  }
  return magic == kBatchMagic;
}

[[nodiscard]] std::string segment_name(std::uint64_t sequence);
[[nodiscard]] std::string snapshot_name(RoundNum round);
// The number in such a name; nothing for any other name.
[[nodiscard]] std::optional<std::uint64_t> segment_sequence(std::string_view name);
[[nodiscard]] std::optional<RoundNum> snapshot_round(std::string_view name);
// Whether the journal gives this name to a file that it is writing or removing.
[[nodiscard]] bool is_temporary(std::string_view name);

[[nodiscard]] constexpr std::uint64_t aligned(std::uint64_t size) {
  return (size + kAlignment - 1) / kAlignment * kAlignment;
}
[[nodiscard]] constexpr bool is_sector_size(std::uint64_t bytes) {
  return std::has_single_bit(bytes) && kSegmentHeaderBytes <= bytes && bytes <= 32u << 10;
}
[[nodiscard]] bool all_zero(std::span<const std::byte> bytes);
[[nodiscard]] std::string describe(const Owner& owner);
[[nodiscard]] std::string describe(const FileIdentity& file);

}  // namespace synod::journal_format
