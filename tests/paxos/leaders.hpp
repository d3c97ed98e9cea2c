// What the proposer of each ballot can do or conclude next.
//
// The State does not say which messages a proposer has read, because no other node can tell.
// Instead, this class tries every way in which the real classes can read the messages that exist,
// and make the proposals that the ballot has made so far. The true way is among them, so no
// behaviour is missed. A way may read a message earlier than it was sent, which only adds more.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "acceptors.hpp"
#include "counter.hpp"
#include "proposer.hpp"
#include "state.hpp"

namespace synod::paxos_search {

// The acceptances that an acceptor has cast at `ballot`, as bits.
[[nodiscard]] std::uint32_t heard_of(const History& history, std::size_t ballot);
// The messages that can bring them. `heard` begins with the bits of each acceptor.
[[nodiscard]] std::vector<Counter::OnAcceptance> acceptances_in(const Setup& setup,
                                                                const Key& heard);

class Leaders {
 public:
  struct Failure {
    std::string complaint;
    Trail trail;
  };
  struct Proposal {
    Entries proposed;  // With those that the ballot had proposed before.
    Trail trail;
  };
  struct Options {
    std::vector<Proposal> proposals;
    std::array<std::optional<Trail>, kRoundsMax> finds_free;
    std::optional<Failure> failure;
  };
  struct Report {
    std::size_t round;
    EntryNumber chosen;
    Trail trail;
  };
  struct Reports {
    std::vector<Report> reports;
    std::optional<Failure> failure;
  };

  Leaders(const Instance& instance, const Acceptors& acceptors)
      : instance_(instance), acceptors_(acceptors), proposers_(instance), counters_(instance) {}

  // What the ballot's Proposer can make of the promises.
  const Options& options(std::size_t ballot, const Entries& proposed, const Histories& histories);
  // What its Counter can make of the acceptances.
  const Reports& reports(std::size_t ballot, const Entries& proposed, const Histories& histories);

  [[nodiscard]] const Steps<Proposer>& proposers() const { return proposers_; }
  [[nodiscard]] const Steps<Counter>& counters() const { return counters_; }

 private:
  // Whether the Counter of `ballot` gets the acceptances of `other`. They go to a node, so late
  // ones can reach that node's next ballot.
  [[nodiscard]] bool hears(std::size_t ballot, std::size_t other) const {
    return other <= ballot &&
           instance_.ballots[other].proposer == instance_.ballots[ballot].proposer;
  }
  std::vector<Id> proposer_inputs(std::size_t ballot, const Histories& histories);
  std::vector<Id> counter_inputs(std::size_t ballot, const Entries& proposed, const Key& heard);

  const Instance& instance_;
  const Acceptors& acceptors_;
  Steps<Proposer> proposers_;
  Steps<Counter> counters_;
  Memo<Options> options_;
  Memo<Reports> reports_;
};

}  // namespace synod::paxos_search
