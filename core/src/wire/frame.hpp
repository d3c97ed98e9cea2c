// The steps of synod/wire.hpp, for a caller that keeps its buffers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include <absl/status/status.h>

#include <synod/fields.hpp>
#include <synod/wire.hpp>

#include "base/blank_payload.hpp"

namespace synod::wire {

struct Header {
  Envelope envelope;
  std::uint8_t kind = 0;
  std::uint32_t body_bytes = 0;
  std::uint32_t body_checksum = 0;

  [[nodiscard]] std::size_t frame_bytes() const { return kFrameHeaderBytes + body_bytes; }
};

// Writes kFrameHeaderBytes bytes at `at`: the header for the body that encodes `message`.
void write_header(const Envelope& envelope, const Message& message, std::size_t body_bytes,
                  std::uint32_t body_checksum, std::byte* at);

// The bytes of encode_frame() in a new payload, whose first `start` bytes it leaves to the caller.
[[nodiscard]] BlankPayload frame_after(std::size_t start, const Envelope& envelope,
                                       const Message& message);

// Looks only at the header in `bytes`. It is valid after kReady and kTooLong.
[[nodiscard]] FrameStatus peek_header(std::span<const std::byte> bytes, const Limits& limits,
                                      Header& header);

// The rest of decode_frame(), with its errors. `payloads` must cover `body`.
[[nodiscard]] absl::Status read_body(const Header& header, std::span<const std::byte> body,
                                     PayloadSource payloads, const Limits& limits,
                                     Message& message);

}  // namespace synod::wire
