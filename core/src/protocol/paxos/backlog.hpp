// The settled rounds below its mandate that a leader still lacks (H17).
#pragma once

#include <synod/probe.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/paxos/proposer.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// The nodes that knew these rounds may be gone. Then only another campaign finds what a majority
// still holds of them.
class Backlog {
 public:
  Backlog(const Shared& shared, const Learner& learner, const Proposer& proposer)
      : shared_(shared), learner_(learner), proposer_(proposer) {}

  [[nodiscard]] bool exists() const {
    return proposer_.leads() && learner_.settled_to().next() < proposer_.leads_from();
  }
  // Call it in every turn. False if the backlog has not shrunk for too long: the leader must
  // resign.
  [[nodiscard]] bool tick() {
    if (!exists() || applied_ != learner_.settled_to()) {
      applied_ = learner_.settled_to();
      since_ = shared_.now;
      return true;
    }
    if (shared_.now.since(since_) < shared_.options.quorum_timeout) return true;
    SYNOD_MARK("replica.leader-lacks-rounds-for-too-long");
    return false;
  }
  // The missing entries are arriving.
  void shrinks() { since_ = shared_.now; }
  [[nodiscard]] Timestamp deadline() const {
    return exists() ? since_.after(shared_.options.quorum_timeout) : Timestamp::max();
  }

 private:
  const Shared& shared_;
  const Learner& learner_;
  const Proposer& proposer_;
  // Learner::settled_to(), and when it last changed.
  RoundNum applied_;
  Timestamp since_;

  SYNOD_RECORDED(applied_, since_);
};

}  // namespace synod::protocol
