// The one rule for whether votes suffice, for replicas and for the tools that read their journals.
#pragma once

#include <cstdint>

namespace synod::protocol {

// The votes of one phase, as weights.
struct Turnout {
  std::uint64_t voted = 0;
  std::uint64_t heaviest_unsure = 0;  // 0 if all votes are sure.
  bool is_complete = false;           // Every acceptor has voted, or has lost its journal.

  // At most one acceptor has really forgotten votes (ADR 48). If a quorum remains without any one
  // unsure vote, then two such quorums share an acceptor that forgot nothing. If the turnout is
  // complete, either an acceptor has lost its journal and is the one, or the votes include all of
  // any other quorum.
  [[nodiscard]] constexpr bool reaches(std::uint64_t quorum) const {
    return voted >= quorum && (voted - heaviest_unsure >= quorum || is_complete);
  }
};

}  // namespace synod::protocol
