#include "groups/admin/census_lines.hpp"

#include <algorithm>
#include <utility>

#include <synod/status_line.hpp>
#include <synod/text.hpp>

namespace synod::groups {
namespace {

constexpr std::size_t kOverviewRowsMax = 20;
// A quarter of what `synod` takes in one answer.
constexpr std::size_t kPageBytes = 256u << 10;

std::string pair_of(const std::string& key, std::uint64_t number) {
  return ' ' + key + '=' + std::to_string(number);
}
std::string part_of(const std::string& key, std::uint64_t number) {
  return ',' + key + ':' + std::to_string(number);
}
std::string part_of(const std::string& key, NodeId id) {
  return ',' + key + ':' + (id == NodeId() ? "none" : to_string(id));
}
std::string text_pair_of(const std::string& key, const std::string& text) {
  return ' ' + key + '=' + (text.empty() ? "none" : quote_text(text));
}
std::string as_part(const std::string& text) { return escape_text(text, " \","); }

std::string sums_of(const Census& census) {
  std::string line = pair_of("groups", census.status.placement.groups) +
                     pair_of("groups_here", census.here) +
                     pair_of("groups_leading", census.leading);
  for (std::size_t i = 0; i < census.counts.size(); ++i) {
    std::string key = "groups_" + std::string(kConditionNames[i]);
    std::ranges::replace(key, '-', '_');
    line += pair_of(key, census.counts[i]);
  }
  return line + pair_of("moves_open", census.status.placement.moves.size()) +
         text_pair_of("groups_incomplete", census.incompleteness()) +
         text_pair_of("groups_crowded", census.crowdedness()) +
         text_pair_of("groups_trouble", census.trouble());
}

std::string row_head(GroupId group, const std::string& condition, const std::string& kind,
                     const std::vector<NodeId>& members, NodeId intended_leader) {
  return " group" + number_of(group) + '=' + condition + ",kind:" + as_part(kind) +
         ",members:" + (members.empty() ? "none" : joined_ids(members, "+")) +
         part_of("intended_leader", intended_leader);
}

std::string row_of(const Census& census, std::size_t place) {
  const GroupStatus& group = census.status.groups[place];
  const NodeSummary& node = group.node;
  const std::string failure = failure_of(group);
  return row_head(group.id, name_of(census.conditions[place]), group.kind, group.members,
                  group.intended_leader) +
         part_of("leader", node.leader) + part_of("round", node.applied.value()) +
         part_of("lag", node.lag) + part_of("bytes", node.storage_bytes) +
         (failure.empty() ? "" : ",failure:" + as_part(failure));
}

// If no member runs, no machine reports the group as its own.
std::string condition_elsewhere(const Census& census, const GroupLocation& group) {
  const bool is_heard =
      std::ranges::any_of(census.status.placement.machines, [&](const MachineStatus& machine) {
        return machine.is_heard && std::ranges::contains(group.members, machine.id);
      });
  return is_heard ? "elsewhere" : "unheard";
}

class PageOfGroups {
 public:
  explicit PageOfGroups(const Census& census)
      : line_("id=" + to_string(census.status.machines.id)) {}

  // False: it was full, and is complete now.
  [[nodiscard]] bool add(GroupId group, const std::string& row) {
    const bool has_room = line_.size() < kPageBytes;
    line_ += has_room ? row : pair_of("more_after", last_.value());
    last_ = group;
    return has_room;
  }
  [[nodiscard]] const std::string& line() const { return line_; }

 private:
  std::string line_;
  GroupId last_;
};

}  // namespace

std::string host_status_line(const Census& census) {
  return status_line(census.status.machines) + sums_of(census);
}

std::string overview_line(const Census& census) {
  const HostStatus& status = census.status;
  std::string line =
      "id=" + to_string(status.machines.id) + sums_of(census) +
      pair_of("memory_bytes", status.memory.node_bytes + status.memory.journal_bytes) +
      pair_of("memory_budget_bytes", status.memory.budget_bytes) +
      pair_of("journal_live_bytes", status.storage.live_bytes) +
      pair_of("journal_disk_bytes", status.storage.log_bytes);
  for (const MachineStatus& machine : status.placement.machines) {
    line += " machine" + to_string(machine.id) + '=' + state_of(machine, ",") +
            part_of("copies", machine.copies) + part_of("leads", machine.intended_leads);
    if (!machine.zone.empty()) line += ",zone:" + as_part(machine.zone);
    if (!machine.rack.empty()) line += ",rack:" + as_part(machine.rack);
  }
  const std::span moves(status.placement.moves);
  for (const MoveStatus& move : moves.first(std::min(moves.size(), kOverviewRowsMax))) {
    line += " move" + number_of(move.group) + (move.is_abandoned ? "=given-up" : "=running") +
            part_of("from", move.from) + part_of("to", move.to);
  }
  for (const std::size_t place : census.worst(kOverviewRowsMax)) line += row_of(census, place);
  return line;
}

std::string page_of_machine(const Census& census, std::optional<GroupCondition> only,
                            GroupId after) {
  PageOfGroups page(census);
  for (std::size_t place = 0; place < census.conditions.size(); ++place) {
    const GroupId group = census.status.groups[place].id;
    if (group <= after || (only.has_value() && census.conditions[place] != *only)) continue;
    if (!page.add(group, row_of(census, place))) break;
  }
  return page.line();
}

std::string page_of_cluster(const Census& census, std::span<const GroupLocation> all,
                            GroupId after) {
  const std::vector<GroupStatus>& own = census.status.groups;
  PageOfGroups page(census);
  for (const GroupLocation& each : all) {
    if (each.group <= after) continue;
    const auto found = std::ranges::lower_bound(own, each.group, {}, &GroupStatus::id);
    const std::string row = found != own.end() && found->id == each.group
                                ? row_of(census, static_cast<std::size_t>(found - own.begin()))
                                : row_head(each.group, condition_elsewhere(census, each), each.kind,
                                           each.members, each.leader);
    if (!page.add(each.group, row)) break;
  }
  return page.line();
}

}  // namespace synod::groups
