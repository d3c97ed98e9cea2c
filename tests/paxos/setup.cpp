#include "setup.hpp"

#include <algorithm>
#include <utility>

namespace synod::paxos_search {

std::size_t end_of(const Entries& entries) {
  std::size_t end = entries.size();
  while (end > 0 && entries[end - 1] == 0) --end;
  return end;
}

PlacedRun run_of(const Ballot& ballot, const Entries& entries, std::size_t first, std::size_t end) {
  std::vector<Entry> run(end - first);
  for (std::size_t round = first; round < end; ++round) {
    run[round - first].id.number = entries.at(round);
  }
  return {round_at(first), ballot, std::move(run)};
}

std::size_t Setup::acceptors() const {
  char last = 'A';
  for (const Voters& voters : rounds) last = std::max(last, std::ranges::max(voters.names));
  return last - 'A' + 1;
}

Instance::Instance(const Setup& setup) : Setup(setup) {
  protocol::MembershipContent content;
  content.known_to = RoundNum(rounds.size());
  for (std::size_t round = 0; round < rounds.size(); ++round) {
    const Voters& voters = rounds[round];
    if (round > 0 && voters == rounds[round - 1]) continue;
    Cluster cluster{.members = {}, .policy = {voters.phase1, voters.phase2}};
    for (const char letter : voters.names) {
      cluster.members.push_back({.id = node_of(letter)});
      const Incarnation named = incarnation_of(letter, letter == 'A' ? voters.life_of_a : 0);
      content.changes.push_back({node_of(letter), round_at(round), named});
    }
    content.clusters.push_back({round_at(round), std::move(cluster)});
  }
  electorates_.restart(RoundNum(0), content);
}

}  // namespace synod::paxos_search
