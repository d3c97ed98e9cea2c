// A payload that its maker fills in place, which spares a copy and the zeros of a new vector.
#pragma once

#include <cstddef>
#include <span>

#include <synod/bytes.hpp>

namespace synod {

// The maker writes `bytes` before it shares `payload`, and never afterwards.
struct BlankPayload {
  Payload payload;
  std::span<std::byte> bytes;
};

// Takes one allocation, and leaves the bytes undefined.
[[nodiscard]] BlankPayload blank_payload(std::size_t size);

}  // namespace synod
