// The syntax of a configuration file. toml++ reads it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include <absl/status/statusor.h>

#include <synod/settings.hpp>

namespace synod::settings_detail {

struct FileValue {
  std::string text;   // As SettingValue::read takes it.
  std::string place;  // Such as "node.toml, line 3".
};
using FileValues = std::map<std::string, FileValue>;  // By key.
using KeyTypes = std::map<std::string, SettingType>;

// An error names the line. Each key of the result is one of `keys`.
[[nodiscard]] absl::StatusOr<FileValues> read_settings_file(const std::string& path,
                                                            const KeyTypes& keys);
// The complaint about a key that is not among `keys`, with the one that may be meant.
[[nodiscard]] std::string unknown_key(const std::string& key, const KeyTypes& keys);

// What a string or an array, as the file has it, means for a setting of `type`. Nothing if `text`
// is neither, or does not suit the type.
[[nodiscard]] std::optional<std::string> text_of_toml(const std::string& text, SettingType type);
// A value from SettingValue::show, as the file has it.
[[nodiscard]] std::string toml_text(SettingType type, const std::string& value);

}  // namespace synod::settings_detail
