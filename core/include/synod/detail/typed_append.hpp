// File: typed_append.hpp
//
// Converts between an application's typed appends and reads and the node's bytes. Not for
// applications: they use synod/node.hpp.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/detail/bound_handler.hpp>
#include <synod/detail/cancellable.hpp>
#include <synod/detail/node_core.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/state.hpp>
#include <synod/status.hpp>

namespace synod {

namespace append_request {

template <class R, class S>
struct ResultOf {
  using Type = typename R::Result;
};
template <class R, class S>
requires std::same_as<R, typename S::Entry>
struct ResultOf<R, S> {
  using Type = typename S::Outcome;
};

[[nodiscard]] inline absl::Status happened(std::string detail) {
  return to_status({.kind = AppendErrorKind::kAlreadyApplied,
                    .fate = Fate::kHappened,
                    .detail = std::move(detail)});
}

[[nodiscard]] inline absl::Status invalid(std::string detail, Fate fate = Fate::kDidNotHappen) {
  return to_status({.kind = AppendErrorKind::kInvalid, .fate = fate, .detail = std::move(detail)});
}

// `own_id` gets the id() of an entry that has one.
template <class R, class S>
[[nodiscard]] std::string encode(const R& request, Entry& out,
                                 [[maybe_unused]] EntryId* own_id = nullptr) {
  // Appends reuse this buffer. Take it out during use, because the entry's functions may append.
  thread_local Bytes kept;
  constexpr std::size_t kKeptMax = 64u << 10;
  Bytes bytes = std::exchange(kept, {});
  bytes.clear();
  const auto write = [&](const typename S::Entry& entry) {
    write_value(entry, bytes);
    out.tag = version_needed_by<S>(entry);
    if constexpr (HasEntryId<typename S::Entry>) {
      if (own_id != nullptr) *own_id = entry.id();
    }
  };
  std::string failure = adapter::caught("making the entry", [&] {
    if constexpr (std::same_as<R, typename S::Entry>) {
      write(request);
    } else {
      write(request.entry());
    }
  });
  out.kind = EntryKind::kState;
  out.payload = Payload::copy_of(bytes);
  if (bytes.capacity() <= kKeptMax) kept = std::move(bytes);
  return failure;
}

}  // namespace append_request

// The result type of appending an R.
template <class R, class S>
using AppendResult = typename append_request::ResultOf<R, S>::Type;

namespace append_request {

// Converts the state's outcome to the command's result.
template <class R, class S>
[[nodiscard]] absl::StatusOr<AppendResult<R, S>> project(typename S::Outcome outcome) {
  using Result = absl::StatusOr<AppendResult<R, S>>;
  if constexpr (std::same_as<R, typename S::Entry>) {
    return Result(std::move(outcome));
  } else {
    std::optional<typename R::Result> projected;
    std::string failure =
        adapter::caught("project()", [&] { projected.emplace(R::project(outcome)); });
    return projected.has_value() ? Result(*std::move(projected))
                                 : Result(happened(std::move(failure)));
  }
}

}  // namespace append_request

template <class S, class R, class Done>
class TypedAppend final : public PendingAppend {
 public:
  using Result = absl::StatusOr<AppendResult<R, S>>;

  TypedAppend(StateAdapter<S>& adapter, Done done) : adapter_(&adapter), done_(std::move(done)) {}

  Completion complete(const absl::StatusOr<AppendReceipt>& receipt) override {
    done_(result(receipt));
    return Done::kCompletion;
  }
  void deliver() override { done_.deliver(); }

 private:
  [[nodiscard]] Result result(const absl::StatusOr<AppendReceipt>& receipt) {
    if (!receipt.ok()) {
      return Result(receipt.status());
    }
    std::optional<typename S::Outcome> outcome = adapter_->take(receipt->round);
    if (receipt->kept_outcome.has_value()) {
      outcome = StateAdapter<S>::decode_outcome(*receipt->kept_outcome);
    }
    return outcome.has_value() ? append_request::project<R, S>(*std::move(outcome))
                               : Result(append_request::happened(
                                     "this node does not have the outcome of the entry"));
  }

  StateAdapter<S>* adapter_;
  Done done_;
};

// An append of an R that still lacks its entry.
template <class S, class R, template <class, class, class> class Pending = TypedAppend,
          class Handler, class... More>
std::unique_ptr<PendingAppend> prepare_append(const NodeCorePtr& core, StateAdapter<S>& adapter,
                                              AppendOptions options, Handler handler,
                                              More... more) {
  using Result = absl::StatusOr<AppendResult<R, S>>;
  CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
  auto done = [&] {
    if constexpr (has_own_executor<Handler>) {
      return bind_handler<Result>(std::move(handler), core->executor());
    } else {
      return HeldHandler<Handler, Result>(std::move(handler));
    }
  }();
  auto pending = std::make_unique<Pending<S, R, decltype(done)>>(adapter, std::move(done), more...);
  pending->options = std::move(options);
  pending->cancellation = std::move(cancellation);
  return pending;
}

template <class S, class R, class Handler>
void begin_append(const NodeCorePtr& core, StateAdapter<S>& adapter, R request,
                  AppendOptions options, Handler handler) {
  auto pending = prepare_append<S, R>(core, adapter, std::move(options), std::move(handler));
  pending->refusal = append_request::encode<R, S>(request, pending->entry);
  core->append(std::move(pending));
}

template <class Function, class S>
using ReadValue = std::decay_t<std::invoke_result_t<Function&, const S&>>;

// On the node's strand, when a read has ended with `ready`.
template <class S, class Function>
absl::StatusOr<ReadValue<Function, S>> read_state(const StateAdapter<S>& adapter,
                                                  absl::Status ready, Function& function) {
  using Result = absl::StatusOr<ReadValue<Function, S>>;
  if (ready.ok() && adapter.state() == nullptr) {
    ready = to_status({.kind = AppendErrorKind::kNoState,
                       .fate = Fate::kDidNotHappen,
                       .detail = "the node has no state"});
  }
  if (!ready.ok()) return Result(std::move(ready));
  std::optional<ReadValue<Function, S>> value;
  const std::string failure =
      adapter::caught("the reading function", [&] { value.emplace(function(*adapter.state())); });
  if (!value.has_value()) return Result(absl::InternalError(failure));
  Result result;  // The tag for making a value in place differs between the versions of Abseil.
  result.emplace(*std::move(value));
  return result;
}

template <class S, class Function, class Handler>
void begin_read(const NodeCorePtr& core, StateAdapter<S>& adapter, ReadOptions options,
                Function function, Handler handler) {
  using Result = absl::StatusOr<ReadValue<Function, S>>;
  const CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
  auto done = bind_until_cancelled<Result>(std::move(handler), core->executor(), cancellation,
                                           Fate::kDidNotHappen);
  core->post(&NodeCore::read, options,
             [&adapter, function = std::move(function), done = std::move(done),
              own = cancellation.get()](absl::Status ready) mutable {
               // The caller may have destroyed what the function refers to.
               if (is_cancelled(own, Fate::kDidNotHappen))
                 ready = cancelled_status(Fate::kDidNotHappen);
               done(read_state(adapter, std::move(ready), function));
             });
}

}  // namespace synod
