// How a leader wins a stray acceptor back without ceasing to lead.
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "protocol/paxos/proposer.hpp"

namespace synod::protocol {

// Gives a candidate that is about to win the time to do so: then nothing is chosen here any more.
// Each renewal in a row waits longer, in case a candidate makes strays again and again.
void Proposer::heard_a_stray(NodeId from, Incarnation incarnation) {
  const ElectoratePtr& electorate = electorates_.newest();
  if (electorate == nullptr || electorate->bit_of(from, incarnation) == 0) return;
  stray_at_ = shared_.now;
  if (renew_from_ != Timestamp::max()) return;
  const Duration wait = shared_.pace.patience(shared_.options.campaign_timeout);
  renew_from_ = shared_.now.after(shared_.backed_off(wait, renewals_));
}

void Proposer::renew(Mandate mandate) {
  SYNOD_CHECK(may_renew(), "a renewal over what is not chosen yet");
  SYNOD_MARK("proposer.renews-its-mandate");
  flush_commits();
  mandate_.reset();
  ++renewals_;
  assume(std::move(mandate));
  // Propose at once, so that all acceptors, including the strays, see the new number.
  settle_up_to(next_);
}

}  // namespace synod::protocol
