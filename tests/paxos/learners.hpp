// Checks the two ways to learn an entry besides the leader's count: commit-by-id, and listening.
//
// Neither sends anything, so they add no states. Each must find exactly what the Judge finds.
#pragma once

#include <optional>
#include <string>
#include <unordered_set>
#include <vector>

#include "acceptors.hpp"
#include "audience.hpp"
#include "judge.hpp"
#include "state.hpp"

namespace synod::paxos_search {

class Learners {
 public:
  Learners(const Instance& instance, const Acceptors& acceptors)
      : instance_(instance), acceptors_(acceptors), audiences_(instance) {}

  // Each tells what is wrong, if anything. The first gives each acceptor every commit that a leader
  // could send by now. The second gives a listener the messages that exist, in every order.
  [[nodiscard]] std::optional<std::string> check_commits(const Histories& histories,
                                                         const Judge& judge);
  [[nodiscard]] std::optional<std::string> check_listener(const State& state,
                                                          const Histories& histories,
                                                          const Judge& judge);

 private:
  std::vector<Id> listener_inputs(const State& state, const Key& heard);

  const Instance& instance_;
  const Acceptors& acceptors_;
  Steps<Audience> audiences_;
  // The cases that have passed.
  std::unordered_set<Key, KeyHash> commits_;
  std::unordered_set<Key, KeyHash> hearings_;
};

}  // namespace synod::paxos_search
