#include "host/shared/waiters.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

#include <asio/post.hpp>

#include <synod/cancellation.hpp>
#include <synod/status.hpp>

namespace synod {
namespace {

constexpr std::size_t kWaitingBytesMax = 32u << 20;
constexpr std::size_t kBytesOfWaiter = 512;  // Beside its query.
// The node's turns get their share of the strand, and other reads theirs of a database's readers.
constexpr std::size_t kChecksInARowMax = 64;
constexpr std::size_t kRechecksAtOnceMax = 4;
constexpr Duration kSweepInterval = std::chrono::seconds(1);
// The time that a caller has to act on its answer, and how often the node looks whether it is over.
constexpr Duration kTimeToAct = std::chrono::milliseconds(200);
constexpr Duration kReminderInterval = std::chrono::milliseconds(100);

std::size_t weight_of_waiter(const WaitingQuery& query) { return query.bytes() + kBytesOfWaiter; }

// The node is loading a snapshot, or its database is busy.
bool is_passing_lack(const absl::Status& status) {
  const std::optional<AppendError> error = append_error(status);
  return error.has_value() &&
         (error->kind == AppendErrorKind::kNoState || error->kind == AppendErrorKind::kOverloaded ||
          error->kind == AppendErrorKind::kDeadline);
}

}  // namespace

void Waiters::add(WaitingQueryPtr query, Timestamp deadline) {
  waiters_.emplace(++last_id_, Waiter{std::move(query), deadline});
  check(last_id_);
}

void Waiters::stop(absl::Status why) {
  stopped_ = std::move(why);
  while (!by_deadline_.empty()) end(by_deadline_.begin()->second, stopped_);
  set_timer();
}

// --- Checks.

void Waiters::check(Id id) {
  Waiter& waiter = waiters_.at(id);
  waiter.stage = Stage::kChecking;
  if (waiter.topic.has_value()) {
    ++rechecks_;
    by_deadline_.erase({waiter.deadline, id});
    by_topic_.emplace(waiter.topic->hash, id);
  }
  const Duration left = std::max(waiter.deadline.since(AsioRuntime::boot_time()), Duration(1));
  // The copy keeps the query alive if it ends inside this call.
  const WaitingQueryPtr query = waiter.query;
  query->check(left, [weak = weak_from_this(), id,
                      before = notifications_](const WaitingQuery::Verdict& verdict) {
    if (const auto self = weak.lock()) self->on_checked(id, before, verdict);
  });
}

void Waiters::on_checked(Id id, std::uint64_t notifications_before,
                         const WaitingQuery::Verdict& verdict) {
  Waiter& waiter = waiters_.at(id);
  const bool has_waited = waiter.topic.has_value();
  if (has_waited) --rechecks_;
  const bool lacks_state = has_waited && is_passing_lack(verdict.status());
  if (!lacks_state && (!verdict.ok() || !verdict->has_value())) {
    end(id, verdict.status());
  } else if (!stopped_.ok()) {
    end(id, stopped_);
  } else if (AsioRuntime::boot_time() >= waiter.deadline) {
    end(id, not_ready_status());
  } else if (!has_waited && bytes_ + weight_of_waiter(*waiter.query) > kWaitingBytesMax) {
    end(id, to_status({.kind = AppendErrorKind::kOverloaded,
                       .fate = Fate::kDidNotHappen,
                       .detail = "too many queries wait at this node"}));
  } else {
    // Nobody has listened to a new topic during the check, so any notification may have been its.
    const QueryTopic topic = lacks_state ? *waiter.topic : **verdict;
    const bool is_new = waiter.topic != topic;
    wait(id, topic,
         is_new ? notifications_ != notifications_before : waiter.stage == Stage::kOvertaken);
    if (lacks_state && waiter.stage == Stage::kWaiting) waiter.stage = Stage::kLacksState;
  }
  check_soon();
  set_timer();
}

void Waiters::wait(Id id, QueryTopic topic, bool may_have_missed) {
  Waiter& waiter = waiters_.at(id);
  if (waiter.topic.has_value()) {
    by_topic_.erase({waiter.topic->hash, id});
    pass_batons(waiter.topic->hash, id, std::exchange(waiter.batons, 0));
  } else {
    bytes_ += weight_of_waiter(*waiter.query);
    // The state is not ready for a newcomer, so the callers that were answered have acted.
    if (const auto found = reminders_.find(topic.hash); found != reminders_.end())
      found->second.batons = 1;
  }
  waiter.topic = topic;
  waiter.stage = Stage::kWaiting;
  by_deadline_.emplace(waiter.deadline, id);
  if (may_have_missed) return wake(id, waiter);
  by_topic_.emplace(topic.hash, id);
}

void Waiters::on_notified(TopicNotice notice) {
  ++notifications_;
  const QueryTopic topic = notice.topic;
  const bool is_all = topic == QueryTopic::all();
  if (notice.is_for_one && !is_all) return pass_batons(topic.hash, 0, 1);
  auto each = is_all ? by_topic_.begin() : by_topic_.lower_bound({topic.hash, 0});
  for (; each != by_topic_.end() && (is_all || each->first == topic.hash);
       each = by_topic_.erase(each)) {
    wake(each->second, waiters_.at(each->second));
  }
  check_soon();
}

void Waiters::wake(Id id, Waiter& waiter) {
  waiter.stage = waiter.is_in_check() ? Stage::kOvertaken : Stage::kDue;
  if (waiter.stage == Stage::kDue) due_.insert(id);
}

void Waiters::pass_batons(std::uint64_t topic, Id after, std::size_t count) {
  auto each = by_topic_.upper_bound({topic, after});
  for (; count > 0 && each != by_topic_.end() && each->first == topic; --count) {
    Waiter& waiter = waiters_.at(each->second);
    ++waiter.batons;
    wake(each->second, waiter);
    each = by_topic_.erase(each);
  }
  check_soon();
}

void Waiters::check_soon() {
  if (due_.empty() || rechecks_ >= kRechecksAtOnceMax || std::exchange(will_check_, true)) return;
  asio::post(strand_, [weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->check_due();
  });
}

// It goes round, or the oldest queries of a busy topic would keep all others from their turn.
void Waiters::check_due() {
  for (std::size_t left = kChecksInARowMax;
       left > 0 && !due_.empty() && rechecks_ < kRechecksAtOnceMax; --left) {
    const auto next = due_.upper_bound(last_checked_);
    last_checked_ = due_.extract(next != due_.end() ? next : due_.begin()).value();
    check(last_checked_);
  }
  will_check_ = false;
  check_soon();
}

void Waiters::end(Id id, absl::Status status) {
  const Waiter waiter = std::move(waiters_.extract(id).mapped());
  if (waiter.topic.has_value()) {
    bytes_ -= weight_of_waiter(*waiter.query);
    by_topic_.erase({waiter.topic->hash, id});
    by_deadline_.erase({waiter.deadline, id});
    due_.erase(id);
  }
  if (waiter.batons > 0) {
    const bool may_act = status.ok() && waiter.query->has_caller();
    if (may_act) {
      Timestamp& due = reminders_[waiter.topic->hash].due;
      due = std::min(due, AsioRuntime::boot_time().after(kTimeToAct));
    }
    pass_batons(waiter.topic->hash, id, waiter.batons - (may_act ? 1 : 0));
  }
  waiter.query->end(std::move(status));
}

// --- Time.

// Without waiters there is no timer, so that the executor can run out of work.
void Waiters::set_timer() {
  if (waiters_.empty()) reminders_.clear();
  if (by_deadline_.empty()) {
    if (std::exchange(timer_at_, Timestamp::max()) != Timestamp::max()) timer_.cancel();
    return;
  }
  const Timestamp at = std::min(
      {by_deadline_.begin()->first, sweep_at_, reminders_.empty() ? Timestamp::max() : remind_at_});
  if (at >= timer_at_) return;
  timer_at_ = at;
  timer_.expires_after(at.since(AsioRuntime::boot_time()));
  timer_.async_wait([weak = weak_from_this()](const asio::error_code& error) {
    if (const auto self = weak.lock(); self != nullptr && !error) self->on_timer();
  });
}

void Waiters::on_timer() {
  const Timestamp now = AsioRuntime::boot_time();
  while (!by_deadline_.empty() && by_deadline_.begin()->first <= now)
    end(by_deadline_.begin()->second, not_ready_status());
  if (now >= sweep_at_) {
    sweep_at_ = now.after(kSweepInterval);
    sweep();
  }
  if (now >= remind_at_) remind(now);
  timer_at_ = Timestamp::max();
  set_timer();
}

// The batons double, so that even thousands of callers who never act cost only a few seconds.
void Waiters::remind(Timestamp now) {
  remind_at_ = now.after(kReminderInterval);
  std::erase_if(reminders_, [](const auto& each) { return each.second.due == Timestamp::max(); });
  for (auto& [topic, reminder] : reminders_) {
    if (reminder.due > now) continue;
    pass_batons(topic, 0, reminder.batons);
    reminder = {.batons = std::min(2 * reminder.batons, waiters_.size() + 1)};
  }
}

// Frees the queries whose callers have gone, and repeats the checks that have found no state.
void Waiters::sweep() {
  std::vector<Id> abandoned;
  for (auto& [id, waiter] : waiters_) {
    if (waiter.is_in_check()) continue;
    if (!waiter.query->has_caller()) {
      abandoned.push_back(id);
    } else if (waiter.stage == Stage::kLacksState) {
      by_topic_.erase({waiter.topic->hash, id});
      wake(id, waiter);
    }
  }
  for (const Id id : abandoned) end(id, cancelled_status(Fate::kDidNotHappen));
  check_soon();
}

}  // namespace synod
