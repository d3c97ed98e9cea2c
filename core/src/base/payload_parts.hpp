// Access to the owner of a payload, for the code that allocates or prefetches payloads.
#pragma once

#include <cstddef>
#include <span>

#include <synod/bytes.hpp>

namespace synod {

struct PayloadParts {
  [[nodiscard]] static PayloadOwner* owner_of(const Payload& payload) { return payload.owner_; }
  // The result releases `owner` when it is destroyed, but this call does not hold it.
  [[nodiscard]] static Payload join(std::span<const std::byte> bytes, PayloadOwner* owner) {
    return {bytes.data(), bytes.size(), owner};
  }
};

}  // namespace synod
