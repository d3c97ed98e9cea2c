// Keeps the void rounds and the pledges in the journal, and spreads the void rounds (ADR 72).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Owns Shared::skips. Invariants: a void round stays void, and has no pledge. A node that knows a
// void round heeds only nodes that durably know it too. A node with a pledge heeds only messages
// about skipping. So a node that has applied such an entry finds no quorum (H31).
class Voids {
 public:
  Voids(Shared& shared, const Electorates& electorates, const Learner& learner)
      : shared_(shared), electorates_(electorates), learner_(learner) {}

  [[nodiscard]] bool has_any() const {
    return !shared_.skips.voids.empty() || !shared_.skips.pledges.empty();
  }
  // Whether the node may heed this message. If not, it tells the sender what that has missed.
  [[nodiscard]] bool admits(NodeId from, Incarnation incarnation, const Message& message);
  // A node that is not trusted can only show what it knows.
  void on(NodeId from, Incarnation incarnation, const VoidNote& note, bool is_trusted);
  void tell(std::vector<NodeId> to, bool wants_answer);

  // These rounds, in any order, are void.
  void add(const std::vector<RoundNum>& rounds);
  void pledge(const SkipAttempt& attempt);
  void release(std::uint64_t attempt);
  // Null if the node has no such pledge.
  [[nodiscard]] const SkipAttempt* pledge_to(std::uint64_t attempt) const;

  [[nodiscard]] bool is_durable() const { return sequence_ == 0; }
  // The message leaves once all of this is durable.
  void send(std::vector<NodeId> to, Message&& message);
  void written(std::uint64_t sequence) {
    if (sequence >= sequence_) sequence_ = 0;
  }
  void restore(const SkipRecord& record);
  void write_anew();

 private:
  struct Peer {
    std::optional<Incarnation> informed;  // This incarnation knows all void rounds.
    std::uint64_t start = 0;              // Of the last VoteQuery that has called that into doubt.
  };

  void write();

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  std::map<NodeId, Peer> peers_;
  std::uint64_t sequence_ = 0;  // Of the last record, until it is durable.

  SYNOD_RECORDED(peers_, sequence_);
};

}  // namespace synod::protocol
