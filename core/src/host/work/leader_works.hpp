// Starts and cancels the program's work at the leader, as synod/leader_work.hpp describes.
#pragma once

#include <chrono>
#include <cstdint>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <asio/steady_timer.hpp>

#include <synod/asio_runtime.hpp>
#include <synod/decoration.hpp>
#include <synod/leader.hpp>
#include <synod/leader_term.hpp>

#include "host/work/failing_work.hpp"

namespace synod {

// It opens a term by committing a no-op, whose round is the token. Its inputs only change its
// state. All that follows from them happens in review(), outside the node's turn. From the node's
// start on, use it only on the strand.
class LeaderWorks : public std::enable_shared_from_this<LeaderWorks> {
 public:
  // It calls none of these after stop() has completed.
  struct Outlets {
    absl::AnyInvocable<void(AppendRequest)> append;
    absl::AnyInvocable<ClusterId()> cluster;
    absl::AnyInvocable<void(std::string)> warn;
    // Begins a transfer of the lead, and returns to whom; 0 if no other member could lead.
    absl::AnyInvocable<NodeId()> hand_over;
  };

  // It warns of a cancelled run that takes longer than `patience`, unless that is zero.
  LeaderWorks(Strand strand, Duration patience, Outlets outlets);

  void add(leader_work_detail::Launcher launch);
  void on(const Leader& leader);
  // Ends the term for good. Calls `done` when no run is left, in the order of the calls.
  void stop(absl::AnyInvocable<void()> done);
  // As NodeStatus::work_failure.
  [[nodiscard]] std::string failure() const;

 private:
  using Clock = std::chrono::steady_clock;
  static constexpr Clock::time_point kNever = Clock::time_point::max();

  enum class Phase : std::uint8_t {
    kIdle,  // It starts as soon as there is a term.
    kRunning,
    kCancelled,  // It still runs. At `due` the node warns of that.
    kPausing,    // It has failed, and starts again at `due`.
    kFinished,   // For this term.
  };
  struct Work {
    leader_work_detail::Launcher launch;
    asio::cancellation_signal signal;
    Phase phase = Phase::kIdle;
    std::uint64_t token = 0;  // Of its last run.
    Clock::time_point began_at;
    Clock::time_point due = kNever;
    Clock::duration pause{};  // After its last failure.
    FailureStreak failures;
    std::string last_failure;
  };

  void review_later();
  void review();
  void review(Work& work, Clock::time_point now);
  void open_term();
  void on_no_op(const CoordNum& asked_with, const absl::StatusOr<AppendReceipt>& receipt);
  void on_end(Work& work, const std::exception_ptr& thrown, const absl::Status& returned);
  void hand_over(Clock::time_point now);
  void wake_at(Clock::time_point due);
  [[nodiscard]] bool is_in_term(const Work& work) const {
    return term_.has_value() && term_->token == work.token;
  }

  Strand strand_;
  Duration patience_;
  Outlets outlets_;
  std::list<Work> works_;
  std::optional<asio::steady_timer> timer_;  // Making it needs descriptors, which a start checks.

  CoordNum coord_;                       // With which this node leads; zero if it does not.
  Clock::time_point opens_at_ = kNever;  // When it appends the no-op.
  std::optional<LeaderTerm> term_;
  HandOverBrake brake_;
  bool is_stopped_ = false;
  std::vector<absl::AnyInvocable<void()>> stop_waiters_;
};

}  // namespace synod
