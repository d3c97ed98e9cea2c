// The queries that wait at one node until its state is ready for them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include <asio/steady_timer.hpp>

#include <synod/asio_runtime.hpp>
#include <synod/detail/service/apply_link.hpp>
#include <synod/detail/service/waiting_query.hpp>

namespace synod {

// Checks a query once, and again only after the state has notified its topic. It checks between the
// node's turns, a limited number at a time. Everything happens on the node's strand.
//
// A notification for one query is a baton, which passes from the oldest query of the topic to the
// next, until one is answered. That caller may never act, so further batons follow (ADR 107).
//
// Invariants: no notification is missed, although a state on disk applies entries during a check.
// After a baton, either all queries of its topic get checked, or a Reminder is due for the topic.
class Waiters final : public TopicListener, public std::enable_shared_from_this<Waiters> {
 public:
  explicit Waiters(const Strand& strand) : strand_(strand), timer_(strand) {}

  // The deadline is by AsioRuntime::boot_time().
  void add(WaitingQueryPtr query, Timestamp deadline);
  void on_notified(TopicNotice notice) override;
  // Ends all queries with `why`, and all later ones that would have to wait.
  void stop(absl::Status why);

 private:
  using Id = std::uint64_t;
  enum class Stage : std::uint8_t {
    kChecking,
    kOvertaken,   // Its topic was notified during the check that runs.
    kWaiting,     // For its topic.
    kDue,         // It is in `due_`.
    kLacksState,  // The state could not be read. The next sweep makes the query due.
  };
  struct Waiter {
    WaitingQueryPtr query;
    Timestamp deadline;
    Stage stage = Stage::kChecking;
    std::optional<QueryTopic> topic = std::nullopt;  // Empty until the end of the first check.
    std::size_t batons = 0;                          // For that topic.

    [[nodiscard]] bool is_in_check() const {
      return stage == Stage::kChecking || stage == Stage::kOvertaken;
    }
  };

  // Further batons for a topic, in case the callers that were answered do nothing.
  struct Reminder {
    Timestamp due = Timestamp::max();  // max(): no baton has found a caller since the last time.
    std::size_t batons = 1;
  };

  void check(Id id);
  void on_checked(Id id, std::uint64_t notifications_before, const WaitingQuery::Verdict& verdict);
  void wait(Id id, QueryTopic topic, bool may_have_missed);
  void wake(Id id, Waiter& waiter);
  // Gives one baton each to the next `count` queries of the topic that are younger than `after`.
  void pass_batons(std::uint64_t topic, Id after, std::size_t count);
  void remind(Timestamp now);
  void check_soon();
  void check_due();
  void end(Id id, absl::Status status);
  void set_timer();
  void on_timer();
  void sweep();

  Strand strand_;
  asio::steady_timer timer_;
  Timestamp timer_at_ = Timestamp::max();
  Timestamp sweep_at_;
  Timestamp remind_at_;
  std::map<Id, Waiter> waiters_;  // The oldest first.
  // Only those that wait, or are checked again and not overtaken. The key is the topic's hash.
  std::set<std::pair<std::uint64_t, Id>> by_topic_;
  std::set<std::pair<Timestamp, Id>> by_deadline_;  // Only those that are not in a check.
  std::set<Id> due_;
  std::map<std::uint64_t, Reminder> reminders_;  // By the topic's hash.
  Id last_id_ = 0;
  Id last_checked_ = 0;  // Of those that were due.
  std::uint64_t notifications_ = 0;
  std::size_t bytes_ = 0;     // Of the queries that have a topic.
  std::size_t rechecks_ = 0;  // Those that run.
  bool will_check_ = false;
  absl::Status stopped_;
};

}  // namespace synod
