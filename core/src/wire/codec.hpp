// Encodes and decodes message bodies. The frame's header holds the message's kind.
#pragma once

#include <cstdint>

#include <synod/bytes.hpp>
#include <synod/fields.hpp>
#include <synod/limits.hpp>
#include <synod/message.hpp>
#include <synod/record.hpp>

#include "base/blank_payload.hpp"

namespace synod::wire {

// The body replaces the bytes of `out` from `start` on, which may lie beyond its end.
void write_body(const Message& message, std::size_t start, Bytes& out);
// These two write into a new payload, and leave its first `start` bytes to the caller.
[[nodiscard]] BlankPayload body_after(std::size_t start, const Message& message);
[[nodiscard]] BlankPayload records_after(std::size_t start, std::span<const Record> records);

[[nodiscard]] bool is_known_kind(std::uint8_t kind);
// Decodes `body` as a message of this kind. Returns false if it is malformed or has extra bytes.
[[nodiscard]] bool decode_body(std::uint8_t kind, std::span<const std::byte> body,
                               PayloadSource payloads, const Limits& limits, Message& message);

}  // namespace synod::wire
