#include "by_node.hpp"

#include <utility>
#include <vector>

#include <absl/strings/str_join.h>

#include <synod/text.hpp>

namespace synod::config_detail {

SettingValue by_node_setting(ByNode& target, bool (*is_valid)(const std::string&),
                             std::string example) {
  const auto read = [&target, is_valid, wanted = std::move(example) + ", with each node once"](
                        const std::string& list) {
    target.clear();
    for (const std::string& item : split_list(list)) {
      const std::vector<std::string> sides = split_list(item, '=');
      if (sides.size() != 2 || !is_valid(sides[1])) return wanted;
      std::uint64_t id = 0;
      const bool is_id = number_setting(id, 1).read(sides[0]).empty();
      if (!is_id || !target.try_emplace(NodeId(id), sides[1]).second) return wanted;
    }
    return std::string();
  };
  const auto show = [&target] {
    std::vector<std::string> items;
    for (const auto& [id, value] : target) items.push_back(to_string(id) + "=" + value);
    return absl::StrJoin(items, ",");
  };
  return {SettingType::kList, read, show};
}

}  // namespace synod::config_detail
