#include "judge.hpp"

#include <algorithm>
#include <bit>

#include "words.hpp"

namespace synod::paxos_search {

Judge::Judge(const Setup& setup, const State& state, const Histories& histories)
    : setup_(setup), state_(state) {
  for (std::size_t round = 0; round < setup.rounds.size(); ++round) {
    VoteSet cast = 0;
    for (const History* history : histories) {
      for (const RoundVotes& life : history->accepted) cast |= life[round];
    }
    for (; cast != 0; cast &= cast - 1) {
      const auto bit = static_cast<std::size_t>(std::countr_zero(cast));
      count(histories, round, bit / kEntriesEnd, static_cast<EntryNumber>(bit % kEntriesEnd));
    }
  }
}

// A vote is sure if it is from the life that the round names. A quorum with an unsure vote needs
// one vote to spare, unless all acceptors have voted. Only A can be unsure.
void Judge::count(const Histories& histories, std::size_t round, std::size_t ballot,
                  EntryNumber entry) {
  const Voters& voters = setup_.rounds[round];
  const auto has_voted = [&](const RoundVotes& life) {
    return (life[round] & vote_for(ballot, entry)) != 0;
  };
  std::size_t votes = 0;
  std::size_t sure = 0;
  for (const char name : voters.names) {
    const auto& lives = histories[name - 'A']->accepted;
    if (std::ranges::any_of(lives, has_voted)) ++votes;
    if (has_voted(lives[name == 'A' ? voters.life_of_a : 0])) ++sure;
  }
  if (sure >= voters.phase2 || votes > voters.phase2 || votes == voters.names.size()) {
    choices_.push_back({round, ballot, entry, sure < votes});
  }
}

EntryNumber Judge::chosen_in(std::size_t round) const {
  const auto choice = std::ranges::find(choices_, round, &Choice::round);
  return choice != choices_.end() ? choice->entry : 0;
}

std::size_t Judge::chosen_rounds() const {
  std::size_t rounds = 0;
  while (chosen_in(rounds) != 0) ++rounds;
  return rounds;
}

std::optional<std::string> Judge::fault() const {
  for (const Choice& choice : choices_) {
    const std::optional<std::string> fault = fault_of(choice);
    if (fault.has_value()) return words(told(setup_, choice), ", but ", *fault, ".");
  }
  return std::nullopt;
}

std::optional<std::string> Judge::fault_of(const Choice& choice) const {
  const EntryNumber first = chosen_in(choice.round);
  if (first != choice.entry) return words(entry_name(first), " is chosen there too");

  const std::size_t owner = owner_of(choice.entry);
  const bool was_proposed = choice.entry == own_entry(owner, choice.round) &&
                            state_.proposed[owner][choice.round] == choice.entry;
  if (!was_proposed) return "no ballot has proposed it there as its own entry";

  for (std::size_t higher = choice.ballot + 1; higher < setup_.ballots.size(); ++higher) {
    const EntryNumber entry = state_.proposed[higher][choice.round];
    if (entry == 0 || entry == choice.entry) continue;
    return words("it does not stay chosen: ballot ", told(setup_.ballots[higher]), " has proposed ",
                 entry_name(entry), " there");
  }
  return std::nullopt;
}

}  // namespace synod::paxos_search
