// File: typed_append.hpp
//
// Converts between an application's typed appends and reads and the node's bytes. Not for
// applications: they use synod/node.hpp.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include <absl/container/inlined_vector.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/detail/bound_handler.hpp>
#include <synod/detail/cancellable.hpp>
#include <synod/detail/disk_machine.hpp>
#include <synod/detail/entry_buffer.hpp>
#include <synod/detail/node_core.hpp>
#include <synod/detail/service/queued_handler.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/state.hpp>
#include <synod/status.hpp>

namespace synod {

// What a call completes with.
template <class Value>
using StatusOrValue =
    std::conditional_t<std::is_void_v<Value>, absl::Status, absl::StatusOr<Value>>;

namespace append_request {

template <class R, class S>
struct ResultOf {
  using Type = typename R::Result;
};
template <class R, class S>
  requires std::same_as<R, EntryOf<S>>
struct ResultOf<R, S> {
  using Type = OutcomeOf<S>;
};

[[nodiscard]] inline absl::Status happened(std::string detail) {
  return to_status({.kind = AppendErrorKind::kAlreadyApplied,
                    .fate = Fate::kHappened,
                    .detail = std::move(detail)});
}

[[nodiscard]] inline absl::Status invalid(std::string detail, Fate fate = Fate::kDidNotHappen) {
  return to_status({.kind = AppendErrorKind::kInvalid, .fate = fate, .detail = std::move(detail)});
}

template <class R, class S>
[[nodiscard]] std::string encode(const R& request, Entry& out) {
  if constexpr (!HasWritableEntry<S>) static_assert(check_entry<S>());
  EntryBuffer buffer;
  std::size_t size = 0;
  const auto write = [&](const EntryOf<S>& entry) {
    StateVersion needed = version_needed_by<S>(entry);
    size = guarded::write_over(entry, buffer.bytes(), needed);
    out.tag = needed;
  };
  std::string failure = adapter::caught("making the entry", [&] {
    if constexpr (std::same_as<R, EntryOf<S>>) {
      write(request);
    } else {
      write(request.entry());
    }
  });
  out.kind = EntryKind::kState;
  out.payload = buffer.take_payload(size);
  return failure;
}

// At a node, which alone knows the caller. `place` counts the entries of one call.
template <class S>
void name_caller(Entry& entry, const AppendOptions& options, std::size_t place = 0) {
  if (!AsksForCallers<S> && options.key.empty()) return;
  const Caller server = Caller::server();
  const Caller& caller = options.caller != nullptr ? *options.caller : server;
  std::optional<EntryKey> key;
  if (!options.key.empty())
    key = EntryKey::of(caller.user, options.key, options.request_hash, place);
  entry.enclose(caller, key);
}

}  // namespace append_request

// The result type of appending an R.
template <class R, class S>
using AppendResult = typename append_request::ResultOf<R, S>::Type;
// What appending an R completes with.
template <class R, class S>
using AppendEnding = StatusOrValue<AppendResult<R, S>>;

namespace append_request {

// Converts the state's outcome to the command's result.
template <class R, class S>
[[nodiscard]] AppendEnding<R, S> project([[maybe_unused]] OutcomeValue<S> outcome) {
  using Result = AppendEnding<R, S>;
  if constexpr (std::same_as<R, EntryOf<S>> && std::is_void_v<AppendResult<R, S>>) {
    return absl::OkStatus();
  } else if constexpr (std::same_as<R, EntryOf<S>>) {
    return Result(std::move(outcome));
  } else if constexpr (std::is_void_v<typename R::Result>) {
    std::string failure = adapter::caught("project()", [&] { R::project(outcome); });
    return failure.empty() ? absl::OkStatus() : happened(std::move(failure));
  } else {
    std::optional<typename R::Result> projected;
    std::string failure =
        adapter::caught("project()", [&] { projected.emplace(R::project(outcome)); });
    return projected.has_value() ? Result(*std::move(projected))
                                 : Result(happened(std::move(failure)));
  }
}

// The result of the append at `place` of those that have `ended`. On the node's strand.
template <class R, class S>
[[nodiscard, gnu::always_inline]] inline AppendEnding<R, S> result_of(StateAdapter<S>& adapter,
                                                                      const RunResult& ended,
                                                                      std::size_t place) {
  using Result = AppendEnding<R, S>;
  if (!ended.first.ok()) {
    return Result(ended.first.status());
  }
  std::optional<OutcomeValue<S>> outcome = adapter.take(ended.round_at(place));
  if (const Payload* const kept = ended.outcome_at(place)) {
    outcome = StateAdapter<S>::decode_outcome(*kept);
  }
  return outcome.has_value() ? project<R, S>(*std::move(outcome))
                             : Result(happened("this node does not have the outcome of the entry"));
}

// What takes the result for `handler`: a BoundHandler, or a HeldHandler.
template <class Result, class Handler>
[[nodiscard]] auto done_for(const NodeCorePtr& core, Handler handler) {
  if constexpr (has_own_executor<Handler>) {
    return bind_handler<Result>(std::move(handler), core->executor());
  } else {
    return HeldHandler<Handler, Result>(std::move(handler));
  }
}

}  // namespace append_request

// Single appends of Rs, each with what takes its result.
template <class S, class R, class Done>
class TypedCalls final : public PendingAppends {
 public:
  explicit TypedCalls(StateAdapter<S>& adapter) : adapter_(&adapter) {}

  [[nodiscard]] static const void* kind_of_class() {
    static char identity;
    return &identity;
  }
  void add_call(EncodedEntry&& encoded, const AppendOptions& how, Done&& done,
                std::size_t expected = 1) {
    if (entries.capacity() < expected) reserve(expected);
    done_.emplace_back(std::move(done));
    add(std::move(encoded), how);
  }

  bool complete(std::size_t place, const RunResult& result) override {
    std::size_t later = 0;
    for (std::optional<Done>& done : std::span(done_).subspan(place, result.count)) {
      (*done)(append_request::result_of<R>(*adapter_, result, later++));
      if (Done::kCompletion == Completion::kPosted) done.reset();
    }
    return Done::kCompletion == Completion::kHeld;
  }
  void deliver(std::size_t place) override {
    std::optional<Done>& done = done_[place];
    done->deliver();
    done.reset();
  }

 private:
  void reserve(std::size_t calls) {
    entries.reserve(calls);
    done_.reserve(calls);
  }

  StateAdapter<S>* adapter_;
  absl::InlinedVector<std::optional<Done>, 1> done_;  // Each is destroyed after its call.
};

// Hands an encoded R to the node. It joins the call before it, unless something differs.
template <class R, class S, class Handler>
void begin_encoded_append(const NodeCorePtr& core, StateAdapter<S>& adapter, EncodedEntry&& encoded,
                          const AppendOptions& options, Handler handler) {
  append_request::name_caller<S>(encoded.entry, options);
  CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
  auto done = append_request::done_for<AppendEnding<R, S>>(core, std::move(handler));
  using Calls = TypedCalls<S, R, decltype(done)>;
  const auto add = [&](PendingAppends& calls, std::size_t expected) {
    static_cast<Calls&>(calls).add_call(std::move(encoded), options, std::move(done), expected);
  };
  const void* const kind = cancellation == nullptr ? Calls::kind_of_class() : nullptr;
  if (kind != nullptr && core->join(kind, options, add)) return;
  auto calls = std::make_unique<Calls>(adapter);
  add(*calls, 1);
  calls->options = options;
  calls->cancellation = std::move(cancellation);
  calls->kind = kind;
  // Another thread may run the handler, which may destroy the node, before this call returns.
  NodeCorePtr(core)->append(std::move(calls));
}

template <class S, class R, class Handler>
void begin_append(const NodeCorePtr& core, StateAdapter<S>& adapter, const R& request,
                  const AppendOptions& options, Handler handler) {
  EncodedEntry encoded;
  if (std::string why = append_request::encode<R, S>(request, encoded.entry); !why.empty())
    encoded.refusal = std::move(why);
  begin_encoded_append<R>(core, adapter, std::move(encoded), options, std::move(handler));
}

// A function that reads the database of a state on disk.
template <class Function, class S>
concept ReadsDatabase =
    OnDisk<S> && std::invocable<Function&, const S&, typename S::Database::View&>;

template <class Function, class S>
struct ReadResultOf : std::invoke_result<Function&, const S&> {};
template <class Function, class S>
  requires ReadsDatabase<Function, S>
struct ReadResultOf<Function, S>
    : std::invoke_result<Function&, const S&, typename S::Database::View&> {};
template <class Function, class S>
using ReadValue = std::decay_t<typename ReadResultOf<Function, S>::type>;
// What a read completes with.
template <class Function, class S>
using ReadEnding = StatusOrValue<ReadValue<Function, S>>;

template <std::same_as<void> Value, class Call>
absl::Status result_of_reading(Call call) {
  const std::string failure = adapter::caught("the reading function", std::move(call));
  return failure.empty() ? absl::OkStatus() : absl::InternalError(failure);
}
template <class Value, class Call>
  requires(!std::is_void_v<Value>)
absl::StatusOr<Value> result_of_reading(Call call) {
  std::optional<Value> value;
  const std::string failure =
      adapter::caught("the reading function", [&] { value.emplace(call()); });
  if (!value.has_value()) return absl::StatusOr<Value>(absl::InternalError(failure));
  absl::StatusOr<Value>
      result;  // The tag for making a value in place differs between the versions of Abseil.
  result.emplace(*std::move(value));
  return result;
}

template <class S>
[[nodiscard]] absl::Status with_state(const StateAdapter<S>& adapter, absl::Status ready) {
  if (!ready.ok() || adapter.state() != nullptr) return ready;
  return to_status({.kind = AppendErrorKind::kNoState,
                    .fate = Fate::kDidNotHappen,
                    .detail = "the node has no state"});
}

// On the node's strand, when a read has ended with `ready`.
template <class S, class Function>
ReadEnding<Function, S> read_state(const StateAdapter<S>& adapter, absl::Status ready,
                                   Function& function) {
  ready = with_state(adapter, std::move(ready));
  if (!ready.ok()) return ReadEnding<Function, S>(std::move(ready));
  const ThreadMark mark(adapter.watched(), StallPlace::kAnswer);
  return result_of_reading<ReadValue<Function, S>>(
      [&]() -> decltype(auto) { return std::invoke(function, *adapter.state()); });
}

// The same for a function that runs on a reader's thread. Calls `done` with the result, on the
// node's strand.
template <class S, class Function, class Done>
void read_database(const StateAdapter<S>& adapter, absl::Status ready, Duration timeout,
                   Function function, Done done) {
  using Value = ReadValue<Function, S>;
  using Result = StatusOrValue<Value>;
  ready = with_state(adapter, std::move(ready));
  if (!ready.ok()) return done(Result(std::move(ready)));
  auto result = std::make_unique<Result>();
  auto call = [function = std::move(function), &into = *result](const DiskReading& at) mutable {
    const S& state = *static_cast<const StateAdapter<S>&>(at.state).state();
    auto& view = static_cast<typename S::Database::View&>(at.view);
    into = result_of_reading<Value>([&]() -> decltype(auto) { return function(state, view); });
  };
  adapter.disk()->read(
      timeout, std::move(call),
      [result = std::move(result), done = std::move(done)](absl::Status status) mutable {
        done(status.ok() ? std::move(*result) : Result(std::move(status)));
      });
}

// Either of these, as the function needs.
template <class S, class Function, class Done>
void finish_read(const StateAdapter<S>& adapter, absl::Status ready, Duration timeout,
                 Function& function, Done& done) {
  if constexpr (ReadsDatabase<Function, S>) {
    read_database(adapter, std::move(ready), timeout, std::move(function), std::move(done));
  } else {
    done(read_state(adapter, std::move(ready), function));
  }
}

template <class S, class Function, class Handler>
void begin_read(const NodeCorePtr& core, StateAdapter<S>& adapter, ReadOptions options,
                Function function, Handler handler) {
  using Result = ReadEnding<Function, S>;
  const CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
  auto done = bind_to_node<Result>(core, std::move(handler), cancellation, Fate::kDidNotHappen);
  core->post(&NodeCore::read, options,
             [&adapter, function = std::move(function), done = std::move(done),
              timeout = options.timeout, own = cancellation.get()](absl::Status ready) mutable {
               // The caller may have destroyed what the function refers to.
               if (is_cancelled(own, Fate::kDidNotHappen))
                 ready = cancelled_status(Fate::kDidNotHappen);
               finish_read(adapter, std::move(ready), timeout, function, done);
             });
}

}  // namespace synod
