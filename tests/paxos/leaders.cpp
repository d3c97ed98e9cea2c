#include "leaders.hpp"

#include <algorithm>

namespace synod::paxos_search {
namespace {

// An acceptance does not name its entry, so a Counter hears one bit for each of these.
constexpr std::uint32_t heard_bit(std::size_t life, std::size_t ballot, std::size_t round) {
  return std::uint32_t{1} << ((life * kBallotsMax + ballot) * kRoundsMax + round);
}

// Whether the two agree in all rounds that both have passed.
bool is_same_way(const Entries& one, const Entries& other) {
  const std::size_t end = std::min(end_of(one), end_of(other));
  return std::equal(one.begin(), one.begin() + end, other.begin());
}

bool has_report(const Leaders::Reports& found, std::size_t round, EntryNumber chosen) {
  return std::ranges::any_of(found.reports, [&](const Leaders::Report& report) {
    return report.round == round && report.chosen == chosen;
  });
}

}  // namespace

std::uint32_t heard_of(const History& history, std::size_t ballot) {
  std::uint32_t heard = 0;
  for (std::size_t life = 0; life <= history.life; ++life) {
    for (std::size_t round = 0; round < kRoundsMax; ++round) {
      const bool has_accepted = (history.accepted[life][round] & votes_at(ballot)) != 0;
      if (has_accepted) heard |= heard_bit(life, ballot, round);
    }
  }
  return heard;
}

const Leaders::Options& Leaders::options(std::size_t ballot, const Entries& proposed,
                                         const Histories& histories) {
  Key key = {0, 0, 0, 0, static_cast<Id>(ballot), packed(proposed)};
  for (std::size_t i = 0; i < kAcceptorsMax; ++i) key[i] = histories[i]->promises[ballot];
  const auto [place, is_new] = options_.try_emplace(key);
  Options& found = place->second;
  if (!is_new) return found;

  const auto goes_on = [&](const Steps<Proposer>::Step& step, const auto& trail) {
    if (!step.complaint.empty()) {
      if (!found.failure.has_value()) found.failure = {step.complaint, trail(step)};
      return false;
    }
    const Entries& own = step.output.proposed;
    if (!is_same_way(own, proposed)) return false;
    if (end_of(own) > end_of(proposed)) {
      const bool is_known = std::ranges::count(found.proposals, own, &Proposal::proposed) > 0;
      if (!is_known) found.proposals.push_back({own, trail(step)});
      return false;
    }
    for (std::size_t round = 0; round < kRoundsMax; ++round) {
      std::optional<Trail>& free = found.finds_free[round];
      if (step.output.finds_free[round] && !free.has_value()) free = trail(step);
    }
    return true;
  };
  proposers_.explore(proposers_.start(ballot), proposer_inputs(ballot, histories), goes_on);
  return found;
}

std::vector<Id> Leaders::proposer_inputs(std::size_t ballot, const Histories& histories) {
  std::vector<Id> inputs = {proposers_.input_id(Proposer::Win())};
  for (std::size_t end = 1; end <= instance_.rounds.size(); ++end) {
    inputs.push_back(proposers_.input_id(Proposer::ProposeBelow{round_at(end)}));
  }
  for (std::size_t acceptor = 0; acceptor < kAcceptorsMax; ++acceptor) {
    const char name = name_of(acceptor);
    for (const auto& [life, page] : acceptors_.pages(histories[acceptor]->promises[ballot])) {
      const Proposer::OnPromise promise{node_of(name), incarnation_of(name, life), page};
      inputs.push_back(proposers_.input_id(promise));
    }
  }
  return inputs;
}

const Leaders::Reports& Leaders::reports(std::size_t ballot, const Entries& proposed,
                                         const Histories& histories) {
  Key key = {0, 0, 0, 0, static_cast<Id>(ballot), packed(proposed)};
  for (std::size_t other = 0; other < kBallotsMax; ++other) {
    if (!hears(ballot, other)) continue;
    for (std::size_t i = 0; i < kAcceptorsMax; ++i) key[i] |= heard_of(*histories[i], other);
  }
  const auto [place, is_new] = reports_.try_emplace(key);
  Reports& found = place->second;
  if (!is_new) return found;

  const auto goes_on = [&](const Steps<Counter>::Step& step, const auto& trail) {
    if (!step.complaint.empty()) {
      if (!found.failure.has_value()) found.failure = {step.complaint, trail(step)};
      return false;
    }
    for (std::size_t round = 0; round < kRoundsMax; ++round) {
      const EntryNumber chosen = step.output.chosen[round];
      if (chosen == 0 || has_report(found, round, chosen)) continue;
      found.reports.push_back({round, chosen, trail(step)});
    }
    return true;
  };
  counters_.explore(counters_.start(ballot), counter_inputs(ballot, proposed, key), goes_on);
  return found;
}

// The proposed rounds may have been cut into runs in any way.
std::vector<Id> Leaders::counter_inputs(std::size_t ballot, const Entries& proposed,
                                        const Key& heard) {
  std::vector<Id> inputs;
  for (std::size_t first = 0; first < end_of(proposed); ++first) {
    for (std::size_t last = first; last < end_of(proposed) && proposed[last] != 0; ++last) {
      if (instance_.rounds[last] != instance_.rounds[first]) break;
      const PlacedRun run = run_of(instance_.ballots[ballot], proposed, first, last + 1);
      inputs.push_back(counters_.input_id(Counter::Note{run}));
    }
  }
  for (std::size_t round = 0; round < instance_.settled_max; ++round) {
    inputs.push_back(counters_.input_id(Counter::Settle{round_at(round)}));
    inputs.push_back(counters_.input_id(Counter::Forget()));
  }
  for (const Counter::OnAcceptance& vote : acceptances_in(instance_, heard)) {
    inputs.push_back(counters_.input_id(vote));
  }
  return inputs;
}

namespace {

// Any stretch of the rounds that one life has accepted at one ballot may come as one message.
void add_stretches(const Setup& setup, const Key& heard, std::size_t acceptor, std::size_t life,
                   std::size_t ballot, std::vector<Counter::OnAcceptance>& votes) {
  const char name = name_of(acceptor);
  for (std::size_t first = 0; first < kRoundsMax; ++first) {
    for (std::size_t last = first; last < kRoundsMax; ++last) {
      if ((heard[acceptor] & heard_bit(life, ballot, last)) == 0) break;
      const auto count = static_cast<std::uint32_t>(last - first + 1);
      const Acceptance acceptance{setup.ballots[ballot], round_at(first), count, {}};
      votes.push_back({node_of(name), incarnation_of(name, life), acceptance});
    }
  }
}

}  // namespace

std::vector<Counter::OnAcceptance> acceptances_in(const Setup& setup, const Key& heard) {
  std::vector<Counter::OnAcceptance> votes;
  for (std::size_t i = 0; i < kAcceptorsMax; ++i) {
    for (std::size_t life = 0; life < kLivesMax; ++life) {
      for (std::size_t ballot = 0; ballot < kBallotsMax; ++ballot)
        add_stretches(setup, heard, i, life, ballot, votes);
    }
  }
  return votes;
}

}  // namespace synod::paxos_search
