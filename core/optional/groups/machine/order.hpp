// What a machine and the agent in a group's node tell each other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/cluster.hpp>

namespace synod::groups {

// What the catalog wants of the node. It may be old.
struct Order {
  Cluster present;
  std::uint32_t move = 0;            // The number of the last move.
  std::optional<Cluster> next = {};  // While that move lasts.
  bool is_abandoned = false;
  bool should_lead = false;
  std::vector<NodeId> heirs = {};  // Not empty: the node should give the lead to one of them.
  bool spares_rest = false;        // It gives the lead only after an entry.
  std::uint8_t format = 0;         // Group 0 has reached it, and the group may follow.

  friend bool operator==(const Order&, const Order&) = default;
};

struct News {
  ClusterId identity;
  bool can_move = false;
  bool leads = false;
  bool awaits_first_leader = false;  // Only in a new group.
  std::uint32_t sealed_move = 0;     // The node durably holds the log up to the seal of this move.
  bool has_moved = false;            // What that seal says.
  bool votes = false;
  bool is_only_member = false;  // As after a recovery, whatever the catalog lists.
  std::uint64_t snapshot_bytes = 0;
  std::string failure = {};  // Of its state, for a person; empty if that works.

  friend bool operator==(const News&, const News&) = default;
};

}  // namespace synod::groups
