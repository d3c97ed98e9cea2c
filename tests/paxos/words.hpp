// The sentences of a counter-example.
#pragma once

#include <sstream>
#include <string>

#include "audience.hpp"
#include "counter.hpp"
#include "judge.hpp"
#include "node.hpp"
#include "proposer.hpp"
#include "steps.hpp"

namespace synod::paxos_search {

template <class... Parts>
[[nodiscard]] std::string words(const Parts&... parts) {
  std::ostringstream text;
  (text << ... << parts);
  return text.str();
}

// The own entries of the three ballots are x, y and z, with the number of the round.
[[nodiscard]] std::string entry_name(EntryNumber entry);
[[nodiscard]] std::string told(const Ballot& ballot);
[[nodiscard]] std::string told(const Setup& setup, const Choice& choice);
[[nodiscard]] std::string told(Sight sight);
// The entries of the rounds from `first` on.
[[nodiscard]] std::string told(const Entries& entries, std::size_t first);
[[nodiscard]] std::string told(const Steps<Node>& steps, std::size_t acceptor,
                               const Steps<Node>::Step& step);
// These tell each step of the trail on a line of its own.
[[nodiscard]] std::string told(const Steps<Proposer>& steps, const Trail& trail);
[[nodiscard]] std::string told(const Steps<Counter>& steps, const Trail& trail);
[[nodiscard]] std::string told(const Steps<Audience>& steps, const Trail& trail);

}  // namespace synod::paxos_search
