// Decides what is chosen, and whether a state is safe. It asks neither the rules nor an Electorate.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "state.hpp"

namespace synod::paxos_search {

// A quorum has accepted `entry` for `round` at `ballot`.
struct Choice {
  std::size_t round;
  std::size_t ballot;
  EntryNumber entry;
  bool has_unsure_vote;
};

// Counts every acceptance that was ever cast, even if its acceptor has replaced or lost it since,
// and even if no node has heard of it. So a choice, once made, is in every later state too.
class Judge {
 public:
  Judge(const Setup& setup, const State& state, const Histories& histories);

  [[nodiscard]] const std::vector<Choice>& choices() const { return choices_; }
  // An entry that is chosen in `round`, or 0.
  [[nodiscard]] EntryNumber chosen_in(std::size_t round) const;
  // The number of rounds that are chosen without a hole.
  [[nodiscard]] std::size_t chosen_rounds() const;
  // Tells what is wrong, unless each round has at most one chosen entry, which was proposed for it,
  // and which every higher ballot proposes too.
  [[nodiscard]] std::optional<std::string> fault() const;

 private:
  void count(const Histories& histories, std::size_t round, std::size_t ballot, EntryNumber entry);
  [[nodiscard]] std::optional<std::string> fault_of(const Choice& choice) const;

  const Setup& setup_;
  const State& state_;
  std::vector<Choice> choices_;
};

}  // namespace synod::paxos_search
