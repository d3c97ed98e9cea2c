// Keeps the user's voter from harming the acceptor.
#pragma once

#include <algorithm>
#include <cstddef>

#include <synod/limits.hpp>
#include <synod/voter.hpp>

namespace synod::protocol {

// Returns the vote of `ask_voter()`, with as many of its first sections as fit into a message. A
// voter that throws has said no.
template <class AskVoter>
[[nodiscard]] auto trimmed_vote(const Limits& limits, AskVoter ask_voter) -> decltype(ask_voter()) {
  try {
    auto vote = ask_voter();
    std::size_t bytes = 0;
    const auto overflows = [&](const VoteSection& section) {
      bytes += section.name.size() + section.bytes.size();
      return bytes > limits.vote_bytes_max;
    };
    if (!vote.sections.empty())
      vote.sections.erase(std::ranges::find_if(vote.sections, overflows), vote.sections.end());
    return vote;
  } catch (...) {
    return {false, {}};
  }
}

}  // namespace synod::protocol
