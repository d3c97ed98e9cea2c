// File: json_format.hpp
//
// Gives a type its own JSON, in place of what synod/json.hpp derives from cereal's functions.
#pragma once

#include <concepts>
#include <string>
#include <string_view>

namespace synod {

// Specialise it, next to T:
//
//   static std::string write(const T& value);           // Returns one value of JSON.
//   static void read(std::string_view json, T& value);  // `json` is well-formed, but untrusted.
//   static constexpr std::string_view kSchema = R"({"type":"string"})";  // Optional.
//
// Both functions throw to refuse a value, and may run on any thread. synod/json_protobuf.hpp is an
// example. kSchema is an object of JSON Schema 2020-12; without it, the schema admits any value.
template <class T>
struct JsonFormat {};

// Whether JsonFormat is specialised for T.
template <class T>
concept HasJsonFormat = requires(T& value, std::string_view text) {
  { JsonFormat<T>::write(static_cast<const T&>(value)) } -> std::convertible_to<std::string>;
  JsonFormat<T>::read(text, value);
};

}  // namespace synod
