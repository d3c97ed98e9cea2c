// How appends end: with the effect of their entry, by what the table of origins or the log says of
// it, at their deadline, or with the node.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include <synod/decoration.hpp>

#include "node/append_waiters.hpp"
#include "node/log_questions.hpp"
#include "node/own_row.hpp"
#include "node/runner_shared.hpp"

namespace synod {

// Calls each `done` once, and only in run_completions(). An append that ends leaves `waiters`, and
// releases its number in the own row.
class AppendFates {
 public:
  AppendFates(const RunnerShared& shared, AppendWaiters& waiters, OwnRow& row)
      : shared_(shared),
        waiters_(waiters),
        row_(row),
        questions_(shared.options.replica.limits.entry_bytes_max) {}

  void on(const Applied& applied);
  // The table knows what became of the entry.
  void end_by_fate(WaiterSlot slot);
  // No attempt follows. Where it may have happened, the log is asked as long as there is time.
  void end(WaiterSlot slot, AppendError error);
  // Ends it with exactly this error.
  void complete(WaiterSlot slot, AppendError error);
  // For a request that never became a waiter.
  void refuse(AppendDone done, const AppendError& error);
  // Nothing will come any more: what waits ends now.
  void end_all(const AppendError& refusal);

  // A waiter is overdue from then on.
  void watch(Timestamp deadline) { overdue_at_ = std::min(overdue_at_, deadline); }
  [[nodiscard]] Timestamp deadline() const { return overdue_at_; }
  void fail_overdue();

  // Whether next_question() has work.
  [[nodiscard]] bool may_go_on() const { return questions_.may_go_on(); }
  // The append that asks the log about entries of unknown fate, if any. The caller must make it.
  [[nodiscard]] std::optional<AppendRequest> next_question();

  void run_completions();

 private:
  struct Completion {
    AppendDone done;
    absl::StatusOr<AppendReceipt> result;
  };

  void complete(WaiterSlot slot, AppendReceipt&& receipt);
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
