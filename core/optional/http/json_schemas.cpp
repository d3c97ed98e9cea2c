#include <synod/http/detail/json_schemas.hpp>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <synod/detail/encoding/json_string.hpp>

namespace synod::json {
namespace {

// Adds a keyword, which is given with its value.
std::string with_keyword(std::string schema, const std::string& keyword) {
  return schema.insert(schema.rfind('}'), (schema.contains(':') ? "," : "") + keyword);
}

std::string object_schema(const std::vector<std::string>& properties,
                          const std::vector<std::string>& required, bool is_closed) {
  std::string schema = R"({"type":"object","properties":{)" + absl::StrJoin(properties, ",") + "}";
  if (!required.empty()) schema += R"(,"required":[)" + absl::StrJoin(required, ",") + "]";
  return schema + (is_closed ? R"(,"additionalProperties":false})" : "}");
}

std::string array_of_length(std::string schema, std::size_t length) {
  return with_keyword(std::move(schema),
                      absl::StrCat(R"("minItems":)", length, R"(,"maxItems":)", length));
}

}  // namespace

std::string Schemas::add(Describe describe, Use use) {
  use_ = use;
  return describe(*this);
}

std::string Schemas::components() const {
  std::vector<std::string> members;
  members.reserve(components_.size());
  for (const auto& [name, schema] : components_)
    members.push_back(json_string(name) + ":" + schema);
  return "{" + absl::StrJoin(members, ",") + "}";
}

std::string Schemas::of_class(const std::type_info& type, Functions functions,
                              absl::FunctionRef<std::vector<Field>()> walk) {
  if (functions == Functions::kMinimal) return of_fields(functions, walk);
  const auto [named, is_new] = names_.try_emplace({type, use_});
  if (is_new) {
    // The name is taken before the walk, which may come back to this class.
    named->second = free_name(type);
    std::string& schema = components_[named->second];
    schema = of_fields(functions, walk);
  }
  return R"({"$ref":"#/components/schemas/)" + named->second + "\"}";
}

// OpenAPI allows only ASCII in the name of a component.
std::string Schemas::free_name(const std::type_info& type) const {
  std::string stem = title_of_class(type);
  std::erase_if(stem, [](char each) { return !absl::ascii_isalnum(each) && each != '_'; });
  if (stem.empty()) stem = "Value";
  const char* const ending = use_ == Use::kRequest ? "Input" : "";
  std::string name = stem + ending;
  for (int number = 2; components_.contains(name); ++number)
    name = absl::StrCat(stem, number, ending);
  return name;
}

std::string Schemas::of_fields(Functions functions, absl::FunctionRef<std::vector<Field>()> walk) {
  std::vector<Field> fields;
  try {
    fields = walk();
  } catch (...) {
    return kAnySchema;  // The class refuses to write its default value.
  }
  if (functions == Functions::kMinimal) return fields.at(0).describe(*this);
  if (!fields.empty() && fields[0].describe == nullptr) return array_schema(kAnySchema);
  const bool is_fixed = functions == Functions::kSerialize;
  std::vector<std::string> properties;
  std::vector<std::string> required;
  std::size_t unnamed = 0;
  for (const Field& field : fields) {
    // In another value, the same place may hold another type.
    if (field.name.empty() && !is_fixed) continue;
    const std::string key = json_string(field.name.empty() ? name_at(unnamed++) : field.name);
    std::string schema = field.describe != nullptr ? field.describe(*this) : kAnySchema;
    const bool is_optional = use_ == Use::kRequest && field.may_be_omitted;
    if (is_optional && !field.default_text.empty())
      schema = with_keyword(std::move(schema), R"("default":)" + field.default_text);
    if (is_fixed && !is_optional) required.push_back(key);
    properties.push_back(absl::StrCat(key, ":", schema));
  }
  return object_schema(properties, required, is_fixed && use_ == Use::kRequest);
}

std::string integer_schema(std::int64_t min, std::uint64_t max) {
  if (max <= std::uint64_t{kExactMax})
    return absl::StrCat(R"({"type":"integer","minimum":)", min, R"(,"maximum":)", max, "}");
  return min < 0 ? R"({"type":["integer","string"],"pattern":"^-?[0-9]+$"})"
                 : R"({"type":["integer","string"],"pattern":"^[0-9]+$","minimum":0})";
}

std::string names_schema(std::span<const std::string> names) {
  const auto append = [](std::string* out, const std::string& name) { *out += json_string(name); };
  return R"({"type":"string","enum":[)" + absl::StrJoin(names, ",", append) + "]}";
}

std::string nullable_schema(std::string_view value) {
  return R"({"anyOf":[)" + std::string(value) + "," + kNullSchema + "]}";
}

std::string array_schema(std::string_view element) {
  return R"({"type":"array","items":)" + std::string(element) + "}";
}

std::string array_schema(std::string_view element, std::size_t length) {
  return array_of_length(array_schema(element), length);
}

std::string tuple_schema(const std::vector<std::string>& elements) {
  if (elements.empty()) return array_schema(kAnySchema, 0);  // The draft forbids an empty list.
  return array_of_length(R"({"type":"array","prefixItems":[)" + absl::StrJoin(elements, ",") + "]}",
                         elements.size());
}

std::string map_schema(std::string_view value) {
  return R"({"type":"object","additionalProperties":)" + std::string(value) + "}";
}

std::string choice_schema(std::span<const std::string> names,
                          const std::vector<std::string>& values) {
  std::vector<std::string> choices;
  for (std::size_t place = 0; place < names.size(); ++place) {
    const std::string key = json_string(names[place]);
    choices.push_back(object_schema({key + ":" + values[place]}, {key}, true));
  }
  return R"({"oneOf":[)" + absl::StrJoin(choices, ",") + "]}";
}

}  // namespace synod::json
