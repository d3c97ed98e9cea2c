#include "setup.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace synod::paxos_search {
namespace {

protocol::ElectoratePtr electorate_of(const Voters& voters, RoundNum from) {
  Cluster cluster{.members = {}, .policy = {voters.phase1, voters.phase2}};
  for (const char name : voters.names) cluster.members.push_back({.id = node_of(name)});
  const auto named = [&voters](NodeId id) {
    const auto name = static_cast<char>(id.value());
    return incarnation_of(name, name == 'A' ? voters.life_of_a : 0);
  };
  return std::make_shared<protocol::Electorate>(std::make_shared<Cluster>(cluster), named, from);
}

}  // namespace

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
  for (std::size_t round = 0; round < rounds.size(); ++round) {
    const bool is_same = round > 0 && rounds[round] == rounds[round - 1];
    electorates_.push_back(is_same ? electorates_.back()
                                   : electorate_of(rounds[round], round_at(round)));
  }
}

}  // namespace synod::paxos_search
