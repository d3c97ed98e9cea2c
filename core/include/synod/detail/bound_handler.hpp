// File: bound_handler.hpp
//
// A completion handler together with the executor that it is to be called on.
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <asio/any_io_executor.hpp>
#include <asio/associated_executor.hpp>
#include <asio/dispatch.hpp>
#include <asio/execution/blocking.hpp>
#include <asio/execution/executor.hpp>
#include <asio/execution/outstanding_work.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>
#include <asio/require.hpp>
#include <asio/use_future.hpp>

namespace synod {

enum class Completion : std::uint8_t {
  kPosted,  // The handler is on its way, to an executor of its own.
  kHeld,    // Not called yet: call deliver() later.
};

// These work on the executor of a node or a client, and are compiled once for all programs.
[[nodiscard]] asio::any_io_executor executor_of(asio::io_context& context);
[[nodiscard]] asio::any_io_executor kept_at_work(const asio::any_io_executor& executor);
void post_to(const asio::any_io_executor& executor, absl::AnyInvocable<void()> work);

namespace bound_handler_detail {

// Posting to the executor of a future would start Asio's global pool of threads. That pool stays
// until the process ends, and hangs the child of a fork. Dispatching needs no thread.
template <class Executor>
inline constexpr bool is_of_future = false;
template <class... Parameters>
inline constexpr bool is_of_future<asio::detail::promise_executor<Parameters...>> = true;

// The handler of a bare use_future runs none of the program's code, so it may be called anywhere.
template <class Handler>
inline constexpr bool only_sets_future = false;
template <class... Parameters>
inline constexpr bool only_sets_future<asio::detail::promise_handler<Parameters...>> = true;

}  // namespace bound_handler_detail

// Posts the call to the handler's associated executor, and counts as work of that executor until
// then. The type of the executor is kept, because the executor of a future does more than run
// functions. Called at most once. Without a call the handler is destroyed without being called, as
// Asio does when a context ends.
template <class Handler, class Executor, class Result>
class BoundHandler {
 public:
  static constexpr Completion kCompletion = Completion::kPosted;

  BoundHandler(Handler handler, Executor executor)
      : executor_(std::move(executor)), handler_(std::move(handler)) {}

  void operator()(Result result) {
    // Move the executor out, so that this object no longer counts as outstanding work.
    const Executor executor = std::move(executor_);
    auto call = [handler = std::move(handler_), value = std::move(result)]() mutable {
      std::move(handler)(std::move(value));
    };
    if constexpr (std::same_as<Executor, asio::any_io_executor>) {
      post_to(executor, std::move(call));
    } else if constexpr (bound_handler_detail::only_sets_future<Handler>) {
      asio::dispatch(executor, std::move(call));
    } else {
      asio::post(executor, std::move(call));
    }
  }
  void deliver() {}

 private:
  Executor executor_;
  Handler handler_;
};

// A handler without an executor of its own. It keeps the result until its owner calls deliver(). So
// it needs no executor, whose copies would allocate memory.
template <class Handler, class Result>
class HeldHandler {
 public:
  static constexpr Completion kCompletion = Completion::kHeld;

  explicit HeldHandler(Handler handler) : handler_(std::move(handler)) {}

  void operator()(Result result) { result_.emplace(std::move(result)); }
  void deliver() { std::move(handler_)(*std::move(result_)); }

 private:
  Handler handler_;
  std::optional<Result> result_;
};

namespace bound_handler_detail {

struct NoExecutor {};

// The executor of an asio::any_completion_handler cannot promise to run a function later.
template <class Executor>
inline constexpr bool may_only_dispatch =
    asio::execution::is_executor<Executor>::value &&
    !asio::can_require<const Executor&, asio::execution::blocking_t::never_t>::value;

// A handler without an executor, which passes its result on to `handler` on that one's executor.
template <class Result, class Handler>
auto dispatching(Handler handler, const asio::any_io_executor& fallback) {
  auto executor = asio::prefer(asio::get_associated_executor(handler, fallback),
                               asio::execution::outstanding_work.tracked);
  return [executor = std::move(executor), handler = std::move(handler)](Result result) mutable {
    asio::dispatch(executor, [own = std::move(handler), value = std::move(result)]() mutable {
      std::move(own)(std::move(value));
    });
  };
}

}  // namespace bound_handler_detail

template <class Handler>
inline constexpr bool has_own_executor =
    !std::same_as<asio::associated_executor_t<Handler, bound_handler_detail::NoExecutor>,
                  bound_handler_detail::NoExecutor>;

// `fallback` serves a handler without an executor of its own.
template <class Result, class Handler>
[[nodiscard]] auto bind_handler(Handler handler, const asio::any_io_executor& fallback) {
  using Executor = asio::associated_executor_t<Handler>;
  if constexpr (bound_handler_detail::may_only_dispatch<Executor> ||
                (bound_handler_detail::is_of_future<Executor> &&
                 !bound_handler_detail::only_sets_future<Handler>)) {
    return bind_handler<Result>(
        bound_handler_detail::dispatching<Result>(std::move(handler), fallback), fallback);
  } else if constexpr (has_own_executor<Handler>) {
    auto executor = asio::prefer(asio::get_associated_executor(handler),
                                 asio::execution::outstanding_work.tracked);
    return BoundHandler<Handler, decltype(executor), Result>(std::move(handler),
                                                             std::move(executor));
  } else {
    return BoundHandler<Handler, asio::any_io_executor, Result>(std::move(handler),
                                                                kept_at_work(fallback));
  }
}

}  // namespace synod
