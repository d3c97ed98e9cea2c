// What waits for this node to propose it: appends, and rounds that must be settled.
#pragma once

#include <algorithm>
#include <cstdint>

#include <synod/append.hpp>

#include "protocol/proposer/append_queue.hpp"
#include "protocol/shared/allowance.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// It outlasts each campaign and each lead. No entry in here has been proposed, so an append that
// fails here has had no effect.
class Waiting {
 public:
  explicit Waiting(Shared& shared) : shared_(shared) {}

  // Returns false, and leaves `run` as it is, unless the queue has room for all of it. Requires: a
  // run with several entries has only entries of the state.
  [[nodiscard]] bool try_to_enqueue(QueuedRun& run);
  // A new entry of the protocol itself, which no load of clients may hold up. No caller waits for
  // it, so if it is lost, its sender must try again.
  void enqueue_built_in(EntryKind kind, Payload payload);
  void enqueue_built_in(Entry entry);
  void fail_all(const AppendError& error);
  // Fails the appends whose deadline has passed.
  void expire();
  // Fails the appends of `run`, and leaves it empty.
  void fail(AppendQueue::Iterator run, const AppendError& error);
  [[nodiscard]] AppendQueue& appends() { return appends_; }
  [[nodiscard]] const AppendQueue& appends() const { return appends_; }

  // The leader settles every round up to `round`, with no-ops if no appends wait.
  void settle_up_to(RoundNum round) { settle_to_ = std::max(settle_to_, round); }
  [[nodiscard]] RoundNum settle_to() const { return settle_to_; }

  // Limits the bytes a second that the leader takes from the queue; 0: no limit.
  void set_rate_max(std::uint64_t rate) {
    if (rate != allowance_.rate()) allowance_ = Allowance(rate);
  }
  [[nodiscard]] std::uint64_t rate_max() const { return allowance_.rate(); }
  [[nodiscard]] Allowance& allowance() { return allowance_; }

 private:
  Shared& shared_;
  AppendQueue appends_;
  RoundNum settle_to_;
  Allowance allowance_{0};

  SYNOD_RECORDED(appends_, settle_to_, allowance_);
};

}  // namespace synod::protocol
