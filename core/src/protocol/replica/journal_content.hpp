// Replays each part's records at a start, and rewrites them at a checkpoint.
#pragma once

#include <optional>
#include <vector>

#include <synod/record.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/doubt/doubts.hpp"
#include "protocol/doubt/rollback_alarm.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/founding.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/shared/violations.hpp"
#include "protocol/skipping/voids.hpp"

namespace synod::protocol {

// Hands each record to the part that wrote it. It applies nothing: the replica does that
// afterwards.
class JournalContent {
 public:
  JournalContent(Shared& shared, Founding& founding, Doubts& doubts, RollbackAlarm& alarm,
                 Participant& participant, AcceptorRole& acceptor, Learner& learner, Voids& voids,
                 Violations& violations)
      : shared_(shared),
        founding_(founding),
        doubts_(doubts),
        alarm_(alarm),
        participant_(participant),
        acceptor_(acceptor),
        learner_(learner),
        voids_(voids),
        violations_(violations) {}

  // Call it before the snapshot is installed, which must be of the same cluster.
  void replay_genesis(const std::vector<Record>& records);
  // Call it before replay(), if the storage reports a loss.
  void expect(const KnownLoss& loss);
  // The next records. Call it after the snapshot is installed.
  void replay(const std::vector<Record>& records);
  // Records before the next ones are lost.
  void skip_hole() { acceptor_.forget_acceptances(); }
  // After the last records. Sets the floor.
  void end_replay();
  // The highest commit mark among them.
  [[nodiscard]] RoundNum replayed_mark() const { return replayed_mark_; }

  // These two require that the storage has reported a loss. Whether the node has neither an
  // acceptance nor the committed entry of `round`, which lies above its snapshot.
  [[nodiscard]] bool lacks(RoundNum round) const;
  // The highest such round up to `highest`; otherwise that of a lost snapshot, or 0.
  [[nodiscard]] RoundNum find_floor(RoundNum highest) const;

  // H19: everything that the node needs beside its snapshot of `round`, before older records may
  // go.
  void write_checkpoint(RoundNum round);

 private:
  // One overload for each kind of record, so that the replay cannot miss a kind.
  void restore(const IdentityRecord& /*identity*/) {}  // The options say it.
  void restore(const GenesisRecord& /*genesis*/) {}    // Before the snapshot.
  void restore(const PromiseRecord& promise) { acceptor_.restore(promise); }
  void restore(const AcceptedRecord& accepted) { acceptor_.restore(accepted); }
  void restore(const CommittedRecord& committed);
  void restore(const CommitMarkRecord& mark);
  void restore(const AdmissionRecord& admission) { participant_.restore(admission); }
  void restore(const GenesisVoteRecord& vote) { founding_.restore(vote); }
  void restore(const ReplacementRecord& /*replaces*/) { founding_.replaces_a_memory(); }
  void restore(const LeaseRecord& lease) { acceptor_.lessor().restore(lease); }
  void restore(const SuccessorRecord& successor) { doubts_.restore(successor); }
  void restore(const PeerVoteRecord& vote) { alarm_.restore(vote); }
  void restore(const SkipRecord& skips) { voids_.restore(skips); }

  void check_founding();

  Shared& shared_;
  Founding& founding_;
  Doubts& doubts_;
  RollbackAlarm& alarm_;
  Participant& participant_;
  AcceptorRole& acceptor_;
  Learner& learner_;
  Voids& voids_;
  Violations& violations_;
  RoundNum replayed_mark_;
  std::optional<KnownLoss> loss_;

  SYNOD_RECORDED(replayed_mark_, loss_);
};

}  // namespace synod::protocol
