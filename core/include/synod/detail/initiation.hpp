// File: initiation.hpp
//
// Begins asynchronous operations, and refuses callbacks that do not fit. Not for applications: they
// use synod/node.hpp.
#pragma once

#include <concepts>
#include <type_traits>
#include <utility>

#include <asio/any_io_executor.hpp>
#include <asio/async_result.hpp>

namespace synod {

// Whether the token is a callback that cannot take the result. Callbacks with `auto` parameters are
// not checked.
template <class Token, class Result>
concept TakesSomethingElse = requires { &std::remove_cvref_t<Token>::operator(); } &&
                             !std::invocable<std::remove_cvref_t<Token>, Result>;

// Calls `start(handler, core, arguments...)`. It names the core's executor, on which tokens such as
// asio::cancel_after make their timer.
template <class Core, asio::any_io_executor (*kExecutorOf)(const Core&), class Start>
class InitiationAt {
 public:
  using executor_type = asio::any_io_executor;

  InitiationAt(Core core, Start start) : core_(std::move(core)), start_(std::move(start)) {}

  [[nodiscard]] executor_type get_executor() const noexcept { return kExecutorOf(core_); }
  template <class Handler, class... Arguments>
  void operator()(Handler&& handler, Arguments&&... arguments) const {
    start_(std::forward<Handler>(handler), core_, std::forward<Arguments>(arguments)...);
  }

 private:
  Core core_;
  Start start_;
};

// Begins an operation that completes with a Result, for any completion token. If Token is a
// reference, the caller keeps its token, unless that cannot be copied.
template <class Result, class Token, class Initiation, class... Arguments>
auto initiate(Token& token, Initiation&& initiation, Arguments&&... arguments) {
  if constexpr (TakesSomethingElse<Token, Result>) {
    static_assert(!TakesSomethingElse<Token, Result>,
                  "synod: this callback has the wrong parameter type: the comment of the function "
                  "that you called names the right one, usually absl::Status or absl::StatusOr<…>");
  } else {
    using Taken = std::conditional_t<std::is_copy_constructible_v<std::remove_cvref_t<Token>>,
                                     Token, std::remove_reference_t<Token>>;
    return asio::async_initiate<Taken, void(Result)>(std::forward<Initiation>(initiation), token,
                                                     std::forward<Arguments>(arguments)...);
  }
}

}  // namespace synod
