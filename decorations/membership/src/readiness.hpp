// Whether the nodes of a roster run, have caught up and reach each other, as one node knows it.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/decorations/membership.hpp>

namespace synod::membership {

// A learner with a wrong address can call the leader and catch up, and still be cut off from the
// other voters. And two voters may work together only through a third. So each member tells the
// others which of them it reaches, and whether it has a state.
class Readiness {
 public:
  explicit Readiness(DecorationContext& context) : context_(context) {}

  // Sends this node's note if one is due. Returns when to call it again; never, if the node rests
  // and `may_pause`.
  [[nodiscard]] Timestamp tell_members(bool may_pause = false);
  // Whether the notes have ever paused. The members then send them only on request.
  [[nodiscard]] bool has_paused() const { return has_paused_; }
  // Sends the request, which is an empty note. resume() calls `then` when the notes have come, or
  // have had their time.
  void ask_members(absl::AnyInvocable<void()> then);
  [[nodiscard]] bool is_asking() const { return !askers_.empty(); }
  // Returns when to call it again.
  [[nodiscard]] Timestamp resume();
  void resume_at_once();
  void on_note(NodeId from, std::span<const std::byte> bytes);
  // Whether `node` has said lately that it has no state. Such a node still votes.
  [[nodiscard]] bool lacks_state(NodeId node) const;

  // Why `next` could not choose entries now; empty if it could.
  [[nodiscard]] std::string why_not_ready(const Cluster& next) const;
  // Whether `node` is down, and still votes only because `wanted`, which can work, has yet to take
  // effect. Its promotion would change no votes, and so pass why_not_ready().
  [[nodiscard]] bool is_losing_vote(NodeId node, const Cluster& wanted) const;
  // Why a promotion or the roster has not taken effect yet; empty if all have.
  [[nodiscard]] std::string why_pending(const Roster& roster,
                                        std::span<const Promotion> promotions) const;

 private:
  struct Reach {
    Timestamp heard_at;
    bool has_state;
    std::vector<NodeId> nodes;
  };
  // Null unless `node` has sent a note lately.
  [[nodiscard]] const Reach* reach_of(NodeId node) const;
  // Why `node` could not serve as a voter now; empty if it could.
  [[nodiscard]] std::string trouble_of(NodeId node, const ReplicaView& self,
                                       std::span<const PeerStatus> peers) const;
  [[nodiscard]] std::string trouble_of_learner(NodeId learner, const Cluster& next,
                                               std::span<const PeerStatus> peers) const;
  // The most votes of `ready` that one of them could collect as their leader.
  [[nodiscard]] std::uint64_t most_votes_among(const std::vector<Member>& ready, NodeId self) const;

  DecorationContext& context_;
  std::map<NodeId, Reach> reaches_;  // By member, including this node.
  Timestamp tell_at_;
  bool has_paused_ = false;
  bool is_asked_ = false;  // For a note, since the last one.
  std::vector<absl::AnyInvocable<void()>> askers_;
  Timestamp asks_until_ = Timestamp::max();
};

}  // namespace synod::membership
