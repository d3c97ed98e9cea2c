// Tells the callers of an ordered stream their results, in the order of their calls (ADR 59).
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <limits>
#include <optional>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/status.hpp>

namespace synod {

[[nodiscard]] inline Fate fate_in(const absl::Status& result) {
  return result.ok() ? Fate::kHappened : append_error(result).value_or(AppendError()).fate;
}

// An entry whose outcome is lost has not failed.
[[nodiscard]] inline bool took_effect(const absl::Status& result) {
  return fate_in(result) == Fate::kHappened;
}

[[nodiscard]] inline absl::Status after_failure(Fate fate) {
  return to_status({.kind = AppendErrorKind::kClosed,
                    .fate = fate,
                    .detail = "an earlier append of this ordered stream has failed"});
}

// The entries that take effect are a prefix of the calls. So a success speaks for all earlier
// calls, and a failure for all later ones.
template <class Value>
class CallOrder {
 public:
  using Result = absl::StatusOr<Value>;
  using Done = absl::AnyInvocable<void(Result)>;

  // Returns the place of the call, from 1 on. Requires: !is_broken().
  [[nodiscard]] std::uint64_t add(Done done) {
    calls_.push_back({std::move(done)});
    return first_ + calls_.size() - 1;
  }
  // Does nothing if that caller has its result already.
  void end(std::uint64_t place, Result&& result) {
    if (place < first_ || place - first_ >= calls_.size()) return;
    if (took_effect(result.status())) {
      last_effect_ = std::max(last_effect_, place);
    } else {
      broken_at_ = std::min(broken_at_, place);
    }
    place == first_ ? tell(std::move(result))
                    : (void)calls_[place - first_].result.emplace(std::move(result));
    while (!calls_.empty() && (has_ended() || calls_.front().result.has_value())) {
      tell(std::move(calls_.front().result).value_or(after_failure(Fate::kUnknown)));
    }
  }
  // A call has failed before it got a place.
  void refuse_further() { broken_at_ = std::min(broken_at_, first_ + calls_.size()); }
  // Destroys the waiting calls.
  void drop() { calls_.clear(); }

  // The first call without a result.
  [[nodiscard]] std::uint64_t first() const { return first_; }
  [[nodiscard]] bool is_broken() const { return broken_at_ != kNever; }
  [[nodiscard]] bool may_send(std::uint64_t place) const { return place < broken_at_; }
  // A caller has heard of a failure, and so have all later ones.
  [[nodiscard]] bool has_ended() const { return later_fate_.has_value(); }

 private:
  static constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();
  struct Call {
    Done done;
    std::optional<Result> result = std::nullopt;
  };

  void tell(Result&& result) {
    if (!result.ok()) judge(result);
    Done done = std::move(calls_.front().done);
    calls_.pop_front();
    ++first_;
    done(std::move(result));
  }
  void judge(Result& result) {
    const Fate fate = fate_in(result.status());
    if (fate == Fate::kHappened) return;
    if (first_ < last_effect_) {
      result = to_status({.kind = AppendErrorKind::kAlreadyApplied,
                          .fate = Fate::kHappened,
                          .detail = "its answer was lost, but a later entry has taken effect"});
      return;
    }
    const bool is_first = !has_ended();
    if (later_fate_ != Fate::kDidNotHappen) later_fate_ = fate;
    if (!is_first) result = after_failure(*later_fate_);
  }

  std::deque<Call> calls_;
  std::uint64_t first_ = 1;
  std::uint64_t last_effect_ = 0;
  std::uint64_t broken_at_ = kNever;  // The first place that is known to have failed.
  std::optional<Fate> later_fate_;    // Of the calls after the failure that was told.
};

}  // namespace synod
