// File: json_schemas.hpp
//
// Builds JSON Schemas of the draft 2020-12, which OpenAPI 3.1 uses. Each schema is a text of JSON.
// Not for applications.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <typeindex>
#include <typeinfo>
#include <utility>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/http/detail/json_text.hpp>

namespace synod::json {

class Schemas;

// Returns the schema of one type. json::describe<T> is such a function.
using Describe = std::string (*)(Schemas& schemas);

// Who writes the JSON. A request may omit fields, and a response may gain some in a later release.
enum class Use : std::uint8_t { kRequest, kResponse };

// What the functions of a class tell about all its values, when they visit one.
enum class Functions : std::uint8_t {
  kSerialize,  // Each value has these fields.
  kSave,       // Another value may have other fields.
  kMinimal,    // The one member stands for the value.
};

// A member of the default value of a class.
struct Field {
  std::string name;             // It is empty if the field has none.
  Describe describe = nullptr;  // It is null for the length of a container.
  bool may_be_omitted = false;  // From a request.
  std::string default_text;     // Its JSON; empty if that cannot be written.
};

// The schemas of one document. Each class is one component for each use, so it may hold itself.
class Schemas {
 public:
  // Returns the schema of a type, and adds the components that it refers to. For a type and a use,
  // the schema admits all that the writer writes; the reader also takes other spellings.
  [[nodiscard]] std::string add(Describe describe, Use use);
  // The object that belongs at #/components/schemas.
  [[nodiscard]] std::string components() const;

  // For a Describe: refers to a class. `walk` runs at most once for each use, and may throw.
  [[nodiscard]] std::string of_class(const std::type_info& type, Functions functions,
                                     absl::FunctionRef<std::vector<Field>()> walk);

 private:
  [[nodiscard]] std::string free_name(const std::type_info& type) const;
  [[nodiscard]] std::string of_fields(Functions functions,
                                      absl::FunctionRef<std::vector<Field>()> walk);

  Use use_ = Use::kResponse;
  std::map<std::pair<std::type_index, Use>, std::string> names_;
  std::map<std::string, std::string> components_;  // By name.
};

// Any value.
inline constexpr const char* kAnySchema = "{}";
// What Writer::null() writes.
inline constexpr const char* kNullSchema = R"({"type":"null"})";
// What Writer::boolean() writes.
inline constexpr const char* kBooleanSchema = R"({"type":"boolean"})";
// What Writer::real() writes.
inline constexpr const char* kRealSchema =
    R"({"anyOf":[{"type":"number"},{"type":"string","enum":["NaN","Infinity","-Infinity"]}]})";
// What Writer::text() writes.
inline constexpr const char* kTextSchema = R"({"type":"string"})";
// What Writer::bytes() writes.
inline constexpr const char* kBytesSchema = R"({"type":"string","contentEncoding":"base64"})";
// What Writer::duration() writes.
inline constexpr const char* kDurationSchema =
    R"({"type":"string","pattern":"^-?([0-9]+(\\.[0-9]+)?(h|m|s|ms|us|ns))+$","examples":["1.5s"]})";
// What Writer::date() writes.
inline constexpr const char* kDateSchema = R"({"type":"string","format":"date-time"})";

// What Writer::integer() writes for a value within these limits.
[[nodiscard]] std::string integer_schema(std::int64_t min, std::uint64_t max);
// One of these strings.
[[nodiscard]] std::string names_schema(std::span<const std::string> names);
// A value or null.
[[nodiscard]] std::string nullable_schema(std::string_view value);
// An array of any length.
[[nodiscard]] std::string array_schema(std::string_view element);
// An array of exactly this length.
[[nodiscard]] std::string array_schema(std::string_view element, std::size_t length);
// An array with one element for each schema.
[[nodiscard]] std::string tuple_schema(const std::vector<std::string>& elements);
// An object with any keys.
[[nodiscard]] std::string map_schema(std::string_view value);
// An object with one of these keys, whose value has the schema at the same place.
[[nodiscard]] std::string choice_schema(std::span<const std::string> names,
                                        const std::vector<std::string>& values);

}  // namespace synod::json
