// How a node that has no cluster finds its own among those that answer it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <synod/message.hpp>

#include "protocol/shared.hpp"

namespace synod::protocol {

// A name proves nothing: a cluster that is called the same may have been founded by others, and an
// address may have belonged to it once. So a node takes a cluster for its own where
// 1. it lives: one of its nodes says that a quorum spoke lately;
// 2. it has more than half of the places in this node's list: that of another node, which this node
//    reaches and which says so; this node's own, where a member of that cluster reaches it there;
//    with `found_by_quorum`, other acceptors that form a quorum are enough;
// 3. no other cluster has both.
// Or where it was told to join that cluster.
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
  // Which clusters answer, and what ends the waiting; for a person. Empty where none answers.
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
};

}  // namespace synod::protocol
