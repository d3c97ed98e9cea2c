// File: notify_check.hpp
//
// Finds a state that becomes ready for a waiting query without notifying its topic (rule S6).
#pragma once

#include <concepts>
#include <cstddef>
#include <iterator>
#include <list>
#include <optional>
#include <string>
#include <utility>

#include <synod/detail/state_adapter.hpp>
#include <synod/prng.hpp>
#include <synod/simulation/detail/check_functions.hpp>
#include <synod/simulation/detail/checked_entries.hpp>

namespace synod::simulation {

// Lets queries wait beside one state, as a node does. It must be that state's listener.
template <class S>
class NotifyCheck final : public TopicListener {
 public:
  // `source` must outlive this object. If it is empty, the check asks the default query.
  explicit NotifyCheck(const QuerySourceOf<S>::Type& source) : source_(source) {}

  void on_notified(TopicNotice notice) override {
    for (Waiter& each : waiters_) {
      if (notice.topic == each.topic || notice.topic == QueryTopic::all()) each.is_notified = true;
    }
  }

  // Call it for the initial state, and after each round. `view` is nothing, or that of the
  // database.
  [[nodiscard]] Complaint after_round(const StateAdapter<S>& held, auto&... view) {
    const S& state = *held.state();
    for (Waiter& each : std::exchange(waiters_, {})) {
      std::optional<QueryTopic> topic;
      if (!ask(state, each, topic, view...)) continue;
      if (!topic.has_value() && !each.is_notified) {
        return "the state is ready for the query " + text_of(each.query) +
               ", but has not notified the topic that waits_for() returned for it";
      }
      if (!topic.has_value()) continue;
      if (std::exchange(each.is_notified, false)) each.topic = *topic;
      waiters_.push_back(std::move(each));
    }
    // Queries that never get ready must not keep all others out.
    if (waiters_.size() >= kWaitersMax)
      waiters_.erase(std::next(waiters_.begin(), static_cast<int>(prng_.below(kWaitersMax))));
    std::optional<Waiter> next = draw();
    if (!next.has_value() || is_too_early(next->query, held.version())) return {};
    if (std::optional<QueryTopic> topic; ask(state, *next, topic, view...) && topic.has_value()) {
      next->topic = *topic;
      waiters_.push_back(*std::move(next));
    }
    return {};
  }

 private:
  static constexpr std::size_t kWaitersMax = 16;

  struct Waiter {
    S::Query query;
    Caller caller;
    QueryTopic topic = QueryTopic::all();
    bool is_notified = false;
  };

  [[nodiscard]] std::optional<Waiter> draw() {
    if (source_) return Waiter{source_(prng_), draw_caller(prng_)};
    if constexpr (std::default_initializable<typename S::Query>)
      return Waiter{typename S::Query(), draw_caller(prng_)};
    return std::nullopt;
  }

  // A node refuses such a query, so the state need not notify its topic yet.
  [[nodiscard]] static bool is_too_early(const S::Query& query, StateVersion version) {
    if constexpr (Serializable<typename S::Query>) {
      if (Bytes bytes; write_value(query, bytes) > version) return true;
    }
    return version_needed_by_query<S>(query) > version;
  }

  // False if the state throws. A node ends the query then.
  [[nodiscard]] static bool ask(const S& state, const Waiter& waiter,
                                std::optional<QueryTopic>& topic, [[maybe_unused]] auto&... view) {
    const auto call = [&] {
      if constexpr (WaitsInDatabase<S>) {
        topic = call_waits_for(state, waiter.caller, waiter.query, view...);
      } else {
        topic = call_waits_for(state, waiter.caller, waiter.query);
      }
    };
    return adapter::caught("waits_for()", call).empty();
  }

  const QuerySourceOf<S>::Type& source_;
  Prng prng_{1};
  std::list<Waiter> waiters_;
};

// For a state whose queries never wait.
template <class S>
  requires(!LetsQueriesWait<S>)
class NotifyCheck<S> final : public TopicListener {
 public:
  explicit NotifyCheck(const QuerySourceOf<S>::Type& /*source*/) {}
  void on_notified(TopicNotice /*notice*/) override {}
  [[nodiscard]] Complaint after_round(const StateAdapter<S>& /*held*/, auto&... /*view*/) {
    return {};
  }
};

}  // namespace synod::simulation
