#include "groups/monitor/census_json.hpp"

#include <algorithm>
#include <span>

#include <absl/strings/str_join.h>

#include <synod/detail/encoding/json_string.hpp>
#include <synod/text.hpp>

namespace synod::groups {
namespace {

using JsonItems = std::vector<std::string>;

constexpr std::size_t kCellsMax = 500;
constexpr std::size_t kPageRowsMax = 10;

std::string json_text(std::string_view text) { return json_string(printable_text(text)); }
// A script would round a large number.
std::string json_id(auto id) { return '"' + std::to_string(id.value()) + '"'; }
std::string json_list(const JsonItems& items) { return '[' + absl::StrJoin(items, ",") + ']'; }

// Each cell stands for a run of groups, and shows the worst of them.
std::string cells_of(const Census& census) {
  const std::vector<GroupStatus>& groups = census.status.groups;
  const std::size_t run = (groups.size() + kCellsMax - 1) / kCellsMax;
  JsonItems cells;
  for (std::size_t first = 0; first < groups.size(); first += run) {
    const std::size_t count = std::min(run, groups.size() - first);
    const GroupCondition worst =
        std::ranges::min(std::span(census.conditions).subspan(first, count));
    cells.push_back(json_list({json_id(groups[first].id), json_id(groups[first + count - 1].id),
                               json_text(name_of(worst))}));
  }
  return json_list(cells);
}

std::string worst_of(const Census& census) {
  JsonItems rows;
  for (const std::size_t place : census.worst(kPageRowsMax)) {
    const GroupStatus& group = census.status.groups[place];
    rows.push_back(
        json_list({json_id(group.id), json_text(name_of(census.conditions[place])),
                   json_text(group.kind), json_text(joined_ids(group.members, ", ")),
                   json_id(group.node.leader), std::to_string(group.node.lag),
                   std::to_string(group.node.storage_bytes), json_text(failure_of(group))}));
  }
  return json_list(rows);
}

}  // namespace

std::string census_json(const Census& census) {
  JsonItems machines;
  for (const MachineStatus& machine : census.status.placement.machines) {
    machines.push_back(
        json_list({json_id(machine.id), json_text(state_of(machine, ", ")),
                   std::to_string(machine.copies), std::to_string(machine.intended_leads)}));
  }
  return "{\"trouble\":" + json_text(census.trouble()) + ",\"machines\":" + json_list(machines) +
         ",\"cells\":" + cells_of(census) + ",\"worst\":" + worst_of(census) + "}\n";
}

}  // namespace synod::groups
