#include "world.hpp"

#include <algorithm>
#include <variant>

#include "words.hpp"

namespace synod::paxos_search {

World::World(const Setup& setup)
    : instance_(setup),
      acceptors_(instance_),
      leaders_(instance_, acceptors_),
      learners_(instance_, acceptors_),
      count_(setup.acceptors()) {
  for (std::size_t one = 0; one < count_; ++one) {
    for (std::size_t other = one + 1; other < count_; ++other) {
      if (are_alike(one, other)) alike_.emplace_back(one, other);
    }
  }
}

bool World::are_alike(std::size_t one, std::size_t other) const {
  const auto is_special = [this](std::size_t acceptor) {
    return (acceptor == 0 && instance_.losses > 0) ||
           std::ranges::count(instance_.ballots, node_of(name_of(acceptor)), &Ballot::proposer) > 0;
  };
  const auto has_both_or_none = [&](const Voters& voters) {
    return voters.has(one) == voters.has(other);
  };
  return !is_special(one) && !is_special(other) &&
         std::ranges::all_of(instance_.rounds, has_both_or_none);
}

State World::start() {
  State state;
  for (std::size_t i = 0; i < kAcceptorsMax; ++i) state.acceptors[i] = acceptors_.start(i);
  return state;
}

State World::canonical(State state) const {
  std::array<Id, kAcceptorsMax>& ids = state.acceptors;
  for (const auto& [one, other] : alike_) {
    if (ids[one] > ids[other]) std::swap(ids[one], ids[other]);
  }
  return state;
}

std::optional<std::string> World::examine(const State& state, std::vector<Move>& moves) {
  Histories histories;
  for (std::size_t i = 0; i < kAcceptorsMax; ++i) {
    histories[i] = &acceptors_.history(state.acceptors[i]);
  }
  // No node can know an electorate before the incarnations that it names exist.
  const auto exists = [&](const Voters& voters) { return voters.life_of_a <= histories[0]->life; };
  const auto known = static_cast<std::size_t>(std::ranges::count_if(instance_.rounds, exists));
  const Judge judge(instance_, state, histories);
  const Scene scene{state, histories, judge, known};
  note_sights(scene);

  moves.clear();
  std::optional<std::string> fault = judge.fault();
  if (!fault.has_value()) fault = add_votes(scene, moves);
  for (std::size_t ballot = 0; ballot < instance_.ballots.size(); ++ballot) {
    if (!fault.has_value()) fault = add_proposals(scene, ballot, moves);
    if (!fault.has_value()) fault = check_reports(scene, ballot);
  }
  if (!fault.has_value()) fault = learners_.check_commits(histories, judge);
  if (fault.has_value() || !instance_.has_listener) return fault;
  return learners_.check_listener(state, histories, judge);
}

std::optional<std::string> World::add_votes(const Scene& scene, std::vector<Move>& moves) {
  const Acceptors::Progress progress{std::min(scene.judge.chosen_rounds(), instance_.settled_max),
                                     scene.known_rounds};
  for (std::size_t acceptor = 0; acceptor < count_; ++acceptor) {
    for (const auto& [history, step] : acceptors_.moves(scene.state, acceptor, progress)) {
      if (!step->complaint.empty()) return told(acceptors_.steps(), acceptor, *step);
      moves.push_back({scene.state, acceptor, step, nullptr});
      moves.back().next.acceptors[acceptor] = history;
    }
  }
  return std::nullopt;
}

std::optional<std::string> World::add_proposals(const Scene& scene, std::size_t ballot,
                                                std::vector<Move>& moves) {
  const Ballot& number = instance_.ballots[ballot];
  const Entries& proposed = scene.state.proposed[ballot];
  if (!acceptors_.needs_promises(proposed)) return std::nullopt;
  // If A is the proposer, its ballot belongs to one of its lives.
  const bool is_of_a = number.proposer == node_of('A');
  if (is_of_a && life_of(number.incarnation) != scene.histories[0]->life) return std::nullopt;

  const Leaders::Options& options = leaders_.options(ballot, proposed, scene.histories);
  if (options.failure.has_value()) {
    return words("Ballot ", told(number), " fails: ", options.failure->complaint,
                 told(leaders_.proposers(), options.failure->trail));
  }
  for (const Leaders::Proposal& proposal : options.proposals) {
    if (end_of(proposal.proposed) > scene.known_rounds) continue;
    State next = scene.state;
    next.proposed[ballot] = proposal.proposed;
    if (!acceptors_.needs_promises(proposal.proposed)) {
      for (Id& history : next.acceptors) history = acceptors_.without_promises(history, ballot);
    }
    moves.push_back({next, ballot, nullptr, &proposal});
  }
  return instance_.has_reads ? check_reads(scene, ballot, options) : std::nullopt;
}

// The promises stay, so a leader that could once find a round free can do so in every later state.
// Hence this also notices a choice that a lower ballot makes afterwards.
std::optional<std::string> World::check_reads(const Scene& scene, std::size_t ballot,
                                              const Leaders::Options& options) {
  for (const Choice& choice : scene.judge.choices()) {
    const std::optional<Trail>& free = options.finds_free[choice.round];
    if (choice.ballot >= ballot || !free.has_value()) continue;
    return words(told(instance_, choice), ", but ballot ", told(instance_.ballots[ballot]),
                 " finds that round free:", told(leaders_.proposers(), *free));
  }
  return std::nullopt;
}

// Phase2 must report only what is chosen, and must be able to report all that its ballot chooses.
std::optional<std::string> World::check_reports(const Scene& scene, std::size_t ballot) {
  const Entries& proposed = scene.state.proposed[ballot];
  if (end_of(proposed) == 0) return std::nullopt;
  const Ballot& number = instance_.ballots[ballot];
  const auto& [reports, failure] = leaders_.reports(ballot, proposed, scene.histories);
  if (failure.has_value()) {
    return words("Ballot ", told(number), " fails: ", failure->complaint,
                 told(leaders_.counters(), failure->trail));
  }
  for (const Leaders::Report& report : reports) {
    if (scene.judge.chosen_in(report.round) == report.chosen) continue;
    return words("No quorum has chosen ", entry_name(report.chosen), " in round ", report.round + 1,
                 ", but ballot ", told(number),
                 " reports that:", told(leaders_.counters(), report.trail));
  }
  for (const Choice& choice : scene.judge.choices()) {
    if (choice.ballot != ballot) continue;
    if (std::ranges::count(reports, choice.round, &Leaders::Report::round) > 0) continue;
    return words(told(instance_, choice), ", but its leader can never report that.");
  }
  return std::nullopt;
}

std::string World::tell(const State& state, const Move& move) const {
  if (move.step != nullptr) return told(acceptors_.steps(), move.actor, *move.step);
  return words("Ballot ", told(instance_.ballots[move.actor]), " proposes ",
               told(move.proposal->proposed, end_of(state.proposed[move.actor])),
               ". This is how it comes to that:", told(leaders_.proposers(), move.proposal->trail));
}

void World::note_sights(const Scene& scene) {
  const Judge& judge = scene.judge;
  const EntryNumber first = judge.chosen_in(0);
  const EntryNumber second = judge.chosen_in(1);
  if (judge.chosen_rounds() == instance_.rounds.size()) sights_.insert(Sight::kEveryRoundChosen);
  if (first == 0 && second != 0) sights_.insert(Sight::kHoleBelowChoice);
  if (first != 0 && second != 0 && owner_of(first) != owner_of(second)) {
    sights_.insert(Sight::kChoicesOfTwoBallots);
  }
  for (const Choice& choice : judge.choices()) {
    if (owner_of(choice.entry) < choice.ballot) sights_.insert(Sight::kEntryProposedAgain);
    if (choice.has_unsure_vote) sights_.insert(Sight::kUnsureVoteInQuorum);
    if (scene.state.proposed[choice.ballot][0] == 0) sights_.insert(Sight::kLeadStartsHigher);
  }
}

Sights World::sights() const {
  Sights seen = sights_;
  leaders_.proposers().visit_steps([&](const auto& before, const auto& input, const auto& after) {
    const bool is_late = before.is_won && std::holds_alternative<Proposer::OnPromise>(input);
    if (is_late && before.bound != after.bound) seen.insert(Sight::kLatePromiseBinds);
    if (after.lacks_pages) seen.insert(Sight::kPartialPromise);
    if (std::ranges::count(after.finds_free, true) > 0) seen.insert(Sight::kRoundFoundFree);
  });
  leaders_.counters().visit_steps([&](const auto& before, const auto& input, const auto& after) {
    const bool is_vote = std::holds_alternative<Counter::OnAcceptance>(input);
    if (is_vote && after.proposals > before.proposals) seen.insert(Sight::kRunSplits);
  });
  return seen;
}

}  // namespace synod::paxos_search
