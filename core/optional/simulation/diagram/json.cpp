#include "simulation/diagram/json.hpp"

#include <absl/strings/str_replace.h>

#include <synod/detail/encoding/json_string.hpp>

namespace synod::simulation {

void append_json(std::string& json, std::string_view text) {
  json += absl::StrReplaceAll(json_string(text),
                              {{"<", "\\u003c"}, {">", "\\u003e"}, {"&", "\\u0026"}});
}

std::uint64_t StringTable::index_of(std::string_view text) {
  const auto found = indexes_.find(text);
  if (found != indexes_.end()) return found->second;
  const std::uint64_t index = strings_.size();
  strings_.emplace_back(text);
  indexes_.emplace(strings_.back(), index);
  return index;
}

}  // namespace synod::simulation
