// When a node that has left the cluster may be stopped for good (H20).
#pragma once

#include <optional>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A removed node asks its successors how far they are. It reports RemovalComplete once, when
// quorums of them durably hold every round before the boundary.
class Removal {
 public:
  Removal(Shared& shared, const Electorates& electorates, const Learner& learner)
      : shared_(shared), electorates_(electorates), learner_(learner) {}

  // Call it in every turn. `is_behind`: other nodes have applied more than this one.
  void settle(bool is_behind);
  // Counts a successor's answer. True if the successor lacks rounds before the boundary: perhaps no
  // other node knows them, so this node must send them.
  [[nodiscard]] bool on(NodeId from, Incarnation incarnation, const Entries& entries);
  [[nodiscard]] Timestamp deadline() const {
    return inquiry_.has_value() ? inquiry_->ask_at : Timestamp::max();
  }

 private:
  struct Inquiry {
    RoundNum boundary;
    ElectoratePtr successors;
    AcceptorSet durable = 0;
    Timestamp ask_at;
  };

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  std::optional<Inquiry> inquiry_;
  bool is_reported_ = false;

  SYNOD_RECORDED(inquiry_, is_reported_);
};

}  // namespace synod::protocol
