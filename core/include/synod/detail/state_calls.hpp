// File: state_calls.hpp
//
// Calls of a typed state's functions that the StateAdapter shares with others. No exception leaves
// caught().
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>

#include <synod/detail/component_set.hpp>
#include <synod/state.hpp>
#include <synod/state_machine.hpp>

namespace synod {

// The argument of on_applied() observers.
template <class S>
struct AppliedEffect {
  ApplyContext context;
  const DecodedEntryOf<S>& entry;
  const OutcomeValue<S>& outcome;
  const S& state;
};

}  // namespace synod

namespace synod::adapter {

// The exception that is being handled, as a sentence.
[[nodiscard]] std::string thrown_by(const char* where);
// Why a state of version `has` does not apply an entry that needs a later one.
[[nodiscard]] std::string came_too_early(StateVersion needs, StateVersion has);

[[nodiscard]] inline ApplyResult ejected_by(Eject& eject) {
  return {true, eject.reason.empty() ? "apply() returned synod::Eject" : std::move(eject.reason)};
}

// Calls `function`, and describes any exception that it throws; empty if there is none.
template <class Function>
[[nodiscard]] std::string caught(const char* where, Function function) {
  try {
    function();
    return {};
  } catch (...) {
    return thrown_by(where);
  }
}

template <class S>
[[nodiscard]] ComponentSet components_of([[maybe_unused]] S* state) {
  if constexpr (HasComponents<S>) {
    if (state != nullptr) return ComponentSet(state->components());
  }
  return {};
}

// Lets each component that has a function `tell(S&)` report its latest changes to the state.
template <class S>
void let_components_tell([[maybe_unused]] S& state) {
  if constexpr (TiesComponents<S>) {
    const auto let_tell = [&state](auto& component) {
      if constexpr (requires { component.tell(state); }) component.tell(state);
    };
    std::apply([&](auto&... each) { (let_tell(each), ...); }, state.components());
  }
}

// As StateMachine::shortest_timeout(), for the state's clock alone. If wake_at() throws, a step is
// due, in which it throws at all nodes alike.
template <class S>
[[nodiscard]] Duration timeout_of_clock([[maybe_unused]] const S& state, const StateClock& clock) {
  if constexpr (HasWakeAt<S>) {
    std::optional<LogTime> wish = LogTime();
    (void)caught("wake_at()", [&] { wish = state.wake_at(); });
    if (wish.has_value()) return clock.shortest_timeout(*wish);
  }
  return clock.shortest_timeout();
}

// Gives a step of time to the state's clock, and calls the state if its time has come. A wish
// starts a clock that does not run yet; that step calls nothing.
template <class S>
void pass_time([[maybe_unused]] S& state, [[maybe_unused]] typename LocalOf<S>::Type& local,
               [[maybe_unused]] const ApplyContext& context, StateClock& clock, const Entry& step) {
  clock.pass(step);
  if constexpr (HasWakeAt<S>) {
    const std::optional<LogTime> wish = std::as_const(state).wake_at();
    if (!wish.has_value()) return;
    if (!clock.runs()) return clock.start();
    if (*wish > clock.time()) return;
    if constexpr (!HasOnTimeWithLocal<S>) {
      state.on_time(context);
    } else if constexpr (OnDisk<S>) {
      state.on_time(context, *local);
    } else {
      state.on_time(context, local);
    }
  }
}

// The result is empty if the piece decodes.
template <class S>
[[nodiscard]] std::string why_piece_does_not_decode(StateVersion version,
                                                    std::span<const std::byte> bytes) {
  std::string undecoded;
  const std::string thrown = caught("decoding a piece", [&] {
    typename S::Piece piece{};
    undecoded = decode_value(bytes, piece, version);
  });
  return thrown + undecoded;
}

// The value that an entry is decoded into. g++ would clear a flat one of a few hundred bytes with a
// string instruction, whose start takes longer than to copy a blank one.
template <class E>
[[nodiscard, gnu::always_inline]] inline E blank_entry() {
  constexpr std::size_t kCopiedBytesMax = 256;
  if constexpr (std::is_trivially_copy_constructible_v<E> && sizeof(E) <= kCopiedBytesMax) {
    static const E kBlank{};
    const E* hidden = &kBlank;
    asm("" : "+r"(hidden));  // Otherwise it would see that the copy only clears.
    return *hidden;
  } else {
    return E{};
  }
}

template <class S>
class FrozenPieces final : public FrozenState {
 public:
  // If freeze() throws, the first piece fails. `failure` gets the reason, and must outlive this.
  FrozenPieces(S& state, StateVersion version, std::string& failure)
      : version_(version), failure_(&failure) {
    failure = caught("freeze()", [&] { next_.emplace(state.freeze()); });
  }

  Next save_piece(Bytes& out) override {
    if (!next_.has_value()) return Next::kFailed;
    Next result = Next::kFailed;
    *failure_ = caught("saving a piece", [&] {
      const std::optional<typename S::Piece> piece = (*next_)();
      if (piece.has_value()) write_value(*piece, out, version_);
      result = piece.has_value() ? Next::kPiece : Next::kEnd;
    });
    return result;
  }

 private:
  StateVersion version_;  // The state may be upgraded before the last piece is saved.
  std::string* failure_;
  std::optional<std::decay_t<decltype(std::declval<S&>().freeze())>> next_;
};

}  // namespace synod::adapter
