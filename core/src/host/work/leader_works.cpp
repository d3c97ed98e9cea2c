#include "host/work/leader_works.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/bound_handler.hpp>
#include <synod/retry.hpp>
#include <synod/text.hpp>

namespace synod {
namespace {

constexpr std::chrono::milliseconds kWorkPauseMin(250);
constexpr std::chrono::seconds kWorkPauseMax(30);

std::string failure_of_work(const std::exception_ptr& thrown, const absl::Status& returned) {
  if (thrown == nullptr) return "returned " + quote_text(returned.ToString());
  try {
    std::rethrow_exception(thrown);
  } catch (const std::exception& known) {
    return "threw " + quote_text(known.what());
  } catch (...) {
    return "threw something that is no std::exception";
  }
}

}  // namespace

LeaderWorks::LeaderWorks(Strand strand, Duration patience, Outlets outlets)
    : strand_(std::move(strand)), patience_(patience), outlets_(std::move(outlets)) {}

void LeaderWorks::add(leader_work_detail::Launcher launch) {
  works_.emplace_back().launch = std::move(launch);
}

void LeaderWorks::on(const Leader& leader) {
  const CoordNum own = leader.is_self() && !is_stopped_ ? leader.coord : CoordNum();
  if (std::exchange(coord_, own) == own) return;
  term_.reset();
  opens_at_ = own == CoordNum() ? kNever : Clock::now();
  review_later();
}

void LeaderWorks::stop(absl::AnyInvocable<void()> done) {
  is_stopped_ = true;
  stop_waiters_.push_back(std::move(done));
  on(Leader());
  review_later();
}

void LeaderWorks::review_later() {
  post_to(strand_, [self = shared_from_this()] { self->review(); });
}

void LeaderWorks::review() {
  const Clock::time_point now = Clock::now();
  if (opens_at_ <= now) open_term();
  Clock::time_point due = opens_at_;
  bool has_runs = false;
  for (Work& work : works_) {
    review(work, now);
    due = std::min(due, work.due);
    has_runs = has_runs || work.phase == Phase::kRunning || work.phase == Phase::kCancelled;
  }
  wake_at(due);
  if (has_runs) return;
  for (auto& done : std::exchange(stop_waiters_, {})) done();
}

void LeaderWorks::review(Work& work, Clock::time_point now) {
  const bool is_due = work.due <= now;
  if (is_due) work.due = kNever;
  switch (work.phase) {
    case Phase::kIdle:
      break;
    case Phase::kRunning:
      if (is_in_term(work)) return;
      work.phase = Phase::kCancelled;
      // The clock counts nanoseconds, so it cannot hold every Duration.
      if (patience_ > Duration::zero())
        work.due = now + std::min<Duration>(patience_, std::chrono::hours(24));
      return work.signal.emit(asio::cancellation_type::terminal);
    case Phase::kCancelled:
      if (!is_due) return;
      return outlets_.warn(
          "the work at the leader was cancelled, but has not ended. Until it does, it does not "
          "start again at this node, and the node cannot finish a shutdown: let it await only "
          "operations that can be cancelled");
    case Phase::kPausing:
    case Phase::kFinished:
      if (is_in_term(work) && !is_due) return;
      break;
  }
  work.due = kNever;
  work.phase = term_.has_value() ? Phase::kRunning : Phase::kIdle;
  if (!term_.has_value()) return;
  if (std::exchange(work.token, term_->token) != term_->token) {
    work.pause = {};
    work.failures = {};
  }
  work.began_at = now;
  work.launch({*term_, work.signal.slot(),
               [self = shared_from_this(), &work](const std::exception_ptr& thrown,
                                                  const absl::Status& returned) {
                 self->on_end(work, thrown, returned);
               }});
}

// A leader proposes its appends above every round in which a lower number can have had an entry
// chosen. So the tokens have the order of the numbers, and whoever has applied the no-op has also
// applied the entries of all earlier leaders.
void LeaderWorks::open_term() {
  opens_at_ = kNever;
  AppendRequest no_op;
  no_op.importance = Importance::kMaintainLeadership;
  no_op.retry = do_not_retry();
  no_op.done = [self = shared_from_this(),
                coord = coord_](const absl::StatusOr<AppendReceipt>& receipt) {
    self->on_no_op(coord, receipt);
  };
  outlets_.append(std::move(no_op));
}

// A no-op counts only if it was asked for and chosen with the present number. One that a later
// campaign has proposed again may stand below the token of a leader in between.
void LeaderWorks::on_no_op(const CoordNum& asked_with,
                           const absl::StatusOr<AppendReceipt>& receipt) {
  if (asked_with != coord_ || term_.has_value()) return;
  if (receipt.ok() && receipt->coord == coord_) {
    term_ = {receipt->round.value(), outlets_.cluster()};
  } else {
    opens_at_ = Clock::now() + kWorkPauseMin;
  }
  review_later();
}

void LeaderWorks::on_end(Work& work, const std::exception_ptr& thrown,
                         const absl::Status& returned) {
  review_later();
  work.phase = Phase::kFinished;
  work.due = kNever;
  if (!is_in_term(work) || (thrown == nullptr && returned.ok())) return;
  const Clock::time_point now = Clock::now();
  if (now - work.began_at > kWorkPauseMax) work.pause = {};
  work.pause = std::clamp<Clock::duration>(2 * work.pause, kWorkPauseMin, kWorkPauseMax);
  work.phase = Phase::kPausing;
  work.due = now + work.pause;
  work.failures.add(work.began_at, now);
  work.last_failure = failure_of_work(thrown, returned);
  outlets_.warn("the work at the leader " + work.last_failure + ", and starts again in " +
                std::to_string(work.pause / std::chrono::milliseconds(1)) + " ms");
  if (work.failures.is_lasting(now)) hand_over(now);
}

// The work goes on meanwhile, because the transfer may fail.
void LeaderWorks::hand_over(Clock::time_point now) {
  if (!brake_.allows(now)) return;
  const NodeId successor = outlets_.hand_over();
  if (successor == NodeId()) return;
  brake_.note_hand_over(now);
  outlets_.warn("this node hands the lead to node " + to_string(successor) +
                ", because its work at the leader keeps failing");
}

std::string LeaderWorks::failure() const {
  for (const Work& work : works_) {
    const bool may_fail_again =
        work.phase == Phase::kPausing ||
        (work.phase == Phase::kRunning && Clock::now() - work.began_at < FailureStreak::kSoundRun);
    if (is_in_term(work) && may_fail_again && work.failures.count() > 0)
      return "failure " + std::to_string(work.failures.count()) + " in a row: it " +
             work.last_failure;
  }
  return {};
}

void LeaderWorks::wake_at(Clock::time_point due) {
  if (due == kNever) return timer_.reset();
  if (!timer_.has_value()) timer_.emplace(strand_);
  timer_->expires_at(due);
  timer_->async_wait([self = shared_from_this()](const asio::error_code& cancelled) {
    if (!cancelled) self->review();
  });
}

}  // namespace synod
