#include "node/replacement.hpp"

#include <chrono>
#include <vector>

#include <synod/storage.hpp>

#include "protocol/values/lineage.hpp"

namespace synod {
namespace {

// A communicator dials a stranger again every ten seconds by default.
constexpr Duration kOldNodeRunsFor = std::chrono::seconds(15);

bool was_made_from(const ReplicaView& view, ClusterId cluster) {
  if (view.genesis == nullptr || !view.genesis->survivor.has_value()) return false;
  const Incarnation first = view.genesis->survivor->incarnation;
  return first == protocol::naming_predecessor(first, cluster);
}

}  // namespace

// A node that is still joining, or has no leader yet, may not know which members the state wants.
bool Replacement::has_replaced(const ReplicaView& view, ClusterId cluster) {
  return was_made_from(view, cluster) && !view.awaits_members && view.leader.is_known() &&
         view.participation == Participation::kActive;
}

std::string Replacement::on_successor(const ReplicaView& view, NodeId node, ClusterId cluster) {
  if (view.cluster == nullptr || view.cluster->find(node) == nullptr) return {};
  return std::string(kRetiredNote) + ": cluster " + to_string(cluster) + " at node " +
         to_string(node) +
         " has replaced its cluster. It may hold entries that the new cluster lacks, so keep it. "
         "To join the new cluster, start this node with an empty directory and that cluster id. "
         "If that cluster was a mistake, stop it, and delete the file `violation` instead";
}

std::string Replacement::on_stranger(const ReplicaView& view, NodeId node, ClusterId cluster,
                                     Timestamp now) {
  if (!was_made_from(view, cluster) || !view.awaits_members || view.wanted == nullptr) return {};
  // Any other journal may only lag behind a cluster that takes writes.
  if (!protocol::is_same_journal(view.genesis->survivor->incarnation, view.incarnation)) return {};
  old_nodes_[node] = now;
  std::vector<NodeId> running;
  for (const auto& [old, heard_at] : old_nodes_) {
    if (now.since(heard_at) <= kOldNodeRunsFor) running.push_back(old);
  }
  if (!view.wanted->has_quorums(running)) return {};
  return "a quorum of the old cluster " + to_string(cluster) +
         " still runs, so this node does not serve beside it. After a drill, do nothing. To keep "
         "this node in the old cluster, give it its old directory, or else an empty one and the "
         "old cluster id. To replace that cluster, stop all its nodes first, and recover again if "
         "it has taken writes since";
}

}  // namespace synod
