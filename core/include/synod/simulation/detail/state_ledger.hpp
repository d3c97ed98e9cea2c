// File: state_ledger.hpp
//
// Records the nodes' serialised states after each round, and compares each with the state of the
// first node that reached the round.
//
// To bound the cost, the ledger checks a state of up to kSmallBytes after every round, and a larger
// one after every 2nd, 4th, … round, in proportion to its size. It keeps at most kKeptBytes of
// snapshots, and only fingerprints of the rest.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

class StateLedger {
 public:
  static constexpr std::uint64_t kSmallBytes = 4096;
  static constexpr std::uint64_t kKeptBytes = 8u << 20;

  struct Look {
    NodeId node;
    std::uint64_t print = 0;  // Of the snapshot's bytes.
    Bytes bytes;              // Empty: not kept any more.
  };

  // Whether the caller should enter this node's state after `round`.
  [[nodiscard]] bool is_due(NodeId node, RoundNum round) const;
  // Keeps the first snapshot of each round. Returns that one if `bytes` differ, otherwise null.
  [[nodiscard]] const Look* enter(NodeId node, RoundNum round, const Bytes& bytes);
  // Records that the node's state after `round` equals the first one, even if the bytes differ.
  void agree(NodeId node, RoundNum round) { agreed_[node] = round; }
  // The last round after which this node's state equalled another's; 0: none.
  [[nodiscard]] RoundNum agreed(NodeId node) const;
  // Looks that were compared with an earlier one.
  [[nodiscard]] std::uint64_t compared() const { return compared_; }

  // Keeps the first digest of each round. If `digest` differs, returns the first one's node.
  [[nodiscard]] std::optional<NodeId> enter_digest(NodeId node, RoundNum round,
                                                   std::uint64_t digest);

 private:
  struct Digest {
    NodeId node;
    std::uint64_t digest = 0;
  };

  std::map<RoundNum, Look> looks_;
  std::map<RoundNum, Digest> digests_;
  std::map<NodeId, RoundNum> agreed_;
  std::map<NodeId, std::uint64_t> stride_;  // A power of two.
  std::deque<RoundNum> kept_;               // Rounds that still have bytes, oldest first.
  std::uint64_t kept_bytes_ = 0;
  std::uint64_t compared_ = 0;
};

}  // namespace synod::simulation
