// Whether the nodes of a roster run, have caught up and reach each other, as one node knows it.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include <synod/decorations/membership.hpp>

namespace synod::membership {

// A learner with a wrong address can call the leader and catch up, and still be cut off from the
// other voters. So each learner tells the members which of them it reaches.
class Readiness {
 public:
  explicit Readiness(DecorationContext& context) : context_(context) {}

  // If this node is a learner, sends its note when that is due. Returns when the next one is.
  // Requires: the node has a state.
  [[nodiscard]] Timestamp tell_members();
  void on_note(NodeId from, std::span<const std::byte> bytes);

  // Why `next` could not choose entries now; empty if it could.
  [[nodiscard]] std::string why_not_ready(const Cluster& next) const;
  // Why a promotion or the roster has not taken effect yet; empty if all have.
  [[nodiscard]] std::string why_pending(const Roster& roster,
                                        std::span<const Promotion> promotions) const;

 private:
  struct Reach {
    Timestamp heard_at;
    std::vector<NodeId> nodes;
  };
  [[nodiscard]] std::string trouble_of_learner(NodeId learner, const Cluster& next,
                                               std::span<const PeerStatus> peers) const;

  DecorationContext& context_;
  std::map<NodeId, Reach> reaches_;  // By learner; this node's own too.
  Timestamp tell_at_;
};

// A recovered cluster has one member, which knows nothing of the others until they are admitted.
[[nodiscard]] bool is_recovering(const ReplicaView& view);

}  // namespace synod::membership
