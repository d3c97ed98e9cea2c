// Warns when so many memories are lost that the cluster stands still for good.
#pragma once

#include <string>

#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/memories.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/peers.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// `Memories` counts the losses. This part rules out that the node is merely behind, and tells the
// operator of silent voters and of a standstill, once each.
class LossWatch {
 public:
  LossWatch(Shared& shared, const Electorates& electorates, const Learner& learner,
            const Peers& peers, const Participant& participant, const Fetcher& fetcher)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        peers_(peers),
        participant_(participant),
        fetcher_(fetcher),
        memories_(shared, electorates, peers) {}

  // Call it in every turn. `asked_for_cluster_at`: when a node without a cluster last spoke.
  void watch(bool knows_leader, Timestamp asked_for_cluster_at);
  [[nodiscard]] bool has_stopped() const { return has_stopped_; }
  // Tells the operator what to do if the cluster has stopped.
  [[nodiscard]] std::string advice() const;
  [[nodiscard]] const Memories& memories() const { return memories_; }

 private:
  void report_silence();
  [[nodiscard]] bool is_in_doubt(bool knows_leader) const;

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const Peers& peers_;
  const Participant& participant_;
  const Fetcher& fetcher_;
  Memories memories_;
  bool has_stopped_ = false;

  SYNOD_RECORDED(memories_, has_stopped_);
};

}  // namespace synod::protocol
