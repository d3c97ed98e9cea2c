// The bytes of outcome_check. Its only note may be lost, and may come twice or late.
#pragma once

#include <cstdint>
#include <tuple>
#include <vector>

#include <synod/detail/outcomes/outcome_sums.hpp>
#include <synod/types.hpp>
#include <synod/version.hpp>

namespace synod::outcome_check {

// The rounds above `after`, up to `last`.
struct Stretch {
  RoundNum after;
  RoundNum last;

  static auto fields(auto& m) { return std::tie(m.after, m.last); }
};

// The state with this name has answered differently from the sender's, somewhere in `rounds`.
struct Accusation {
  std::uint64_t state = 0;
  Stretch rounds;
  // The acceptors that agree with the sender there, if they are more than half of all.
  std::vector<NodeId> majority;

  static auto fields(auto& m) { return std::tie(m.state, m.rounds, m.majority); }
};

struct Report {
  std::vector<OutcomeSums::Sum> sums;  // By ascending round.
  bool wants_answer = false;
  std::uint64_t state = 0;  // The name of the sender's state.
  StateVersion state_version = 0;
  std::uint32_t outcome_version = 0;
  std::vector<Accusation> accusations = {};

  static auto fields(auto& m) {
    return std::tie(m.sums, m.wants_answer, m.state, m.state_version, m.outcome_version,
                    m.accusations);
  }
};

}  // namespace synod::outcome_check
