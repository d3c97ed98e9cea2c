#include "acceptors.hpp"

#include <algorithm>

namespace synod::paxos_search {
namespace {

Key key_of(const State& state, std::size_t acceptor, Acceptors::Progress progress, Id history) {
  return {history, packed(state.proposed), static_cast<Id>(acceptor),
          static_cast<Id>(progress.chosen), static_cast<Id>(progress.known)};
}

}  // namespace

Acceptors::Acceptors(const Instance& instance) : instance_(instance), steps_(instance) {
  page_sets_.id_of({});
}

const std::vector<Acceptors::Move>& Acceptors::moves(const State& state, std::size_t acceptor,
                                                     Progress progress) {
  const Id before = state.acceptors[acceptor];
  const auto [place, is_new] = moves_.try_emplace(key_of(state, acceptor, progress, before));
  std::vector<Move>& found = place->second;
  if (!is_new) return found;
  for (const Offer& offer : offers(state, acceptor, progress)) {
    const Steps<Node>::Step& step = steps_.step(history(before).node, offer.input);
    if (!step.complaint.empty()) {
      found.push_back({before, &step});
      continue;
    }
    const Id next = after(history(before), step, offer.ballot, state);
    const bool is_known = std::ranges::count(found, next, &Move::history) > 0;
    if (next != before && !is_known) found.push_back({next, &step});
  }
  return found;
}

const std::vector<Acceptors::Offer>& Acceptors::offers(const State& state, std::size_t acceptor,
                                                       Progress progress) {
  const auto [place, is_new] = offers_.try_emplace(key_of(state, acceptor, progress, 0));
  std::vector<Offer>& found = place->second;
  if (!is_new) return found;
  for (const Node::Input& input : accidents(acceptor, progress)) {
    found.push_back({steps_.input_id(input), 0});
  }
  for (std::size_t ballot = 0; ballot < instance_.ballots.size(); ++ballot) {
    for (const Node::Input& input : requests(ballot, state.proposed[ballot], acceptor, progress)) {
      found.push_back({steps_.input_id(input), ballot});
    }
  }
  return found;
}

// A ballot sends a Prepare to each electorate that exists. An acceptor may get any stretch of the
// proposed rounds as one run, because a leader cuts and joins runs when it sends them again.
std::vector<Node::Input> Acceptors::requests(std::size_t ballot, const Entries& proposed,
                                             std::size_t acceptor, Progress progress) const {
  const Ballot& number = instance_.ballots[ballot];
  const auto is_sent = [&](std::size_t round) {
    return round < progress.known && proposed[round] != 0 && instance_.rounds[round].has(acceptor);
  };
  std::vector<Node::Input> inputs;
  for (std::size_t first = 0; first < progress.known; ++first) {
    const RoundNum round = round_at(first);
    if (instance_.electorate(round)->from() == round && instance_.rounds[first].has(acceptor)) {
      inputs.emplace_back(Node::OnPrepare{number, round, false});
      inputs.emplace_back(Node::OnPrepare{number, round, true});
    }
    for (std::size_t last = first; is_sent(last); ++last) {
      inputs.emplace_back(Node::OnPropose{run_of(number, proposed, first, last + 1), false});
      inputs.emplace_back(Node::OnPropose{run_of(number, proposed, first, last + 1), true});
    }
  }
  return inputs;
}

// All that can happen to a node without a request.
std::vector<Node::Input> Acceptors::accidents(std::size_t acceptor, Progress progress) const {
  std::vector<Node::Input> inputs = {Node::Restart()};
  for (std::size_t end = 1; end <= std::min(progress.chosen, instance_.settled_max); ++end) {
    inputs.emplace_back(Node::Settle{round_at(end)});
  }
  if (acceptor != 0 || instance_.losses == 0) {
    inputs.emplace_back(Node::Checkpoint());
    return inputs;
  }
  // A journal without checkpoints has every earlier state of the node, so a loss can return to any
  // of them. Each ballot adds at most a promise and an acceptance for each round.
  constexpr std::size_t kRecordsMax = kBallotsMax * (1 + kRoundsMax) + kRoundsMax;
  for (std::size_t kept = 0; kept <= kRecordsMax; ++kept) {
    inputs.emplace_back(Node::LoseRecords{kept});
  }
  return inputs;
}

Id Acceptors::after(History history, const Steps<Node>::Step& step, std::size_t ballot,
                    const State& state) {
  const Node::Output& output = step.output;
  history.node = step.to;
  history.life = output.life;
  if (!output.promise.empty() && needs_promises(state.proposed[ballot])) {
    std::set<Id> sent = page_sets_[history.promises[ballot]];
    for (const Promise& page : output.promise) sent.insert(pages_.id_of({output.life, page}));
    history.promises[ballot] = page_sets_.id_of(sent);
  }
  if (output.accepted.has_value()) {
    const PlacedRun& run = *output.accepted;
    for (RoundNum round = run.first; round < run.end(); round = round.next()) {
      history.accepted.at(output.life).at(place_of(round)) |=
          vote_for(ballot, number_of(run.at(round)));
    }
  }
  return histories_.id_of(history);
}

Id Acceptors::without_promises(Id history, std::size_t ballot) {
  History changed = histories_[history];
  if (changed.promises[ballot] == 0) return history;
  changed.promises[ballot] = 0;
  return histories_.id_of(changed);
}

std::vector<Acceptors::SentPage> Acceptors::pages(Id set) const {
  std::vector<SentPage> sent;
  for (const Id page : page_sets_[set]) sent.push_back(pages_[page]);
  return sent;
}

}  // namespace synod::paxos_search
