// The digests of large values. A Record keeps that of its value, and an Edit keeps it up to date.
#pragma once

#include "store/keys/mixing.hpp"
#include "store/keys/value.hpp"

namespace store {

// Reads the whole value, unless it is a stream.
[[nodiscard]] Digest digest_of(const Value& value);
// Like unpack(). Returns what that adds to the digest of `into`.
[[nodiscard]] Digest unpack_with_digest(Text packed, Value& into);

// What one element adds to the digest of its collection.
[[nodiscard]] Digest element_digest(Text name, Text value);
[[nodiscard]] Digest element_digest(Text member, double score);
[[nodiscard]] Digest element_digest(const List& list, std::size_t index);
// What the blocks add that hold the bytes of a string from `begin` up to `end`.
[[nodiscard]] Digest range_digest(Text string, std::size_t begin, std::size_t end);

}  // namespace store
