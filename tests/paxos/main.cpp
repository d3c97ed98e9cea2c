// Searches every order of messages and crashes over the classes of core/src/protocol/paxos.
// docs/models.md tells how to run it. Read the folder in this order:
//
//   setup.hpp, setups.cpp                 the clusters that are searched
//   node.hpp, proposer.hpp, counter.hpp   the code that calls the rules of the two phases
//   audience.hpp, learners.hpp            the listener and commit-by-id
//   judge.hpp                             what is chosen, and what must hold
//   state.hpp, acceptors.hpp, leaders.hpp what can happen, and why no order of events is missed
//   world.hpp, search.hpp                 the search over the whole cluster
//
// The other files remember steps, and put counter-examples into words.
#include <algorithm>
#include <cstdint>
#include <ctime>
#include <iomanip>
#include <iostream>
#include <string_view>
#include <vector>

#include <synod/detail/check.hpp>

#include "search.hpp"
#include "words.hpp"

namespace synod::paxos_search {
namespace {

// The exit status. Only a counter-example shows a fault in the rules, and so kills a mutant.
enum class Status : std::uint8_t { kPassed = 0, kCounterExample = 1, kUsage = 2, kUnexpected = 3 };

struct Suite {
  std::string_view name;
  std::vector<Setup> setups;
  bool must_fail;
};

Status check_coverage(const Setup& setup, const Outcome& outcome) {
  Status status = Status::kPassed;
  Sights wanted = setup.sights;
  wanted.insert({Sight::kEveryRoundChosen, Sight::kEntryProposedAgain});
  for (const Sight sight : wanted) {
    if (outcome.sights.contains(sight)) continue;
    std::cout << "  It never happens that " << told(sight) << ".\n";
    status = Status::kUnexpected;
  }
  if (outcome.states == setup.states) return status;
  std::cout << "  setups.cpp expects " << setup.states << " states.\n";
  return Status::kUnexpected;
}

Status run(const Setup& setup, bool must_fail) {
  const std::clock_t began = std::clock();
  const Outcome outcome = search(setup);
  const double seconds = static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC;
  std::cout << setup.name << ": " << outcome.states << " states, " << std::fixed
            << std::setprecision(2) << seconds << " s\n";
  if (outcome.counter_example.has_value()) {
    std::cout << *outcome.counter_example;
    return must_fail ? Status::kPassed : Status::kCounterExample;
  }
  if (!must_fail) return check_coverage(setup, outcome);
  std::cout << "  This search should have found a fault.\n";
  return Status::kUnexpected;
}

Status run(std::string_view name) {
  const std::vector<Suite> suites = {{"small", small_setups(), false},
                                     {"large", large_setups(), false},
                                     {"broken", broken_setups(), true}};
  std::vector<Status> results;
  std::string names;
  for (const Suite& suite : suites) {
    names += words("\n  ", suite.name, ":");
    for (const Setup& setup : suite.setups) {
      names += words(" ", setup.name);
      if (name != suite.name && name != setup.name) continue;
      results.push_back(run(setup, suite.must_fail));
      std::cout.flush();
      if (results.back() == Status::kCounterExample) return Status::kCounterExample;
    }
  }
  if (!results.empty()) return std::ranges::max(results);
  std::cerr << "usage: paxos_search NAME, where NAME is a suite or one search:" << names << "\n";
  return Status::kUsage;
}

}  // namespace
}  // namespace synod::paxos_search

int main(int count, char** arguments) {
  namespace search = synod::paxos_search;
  synod::set_check_failure_handler(
      [](std::string_view report) { throw search::Complaint(std::string(report)); });
  return static_cast<int>(search::run(count == 2 ? arguments[1] : ""));
}
