// A setting that has a value for each of some nodes.
#pragma once

#include <map>
#include <string>

#include <synod/settings.hpp>

namespace synod::config_detail {

// Values by node, written as "1=a,2=b".
using ByNode = std::map<NodeId, std::string>;
// Takes only values for which `is_valid` holds. `example` is for the complaint.
[[nodiscard]] SettingValue by_node_setting(ByNode& target, bool (*is_valid)(const std::string&),
                                           std::string example);

}  // namespace synod::config_detail
