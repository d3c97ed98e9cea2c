// Decides whether a recovered cluster serves, or the old one, if the two meet (ADR 32).
//
// Until its members have joined, the new cluster yields to a quorum of the old
// one, also if that only calls it. From then on, the old nodes yield. They believe only what they
// hear at the address of a member, so no caller can stop them (H29).
#pragma once

#include <map>
#include <string>

#include <synod/replica_view.hpp>

namespace synod {

class Replacement {
 public:
  // Whether the node's cluster was made from `cluster`, and has its members.
  [[nodiscard]] static bool has_replaced(const ReplicaView& view, ClusterId cluster);

  // These two are told of which cluster `node` has spoken. They return why this
  // node must stop, or nothing. The first is for a cluster that says it has replaced this node's.
  [[nodiscard]] static std::string on_successor(const ReplicaView& view, NodeId node,
                                                ClusterId cluster);
  [[nodiscard]] std::string on_stranger(const ReplicaView& view, NodeId node, ClusterId cluster,
                                        Timestamp now);

 private:
  std::map<NodeId, Timestamp> old_nodes_;  // When each has last answered for the old cluster.
};

}  // namespace synod
