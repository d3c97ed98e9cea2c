// How a memory comes to count: an announcement, a challenge, and an entry of the log (H1).
#pragma once

#include <optional>
#include <vector>

#include <synod/message.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A passive node announces the memory that it has. A voting member answers with a fresh challenge,
// and, once that came back, proposes the entry Readmit(id, expected, new). From the round in which
// the entry binds, promises that the old memory gave count for nothing: a promise that its node
// forgot does no harm (H1 becomes H2). Nothing but the log decides.
//
// New members prove their memories in the same way, but one entry admits them all, together with
// the change of members: until then, each of them may lose its memory.
class Readmission {
 public:
  Readmission(Shared& shared, const Electorates& electorates, const Learner& learner)
      : shared_(shared), electorates_(electorates), learner_(learner) {}

  // --- The passive node's side: announces its memory to `members` periodically.
  void announce(const std::vector<NodeId>& members);
  // An incarnation that `is_drawn` in this process answers only when its record is durable.
  // Otherwise the log could name one that the journal lacks after a crash.
  void on(NodeId from, const Challenge& challenge, bool is_drawn = false);
  [[nodiscard]] Timestamp announce_at() const { return announce_at_; }

  // --- A voting member's side.
  void on(NodeId from, Incarnation incarnation, const Announcement& announcement);
  // A node spoke with this memory: if it is the one that counts, no other takes its place.
  void heard(NodeId node, Incarnation incarnation);
  // The memory that the leader must propose, and when it proved that it is alive. Stays due until
  // it is proposed().
  struct Due {
    Readmit memory;
    Timestamp proved_at;
  };
  [[nodiscard]] std::optional<Due> due();
  void proposed(const Readmit& memory);
  // The state wants `nodes` as new members: asks them all to prove that they are alive.
  void ask(const std::vector<NodeId>& nodes);
  // Their memories; nothing if one of them has not answered since then, or lacks much of the log.
  [[nodiscard]] std::optional<std::vector<MembersChange::Admission>> newcomers(
      const std::vector<NodeId>& nodes, Timestamp since) const;
  // Tells the leader of proven memories that it should have admitted by now.
  void vouch(NodeId leader);
  // At the leader: a member vouches for a memory that this node may not hear. That memory was alive
  // after the expected one was gone, so a late or repeated vouch does no harm.
  void on(const Vouch& vouch);
  // Those of `nodes` that did not prove lately that they are alive.
  [[nodiscard]] std::vector<NodeId> silent(std::vector<NodeId> nodes) const;
  [[nodiscard]] Timestamp deadline() const;
  // Whether no other node asks for its admission.
  [[nodiscard]] bool is_idle() const { return candidates_.empty(); }

 private:
  struct Candidate {
    NodeId node;
    Incarnation incarnation;
    // The incarnation to replace. If another one counts, the candidate lapses.
    Incarnation expected;
    std::uint64_t challenge = 0;
    bool answered = false;    // The challenge came back: this memory is alive.
    Timestamp vouch_at = {};  // When to tell the leader. The proof is then too old to propose.
    RoundNum told = {};       // This node's applied round, as sent with the last challenge.
    RoundNum goal = {};  // The same for the challenge before. A new member must reach this round.
    RoundNum applied = {};
    Timestamp asked_at = {};
    Timestamp answered_at = {};
  };
  [[nodiscard]] Candidate& candidate_of(NodeId node);
  [[nodiscard]] Duration proof_lasts() const { return shared_.options.retransmit_after * 12; }
  void ask(Candidate& candidate);
  void repeat(Candidate& candidate);

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  Timestamp announce_at_;
  std::vector<Candidate> candidates_;  // At most one a node, and Limits::members_max in all.

  SYNOD_RECORDED(announce_at_, candidates_);
};

}  // namespace synod::protocol
