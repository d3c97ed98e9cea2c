// File: value_text.hpp
//
// Compares and prints values of the user's types, with the operations that each type has.
#pragma once

#include <concepts>
#include <cstdint>
#include <cstring>
#include <ostream>
#include <span>
#include <sstream>
#include <string>
#include <type_traits>

#include <synod/bytes.hpp>
#include <synod/guarded_archive.hpp>

// Within namespace synod, its operator<< would hide the program's global ones.
namespace synod_streams {

template <class T>
concept Streamable = requires(std::ostream& out, const T& value) {
  { out << value } -> std::convertible_to<std::ostream&>;
};

template <Streamable T>
[[nodiscard]] std::string streamed(const T& value) {
  std::ostringstream out;
  out << value;
  return out.str();
}

}  // namespace synod_streams

namespace synod::simulation {

using synod_streams::Streamable;

// Whether same_values() can tell two of them apart.
template <class T>
concept Comparable =
    std::equality_comparable<T> || Serializable<T> || std::has_unique_object_representations_v<T>;

// Compares by operator==, else by serialised form, else byte by byte. True if T supports none.
template <class T>
[[nodiscard]] bool same_values(const T& a, const T& b) {
  if constexpr (std::equality_comparable<T>) {
    return a == b;
  } else if constexpr (Serializable<T>) {
    Bytes of_a;
    Bytes of_b;
    return encode_value(a, of_a) == encode_value(b, of_b) && of_a == of_b;
  } else if constexpr (std::has_unique_object_representations_v<T>) {
    return std::memcmp(&a, &b, sizeof(T)) == 0;
  } else {
    return true;
  }
}

// The value as a program of `version` knows it: later added fields are at their defaults.
template <class T>
[[nodiscard]] T as_known_at([[maybe_unused]] StateVersion version, const T& value) {
  if constexpr (Serializable<T> && std::default_initializable<T>) {
    Bytes whole;
    Bytes known;
    T older{};
    if (encode_value(value, whole) && encode_value(value, known, version) && known != whole &&
        decode_value(known, older).empty()) {
      return older;
    }
  }
  return value;
}

// Formats the first `shown_max` bytes as "0x0102…".
[[nodiscard]] std::string hexadecimal(std::span<const std::byte> bytes, std::size_t shown_max = 16);
// Describes the first difference between two byte strings.
[[nodiscard]] std::string first_difference(std::span<const std::byte> here,
                                           std::span<const std::byte> there);

// By operator<<, else as the bytes that it is serialised to.
template <class T>
[[nodiscard]] std::string text_of(const T& value) {
  if constexpr (Streamable<T>) {
    return synod_streams::streamed(value);
  } else if constexpr (guarded::kIsExpected<T>) {
    if (!value.has_value()) return "error " + text_of(value.error());
    return text_of(call_or_silence([&]() -> decltype(auto) { return *value; }));
  } else if constexpr (Serializable<T>) {
    Bytes bytes;
    return encode_value(value, bytes) ? hexadecimal(bytes) : "(does not serialise)";
  } else {
    return "(has no operator<<)";
  }
}

}  // namespace synod::simulation
