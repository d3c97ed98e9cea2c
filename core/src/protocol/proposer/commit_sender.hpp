// How a leader tells the other nodes what is chosen.
#pragma once

#include <cstdint>
#include <vector>

#include <synod/message.hpp>

#include "protocol/proposer/proposal.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Acceptors hold the entries already, so their commit only names the ids. It waits a moment for the
// next proposal, which carries it without a message of its own. All commits that wait are for one
// electorate.
class CommitSender {
 public:
  explicit CommitSender(Shared& shared) : shared_(shared) {}

  // Requires: the proposal's entries are chosen at its ballot.
  void add(const OwnProposal& proposal);
  // Lets `propose`, which goes `to` these nodes of `electorate`, carry the commits that wait.
  void ride_on(Propose& propose, const ElectoratePtr& electorate, const std::vector<NodeId>& to);
  // Sends the waiting commits ahead to the nodes that have delegated their entries.
  void tell_origins() {
    if (!origins_.empty()) send_to_origins();
  }
  // A member reads, and may need the commits of all that is proposed so far.
  void hurry();
  // Sends all commits that wait.
  void flush();
  // When they must be flushed; Timestamp::max() if none waits.
  [[nodiscard]] Timestamp deadline() const { return flush_at_; }

 private:
  void send_to_origins();
  [[nodiscard]] Duration delay_for(Timestamp proposed_at) const;

  Shared& shared_;
  ElectoratePtr electorate_;
  std::vector<CommitRun> by_id_;
  std::vector<PlacedEntry> whole_;  // For the members that do not accept.
  std::uint64_t whole_bytes_ = 0;
  std::vector<NodeId> origins_;
  Timestamp flush_at_ = Timestamp::max();
  Timestamp hurried_at_;

  SYNOD_RECORDED(electorate_, by_id_, whole_, whole_bytes_, origins_, flush_at_, hurried_at_);
};

}  // namespace synod::protocol
