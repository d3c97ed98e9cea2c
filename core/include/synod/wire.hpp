// File: wire.hpp
//
// Encodes messages and records, and decodes them. The decoder trusts no input: it uses a length
// only after its checksum matches, allocates no more items than the remaining bytes can hold, and
// refuses trailing bytes. Each value has exactly one encoding. docs/formats/wire.md shows them.
//
// None of these functions keeps anything between calls; each may be called on any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/limits.hpp>
#include <synod/message.hpp>
#include <synod/record.hpp>
#include <synod/types.hpp>

namespace synod {

// The size of a frame's header; the same in every format version.
inline constexpr std::size_t kFrameHeaderBytes = 44;

// A frame's sender, as the frame names it.
struct Envelope {
  ClusterId cluster;
  NodeId from;
  Incarnation incarnation;
  std::uint16_t version = kOldestLiveFormat;  // The sender needs this format of its peers.

  friend bool operator==(const Envelope&, const Envelope&) = default;
  SYNOD_PRINTED(cluster, from, incarnation, version);
};

// The result of peek_frame().
enum class FrameStatus : std::uint8_t {
  kNeedMore,      // Valid so far, but incomplete.
  kReady,         // A whole frame; decode_frame() tells whether its body is sound.
  kOtherVersion,  // Sound, but of an unsupported format: its body cannot be read here.
  kNoFrame,       // Does not start as a frame does.
  kDamaged,       // The checksum of the header is wrong.
  kTooLong,       // Longer than Limits::frame_bytes_max.
};
[[nodiscard]] std::string_view to_string(FrameStatus status);

// Appends one frame to `out`. The same bytes serve all receivers. Makes room once and allocates
// nothing else, except for a genesis map.
void encode_frame(const Envelope& envelope, const Message& message, Bytes& out);

// Inspects the start of `bytes`. Sets `frame_size` if the header is complete and valid, else to 0.
// The caller may skip a kTooLong frame; after other errors it must stop reading the stream.
[[nodiscard]] FrameStatus peek_frame(std::span<const std::byte> bytes, const Limits& limits,
                                     std::size_t& frame_size);

// Decodes exactly one frame (a datagram, or `frame_size` bytes). Payloads share `owner`, which
// keeps `frame` alive. This avoids a copy, but a long-lived entry pins the owner's whole buffer.
// Without an owner, the decoder copies a frame with payloads once; prefer that if one buffer holds
// many frames.
//
// Errors: kFailedPrecondition for an unsupported format, kUnimplemented for a kind of message that
// this version does not know, kInvalidArgument for any other invalid frame.
[[nodiscard]] absl::StatusOr<std::pair<Envelope, Message>> decode_frame(
    std::shared_ptr<const void> owner, std::span<const std::byte> frame, const Limits& limits);

// Appends the record, without length or checksum: those are the journal's.
void encode_record(const Record& record, ByteWriter& out);
// Reads one record, and copies its payloads. On invalid input it returns nothing and fails `in`.
// Only the input's size limits a record, because an acknowledged record must stay readable after
// the limits change.
[[nodiscard]] std::optional<Record> decode_record(ByteReader& in);

SYNOD_PRINTS_AS(FrameStatus, to_string);

}  // namespace synod
