#include "protocol/members/cluster_search.hpp"

#include <algorithm>

#include "base/add_once.hpp"
#include "protocol/members/founders_vote.hpp"

namespace synod::protocol {

ClusterSearch::ClusterSearch(Shared& shared)
    : shared_(shared), places_(voting_founders(shared.options)) {
  for (const NodeId peer : shared_.options.peers) add_once(places_, peer);
}

bool ClusterSearch::heard(const Speaker& speaker, const GenesisNote& note) {
  if (answers_.size() >= shared_.options.limits.members_max) answers_.clear();
  const bool reaches = note.reaches == shared_.options.incarnation;
  const bool counts = speaker.reached || speaker.cluster == shared_.options.cluster_id;
  answers_[speaker.id] = {speaker.cluster, *note.map, counts, note.lives, reaches, shared_.now};
  // If all founders are needed, one that has a cluster prevents a second founding by not voting.
  const bool is_needed = speaker.reached && !shared_.options.found_by_quorum &&
                         shared_.options.founders.find(speaker.id) != nullptr;
  forbids_to_found_ = forbids_to_found_ || !is_needed;
  return counts;
}

// Answers go stale. A searching node asks several times within this period.
bool ClusterSearch::is_fresh(const Answer& answer) const {
  return shared_.now.since(answer.at) <= shared_.options.retransmit_after * 32;
}

bool ClusterSearch::is_listed(NodeId id) const {
  return std::find(places_.begin(), places_.end(), id) != places_.end();
}

bool ClusterSearch::is_ours(ClusterId cluster) const {
  if (shared_.options.cluster_id != ClusterId()) return cluster == shared_.options.cluster_id;
  bool lives = false;
  bool reaches = false;
  std::vector<NodeId> places;
  for (const auto& [id, answer] : answers_) {
    if (answer.cluster != cluster || !answer.counts || !is_fresh(answer)) continue;
    if (is_listed(id)) places.push_back(id);
    lives = lives || answer.lives;
    reaches = reaches || answer.reaches;
  }
  // With weights, fewer than half of the acceptors can found a cluster. This node's own weight does
  // not count: a heavy node would join any cluster that calls it.
  const bool could_found =
      shared_.options.found_by_quorum && are_enough_to_found(places, shared_.options);
  if (reaches && is_listed(shared_.options.id)) places.push_back(shared_.options.id);
  return lives && (could_found || places.size() * 2 > places_.size());
}

const GenesisMap* ClusterSearch::found() const {
  const Answer* found = nullptr;
  for (const auto& [id, answer] : answers_) {
    if (!answer.counts || !is_fresh(answer) || !is_ours(answer.cluster)) continue;
    if (found != nullptr && found->cluster != answer.cluster) return nullptr;
    found = &answer;
  }
  return found != nullptr ? &found->map : nullptr;
}

std::string ClusterSearch::detail(bool has_lost_journal) const {
  std::map<ClusterId, std::string> clusters;
  const bool any_is_fresh = std::any_of(answers_.begin(), answers_.end(),
                                        [this](const auto& each) { return is_fresh(each.second); });
  for (const auto& [id, answer] : answers_) {
    // Keep stale answers if only they explain why this node does not found a cluster.
    if (!is_fresh(answer) && (any_is_fresh || !forbids_to_found_)) continue;
    std::string& ids = clusters[answer.cluster];
    ids += (ids.empty() ? "" : ", ") + to_string(id);
  }
  std::string text;
  for (const auto& [cluster, ids] : clusters) {
    const bool one = !ids.contains(',');
    text += (text.empty() ? "" : "; ") + std::string(one ? "node " : "nodes ") + ids +
            (one ? " belongs" : " belong") + " to cluster " + to_string(cluster);
  }
  if (text.empty()) return text;
  if (shared_.options.cluster_id != ClusterId()) {
    return text + ", but this node was started with cluster id " +
           to_string(shared_.options.cluster_id) +
           ": correct the addresses in its list, or the cluster id";
  }
  text += has_lost_journal ? ", and this node's journal was set aside as damaged or as a copy. "
                             "Keep its files: they may "
                             "hold the last acknowledged entries. "
                           : ", and this node's directory is empty. If it should not be, stop this "
                             "node and check its volume. ";
  const bool may_join = std::any_of(answers_.begin(), answers_.end(),
                                    [](const auto& each) { return each.second.counts; });
  if (may_join) {
    text +=
        "This node joins a cluster by itself once a quorum of that cluster runs and more than half "
        "of the nodes in this node's list belong to it. ";
  }
  const std::string only = clusters.size() == 1 ? to_string(clusters.begin()->first) : "";
  text += may_join ? "To join at once, " : "To join, ";
  text += only.empty()
              ? "find out which cluster is the right one, and restart this node with its cluster id"
              : "make sure that " + only +
                    " is the right cluster, and restart this node with this cluster id";
  const bool is_founder = shared_.options.founders.find(shared_.options.id) != nullptr;
  if (is_founder && forbids_to_found_) {
    text +=
        ". This node does not found a second cluster of the same name: to found a new cluster, "
        "choose another name. If the old cluster is gone for good, stop its remaining nodes, "
        "and then restart this one";
  }
  return text;
}

}  // namespace synod::protocol
