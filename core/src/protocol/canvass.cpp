#include "protocol/canvass.hpp"

#include <algorithm>

#include "base/mutants.hpp"

namespace synod {

void Canvass::stand_back() {
  const Duration pause = shared_.pace.patience(shared_.options.campaign_timeout / 2);
  not_before_ = std::max(not_before_, shared_.now.after(pause));
}

bool Canvass::is_due(const Electorate* electorate, RoundNum applied) {
  const std::optional<int> better =
      electorate != nullptr ? rank(*electorate, applied) : std::nullopt;
  if (!better.has_value() || SYNOD_MUTANT("lost-leader-leaves-entries")) {
    vacant_since_ = turn_ = Timestamp::max();
    return false;
  }
  vacant_since_ = std::min(vacant_since_, shared_.now);
  // Even the first candidate waits a little: the echoes of better ones may be on their way.
  const Duration step = shared_.pace.patience(shared_.options.back_off);
  turn_ = std::max(vacant_since_, not_before_).after(*better * step + step / 8);
  return shared_.now >= turn_;
}

std::optional<int> Canvass::rank(const Electorate& electorate, RoundNum applied) const {
  const std::optional<Timestamp> since = leadership_.out_of_touch_since();
  if (!since.has_value() || leadership_.trust() > Duration::zero()) return std::nullopt;
  const NodeId self = shared_.options.id;
  AcceptorSet vacant = electorate.bit_of(self, shared_.options.incarnation);
  int better = 0;
  for (const auto& [node, row] : peers_.rows()) {
    if (!row.answers(*since, shared_) || row.report->trust > Duration::zero()) continue;
    vacant |= electorate.bit_of(node, row.memory);
    const RoundNum theirs = row.report->applied;
    if (theirs > applied || (theirs == applied && node < self)) ++better;
  }
  const bool is_quorum = electorate.is_phase1_quorum(vacant) || SYNOD_MUTANT("campaigns-unasked");
  return is_quorum ? std::optional(better) : std::nullopt;
}

}  // namespace synod
