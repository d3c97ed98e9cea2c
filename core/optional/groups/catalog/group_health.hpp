// What one machine can tell of a group's quorums and copies. The balancer, the status and the guard
// of removals all ask these pure functions, so they agree.
#pragma once

#include <cstdint>
#include <vector>

#include "groups/catalog/machines.hpp"

namespace synod::groups {

// Why a group cannot change its members. From kUnheard on, it cannot commit anything.
enum class Obstacle : std::uint8_t {
  kNone,
  kUnfounded,
  kRecovery,
  kFixed,
  kSuspended,
  kUnheard,
  kFailed,
  kPassive,
  kCut,
};

// Why a copy should leave its machine.
enum class Flaw : std::uint8_t {
  kNone,
  kDismissed,  // An operator has drained or removed the machine.
  // The machine, the copy or its link to another copy has been out for
  // PlacementOptions::replace_after.
  kOutage,
};

// The lower, the nearer the group is to losing its quorums or its data.
struct Margin {
  std::int64_t spare = 0;  // The working copies beyond a majority. A dead link costs one.
  std::size_t working = 0;

  friend auto operator<=>(const Margin&, const Margin&) = default;
};

// Whether one of the `voting` members may lead, and reaches quorums of them.
[[nodiscard]] bool can_commit(const Cluster& cluster, const std::vector<NodeId>& voting,
                              const Machines& machines);
// The members whose copies are known to work.
[[nodiscard]] std::vector<NodeId> working_copies(GroupId group, const Cluster& cluster,
                                                 const Machines& machines);

// In these two, a copy counts if its machine runs and has not said that the copy is idle.
[[nodiscard]] Obstacle lack_of_quorums(GroupId group, const GroupRecord& record,
                                       const Machines& machines);
[[nodiscard]] Obstacle obstacle_of(GroupId group, const GroupRecord& record,
                                   const Machines& machines);
// For a person. It continues a sentence that begins with the group.
[[nodiscard]] const char* explain(Obstacle obstacle);

[[nodiscard]] Flaw flaw_of(NodeId machine, GroupId group, const GroupRecord& record,
                           const Catalog& catalog, const Machines& machines);
[[nodiscard]] Margin margin_of(GroupId group, const GroupRecord& record, const Machines& machines);

}  // namespace synod::groups
