// The voters of a round: its cluster, with the incarnation of each acceptor that is in force.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/types.hpp>

namespace synod::protocol {

// A set of acceptors of one electorate, one bit each. A tally is such a set, never a count of
// replies: two answers of one node are one (docs/protocol/invariants.md, I13).
using AcceptorSet = std::uint64_t;

// A vote is *unsure* if it comes from another incarnation of the journal that counts (ADR 48).
struct Votes {
  AcceptorSet all = 0;
  AcceptorSet sure = 0;

  void operator|=(const Votes& other) {
    all |= other.all;
    sure |= other.sure;
  }
};

struct NodeMemory {
  NodeId node;
  Incarnation incarnation;
};

// What lets unsure votes count without a vote to spare.
struct Assurances {
  // These run, but do not vote, and know no more than this node.
  std::vector<NodeMemory> lost;
  std::vector<NodeMemory> waived;  // These have sent a Waiver.
};

// Immutable; shared by all rounds with the same cluster and the same incarnations.
class Electorate {
 public:
  using IncarnationOf = std::function<Incarnation(NodeId)>;

  Electorate() = default;  // For a replay.
  Electorate(std::shared_ptr<const Cluster> cluster, const IncarnationOf& incarnation_of,
             RoundNum from = {});

  // The first of its rounds that this node knows.
  [[nodiscard]] RoundNum from() const { return from_; }
  [[nodiscard]] const std::shared_ptr<const Cluster>& cluster() const { return cluster_; }
  // The vote of the acceptor `id` with the memory `incarnation`; empty if that memory does not
  // count, or `id` is no acceptor.
  [[nodiscard]] Votes vote_of(NodeId id, Incarnation incarnation) const;
  // Whether the votes suffice for phase 1, or for phase 2. Safety rests on these two; the other
  // questions about quorums only tell who is there.
  [[nodiscard]] bool elects(const Votes& votes, const Assurances& assurances) const {
    return is_phase1_quorum(votes.all) && has_spare(votes, assurances, phase1_);
  }
  [[nodiscard]] bool chooses(const Votes& votes, const Assurances& assurances) const {
    return is_phase2_quorum(votes.all) && has_spare(votes, assurances, phase2_);
  }
  // Those of the votes that need one to spare.
  [[nodiscard]] AcceptorSet unsure_among(const Votes& votes, const Assurances& assurances) const;
  // The acceptors that have not voted, and may still have their journals.
  [[nodiscard]] AcceptorSet silent_beside(const Votes& votes, const Assurances& assurances) const;

  // The acceptor's bit, whether its vote is sure or not.
  [[nodiscard]] AcceptorSet bit_of(NodeId id, Incarnation incarnation) const {
    return vote_of(id, incarnation).all;
  }
  // The same with the memory that counts.
  [[nodiscard]] AcceptorSet bit_of(NodeId id) const { return bit_of(id, incarnation_of(id)); }
  [[nodiscard]] bool is_phase1_quorum(AcceptorSet set) const { return weight(set) >= phase1_; }
  [[nodiscard]] bool is_phase2_quorum(AcceptorSet set) const { return weight(set) >= phase2_; }
  [[nodiscard]] bool is_quorum_of_both(AcceptorSet set) const {
    return is_phase1_quorum(set) && is_phase2_quorum(set);
  }
  // Whether a quorum can still come together without the acceptors in `without`.
  [[nodiscard]] bool can_reach_phase1(AcceptorSet without) const {
    return weight(living_ & ~without) >= phase1_;
  }
  [[nodiscard]] bool can_reach_phase2(AcceptorSet without) const {
    return weight(living_ & ~without) >= phase2_;
  }
  // How many more acceptors, besides `lost`, both quorums can do without in the worst case.
  // Negative if one of the quorums is already impossible.
  [[nodiscard]] int losses_stood(AcceptorSet lost) const;

  [[nodiscard]] const std::vector<NodeId>& acceptors() const { return acceptors_; }
  [[nodiscard]] const std::vector<NodeId>& members() const { return members_; }
  [[nodiscard]] std::vector<NodeId> non_acceptors() const;
  [[nodiscard]] bool has_member(NodeId id) const { return cluster_->find(id) != nullptr; }
  [[nodiscard]] Incarnation incarnation_of(NodeId id) const;
  // The acceptors in `set`, by ascending id.
  [[nodiscard]] std::vector<NodeId> ids(AcceptorSet set) const;
  [[nodiscard]] AcceptorSet all() const;

 private:
  [[nodiscard]] std::uint64_t weight(AcceptorSet set) const;
  [[nodiscard]] bool has_spare(const Votes& votes, const Assurances& assurances,
                               std::uint64_t needed) const;

  std::shared_ptr<const Cluster> cluster_;
  std::vector<NodeId> members_;        // By ascending id.
  std::vector<Incarnation> memories_;  // Of each member.
  std::vector<NodeId> acceptors_;      // By ascending id; the place is the bit.
  std::vector<Incarnation> incarnations_;
  std::vector<std::uint32_t> weights_;
  AcceptorSet living_ = 0;  // Those that were ever admitted.
  bool equal_weights_ = true;
  std::uint64_t phase1_ = 0;
  std::uint64_t phase2_ = 0;
  RoundNum from_;

  SYNOD_RECORDED(cluster_, members_, memories_, acceptors_, incarnations_, weights_, living_,
                 equal_weights_, phase1_, phase2_, from_);
};

using ElectoratePtr = std::shared_ptr<const Electorate>;

}  // namespace synod::protocol
