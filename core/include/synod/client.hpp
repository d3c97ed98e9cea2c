// File: client.hpp
//
// Uses a cluster from a process that does not run a node.
//
//   asio::io_context io;
//   synod::Client<Calculator> client(
//       io, {.nodes = {"10.0.0.1:7201", "10.0.0.2:7201"}, .cluster = "calculator"});
//   client.async_append(add(2.0), [&](absl::StatusOr<Result> sum) {
//     …
//     client.async_close([](absl::Status) {});  // Where the program ends.
//   });
//   io.run();
//
// The client asks one node after the other until one answers. Each entry takes effect at most once,
// however often the client retries: the client opens a session before its first append and renews
// it when necessary. The nodes serve clients through synod::ClientPort (synod/client_port.hpp).
//
// If answers take more than 20 ms on average for two seconds, the client compares its node with the
// others, by a few linearizable reads on two further connections. It moves to a node that needs
// less than half the time. Otherwise it compares again after a minute, or when the time doubles.
//
// As with a Node, every async_* call takes an Asio completion token and completes once. All calls
// may come from any thread, and can be cancelled: docs/how-to/append.md.
// Where an outcome, a result or an answer is void, absl::Status takes the place of absl::StatusOr.
#pragma once

#include <algorithm>
#include <chrono>
#include <concepts>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <asio/any_io_executor.hpp>
#include <asio/async_result.hpp>
#include <asio/execution_context.hpp>

#include <synod/client_options.hpp>
#include <synod/detail/bound_handler.hpp>
#include <synod/detail/cancellable.hpp>
#include <synod/detail/initiation.hpp>
#include <synod/detail/service/typed_query.hpp>
#include <synod/detail/typed_append.hpp>
#include <synod/detail/typed_appends.hpp>
#include <synod/detail/typed_page.hpp>
#include <synod/feed_page.hpp>
#include <synod/state.hpp>
#include <synod/status.hpp>

namespace synod {

class ClientCore;
using ClientCorePtr = std::shared_ptr<ClientCore>;

// Not for applications.
namespace client_calls {

using Done = absl::AnyInvocable<void(absl::StatusOr<Payload>)>;

[[nodiscard]] ClientCorePtr make(const asio::any_io_executor& executor, ClientOptions options);
[[nodiscard]] asio::any_io_executor executor_of(const ClientCorePtr& core);
// `needs` is the version of the state that the entry or the query needs.
void append(const ClientCorePtr& core, Payload entry, const ClientRequestOptions& options,
            Done done, StateVersion needs = 0, CancellationPtr cancellation = nullptr);
// Calls `each` with the place and the result of every entry, and then `done`.
void append_all(const ClientCorePtr& core, std::vector<EncodedEntry> entries,
                const ClientRequestOptions& options,
                absl::AnyInvocable<void(std::size_t, absl::StatusOr<Payload>)> each,
                absl::AnyInvocable<void()> done, CancellationPtr cancellation);
// An append has failed before it got that far.
void note_refused_append(const ClientCorePtr& core);
void ask(const ClientCorePtr& core, Payload query, const ClientRequestOptions& options, Done done,
         StateVersion needs = 0, CancellationPtr cancellation = nullptr);
void ask_with_round(const ClientCorePtr& core, Payload query, const ClientRequestOptions& options,
                    Done done, StateVersion needs, CancellationPtr cancellation);
void follow(const ClientCorePtr& core, RoundNum after, const FollowOptions& options, Done done,
            CancellationPtr cancellation);
// These decode the answers to the last two.
[[nodiscard]] absl::StatusOr<WithRound<Payload>> round_in(absl::StatusOr<Payload> answer);
[[nodiscard]] absl::StatusOr<FeedPage<Payload>> page_in(absl::StatusOr<Payload> answer);
void close(const ClientCorePtr& core, absl::AnyInvocable<void(absl::Status)> done);
// Whose rounds the answers have. Call it only in a `Done` that has got an answer.
[[nodiscard]] ClusterId cluster_of(const ClientCore* core);

template <class Result>
Result with_cluster(Result result, const ClientCore* /*core*/) {
  return result;
}
template <class Value>
absl::StatusOr<WithRound<Value>> with_cluster(absl::StatusOr<WithRound<Value>> result,
                                              const ClientCore* core) {
  if (result.ok()) result->cluster = cluster_of(core);
  return result;
}
// The same for a page, which must be of the cluster `named`, unless that is 0.
[[nodiscard]] absl::StatusOr<FeedPage<Payload>> page_of(ClusterId named, const ClientCore* core,
                                                        absl::StatusOr<Payload> answer);

template <class Value>
absl::StatusOr<Value> decoded(absl::StatusOr<Payload> bytes) {
  if (!bytes.ok()) return std::move(bytes).status();
  Value value{};
  const std::string wrong = decode_reply(bytes->bytes(), value);
  if (wrong.empty()) return value;
  return append_request::happened("the answer: " + wrong);
}

template <class Value>
StatusOrValue<Value> decoded_answer(absl::StatusOr<Payload> bytes) {
  absl::StatusOr<OrSilence<Value>> answer = decoded<OrSilence<Value>>(std::move(bytes));
  if constexpr (std::is_void_v<Value>) {
    return std::move(answer).status();
  } else {
    return answer;
  }
}

template <class Value>
absl::StatusOr<WithRound<Value>> decoded_with_round(absl::StatusOr<Payload> bytes) {
  absl::StatusOr<WithRound<Payload>> answer = round_in(std::move(bytes));
  if (!answer.ok()) return std::move(answer).status();
  absl::StatusOr<Value> value = decoded<Value>(answer->value);
  if (!value.ok()) return std::move(value).status();
  return WithRound<Value>{answer->round, *std::move(value)};
}

}  // namespace client_calls

template <class S>
class Client {
  static_assert(check_kept_outcomes<S>());

 public:
  template <class Executor>
    requires std::convertible_to<Executor, asio::any_io_executor>
  Client(const Executor& executor, ClientOptions options)
      : core_(client_calls::make(executor, std::move(options))) {}
  template <std::derived_from<asio::execution_context> Context>
  Client(Context& context, ClientOptions options)
      : Client(context.get_executor(), std::move(options)) {}
  // Not for applications.
  explicit Client(ClientCorePtr core) : core_(std::move(core)) {}
  // Pending requests fail with kShutDown. If the executor still runs, the client ends its session
  // in the background. Until then io_context::run() does not return, for ClientOptions::patience at
  // most.
  ~Client() {
    if (core_ != nullptr) client_calls::close(core_, nullptr);
  }
  Client(Client&&) noexcept = default;
  Client& operator=(Client&&) = delete;

  // Appends an entry, void(absl::StatusOr<Outcome>), or a typed command, void(absl::StatusOr<its
  // Result>), like Node::async_append. If it fails, append_error(status)->fate is the entry's fate.
  // Entries that are appended at the same time may take effect in any order: if order matters, set
  // ClientOptions::ordered. A cancellation stops the retries, but cannot recall an entry that has
  // left.
  template <class Request, class Token>
    requires Appendable<std::remove_cvref_t<Request>, S>
  auto async_append(Request&& request, const ClientRequestOptions& options, Token&& token) {
    using What = std::remove_cvref_t<Request>;
    using Result = AppendEnding<What, S>;
    Entry entry;
    const std::string wrong = append_request::encode<What, S>(request, entry);
    return initiate<Result, Token>(
        token,
        at_core([](auto handler, const ClientCorePtr& core, Payload bytes, StateVersion needs,
                   std::string failure, const ClientRequestOptions& how) {
          CancellationPtr cancellation = cancellation_at(core, handler);
          auto done = bind_handler<Result>(std::move(handler), client_calls::executor_of(core));
          if (!failure.empty()) {
            client_calls::note_refused_append(core);
            return done(Result(append_request::invalid(std::move(failure), how.fate_if_refused())));
          }
          client_calls::append(
              core, std::move(bytes), how,
              [done = std::move(done)](absl::StatusOr<Payload> outcome) mutable {
                done(project<What>(std::move(outcome)));
              },
              needs, std::move(cancellation));
        }),
        std::move(entry.payload), entry.tag, wrong, options);
  }
  template <class Request, class Token>
    requires ConvertsToEntry<Request, S>
  auto async_append(Request&& request, const ClientRequestOptions& options, Token&& token) {
    const EntryOf<S> entry(std::forward<Request>(request));
    return async_append(entry, options, std::forward<Token>(token));
  }
  template <class Request, class Token>
    requires Appendable<std::remove_cvref_t<Request>, S> || ConvertsToEntry<Request, S>
  auto async_append(Request&& request, Token&& token) {
    return async_append(std::forward<Request>(request), ClientRequestOptions(),
                        std::forward<Token>(token));
  }

  // Appends each entry or typed command of a range, like Node::async_append_all:
  // void(std::vector<absl::StatusOr<Outcome or Result>>). Each takes effect at most once.
  template <AllAppendable<S> Requests, class Token>
  auto async_append_all(Requests&& requests, const ClientRequestOptions& options, Token&& token) {
    using Results = AppendResults<Requests, S>;
    const auto start = [](auto handler, const ClientCorePtr& core,
                          std::vector<EncodedEntry> encoded, const ClientRequestOptions& how) {
      CancellationPtr cancellation = cancellation_at(core, handler);
      auto done = bind_handler<Results>(std::move(handler), client_calls::executor_of(core));
      auto results = std::make_unique<Results>(
          append_request::blank_results<typename Results::value_type>(encoded.size()));
      const auto keep = [&kept = *results](std::size_t place, absl::StatusOr<Payload> outcome) {
        append_request::set_result(
            kept[place], project<std::ranges::range_value_t<Requests>>(std::move(outcome)));
      };
      client_calls::append_all(
          core, std::move(encoded), how, keep,
          [done = std::move(done), results = std::move(results)]() mutable {
            done(std::move(*results));
          },
          std::move(cancellation));
    };
    return initiate<Results, Token>(token, at_core(start), append_request::encode_all<S>(requests),
                                    options);
  }
  template <AllAppendable<S> Requests, class Token>
  auto async_append_all(Requests&& requests, Token&& token) {
    return async_append_all(std::forward<Requests>(requests), ClientRequestOptions(),
                            std::forward<Token>(token));
  }

  // Completes with what S::answer(query) returns on a node: void(absl::StatusOr<that>). If the
  // state has waits_for(), the query waits until that allows, or fails at its time-out. If Query is
  // a std::variant, pass one of its kinds.
  template <class State = S, class Query = typename State::Query, class Token>
    requires QueryFor<Query, State>
  auto async_ask(Query&& query, const ClientRequestOptions& options, Token&& token) {
    using Value = typename AnswerOf<S, Query>::Type;
    return ask<Value, client_calls::ask, client_calls::decoded_answer<Value>, Token>(query, options,
                                                                                     token);
  }
  template <class State = S, class Query = typename State::Query, class Token>
    requires QueryFor<Query, State>
  auto async_ask(Query&& query, Token&& token) {
    return async_ask<State>(std::forward<Query>(query), ClientRequestOptions(),
                            std::forward<Token>(token));
  }

  // As async_ask(), and tells which round the answer has seen:
  // void(absl::StatusOr<WithRound<the answer, or Silence for void>>).
  template <class State = S, class Query = typename State::Query, class Token>
    requires QueryFor<Query, State>
  auto async_ask_with_round(Query&& query, const ClientRequestOptions& options, Token&& token) {
    using Value = OrSilence<typename AnswerOf<S, Query>::Type>;
    return ask<WithRound<Value>, client_calls::ask_with_round,
               client_calls::decoded_with_round<Value>, Token>(query, options, token);
  }

  // Gets the next entries that took effect after round `after`; 0 is the beginning of the log:
  // void(absl::StatusOr<FeedPage<Entry>>). The nodes need a synod::Feed: docs/how-to/follow.md.
  // OutOfRange: every node has said that it does not have them.
  template <class Token>
  auto async_follow(RoundNum after, FollowOptions options, Token&& token) {
    using Result = absl::StatusOr<FeedPage<typename S::Entry>>;
    const auto follow = [after, options](auto handler, const ClientCorePtr& core) {
      CancellationPtr cancellation = cancellation_at(core, handler);
      auto done = bind_handler<Result>(std::move(handler), client_calls::executor_of(core));
      client_calls::follow(
          core, after, options,
          [done = std::move(done), named = options.cluster,
           own = core.get()](absl::StatusOr<Payload> page) mutable {
            done(typed_page<typename S::Entry>(client_calls::page_of(named, own, std::move(page))));
          },
          std::move(cancellation));
    };
    return initiate<Result, Token>(token, at_core(follow));
  }
  template <class Token>
  auto async_follow(RoundNum after, Token&& token) {
    return async_follow(after, FollowOptions(), std::forward<Token>(token));
  }
  // The same after a position. FailedPrecondition: it is one of another cluster, such as this one
  // before a restore.
  template <class Token>
  auto async_follow(std::same_as<FeedPosition> auto after, FollowOptions options, Token&& token) {
    options.cluster = after.cluster;
    return async_follow(after.round, options, std::forward<Token>(token));
  }
  template <class Token>
  auto async_follow(std::same_as<FeedPosition> auto after, Token&& token) {
    return async_follow(after, FollowOptions(), std::forward<Token>(token));
  }

  // Ends pending requests with kShutDown, and then the session, so that the cluster can forget it:
  // void(absl::Status).
  template <class Token>
  auto async_close(Token&& token) {
    const auto close = [](auto handler, const ClientCorePtr& core) {
      const CancellationPtr cancellation = cancellation_at(core, handler);
      client_calls::close(core, bind_until_cancelled<absl::Status>(std::move(handler),
                                                                   client_calls::executor_of(core),
                                                                   cancellation, Fate::kUnknown));
    };
    return initiate<absl::Status, Token>(token, at_core(close));
  }

 private:
  template <class Value, auto kAsk, auto kDecode, class Token, class Query>
  auto ask(const Query& given, const ClientRequestOptions& options, Token& token) {
    const typename S::Query& query = given;
    using Result = StatusOrValue<Value>;
    Bytes bytes;
    StateVersion version = 0;
    const auto raise = [&] { version = std::max(version, version_needed_by_query<S>(query)); };
    const std::string wrong =
        adapter::caught("serialize()", [&] { version = write_value(query, bytes); }).empty()
            ? adapter::caught("version_of_query()", raise)
            : "the query cannot be serialised";
    return initiate<Result, Token>(
        token,
        at_core([](auto handler, const ClientCorePtr& core, Payload asked, StateVersion needs,
                   std::string failure, const ClientRequestOptions& how) {
          CancellationPtr cancellation = cancellation_at(core, handler);
          auto done = bind_handler<Result>(std::move(handler), client_calls::executor_of(core));
          if (!failure.empty()) return done(Result(append_request::invalid(std::move(failure))));
          kAsk(
              core, std::move(asked), how,
              [done = std::move(done), own = core.get()](absl::StatusOr<Payload> answer) mutable {
                done(client_calls::with_cluster(kDecode(std::move(answer)), own));
              },
              needs, std::move(cancellation));
        }),
        Payload::copy_of(bytes), version, wrong, options);
  }

  template <class Start>
  auto at_core(Start start) const {
    return InitiationAt<ClientCorePtr, client_calls::executor_of, Start>(core_, std::move(start));
  }
  template <class Handler>
  static CancellationPtr cancellation_at(const ClientCorePtr& core, const Handler& handler) {
    return cancellation_of(handler, [&] { return client_calls::executor_of(core); });
  }

  template <class What>
  static AppendEnding<What, S> project(absl::StatusOr<Payload> bytes) {
    auto outcome = client_calls::decoded<OutcomeValue<S>>(std::move(bytes));
    if (!outcome.ok()) return std::move(outcome).status();
    return append_request::project<What, S>(*std::move(outcome));
  }

  ClientCorePtr core_;
};

}  // namespace synod
