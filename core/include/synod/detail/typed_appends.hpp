// File: typed_appends.hpp
//
// Converts between a call that appends many typed entries and their bytes. Not for applications:
// they use synod/node.hpp or synod/client.hpp.
#pragma once

#include <cstddef>
#include <memory>
#include <ranges>
#include <utility>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/detail/node_core.hpp>
#include <synod/detail/typed_append.hpp>

namespace synod {

// A range of entries, or of typed commands of one type.
template <class Requests, class S>
concept AllAppendable =
    std::ranges::forward_range<Requests> && Appendable<std::ranges::range_value_t<Requests>, S>;

// The results of appending such a range, in its order.
template <class Requests, class S>
using AppendResults = std::vector<AppendEnding<std::ranges::range_value_t<Requests>, S>>;

namespace append_request {

// Encodes each request, or says why it cannot.
template <class S, class Requests>
[[nodiscard]] std::vector<EncodedEntry> encode_all(Requests& requests) {
  std::vector<EncodedEntry> encoded;
  if constexpr (std::ranges::sized_range<Requests>) encoded.reserve(std::ranges::size(requests));
  for (const auto& request : requests) {
    EncodedEntry& one = encoded.emplace_back();
    one.refusal = encode<std::ranges::range_value_t<Requests>, S>(request, one.entry);
  }
  return encoded;
}

// Room for results that come in any order.
template <class Result>
[[nodiscard]] std::vector<Result> blank_results(std::size_t count) {
  std::vector<Result> results;
  results.reserve(count);
  // A status without a message allocates nothing.
  while (results.size() < count) results.emplace_back(absl::Status(absl::StatusCode::kUnknown, ""));
  return results;
}

// Also for a value that cannot be assigned.
template <class Value>
void set_result(absl::StatusOr<Value>& place, absl::StatusOr<Value>&& result) {
  if (result.ok()) {
    place.emplace(*std::move(result));
  } else {
    place = std::move(result).status();
  }
}
inline void set_result(absl::Status& place, absl::Status&& result) { place = std::move(result); }

}  // namespace append_request

// The appends of Rs at a node, with what takes their results.
template <class S, class R, class Done>
class TypedAppends final : public PendingAppends {
 public:
  TypedAppends(StateAdapter<S>& adapter, Done done, std::size_t count)
      : adapter_(&adapter),
        done_(std::move(done)),
        results_(append_request::blank_results<Result>(count)) {}

  bool complete(std::size_t place, const RunResult& result) override {
    for (std::size_t later = 0; later < result.count && !results_.empty(); ++later) {
      append_request::set_result(results_[place + later],
                                 append_request::result_of<R>(*adapter_, result, later));
    }
    ended_ += result.count;
    if (ended_ < results_.size()) return false;
    last_ = place;
    done_(std::move(results_));
    return Done::kCompletion == Completion::kHeld;
  }
  void deliver(std::size_t place) override {
    if (place == last_) done_.deliver();
  }

 private:
  using Result = AppendEnding<R, S>;

  StateAdapter<S>* adapter_;
  Done done_;
  std::vector<Result> results_;
  std::size_t ended_ = 0;
  std::size_t last_ = 0;  // The first place of those that ended last.
};

// Hands the encoded Rs to the node.
template <class R, class S, class Handler>
void begin_appends(const NodeCorePtr& core, StateAdapter<S>& adapter,
                   std::vector<EncodedEntry> encoded, AppendOptions&& options, Handler handler) {
  using Results = std::vector<AppendEnding<R, S>>;
  CancellationPtr cancellation = cancellation_of(handler, [&] { return core->executor(); });
  auto done = append_request::done_for<Results>(core, std::move(handler));
  auto pending = std::make_unique<TypedAppends<S, R, decltype(done)>>(adapter, std::move(done),
                                                                      encoded.size());
  pending->entries.reserve(encoded.size());
  for (EncodedEntry& each : encoded) {
    append_request::name_caller<S>(each.entry, options, pending->entries.size());
    pending->add(std::move(each), options);
  }
  pending->options = std::move(options);
  pending->cancellation = std::move(cancellation);
  core->append(std::move(pending));
}

}  // namespace synod
