// When a node that has left the cluster may be stopped for good (H20).
#pragma once

#include <optional>
#include <string>

#include "protocol/log/learner.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A removed node asks its successors how far they are. It reports RemovalComplete once, when
// quorums of them durably hold every round before the boundary.
//
// A node that is too far behind never applies its removal, because it gets no later snapshot. It
// only hears that it is *shut out*. It keeps its vote, which earlier rounds may still need.
class Removal {
 public:
  Removal(Shared& shared, const Electorates& electorates, const Learner& learner)
      : shared_(shared), electorates_(electorates), learner_(learner) {}

  // Call it in every turn. `is_behind`: other nodes have applied more than this one.
  void settle(bool is_behind);
  // Counts a successor's answer. True if the successor lacks rounds before the boundary: perhaps no
  // other node knows them, so this node must send them.
  [[nodiscard]] bool on(NodeId from, Incarnation incarnation, const Entries& entries);
  // Takes any answer that a node would cut short for a removed one.
  void note_shut_out(const Entries& entries);
  // Whether a node that is further than this one withholds the end of its log.
  [[nodiscard]] bool is_shut_out() const { return shut_out_in_ > learner_.applied(); }
  // For a person, if the node cannot catch up with its own removal; otherwise empty.
  [[nodiscard]] const std::string& notice() const { return notice_; }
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
  RoundNum shut_out_in_;
  std::string notice_;

  SYNOD_RECORDED(inquiry_, is_reported_, shut_out_in_, notice_);
};

}  // namespace synod::protocol
