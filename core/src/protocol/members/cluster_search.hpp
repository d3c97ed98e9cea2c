// How a node that has no cluster finds its own among those that answer it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <synod/message.hpp>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A name proves nothing: other nodes may have founded a cluster of the same name, at an address in
// this node's list. So a node joins a cluster only if
// 1. the cluster is alive: one of its nodes has recently heard from a quorum;
// 2. more than half of the nodes in this node's list belong to it. Another node counts if this
//    node reaches it and it reports that cluster. This node counts if a member reaches it.
//    With `found_by_quorum`, other acceptors that form a quorum are enough;
// 3. no other cluster meets both conditions.
// If the options name a cluster id, the node joins that cluster or none.
class ClusterSearch {
 public:
  explicit ClusterSearch(Shared& shared);

  // A node answers with the map of its cluster. Returns whether the answer counts: this node
  // reached the other one, or was told to join its cluster.
  bool heard(const Speaker& speaker, const GenesisNote& note);
  // The map of this node's cluster; null as long as there is none.
  [[nodiscard]] const GenesisMap* found() const;
  // Whether a node that this founding does not need ever said that it belongs to a cluster.
  // This node may have been added to that cluster, or the founders in its list may have left it: it
  // must not found a second one.
  [[nodiscard]] bool forbids_to_found() const { return forbids_to_found_; }
  // Tells the operator which clusters answer, and what ends the wait. Empty if none answers.
  [[nodiscard]] std::string detail(bool has_lost_journal) const;

 private:
  struct Answer {
    ClusterId cluster;
    GenesisMap map;
    bool counts = false;
    bool lives = false;
    bool reaches = false;
    Timestamp at;
  };

  [[nodiscard]] bool is_fresh(const Answer& answer) const;
  [[nodiscard]] bool is_listed(NodeId id) const;
  [[nodiscard]] bool is_ours(ClusterId cluster) const;

  Shared& shared_;
  std::vector<NodeId> places_;        // Of this node's list.
  std::map<NodeId, Answer> answers_;  // The last one of each node.
  bool forbids_to_found_ = false;

  SYNOD_RECORDED(places_, answers_, forbids_to_found_);
};

}  // namespace synod::protocol
