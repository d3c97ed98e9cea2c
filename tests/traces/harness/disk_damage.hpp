// What a story has destroyed on a node's disk, and what a journal would tell a start about it.
#pragma once

#include <vector>

#include <synod/replica.hpp>

#include "support/bare_node.hpp"

namespace synod::traces {

// A hole stays among the node's records until a checkpoint replaces them.
class DiskDamage {
 public:
  // Puts a hole in the place of the last record with an entry of `round`. False if there is none.
  bool lose_entry(testing::BareNode& node, RoundNum round);
  // False if there is none.
  bool lose_snapshot(testing::BareNode& node);

  // All records that a start gets.
  [[nodiscard]] std::vector<Record> records(const testing::BareNode& node) const;
  // As BareNode::start().
  void start(testing::BareNode& node, const ReplicaOptions& options, StateMachine& state,
             Voter& voter, Timestamp now) const;

 private:
  std::vector<Record> lost_;
  RoundNum snapshot_;
};

}  // namespace synod::traces
