// How long a leader may go without an answer from a quorum.
#pragma once

#include "protocol/shared/electorate.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A leader must step down if no quorum answers it, even if its followers still hear it (H15).
// Echoes of its beats are answers enough while it is idle. While it waits for acceptances or for
// more promises, these must make progress too. The argument `waits` says whether it does.
class QuorumTimer {
 public:
  explicit QuorumTimer(const Shared& shared)
      : shared_(shared), quorum_at_(shared.now), waits_since_(shared.now), ticked_at_(shared.now) {}

  // When a quorum last answered, or was presumed to.
  [[nodiscard]] Timestamp quorum_at() const { return quorum_at_; }
  void note_choice() { quorum_at_ = waits_since_ = shared_.now; }
  // The leader begins to wait for votes, or has a sign that they are on their way.
  void restart_wait() { waits_since_ = shared_.now; }
  // Counts the echo of one acceptor, beside the leader's own.
  void count_echo(const Electorate& electorate, NodeId from, Incarnation incarnation);
  // A quorum has answered, or is presumed to have.
  void note_quorum() {
    quorum_at_ = shared_.now;
    echoed_ = 0;
  }
  // Call it in each turn, before has_run_out().
  void excuse_stall(bool waits);

  [[nodiscard]] Timestamp runs_out_at(bool waits) const;
  [[nodiscard]] bool has_run_out(bool waits) const;
  // How long followers may trust the leader: no longer than until it would step down.
  [[nodiscard]] Duration trust(bool waits) const;

 private:
  [[nodiscard]] Timestamp worked_at(bool waits) const;
  [[nodiscard]] Duration patience() const;

  const Shared& shared_;
  Timestamp quorum_at_;
  AcceptorSet echoed_ = 0;  // These acceptors have echoed since a quorum last did.
  Timestamp waits_since_;
  Timestamp ticked_at_;
  Timestamp excused_at_;     // The end of the last stall that has prolonged the wait for a quorum.
  Timestamp excused_until_;  // The end of that wait.

  SYNOD_RECORDED(quorum_at_, echoed_, waits_since_, ticked_at_, excused_at_, excused_until_);
};

}  // namespace synod::protocol
