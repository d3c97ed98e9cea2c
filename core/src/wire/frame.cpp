#include <synod/wire.hpp>

#include <algorithm>
#include <array>
#include <limits>
#include <string>

#include <absl/status/status.h>

#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>

#include "wire/codec.hpp"
#include "wire/frame.hpp"
#include "wire/sinks.hpp"

namespace synod {
namespace {

constexpr std::array<std::byte, 4> kMagic = {std::byte{'S'}, std::byte{'y'}, std::byte{'n'},
                                             std::byte{'F'}};
// The header's own checksum comes last and covers all before it.
constexpr std::size_t kHeaderSummedBytes = kFrameHeaderBytes - sizeof(std::uint32_t);

using wire::Header;

bool starts_with_magic(std::span<const std::byte> bytes) {
  const std::size_t shown = std::min(bytes.size(), kMagic.size());
  return std::equal(bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(shown),
                    kMagic.begin());
}

// Trusts only the magic bytes until the checksum matches. Requires: a whole header.
FrameStatus read_header(std::span<const std::byte> bytes, const Limits& limits, Header& header) {
  if (!starts_with_magic(bytes)) return FrameStatus::kNoFrame;
  ByteReader sum(bytes.subspan(kHeaderSummedBytes));
  if (sum.u32() != crc32c(bytes.first(kHeaderSummedBytes))) return FrameStatus::kDamaged;

  ByteReader in(bytes.first(kHeaderSummedBytes).subspan(kMagic.size()));
  const unsigned version_low = in.u8();
  header.envelope.version = static_cast<std::uint16_t>(version_low | (unsigned{in.u8()} << 8));
  header.kind = in.u8();
  const std::uint8_t reserved = in.u8();
  header.body_bytes = in.u32();
  header.envelope.cluster = ClusterId(in.u64());
  header.envelope.from = NodeId(in.u64());
  header.envelope.incarnation = Incarnation(in.u64());
  header.body_checksum = in.u32();
  SYNOD_CHECK(in.done(), "a frame's header has a fixed size");

  if (!is_known_format(header.envelope.version)) return FrameStatus::kOtherVersion;
  if (reserved != 0) return FrameStatus::kNoFrame;
  const std::size_t room =
      limits.frame_bytes_max - std::min<std::size_t>(limits.frame_bytes_max, kFrameHeaderBytes);
  return header.body_bytes > room ? FrameStatus::kTooLong : FrameStatus::kReady;
}

absl::Status refused(FrameStatus status, const Header& header) {
  if (status == FrameStatus::kOtherVersion) {
    return absl::FailedPreconditionError(
        "A frame was refused: node " + to_string(header.envelope.from) + " speaks format version " +
        std::to_string(header.envelope.version) + ", this node " + std::to_string(kOldestFormat) +
        " to " + std::to_string(kNewestFormat) + "; upgrade one release of Synod at a time");
  }
  return absl::InvalidArgumentError("A frame was refused: " + std::string(to_string(status)));
}

[[gnu::noinline]] absl::Status refused(absl::StatusCode code, const char* why, std::uint8_t kind) {
  return {code, std::string("A frame was refused: ") + why + std::to_string(kind)};
}

// Writes the header of a frame whose body is complete.
void seal_frame(const Envelope& envelope, const Message& message, std::span<std::byte> frame) {
  const std::span<const std::byte> body = frame.subspan(kFrameHeaderBytes);
  wire::write_header(envelope, message, body.size(), crc32c(body), frame.data());
}

}  // namespace

std::string_view to_string(FrameStatus status) {
  switch (status) {
    case FrameStatus::kNeedMore:
      return "incomplete";
    case FrameStatus::kReady:
      return "ready";
    case FrameStatus::kOtherVersion:
      return "another format version";
    case FrameStatus::kNoFrame:
      return "not a frame";
    case FrameStatus::kDamaged:
      return "damaged header";
    case FrameStatus::kTooLong:
      return "too long";
  }
  return "unknown";
}

void encode_frame(const Envelope& envelope, const Message& message, Bytes& out) {
  const std::size_t start = out.size();
  wire::write_body(message, start + kFrameHeaderBytes, out);
  seal_frame(envelope, message, std::span(out).subspan(start));
}

BlankPayload wire::frame_after(std::size_t start, const Envelope& envelope,
                               const Message& message) {
  BlankPayload frame = body_after(start + kFrameHeaderBytes, message);
  seal_frame(envelope, message, frame.bytes.subspan(start));
  return frame;
}

void wire::write_header(const Envelope& envelope, const Message& message, std::size_t body_bytes,
                        std::uint32_t body_checksum, std::byte* at) {
  SYNOD_CHECK(body_bytes <= std::numeric_limits<std::uint32_t>::max() - kFrameHeaderBytes,
              "no message is that long");
  Fill fill(at);
  fill.raw(kMagic);
  fill.u16(envelope.version);
  fill.u8(static_cast<std::uint8_t>(message.index()));
  fill.u8(0);
  fill.u32(static_cast<std::uint32_t>(body_bytes));
  fill.u64(envelope.cluster.value());
  fill.u64(envelope.from.value());
  fill.u64(envelope.incarnation.value());
  fill.u32(body_checksum);
  fill.u32(crc32c({at, kHeaderSummedBytes}));
  SYNOD_CHECK(fill.at() == at + kFrameHeaderBytes, "a frame's header has a fixed size");
}

FrameStatus wire::peek_header(std::span<const std::byte> bytes, const Limits& limits,
                              Header& header) {
  if (bytes.size() < kFrameHeaderBytes) {
    return starts_with_magic(bytes) ? FrameStatus::kNeedMore : FrameStatus::kNoFrame;
  }
  return read_header(bytes.first(kFrameHeaderBytes), limits, header);
}

FrameStatus peek_frame(std::span<const std::byte> bytes, const Limits& limits,
                       std::size_t& frame_size) {
  frame_size = 0;
  Header header;
  const FrameStatus status = wire::peek_header(bytes, limits, header);
  const bool is_sound = status == FrameStatus::kReady || status == FrameStatus::kTooLong;
  if (is_sound) frame_size = header.frame_bytes();
  if (status != FrameStatus::kReady) return status;
  return bytes.size() < frame_size ? FrameStatus::kNeedMore : FrameStatus::kReady;
}

absl::StatusOr<std::pair<Envelope, Message>> decode_frame(std::shared_ptr<const void> owner,
                                                          std::span<const std::byte> frame,
                                                          const Limits& limits) {
  Header header;
  if (frame.size() < kFrameHeaderBytes) return refused(FrameStatus::kNeedMore, header);
  const FrameStatus status = read_header(frame.first(kFrameHeaderBytes), limits, header);
  if (status != FrameStatus::kReady) return refused(status, header);

  std::pair<Envelope, Message> decoded(header.envelope, Message());
  const std::span<const std::byte> body = frame.subspan(kFrameHeaderBytes);
  absl::Status read =
      wire::read_body(header, body, {std::move(owner), body}, limits, decoded.second);
  if (!read.ok()) return read;
  return decoded;
}

absl::Status wire::read_body(const Header& header, std::span<const std::byte> body,
                             PayloadSource payloads, const Limits& limits, Message& message) {
  if (body.size() != header.body_bytes) {
    return absl::InvalidArgumentError(
        "A frame was refused: its length differs from the one in its header");
  }
  if (crc32c(body) != header.body_checksum) {
    return absl::InvalidArgumentError("A frame was refused: damaged body");
  }
  if (!wire::is_known_kind(header.kind)) {
    return refused(absl::StatusCode::kUnimplemented, "unknown kind ", header.kind);
  }
  if (!decode_body(header.kind, body, std::move(payloads), limits, message)) {
    return refused(absl::StatusCode::kInvalidArgument, "malformed body of kind ", header.kind);
  }
  return absl::OkStatus();
}

}  // namespace synod
