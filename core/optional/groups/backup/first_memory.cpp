#include "groups/backup/first_memory.hpp"

#include <variant>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::groups {

// Beside a survivor, the incarnations of the members count for nothing.
GenesisMap replace_founders(protocol::Salvage::Memory& memory, const Cluster& cluster) {
  GenesisMap genesis = std::get<GenesisRecord>(memory.records.at(1)).map;
  genesis.survivor->member.address.clear();
  genesis.policy = cluster.policy;
  genesis.members.clear();
  for (const Member& member : cluster.members) genesis.members.push_back({member, Incarnation(1)});
  memory.records.at(1) = GenesisRecord{genesis};
  if (memory.snapshot == nullptr) return genesis;
  protocol::SnapshotHead head = *protocol::head_of(*memory.snapshot);
  head.membership.genesis = genesis;
  memory.snapshot = protocol::with_head(*memory.snapshot, head);
  return genesis;
}

}  // namespace synod::groups
