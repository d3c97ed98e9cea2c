// File: typed_query.hpp
//
// Asks a typed state a query for which it may not be ready. Not for applications: they use
// synod/node.hpp or synod/client.hpp.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include <synod/detail/service/waiting_query.hpp>
#include <synod/detail/typed_append.hpp>

namespace synod {

namespace query_detail {

// Empty if the state is ready for the query.
template <class S, class... View>
[[nodiscard]] std::optional<QueryTopic> topic_of([[maybe_unused]] const S& state,
                                                 [[maybe_unused]] const Caller& caller,
                                                 [[maybe_unused]] const typename S::Query& query,
                                                 [[maybe_unused]] View&... view) {
  if constexpr (WaitsInDatabase<S>) {
    return call_waits_for(state, caller, query, view...);
  } else if constexpr (LetsQueriesWait<S>) {
    return call_waits_for(state, caller, query);
  } else {
    return std::nullopt;
  }
}

// Makes a function for finish_read(). `function` gets a view exactly if answer() takes one.
template <class S, class Function>
[[nodiscard]] auto reader_of(Function function) {
  if constexpr (AnswersFromDatabase<S>) {
    return [own = std::move(function)](const S& state, S::Database::View& view) {
      return own(state, view);
    };
  } else {
    return [own = std::move(function)](const S& state) { return own(state); };
  }
}

// Raises `options.needs_version` to that of the query. Returns why that has failed.
template <class S>
[[nodiscard]] std::string add_version(const typename S::Query& query, ReadOptions& options) {
  return adapter::caught("version_of_query()", [&] {
    options.needs_version = std::max(options.needs_version, version_needed_by_query<S>(query));
  });
}

// A Question has a type Result and a function has_caller(). Its function `put(version, state,
// view…)` returns a std::variant<QueryTopic, Result>, and may run on a reader's thread.
template <class S, class Question, class Done>
class Waiter final : public WaitingQuery,
                     public std::enable_shared_from_this<Waiter<S, Question, Done>> {
 public:
  Waiter(const StateAdapter<S>& adapter, Question question, std::size_t bytes, Done done)
      : adapter_(adapter),
        question_(std::make_shared<const Question>(std::move(question))),
        bytes_(bytes),
        done_(std::move(done)) {}

  void check(Duration timeout, absl::AnyInvocable<void(Verdict)> done) override {
    auto reader = reader_of<S>(
        [question = question_, version = adapter_.version()](const S& state, auto&... view) {
          return question->put(version, state, view...);
        });
    auto judge = [self = this->shared_from_this(), then = std::move(done)](
                     absl::StatusOr<std::variant<QueryTopic, Result>> found) mutable {
      if (!found.ok()) return then(std::move(found).status());
      if (found->index() == 0) return then(std::optional(std::get<0>(*found)));
      self->result_.emplace(std::get<1>(*std::move(found)));
      then(std::optional<QueryTopic>());
    };
    finish_read(adapter_, absl::OkStatus(), timeout, reader, judge);
  }
  void end(absl::Status status) override {
    done_(status.ok() ? *std::move(result_) : Result(std::move(status)));
  }
  bool has_caller() override { return question_->has_caller(); }
  [[nodiscard]] std::size_t bytes() const override { return bytes_; }

 private:
  using Result = Question::Result;

  const StateAdapter<S>& adapter_;
  std::shared_ptr<const Question> question_;
  std::size_t bytes_;
  Done done_;
  std::optional<Result> result_;
};

template <class S, class Question, class Done>
void begin_waiting(NodeCore& core, const StateAdapter<S>& adapter, ReadOptions options,
                   Question question, std::size_t bytes, Done done) {
  core.post(&NodeCore::read_when_ready, options,
            std::make_shared<Waiter<S, Question, Done>>(adapter, std::move(question), bytes,
                                                        std::move(done)));
}

// The question of a program at the node itself. `Asked` is what answer() takes of the query.
template <class S, class Asked>
struct OwnQuestion {
  using Value = AnswerOf<S, Asked>::Type;
  using Result = StatusOrValue<Value>;

  [[nodiscard]] bool has_caller() const {
    return !is_cancelled(cancellation.get(), Fate::kDidNotHappen);
  }
  [[nodiscard]] std::variant<QueryTopic, Result> put(StateVersion /*version*/, const S& state,
                                                     auto&... view) const {
    if (!has_caller()) return Result(cancelled_status(Fate::kDidNotHappen));
    if (const std::optional<QueryTopic> topic = topic_of(state, caller, query, view...))
      return *topic;
    return result_of_reading<Value>(
        [&]() -> decltype(auto) { return call_answer(state, caller, asked(), view...); });
  }
  [[nodiscard]] const Asked& asked() const {
    if constexpr (AnswersByKind<S>) {
      return std::get<Asked>(query);
    } else {
      return query;
    }
  }

  Caller caller;
  S::Query query;
  CancellationPtr cancellation;
};

// Begins Node::async_ask().
template <class Asked>
struct BeginAsk {
  template <class Handler, class S>
  void operator()(Handler handler, const NodeCorePtr& core, StateAdapter<S>* adapter,
                  ReadOptions options, Caller caller, S::Query query) const {
    using Result = OwnQuestion<S, Asked>::Result;
    const CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
    auto done = bind_until_cancelled<Result>(std::move(handler), core->executor(), cancellation,
                                             Fate::kDidNotHappen);
    if (const std::string wrong = add_version<S>(query, options); !wrong.empty())
      return done(Result(append_request::invalid("the query: " + wrong)));
    begin_waiting(*core, *adapter, options,
                  OwnQuestion<S, Asked>{std::move(caller), std::move(query), cancellation},
                  sizeof(query), std::move(done));
  }
};

}  // namespace query_detail

// What Node::async_ask() completes with.
template <class S, class Q = S::Query>
using AskEnding = StatusOrValue<typename AnswerOf<S, Q>::Type>;

// A function that async_read accepts.
template <class F, class S>
concept ReaderFor =
    ReadsDatabase<std::decay_t<F>, S> ||
    requires(std::decay_t<F>& function, const S& state) { std::invoke(function, state); };

}  // namespace synod
