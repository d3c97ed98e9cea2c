// The parts of which digests are made. The digest of a collection is the sum of those of its
// elements, so that a change costs only as much as it touches.
#pragma once

#include <cstdint>

#include <synod/hash.hpp>

#include "store/resp/text.hpp"

namespace store {

using Digest = std::uint64_t;

[[nodiscard]] inline Digest text_digest(Text text) {
  return synod::fingerprint(std::as_bytes(std::span(text)));
}

// Of integers and enumerators, in their order.
[[nodiscard]] Digest mixed(auto... numbers) {
  Digest digest = 0;
  ((digest = synod::mix((digest + 0x9e3779b97f4a7c15U) ^ static_cast<Digest>(numbers))), ...);
  return digest;
}

}  // namespace store
