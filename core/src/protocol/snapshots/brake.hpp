// How much, and for how long, a member that catches up may slow the cluster's appends (ADR 33).
#pragma once

#include <cstdint>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// One for each member, across its transfers. The member may slow the cluster for as long as the
// lowest rate takes to fill the backlog. It gets that time again after a long pause, so one that
// never arrives does not slow the cluster for ever.
//
// The rate does not rise as the backlog shrinks: otherwise the receiver could stay the same
// distance behind for ever.
class Brake {
 public:
  // The bytes a second that the leader may append, given the bytes that it has appended since the
  // transfer began; 0: no limit. Called in every turn in which the member makes progress.
  [[nodiscard]] std::uint64_t rate(std::uint64_t appended, const Shared& shared);
  // Slowing did not help.
  void wear_out() { used_ = Duration::max(); }

 private:
  Duration used_ = Duration::zero();
  Timestamp used_at_;

  SYNOD_RECORDED(used_, used_at_);
};

}  // namespace synod::protocol
