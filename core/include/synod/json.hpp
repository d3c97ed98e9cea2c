// File: json.hpp
//
// JSON for any type that has cereal's functions, as the port for HTTP (synod/http.hpp) reads and
// writes it. Link synod::http. To name a field changes no stored byte:
//
//   void serialize(auto& archive) { archive(CEREAL_NVP(payer), cereal::make_nvp("sum", sum_)); }
//
// docs/reference/http.md has the JSON of each kind of type.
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
  // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): json::read() sets it.
  T value{};
  const std::optional<json::Mistake> mistake =
      json::read_text(text, [&value](json::Reader& reader) { json::read(reader, value); });
  if (mistake.has_value()) return absl::InvalidArgumentError(mistake->sentence());
  absl::StatusOr<T> result;
  result.emplace(std::move(value));
  return result;
}

}  // namespace synod
