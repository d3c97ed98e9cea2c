// Writes values as JSON that may stand inside a <script> element.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace synod::simulation {

// Appends a quoted string. Escapes markup, and writes bytes that are not UTF-8 as \xNN.
void append_json(std::string& json, std::string_view text);

// Stores each string once and identifies it by its index.
class StringTable {
 public:
  std::uint64_t index_of(std::string_view text);
  [[nodiscard]] const std::vector<std::string>& strings() const { return strings_; }

 private:
  std::map<std::string, std::uint64_t, std::less<>> indexes_;
  std::vector<std::string> strings_;
};

}  // namespace synod::simulation
