// Round 0, whose entry is the genesis map: Paxos for a single decree among the founders.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <synod/message.hpp>
#include <synod/record.hpp>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// One founder's acceptor and proposer for the genesis map. Both quorums are all founders, so every
// founder that kept its memory reports what may have been decided, and one that lost its memory may
// vote again: there is one map unless all founders forget. Votes count by id, whatever the
// incarnation: which one counts is what is being decided. With `found_by_quorum`, a quorum of the
// acceptors is enough, and there is one map unless a founder forgets (ADR 42).
//
// Invariants: the promise of a memory never falls; nothing is accepted below it; accepting raises
// it; a vote, the own one included, is told and counted only once its record is durable.
class FoundersVote {
 public:
  explicit FoundersVote(Shared& shared) : shared_(shared) {}

  // The last record that was read back.
  void restore(const GenesisVoteRecord& record) { vote_ = record; }
  [[nodiscard]] const GenesisVoteRecord& vote() const { return vote_; }
  // Records the vote for a checkpoint.
  void write_anew();

  // --- The acceptor's side. Requires: the terms are this node's, and the number is the sender's.
  void on(NodeId from, const GenesisPrepare& prepare);
  // Returns how the proposal violates the protocol; empty if it does not.
  [[nodiscard]] std::string on(NodeId from, const GenesisPropose& propose);

  // --- The proposer's side. The caller passes only founders' answers.
  [[nodiscard]] bool campaigns() const { return campaign_.has_value(); }
  [[nodiscard]] bool campaigns_with(const GenesisMap& terms) const {
    return campaigns() && campaign_->terms == terms;
  }
  // Tells the operator whose votes the bid lacks.
  [[nodiscard]] std::string detail() const;
  // Founders bid one after the other, the lowest id first, so that two do not outbid each other.
  void wait_for_turn();
  [[nodiscard]] Timestamp may_campaign_at() const { return not_before_; }
  // Begins a bid. Requires: none runs.
  void campaign(const GenesisMap& terms);
  void on(NodeId from, const GenesisPromise& promise);
  void on(NodeId from, const GenesisAcceptance& acceptance);
  void on(NodeId from, const GenesisConflict& conflict);
  void written(std::uint64_t sequence);
  // Asks again those that did not answer.
  void tick();
  // Takes the next step of the bid, if enough founders have answered. Proposes `own` unless a
  // promise reports another map. Returns the map once enough founders have accepted it.
  [[nodiscard]] std::optional<GenesisMap> advance(const GenesisMap& own);
  void stop() { campaign_.reset(); }
  [[nodiscard]] Timestamp deadline() const;

 private:
  struct Campaign {
    CoordNum coord;
    GenesisMap terms;
    bool proposes = false;           // Phase 2.
    std::set<NodeId> votes;          // Of this phase.
    CoordNum bound_at;               // The highest number at which a promise reported a map.
    std::optional<GenesisMap> map;   // That map; in phase 2, the proposed one.
    std::uint64_t own_sequence = 0;  // The own vote counts once Written reaches this; 0: none.
    std::uint32_t attempts = 0;
    Timestamp ask_again_at;
  };

  [[nodiscard]] bool reasonable(const CoordNum& coord) const;
  [[nodiscard]] bool has_enough_votes() const;
  [[nodiscard]] Duration turn_of_own() const;
  // Gives way to the bid of another founder, or refuses it and returns false.
  [[nodiscard]] bool obey(NodeId from, const CoordNum& coord);
  void ask();

  Shared& shared_;
  GenesisVoteRecord vote_;
  std::uint64_t counter_seen_ = 0;
  std::optional<Campaign> campaign_;
  Timestamp not_before_;

  SYNOD_RECORDED(vote_, counter_seen_, campaign_, not_before_);
};

// The founders that vote on the genesis map.
[[nodiscard]] std::vector<NodeId> voting_founders(const ReplicaOptions& options);
// Whether these different founders can found the cluster without the others.
[[nodiscard]] bool are_enough_to_found(const std::vector<NodeId>& ids,
                                       const ReplicaOptions& options);
// Equal but for addresses and incarnations.
[[nodiscard]] bool same_terms(const GenesisMap& a, const GenesisMap& b);

}  // namespace synod::protocol
