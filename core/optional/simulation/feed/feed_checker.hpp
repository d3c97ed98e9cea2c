// Compares what the feeds answer with what the states have applied.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/feed_page.hpp>
#include <synod/simulation/checker.hpp>

namespace synod::simulation {

using PageOrError = absl::StatusOr<FeedPage<Payload>>;

struct FeedCall {
  NodeId node;
  RoundNum after;
  FollowOptions options = {};
  RoundNum acknowledged = {};  // Before the call.
  ClusterId cluster = {};      // The true one, which `options` need not name.
};

// Checks I31. A database can hold a round that no node has reported yet, so the first state or page
// that shows a round decides what all others must show.
class FeedChecker {
 public:
  explicit FeedChecker(Checker& checker) : checker_(checker) {}

  void on_applied(NodeId node, RoundNum round, const Entry& entry, bool is_skipped);
  // The node's state is that of this round, after a start or an installation.
  void on_loaded(NodeId node, RoundNum round);
  // The node starts without a journal.
  void on_emptied(NodeId node) { nodes_[node].reached = RoundNum(0); }
  // From now on, the node may say that it lacks any round up to this one.
  void allow_gaps(NodeId node, RoundNum through);
  void on_answer(const FeedCall& call, const PageOrError& answer);

  // The last round that any state has had.
  [[nodiscard]] RoundNum last_round() const { return last_round_; }
  [[nodiscard]] bool has_entry(RoundNum after, RoundNum through) const;

 private:
  struct Node {
    RoundNum reached;
    RoundNum may_lack;  // Up to this one.
  };

  // These return what is wrong, or an empty text.
  [[nodiscard]] std::string check_page(const FeedCall& call, const FeedPage<Payload>& page);
  [[nodiscard]] std::string check_rounds(RoundNum after, const FeedPage<Payload>& page);
  [[nodiscard]] std::string check_error(const FeedCall& call, const absl::Status& error);
  // `effect` is 0 if the round has nothing for a consumer.
  [[nodiscard]] bool agrees(RoundNum round, std::uint64_t effect);

  Checker& checker_;
  std::vector<std::optional<std::uint64_t>> effects_;  // By round.
  std::map<NodeId, Node> nodes_;
  RoundNum last_round_;
};

}  // namespace synod::simulation
