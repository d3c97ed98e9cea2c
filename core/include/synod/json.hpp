// File: json.hpp
//
// JSON for any type that has cereal's functions, as the port for HTTP (synod/http.hpp) reads and
// writes it. Link synod::http. To name a field changes no stored byte:
//
//   void serialize(auto& archive) { archive(CEREAL_NVP(payer), cereal::make_nvp("sum", sum_)); }
//
// - A struct is an object. Its fields without a name are called value0, value1, and so on, and
//   those of a base class are its own. An unknown field is an error. So is a missing one, unless it
//   is an optional, a pointer, a vector, a deque, a list or a map: that is then empty.
// - A variant is an object with one key, which names the alternative: {"Transfer": {…}}. The name
//   is the class's static member kJsonName, or else the class's own name without its namespaces. So
//   give a class a kJsonName when you rename it. The standard's types are called null, bool,
//   integer, real, text and bytes. Any other alternative, and one whose name an earlier one has, is
//   called by its index.
// - An integer beyond 2^53 - 1 is written as a string, because JavaScript would round it. Any
//   integer may be given as a number or as a string. A double may be "NaN", "Infinity" or
//   "-Infinity".
// - A std::string that is not UTF-8 is {"base64": "…"}. Bytes are a string in base64, and so is a
//   type that has only a ValueFormat.
// - An empty optional or pointer is null. A pair, a tuple and an array are arrays. A map is an
//   object if its keys are strings of UTF-8, and otherwise an array of pairs.
// - An enumeration is a number. If its namespace has a function json_names(E), which returns a
//   std::array of std::string_view for the values 0, 1, 2, …, it is one of these names.
//
// A text may have 128 levels. A class version is not written: functions get the current one.
#pragma once

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <absl/status/statusor.h>

#include <synod/http/detail/json_archive.hpp>

namespace synod {

// Returns `value` as one line of JSON. It fails if a function of the value throws.
template <class T>
[[nodiscard]] absl::StatusOr<std::string> to_json(const T& value) {
  return json::write_text([&value](json::Writer& writer) { json::write(value, writer); });
}

// Reads all of `text`, which may be hostile. An error begins with the path of the wrong field.
template <std::default_initializable T>
[[nodiscard]] absl::StatusOr<T> from_json(std::string_view text) {
  T value{};
  const std::optional<json::Mistake> mistake =
      json::read_text(text, [&value](json::Reader& reader) { json::read(reader, value); });
  if (mistake.has_value()) return absl::InvalidArgumentError(mistake->sentence());
  absl::StatusOr<T> result;
  result.emplace(std::move(value));
  return result;
}

}  // namespace synod
