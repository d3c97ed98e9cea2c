// File: json_string.hpp
//
// The one writer of strings in JSON. nlohmann/json is optional, and takes twice as long or more.
#pragma once

#include <string>
#include <string_view>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/text.hpp>

namespace synod {

// Appends `text` in quotes. Requires: is_utf8(text).
inline void append_json_string(std::string& json, std::string_view text) {
  json += '"';
  for (const char each : text) {
    const auto code = static_cast<unsigned char>(each);
    if (each == '\n') {
      json += "\\n";
    } else if (code < 0x20) {
      json += hex_text("\\u", code, 4);
    } else {
      if (each == '"' || each == '\\') json += '\\';
      json += each;
    }
  }
  json += '"';
}

// For text that people read. Unless it is UTF-8, it passes through printable_text().
[[nodiscard]] inline std::string json_string(std::string_view text) {
  std::string json;
  append_json_string(json, is_utf8(text) ? std::string(text) : printable_text(text));
  return json;
}

}  // namespace synod
