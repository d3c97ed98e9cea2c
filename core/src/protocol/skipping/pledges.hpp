// A node's part as a party to attempts to void an entry (ADR 72).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocol/shared/shared.hpp"
#include "protocol/skipping/voids.hpp"

namespace synod::protocol {

// An attempt succeeds if all its parties pledge, and fails if one says that it never will. Every
// party that has pledged asks all others, so the node that began the attempt has no special role.
//
// Invariant: an incarnation never says both. It pledges only with its present ticket, and no ticket
// outlives its process, a refusal or a release (H31).
class Pledges {
 public:
  Pledges(Shared& shared, Voids& voids) : shared_(shared), voids_(voids) {}

  // `own` is kFailed, kBehind or kApplied; empty while the state works on the attempt's round.
  // Requires: that round is not void.
  [[nodiscard]] std::optional<SkipAnswer> answer(const SkipAttempt& attempt,
                                                 std::optional<SkipStance> own);
  void on(NodeId from, const SkipAnswer& answer);
  // Whether `node` is a party to an attempt to which this node has pledged.
  [[nodiscard]] bool has_party(NodeId node) const;

  // Call it once a turn while there are pledges.
  void settle();
  [[nodiscard]] Timestamp deadline() const {
    return shared_.skips.pledges.empty() ? Timestamp::max() : ask_at_;
  }
  // The other parties that are not known to have pledged.
  [[nodiscard]] std::vector<NodeId> awaited(const SkipAttempt& attempt) const;

 private:
  [[nodiscard]] std::uint64_t ticket();

  Shared& shared_;
  Voids& voids_;
  std::uint64_t ticket_ = 0;                           // 0: none is drawn.
  std::map<std::uint64_t, std::set<NodeId>> pledged_;  // By attempt.
  Timestamp ask_at_;
  bool is_overdue_ = false;

  SYNOD_RECORDED(ticket_, pledged_, ask_at_, is_overdue_);
};

}  // namespace synod::protocol
