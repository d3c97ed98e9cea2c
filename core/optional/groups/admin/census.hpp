// What an operator needs to know of many groups: how many are in which condition, and the worst.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <synod/groups/host_status.hpp>

namespace synod::groups {

// Of a group on one machine. The worst comes first, and the first that applies counts.
enum class GroupCondition : std::uint8_t {
  kFailed,
  kSuspended,
  kDiverged,
  kNoQuorum,  // This machine hears too few of its members' machines.
  kStarting,
  kPassive,
  kNoLeader,
  kLagging,
  kDegraded,  // This machine does not hear the machine of some member, or a copy is missing.
  kMoving,    // Also while its copy here is given up.
  kAwake,
  kResting,
};
inline constexpr std::array<std::string_view, 12> kConditionNames = {
    "failed",    "suspended", "diverged", "no-quorum", "starting", "passive",
    "no-leader", "lagging",   "degraded", "moving",    "awake",    "resting"};

[[nodiscard]] inline std::string name_of(GroupCondition condition) {
  return std::string(kConditionNames[static_cast<std::size_t>(condition)]);
}
// Whether the group cannot do its work on this machine.
[[nodiscard]] inline bool is_trouble(GroupCondition condition) {
  return condition < GroupCondition::kDegraded;
}

struct Census {
  explicit Census(HostStatus of_host);

  // Places in `status.groups`: by condition, then the greatest lag and the largest storage first.
  [[nodiscard]] std::vector<std::size_t> worst(std::size_t count_max) const;
  // For a person. Both are empty if all is well; the second includes the first.
  [[nodiscard]] std::string trouble_of_journal() const;
  [[nodiscard]] std::string trouble() const;
  // Likewise, for the whole cluster: groups that lack copies, and copies that lie together.
  [[nodiscard]] std::string incompleteness() const;
  [[nodiscard]] std::string crowdedness() const;

  HostStatus status;
  std::vector<GroupCondition> conditions;  // Of `status.groups`.
  // By condition. Groups that the machine has yet to take from the catalog count as starting.
  std::array<std::uint64_t, kConditionNames.size()> counts = {};
  std::uint64_t here = 0;  // Their sum.
  std::uint64_t troubled = 0;
  std::uint64_t leading = 0;
};

[[nodiscard]] inline std::string number_of(GroupId group) { return std::to_string(group.value()); }
// "heard" or "unheard", and then "dead", "draining" and "removed" if they apply.
[[nodiscard]] std::string state_of(const MachineStatus& machine, std::string_view separator);
// Why the group has failed, cut to some hundred bytes. Empty if it has not.
[[nodiscard]] std::string failure_of(const GroupStatus& group);
[[nodiscard]] std::string joined_ids(const std::vector<NodeId>& ids, std::string_view separator);

}  // namespace synod::groups
