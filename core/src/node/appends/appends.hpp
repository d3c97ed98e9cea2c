// Accepts appends, offers them to the decorations, hands them to the replica, and retries them.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/node_status.hpp>
#include <synod/retry.hpp>

#include "node/appends/append_fates.hpp"
#include "node/appends/append_waiters.hpp"
#include "node/appends/early_appends.hpp"
#include "node/appends/own_row.hpp"
#include "node/shared/hooks.hpp"
#include "node/shared/runner_shared.hpp"

namespace synod {

// Holds each run of appends from its request to its end, which AppendFates decides. Requests from
// callers and decorations only wait for hand_over(), so no decoration is called inside its own
// request.
class Appends {
 public:
  Appends(const RunnerShared& shared, Hooks& hooks, StateMachine& state, RunnerStats& stats)
      : shared_(shared), hooks_(hooks), stats_(stats), row_(shared, state) {}
  Appends(const Appends&) = delete;
  Appends& operator=(const Appends&) = delete;

  // Called once, when there is a replica.
  void start() { row_.draw(); }

  // hand_over() offers the appends to the decorations before the place `below`. They join the run
  // before them, unless something differs.
  void queue(AppendRun&& run, std::size_t below, const Cancellation* cancellation = nullptr);
  void queue(AppendRequest&& request, std::size_t below) {
    queue(AppendRun(std::move(request)), below);
  }
  // A caller has cancelled its append.
  void note_cancellation() { has_cancellations_ = true; }
  // Ends such appends, and tells their callers. There is no turn while the node loads.
  void end_cancelled_before_start();
  // As in DecorationContext, for the decoration at `place`.
  void resume(const EntryId& id, std::size_t place);
  void fail(const EntryId& id, std::size_t place, AppendError error);

  [[nodiscard]] bool has_any() const { return waiters_.size() > 0; }
  // About the memory of the appends that hand_over() has taken.
  [[nodiscard]] std::uint64_t held_bytes() const {
    return waiters_.payload_bytes() + waiters_.size() * kWaiterBytes;
  }
  // If either is true, hand_over() has work.
  [[nodiscard]] bool has_queued() const { return !queued_.empty(); }
  [[nodiscard]] bool may_go_on() const {
    return has_cancellations_ || !resumed_.empty() || !resumptions_.empty() || !failures_.empty() ||
           row_.may_go_on() || fates_.may_go_on();
  }
  void hand_over(DiskLoad disk);

  void on(const protocol::AppliedRun& applied);
  void on(const AppendFailed& failed);
  void on_installed();
  // Call only after an output's last event: the table of origins already reflects all of them.
  void after_events() {
    if (row_.take_doubt()) look_for_row(false);
  }

  [[nodiscard]] Timestamp deadline() const {
    return std::min(fates_.deadline(), retries_.empty() ? Timestamp::max() : retries_.front().due);
  }
  void run_timers();

  // Ends all waiting and queued appends, because the node stops.
  void end_all(const AppendError& refusal);
  [[nodiscard]] bool has_completions() const { return fates_.has_completions(); }
  // Tells the callers of the appends that have ended.
  void run_completions() { fates_.run_completions(); }

 private:
  struct Retry {
    Timestamp due;
    WaiterHandle waiter;
  };
  // An append that a decoration held or took, and gives back.
  struct Resumption {
    std::size_t place;
    EntryId id;
  };
  // An attempt that a decoration took and could not complete.
  struct Failure {
    std::size_t place;
    EntryId id;
    AppendError error;
  };
  // Why the node cannot take an append now.
  struct Overload {
    const char* detail = nullptr;  // Null: it can.
    AppendErrorKind kind = AppendErrorKind::kOverloaded;
  };

  // Of the limits on all appends, if `count` more with `bytes` of payload were waiting.
  [[nodiscard]] Overload lack_of_room(std::size_t count, std::uint64_t bytes) const;
  [[nodiscard]] Overload overload(const EntryId& id, DiskLoad disk) const;
  [[nodiscard]] bool is_too_large(const Entry& entry) const {
    return entry.payload.size() > shared_.options.replica.limits.entry_bytes_max;
  }
  // How many appends at the front of a queued run fare alike until the decorations see them.
  [[nodiscard]] std::size_t count_alike(const AppendWaiter& run, DiskLoad disk) const;
  void refuse(AppendRun&& run, const Overload& why);
  // These two decide by the first append. Requires: all others are alike.
  void accept(AppendWaiter&& waiter, DiskLoad disk);
  void attempt(AppendWaiter&& waiter);
  void offer(AppendWaiter&& waiter);
  void hand_to(Hooks::Taker taker, AppendWaiter&& waiter);
  void step_or_share(AppendWaiter&& added);
  void go_on();
  void split_up_queued();
  void attempt_failed(WaiterSlot slot, AppendError error);
  void on_early(const EntryId& id);
  void hold_back(WaiterSlot slot);
  void resume_early(const protocol::AppliedRun& applied);
  void queue_awaited(std::optional<AppendRequest> request);
  void wait_for_number(AppendWaiter&& waiter);
  void number_those_that_wait();
  void look_for_row(bool by_snapshot);

  const RunnerShared& shared_;
  Hooks& hooks_;
  RunnerStats& stats_;
  std::shared_ptr<RetryPolicy> default_retry_ = retry_until_deadline();
  std::vector<AppendWaiter> queued_;
  std::vector<AppendWaiter> queued_at_hand_;
  AppendWaiters waiters_;
  EarlyAppends early_{waiters_};
  OwnRow row_;
  AppendFates fates_{shared_, waiters_, row_};
  std::vector<Retry> retries_;         // A heap, the earliest on top.
  std::vector<WaiterHandle> resumed_;  // To be attempted in this turn.
  std::vector<Resumption> resumptions_;
  std::vector<Failure> failures_;
  bool has_cancellations_ = false;
};

}  // namespace synod
