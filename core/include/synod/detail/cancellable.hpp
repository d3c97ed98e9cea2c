// File: cancellable.hpp
//
// Connects the cancellation slot of a completion handler to its operation. A handler without a slot
// costs nothing. Not for applications: they use synod/node.hpp.
#pragma once

#include <concepts>
#include <memory>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <asio/any_io_executor.hpp>
#include <asio/associated_cancellation_slot.hpp>
#include <asio/cancellation_type.hpp>

#include <synod/cancellation.hpp>
#include <synod/detail/bound_handler.hpp>

namespace synod {

namespace cancellable_detail {

struct NoSlot {};
struct OnStrand;

// Lives in the slot. It may stay there after the call, and even after the execution context, so it
// owns nothing.
class Relay {
 public:
  // Sets `made` to a new cancellation, whose listeners run on `strand`.
  Relay(const asio::any_io_executor& strand, CancellationPtr& made);
  // Passes a signal on.
  void operator()(asio::cancellation_type_t type) const;

 private:
  std::weak_ptr<OnStrand> target_;
};

}  // namespace cancellable_detail

// Whether a handler of this type can be cancelled.
template <class Handler>
inline constexpr bool has_own_slot =
    !std::same_as<asio::associated_cancellation_slot_t<Handler, cancellable_detail::NoSlot>,
                  cancellable_detail::NoSlot>;

// Null unless the handler has a connected slot. `strand()` returns the strand of the operation,
// which must keep the result until it ends.
template <class Handler, class GetStrand>
[[nodiscard]] CancellationPtr cancellation_of(const Handler& handler, const GetStrand& strand) {
  CancellationPtr made;
  if constexpr (has_own_slot<Handler>) {
    auto slot = asio::get_associated_cancellation_slot(handler);
    if (slot.is_connected()) slot.template emplace<cancellable_detail::Relay>(strand(), made);
  }
  return made;
}

// For an operation that goes on without its caller. A cancellation calls `done` with `fate`, and
// the operation's own result is then dropped. Call this before the operation begins.
template <class Result>
[[nodiscard]] absl::AnyInvocable<void(Result)> until_cancelled(
    const CancellationPtr& cancellation, Fate fate, absl::AnyInvocable<void(Result)> done) {
  if (cancellation == nullptr) return done;
  const auto kept = std::make_shared<absl::AnyInvocable<void(Result)>>(std::move(done));
  cancellation->listen([kept, fate, own = cancellation.get()] {
    if (*kept && own->ends_with(fate)) std::exchange(*kept, nullptr)(cancelled_status(fate));
  });
  return [kept, cancellation](Result result) {
    if (*kept) std::exchange(*kept, nullptr)(std::move(result));
  };
}

// As bind_handler(), and until_cancelled() if the handler has a slot.
template <class Result, class Handler>
[[nodiscard]] auto bind_until_cancelled(Handler handler, const asio::any_io_executor& strand,
                                        const CancellationPtr& cancellation, Fate fate) {
  if constexpr (has_own_slot<Handler>) {
    return until_cancelled<Result>(cancellation, fate,
                                   bind_handler<Result>(std::move(handler), strand));
  } else {
    return bind_handler<Result>(std::move(handler), strand);
  }
}

}  // namespace synod
