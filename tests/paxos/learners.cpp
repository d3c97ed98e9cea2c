#include "learners.hpp"

#include <algorithm>

#include "leaders.hpp"
#include "protocol/paxos/commit_by_id.hpp"
#include "words.hpp"

namespace synod::paxos_search {
namespace {

using protocol::CommitRun;
using protocol::HeldRun;
using protocol::RunTable;

// The rounds from `first` on, as far as their entries follow each other without a hole.
std::size_t end_of_stretch(const Entries& entries, std::size_t first) {
  return std::find(entries.begin() + first, entries.end(), 0) - entries.begin();
}

// With `is_retried`, all ballots have had the same append, so different entries have one id.
EntryId id_of(const Entry& entry, bool is_retried) { return is_retried ? EntryId() : entry.id; }

RunTable::Stretch with_ids(RunTable::Stretch stretch, bool is_retried, HeldRun& copy) {
  if (stretch.run == nullptr) return stretch;
  std::vector<Entry> entries(stretch.run->entries.begin(), stretch.run->entries.end());
  for (Entry& entry : entries) entry.id = id_of(entry, is_retried);
  copy = {{stretch.run->first, stretch.run->coord, std::move(entries)}};
  return {&copy, stretch.end};
}

// A true commit contradicts nothing. It must refer to no entry but the chosen one, and an acceptor
// that has voted at its ballot or above must not need to fetch.
std::optional<std::string> fault_of(const PlacedRun& chosen, const RunTable& table,
                                    bool is_retried) {
  using enum paxos::CommitById::Verdict;
  CommitRun commit;
  commit.first = chosen.first;
  commit.coord = chosen.coord;
  for (const Entry& entry : chosen.entries) commit.ids.push_back(id_of(entry, is_retried));
  for (RoundNum at = chosen.first; at < chosen.end();) {
    HeldRun copy;
    const auto [verdict, end] = paxos::judge_commit_by_id(
        commit, at, chosen.end(), with_ids(table.from(at), is_retried, copy));
    if (end <= at || end > chosen.end()) return "judges other rounds";
    if (verdict != kHeld && verdict != kMissing) return "finds a conflict";
    for (; at < end; at = at.next()) {
      const HeldRun* const held = table.find(at);
      const bool is_chosen = held != nullptr && held->at(at).id == chosen.at(at).id;
      if (verdict == kHeld && !is_chosen) return "commits an entry that is not chosen";
      if (verdict == kMissing && is_chosen && held->coord >= chosen.coord) return "fetches it";
    }
  }
  return std::nullopt;
}

// Each stretch of these entries, as one message could carry it.
std::vector<PlacedRun> stretches_of(const Ballot& ballot, const Entries& entries) {
  std::vector<PlacedRun> runs;
  for (std::size_t first = 0; first < kRoundsMax; ++first) {
    for (std::size_t end = first + 1; end <= end_of_stretch(entries, first); ++end)
      runs.push_back(run_of(ballot, entries, first, end));
  }
  return runs;
}

std::optional<std::string> fault_of(const Ballot& ballot, const Entries& chosen,
                                    const RunTable& table) {
  for (const PlacedRun& run : stretches_of(ballot, chosen)) {
    for (const bool is_retried : {false, true}) {
      const auto fault = fault_of(run, table, is_retried);
      if (fault.has_value()) return words(*fault, is_retried ? ", if all have one id." : ".");
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<std::string> Learners::check_commits(const Histories& histories, const Judge& judge) {
  if (judge.choices().empty()) return std::nullopt;
  std::array<Entries, kBallotsMax> chosen = {};
  for (const Choice& choice : judge.choices()) chosen[choice.ballot][choice.round] = choice.entry;
  for (std::size_t i = 0; i < kAcceptorsMax; ++i) {
    if (!commits_.insert({histories[i]->node, packed(chosen)}).second) continue;
    const Node node = acceptors_.steps().rebuild(histories[i]->node);
    for (std::size_t ballot = 0; ballot < instance_.ballots.size(); ++ballot) {
      const Ballot& number = instance_.ballots[ballot];
      const auto fault = fault_of(number, chosen[ballot], node.acceptor().accepted());
      if (!fault.has_value()) continue;
      commits_.clear();  // The story comes here again.
      return words("Ballot ", told(number), " commits ", told(chosen[ballot], 0), " by id, but ",
                   name_of(i), " ", *fault);
    }
  }
  return std::nullopt;
}

std::optional<std::string> Learners::check_listener(const State& state, const Histories& histories,
                                                    const Judge& judge) {
  Key key = {0, 0, 0, 0, packed(state.proposed)};
  for (std::size_t ballot = 0; ballot < kBallotsMax; ++ballot) {
    for (std::size_t i = 0; i < kAcceptorsMax; ++i) key[i] |= heard_of(*histories[i], ballot);
  }
  if (hearings_.contains(key)) return std::nullopt;

  std::optional<std::string> fault;
  std::vector<Choice> unreported = judge.choices();
  const auto is_choice_of = [this](std::size_t round, auto entry, const Ballot& ballot) {
    return [this, round, entry, ballot](const Choice& choice) {
      return choice.round == round && choice.entry == entry &&
             instance_.ballots[choice.ballot] == ballot;
    };
  };
  const auto goes_on = [&](const Steps<Audience>::Step& step, const auto& trail) {
    if (fault.has_value()) return false;
    if (!step.complaint.empty()) {
      fault = words("A listener fails: ", step.complaint, told(audiences_, trail(step)));
    }
    const auto& [chosen, ballots] = step.output;
    for (std::size_t round = 0; round < kRoundsMax; ++round) {
      const auto is_reported = is_choice_of(round, chosen[round], ballots[round]);
      std::erase_if(unreported, is_reported);
      if (chosen[round] == 0 || std::ranges::any_of(judge.choices(), is_reported)) continue;
      fault = words("No quorum has chosen ", entry_name(chosen[round]), " in round ", round + 1,
                    " at ", told(ballots[round]),
                    ", but a listener reports that:", told(audiences_, trail(step)));
    }
    return !fault.has_value();
  };
  audiences_.explore(audiences_.start(0), listener_inputs(state, key), goes_on);
  if (fault.has_value()) return fault;
  if (!unreported.empty()) {
    return words(told(instance_, unreported.front()), ", but a listener can never report that.");
  }
  hearings_.insert(key);
  return std::nullopt;
}

std::vector<Id> Learners::listener_inputs(const State& state, const Key& heard) {
  std::vector<Id> inputs;
  for (std::size_t ballot = 0; ballot < instance_.ballots.size(); ++ballot) {
    for (const PlacedRun& run : stretches_of(instance_.ballots[ballot], state.proposed[ballot]))
      inputs.push_back(audiences_.input_id(Audience::OnPropose{run}));
  }
  for (const Audience::OnAcceptance& vote : acceptances_in(instance_, heard)) {
    inputs.push_back(audiences_.input_id(vote));
  }
  for (std::size_t round = 0; round < instance_.settled_max; ++round) {
    inputs.push_back(audiences_.input_id(Audience::Apply{round_at(round)}));
  }
  return inputs;
}

}  // namespace synod::paxos_search
