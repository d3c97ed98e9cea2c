#include "protocol/members/sources.hpp"

#include <algorithm>

#include "base/add_once.hpp"

namespace synod::protocol {

bool Sources::knows(NodeId id) {
  const std::vector<NodeId>& others = all();
  return std::find(others.begin(), others.end(), id) != others.end() ||
         electorates_.last_chosen(id) != Incarnation(0) ||
         std::ranges::contains(electorates_.members_known(), id);
}

std::vector<NodeId> Sources::find() const {
  std::vector<NodeId> peers;
  if (electorates_.newest() != nullptr) {
    // Members of an earlier cluster may hold entries that the next one still lacks (H20).
    peers = electorates_.members_left();
    // After a recovery the founders become members again, which this node may not know yet.
    if (!state_.may_change_members()) {
      for (const GenesisMember& each : electorates_.genesis()->members)
        add_once(peers, each.member.id);
    }
  } else {
    for (const Member& member : shared_.options.founders.members) add_once(peers, member.id);
  }
  for (const NodeId id : shared_.options.peers) add_once(peers, id);
  std::erase(peers, shared_.options.id);
  return peers;
}

}  // namespace synod::protocol
