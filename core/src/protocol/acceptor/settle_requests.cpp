#include "protocol/acceptor/settle_requests.hpp"

#include <algorithm>

#include <synod/probe.hpp>

namespace synod::protocol {

void SettleRequests::want(RoundNum round) {
  if (shared_.now >= wanted_until_) round_ = RoundNum(0);
  round_ = std::max(round_, round);
  wanted_until_ = shared_.now.after(shared_.options.campaign_timeout * 4);
}

void SettleRequests::ask(const Leader& leader) {
  // An earlier leader may have left entries here that the present one does not know of (H28).
  const RoundNum last = acceptor_.accepted_end().previous();
  const HeldRun* const left = acceptor_.accepted(last);
  if (left != nullptr && left->coord < leader.coord) want(last);
  if (!is_open() || shared_.now < ask_at_) return;
  ask_at_ = shared_.now.after(shared_.jittered(shared_.options.retransmit_after * 2));
  if (!leader.is_another()) return;
  SYNOD_MARK("replica.asks-the-leader-to-settle");
  shared_.outbox.send(leader.via, SettleRequest{round_});
}

}  // namespace synod::protocol
