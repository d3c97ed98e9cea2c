// File: query_topic.hpp
//
// Names the part of a state for which a query waits. docs/how-to/client.md shows how to use it.
#pragma once

#include <concepts>
#include <cstdint>
#include <span>
#include <string_view>

#include <synod/hash.hpp>

namespace synod {

// A text or a number that the state chooses, such as the name of a queue. Only its hash is kept. If
// two topics have the same hash, the node checks some queries in vain.
struct QueryTopic {
  template <std::convertible_to<std::string_view> Text>
  QueryTopic(const Text& text)  // NOLINT: meant to convert.
      : hash(fingerprint(std::as_bytes(std::span<const char>(std::string_view(text))))) {}
  template <std::integral Integer>
  constexpr QueryTopic(Integer number)  // NOLINT: meant to convert.
      : hash(static_cast<std::uint64_t>(number)) {}

  // To notify this topic makes the node check all waiting queries.
  [[nodiscard]] static constexpr QueryTopic all() { return 0x9e3779b97f4a7c15; }
  friend constexpr bool operator==(const QueryTopic&, const QueryTopic&) = default;

  std::uint64_t hash;  // Of the text, or the number itself.
  SYNOD_PRINTED(hash);
};

}  // namespace synod
