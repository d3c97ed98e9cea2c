// How a large frame is cut into parts, and which messages may pass between them
// (docs/formats/tcp.md).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include <synod/message.hpp>
#include <synod/transit.hpp>

namespace synod::tcp_detail {

// The bytes of a frame in one part; only the last part has fewer. A frame that fits is not cut.
inline constexpr std::size_t kPartBytes = 32u << 10;
inline constexpr std::size_t kPartHeadBytes = 8;
using PartHead = std::array<std::byte, kPartHeadBytes>;

[[nodiscard]] PartHead encode_part_head(std::size_t bytes);
[[nodiscard]] bool starts_as_part(std::span<const std::byte> bytes);
// The number of bytes that follow. Requires: a whole head.
[[nodiscard]] std::uint32_t decode_part_head(std::span<const std::byte> head);

// A hello has no field to spare, so the session says whether its sender wants parts.
[[nodiscard]] std::uint64_t make_session(std::uint64_t random, bool wants_parts);
[[nodiscard]] bool wants_parts(std::uint64_t session);

// Beats and votes. The others keep their order: a commit follows its proposal, and the answer to a
// probe follows the entries or the chunk that it asks about.
[[nodiscard]] bool is_urgent(const Message& message);
[[nodiscard]] std::optional<Cargo> cargo_of(const Message& message);
// The same from the start of a frame.
[[nodiscard]] std::optional<Cargo> cargo_of_frame(std::span<const std::byte> frame);

}  // namespace synod::tcp_detail
