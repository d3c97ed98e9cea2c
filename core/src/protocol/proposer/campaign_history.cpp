#include "protocol/proposer/campaign_history.hpp"

#include <synod/probe.hpp>

namespace synod::protocol {

void CampaignHistory::begin() {
  began_at_ = shared_.now;
  was_outranked_ = false;
  abstentions_.clear();
}

AppendError CampaignHistory::error() const {
  return {.kind = was_outranked_ ? AppendErrorKind::kLost : AppendErrorKind::kNoQuorum,
          .fate = Fate::kDidNotHappen,
          .abstentions = abstentions_};
}

void CampaignHistory::lose() {
  ++losses_;
  pauses_until_ = shared_.now;
  if (SYNOD_BUGGIFY("election.no-pause")) return;
  const Duration longest = shared_.pace.patience(shared_.options.back_off) *
                           (1 << std::min<std::uint32_t>(losses_ - 1, 3));
  pauses_until_ =
      shared_.now.after(shared_.prng.between(Duration(1), std::max(Duration(1), longest)));
}

void CampaignHistory::lose_lead() {
  if (has_worked_) return;
  SYNOD_MARK("election.mandate-settled-nothing");
  lose();
}

}  // namespace synod::protocol
