// File: awaited_temporary.hpp
//
// Begins asynchronous operations, and finds arguments that do not fit, or that g++ 12 may destroy
// twice. Not for applications: they use synod/node.hpp.
//
// In an expression with a co_await, g++ before 13 treats the initialiser of a member as a second
// object, in the braces of an aggregate and in the captures of a lambda. The member is a copy of
// its bytes, and both are destroyed (GCC bug 99576). This happens before the function is called, so
// no kind of parameter helps. Objects that a constructor or a function returns are safe.
#pragma once

#include <concepts>
#include <type_traits>
#include <utility>

#include <asio/any_io_executor.hpp>
#include <asio/async_result.hpp>
#include <asio/strand.hpp>

namespace synod {

namespace awaited_temporary {

#if defined(__GNUC__) && !defined(__clang__) && __GNUC__ < 13
inline constexpr bool kCompilerFreesTwice = true;
#else
inline constexpr bool kCompilerFreesTwice = false;
#endif

struct Nothing {
  using executor_type = asio::any_io_executor;
  [[nodiscard]] executor_type get_executor() const noexcept { return {}; }
  template <class... Arguments>
  void operator()(Arguments&&...) const {}
};

// The return type of a call that takes a Token and completes with a Result.
template <class Token, class Result>
using Begun = decltype(asio::async_initiate<std::remove_reference_t<Token>, void(Result)>(
    Nothing(), std::declval<Token&>()));

// Waits for its value by blocking, as a std::future does.
template <class T>
concept Blocks = requires(T& future) {
  future.wait();
  future.get();
};

// A callback returns nothing, and a future is not awaited. Any other result of a token may be
// awaited, directly or later, as with asio::deferred.
template <class T>
inline constexpr bool can_be_awaited = !std::is_void_v<T> && !Blocks<T>;

}  // namespace awaited_temporary

// Whether an argument that `Argument&&` took may contain such a member. It need not be an aggregate
// itself: Entry(Put{…}) contains one. A variable that was moved from looks the same.
template <class Argument, class Token, class Result>
inline constexpr bool may_be_freed_twice =
    awaited_temporary::kCompilerFreesTwice && !std::is_lvalue_reference_v<Argument> &&
    !std::is_trivially_destructible_v<Argument> &&
    awaited_temporary::can_be_awaited<awaited_temporary::Begun<Token, Result>>;

// An executor that is a temporary mostly comes from `co_await asio::this_coro::executor`, in whose
// expression the compiler frees the options twice.
template <class Executor>
concept AwaitedExecutor = awaited_temporary::kCompilerFreesTwice &&
    (std::same_as<Executor, asio::any_io_executor> ||
     std::same_as<Executor, asio::strand<asio::any_io_executor>>);
template <class Executor, class Options>
consteval void refuse_awaited_executor() {
  static_assert(!AwaitedExecutor<Executor>,
                "synod: g++ 12 may destroy the options twice if the expression contains a "
                "co_await: get the executor in a statement of its own");
}

// Whether the token is a callback that cannot take the result. Callbacks with `auto` parameters are
// not checked.
template <class Token, class Result>
concept TakesSomethingElse = requires {
  &std::remove_cvref_t<Token>::operator();
}
&&!std::invocable<std::remove_cvref_t<Token>, Result>;

// Does not compile for such an argument.
template <class Argument, class Token, class Result>
consteval void refuse_freed_twice() {
  if constexpr (!TakesSomethingElse<Token, Result>) {
    static_assert(!may_be_freed_twice<Argument, Token, Result>,
                  "synod: g++ 12 may destroy this argument of a co_await expression twice: make it "
                  "a variable first, also if it is a lambda, and pass that without std::move");
  }
}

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
