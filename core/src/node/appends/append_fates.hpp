// Ends appends: when their entry takes effect, when the table of origins or the log shows their
// fate, at their deadline, or when the node stops.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/detail/applied_run.hpp>

#include "node/appends/append_waiters.hpp"
#include "node/appends/log_questions.hpp"
#include "node/appends/own_row.hpp"
#include "node/shared/runner_shared.hpp"

namespace synod {

// For two entries with one id. Their callers do not count, because a retry may take another way.
[[nodiscard]] bool is_same_append(const Entry& a, const Entry& b);

// Tells each caller once, and only in run_completions(). An append that ends leaves `waiters`, and
// releases its number in the own row. Only a success ends a run as a whole: the functions that get
// a slot or a waiter require that it has one append.
class AppendFates {
 public:
  AppendFates(const RunnerShared& shared, AppendWaiters& waiters, OwnRow& row)
      : shared_(shared),
        waiters_(waiters),
        row_(row),
        questions_(shared.options.replica.limits.entry_bytes_max) {}

  void on(const protocol::AppliedRun& applied);
  // Ends the append with the fate that the table of origins records.
  void end_by_fate(WaiterSlot slot);
  // Makes no more attempts. If the entry's fate is unknown, may ask the log while time remains.
  void end(WaiterSlot slot, AppendError error);
  // Ends the append with exactly this error.
  void complete(WaiterSlot slot, AppendError error);
  // For a request that never became a waiter.
  void refuse(AppendRun&& run, const AppendError& error);
  // Ends the waiting appends that their callers have cancelled.
  void end_cancelled();
  // The same for one that is about to make an attempt. Returns whether it has ended.
  [[nodiscard]] bool end_if_cancelled(AppendWaiter& waiter);
  // Ends all waiting appends, because the node stops.
  void end_all(const AppendError& refusal);

  // Makes fail_overdue() check the waiters at `deadline`.
  void watch(Timestamp deadline) { overdue_at_ = std::min(overdue_at_, deadline); }
  [[nodiscard]] Timestamp deadline() const { return overdue_at_; }
  void fail_overdue();

  // Whether next_question() has work.
  [[nodiscard]] bool may_go_on() const { return questions_.may_go_on(); }
  // The append that asks the log about entries of unknown fate, if any. The caller must make it.
  [[nodiscard]] std::optional<AppendRequest> next_question();

  [[nodiscard]] bool has_completions() const { return !completions_.empty(); }
  void run_completions() {
    if (has_completions()) tell_callers();
  }

 private:
  void tell_callers();
  struct Completion {
    AppendRun::Callers callers;
    RunResult result;
  };

  // Ends the appends that took effect in `round` and the next ones, as far as they form a run.
  // Returns the round after them.
  [[nodiscard]] RoundNum complete_from(const protocol::AppliedRun& applied, RoundNum round);
  // Ends the appends that have the number of `applied`, but another entry.
  void end_displaced_by(const Entry& applied);
  void end_as_displaced(WaiterSlot slot);
  void on_skipped(const protocol::AppliedRun& applied);
  RunResult& complete(WaiterSlot slot, std::size_t count, AppendReceipt&& first);
  void cancel(AppendWaiter& waiter, Fate fate);
  void end_as_void(WaiterSlot slot, RoundNum round);
  void on_origin_change(const Entry& entry);
  void on_question_failed(const LogQuestions::Failure& failure);

  const RunnerShared& shared_;
  AppendWaiters& waiters_;
  OwnRow& row_;
  Timestamp overdue_at_ = Timestamp::max();  // No waiter's deadline is earlier.
  LogQuestions questions_;
  std::vector<Completion> completions_;
  std::vector<Completion> completions_at_hand_;
};

}  // namespace synod
