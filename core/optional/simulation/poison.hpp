// Which entries the simulated program cannot apply, and what has become of them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>

#include <synod/entry.hpp>
#include <synod/simulation/checker.hpp>

namespace synod::simulation {

// Checks I30: an entry is never both void and applied.
class Poison {
 public:
  struct Case {
    std::set<NodeId> corrected;  // These run a program that can apply the entry.
    bool was_corrected = false;  // At any node.
    bool was_vouched = false;    // So no node may get that program any more.
    bool is_applied = false;     // From then on, all nodes that try have that program.
    bool is_void = false;
    // While this is set, an entry that one node has applied fails at all nodes, including that one.
    bool relapses = false;
  };

  explicit Poison(Checker& checker) : checker_(checker) {}

  // So many entries are poisonous, after `sound` others.
  void arm(std::uint64_t entries, std::uint64_t sound = 0) {
    armed_ = entries;
    sound_ = sound;
  }
  // Whether the program of `node` fails at this entry, which is about to reach its state.
  [[nodiscard]] bool kills(NodeId node, RoundNum round, const Entry& entry);
  void on_applied(NodeId node, RoundNum round);
  void on_void(RoundNum round);
  // A node that may lose its pledges goes back to the faulty program.
  void take_correction_from(NodeId node);
  // Null unless the round's entry is poisonous.
  [[nodiscard]] Case* find(RoundNum round);
  [[nodiscard]] bool was_corrected(RoundNum round) const;
  // The entries so far are a part of the cluster's past, which count() leaves out.
  void end_the_past() {
    arm(0);
    past_ = cases_.size();
  }
  [[nodiscard]] bool has_a_past() const { return past_ > 0; }
  [[nodiscard]] std::uint64_t count() const { return cases_.size() - past_; }

  // These two may be null. The first may change a case before its first node meets the entry.
  std::function<void(Case&, NodeId)> on_new_case;
  std::function<void(NodeId)> on_relapse;  // The node has just applied an entry that relapses.

  // A party to an attempt may have come back as another incarnation, which cannot end that attempt.
  bool may_have_lost_a_party = false;

 private:
  void count_down(NodeId node, RoundNum round);

  Checker& checker_;
  std::uint64_t armed_ = 0;
  std::uint64_t sound_ = 0;
  std::uint64_t past_ = 0;
  RoundNum offered_to_;  // No state has got a later round.
  std::map<RoundNum, Case> cases_;
};

}  // namespace synod::simulation
