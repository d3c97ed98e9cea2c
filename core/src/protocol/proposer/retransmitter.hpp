// How a leader repeats the proposals that have no quorum yet.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include <synod/message.hpp>
#include <synod/transit.hpp>

#include "protocol/proposer/proposal.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// The pause between repeats grows while no proposal is chosen. An acceptor gets no copy of a large
// proposal while the last one may still be on its way there, because the copy would only queue up
// behind it (ADR 50).
class Retransmitter {
 public:
  Retransmitter(Shared& shared, Peers& peers) : shared_(shared), peers_(peers) {}

  // A new proposal has left.
  void sent();
  // A proposal has got its quorum. `is_last` says that no other one is open.
  void chosen(bool is_last);
  // No proposal is open any more.
  void stop() { resend_at_ = Timestamp::max(); }
  // The acceptor has echoed a beat while proposals are open, so its link may be free again.
  void echoed_by(NodeId acceptor);
  // A large proposal is on its way. Returns whether that is the first sending of the oldest open
  // one.
  [[nodiscard]] bool note_transit(const Transit& transit, OwnProposals& proposals) const;

  [[nodiscard]] Timestamp deadline() const { return resend_at_; }
  // Repeats the open proposals, which have `open_bytes` of payload. `trust` is as in Propose.
  // Returns false if it has held a copy back until an echo comes, for which the node should send a
  // beat.
  [[nodiscard]] bool resend(OwnProposals& proposals, std::uint64_t open_bytes, Duration trust);

 private:
  [[nodiscard]] bool is_due(const OwnProposal& proposal) const;
  [[nodiscard]] std::span<OwnProposal> joinable(std::span<OwnProposal> proposals) const;
  void send_copy(std::span<OwnProposal> joined, Duration trust, bool is_large,
                 std::vector<NodeId>& served);
  // Brings the next repeat forward to `pause` after the last one.
  void resend_within(Duration pause);

  Shared& shared_;
  Peers& peers_;
  Timestamp resend_at_ = Timestamp::max();
  Timestamp resent_at_;
  std::uint32_t resends_ = 0;          // Since a proposal was last chosen.
  std::vector<NodeId> withheld_from_;  // The last repeat has left these acceptors out.

  SYNOD_RECORDED(resend_at_, resent_at_, resends_, withheld_from_);
};

}  // namespace synod::protocol
