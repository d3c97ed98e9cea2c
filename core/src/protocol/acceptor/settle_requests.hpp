// Open rounds that a node waits for although no client appends (H23, H28).
#pragma once

#include <synod/leader.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// This node, or one whose route leads through it, may wait for an open round. A leader settles it;
// any other node passes the request on towards the leader.
class SettleRequests {
 public:
  SettleRequests(Shared& shared, const AcceptorRole& acceptor, const Learner& learner)
      : shared_(shared), acceptor_(acceptor), learner_(learner) {}

  // For every round up to `round`. The request lapses unless it is repeated.
  void want(RoundNum round);
  [[nodiscard]] bool is_open() const {
    return round_ > learner_.applied() && shared_.now < wanted_until_;
  }
  // The highest round that is wanted. Requires: is_open().
  [[nodiscard]] RoundNum round() const { return round_; }

  // Call it in every turn.
  void ask(const Leader& leader);
  [[nodiscard]] Timestamp deadline() const { return is_open() ? ask_at_ : Timestamp::max(); }

 private:
  Shared& shared_;
  const AcceptorRole& acceptor_;
  const Learner& learner_;
  RoundNum round_;
  Timestamp wanted_until_;
  Timestamp ask_at_;

  SYNOD_RECORDED(round_, wanted_until_, ask_at_);
};

}  // namespace synod::protocol
