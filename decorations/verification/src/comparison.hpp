// What one node knows of the digests at one marker.
//
// A state from a snapshot counts against a node only if it has since agreed with that node, or with
// all acceptors. Otherwise a wrong node and one that caught up from it could outvote a right one. A
// verdict is not durable.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <synod/decorations/verification.hpp>
#include <synod/types.hpp>

namespace synod::verification {

// Invariant: only the marker's acceptors count, each with the first answer that it gave.
class Comparison {
 public:
  using Digest = std::optional<std::uint64_t>;  // Empty: none that can be compared.

  Comparison(RoundNum round, const std::vector<NodeId>& acceptors, Digest own, Timestamp now);

  void add(NodeId node, Digest digest, bool is_independent);
  // Returns the acceptors to ask now. It doubles the pause before the next time, if there is one.
  [[nodiscard]] std::vector<NodeId> ask(Timestamp now, Duration pause, bool is_last_time);

  [[nodiscard]] RoundNum round() const { return round_; }
  [[nodiscard]] Digest own() const { return own_; }
  [[nodiscard]] Timestamp began_at() const { return began_at_; }
  [[nodiscard]] Timestamp ask_at() const { return is_complete() ? Timestamp::max() : ask_at_; }
  [[nodiscard]] bool is_complete() const { return silent_.empty(); }
  [[nodiscard]] const std::vector<NodeId>& silent() const { return silent_; }
  // The acceptors that agree, if they are more than half of all; otherwise none.
  [[nodiscard]] std::vector<NodeId> majority() const;
  // The same, counting only states that cannot be copies of a wrong one.
  [[nodiscard]] std::vector<NodeId> witnesses() const;
  [[nodiscard]] Verification::Result result() const;
  // A sentence with the round and all digests.
  [[nodiscard]] std::string describe() const;

 private:
  RoundNum round_;
  Digest own_;
  std::vector<NodeId> silent_;
  std::vector<NodeId> copies_;
  std::size_t acceptors_;
  std::map<std::uint64_t, std::vector<NodeId>> nodes_by_digest_;
  Timestamp began_at_;
  Timestamp ask_at_;
  int doublings_ = 0;
};

}  // namespace synod::verification
