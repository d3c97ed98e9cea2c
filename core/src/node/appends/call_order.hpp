// Tells the callers of an ordered stream their results, in the order of their calls (ADR 59).
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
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

// These errors may mean that a copy of the process has given the number to another entry.
[[nodiscard]] inline bool may_be_displaced(const absl::Status& result) {
  const std::optional<AppendError> error = append_error(result);
  return error.has_value() &&
         (error->kind == AppendErrorKind::kReused || error->kind == AppendErrorKind::kReleased ||
          error->kind == AppendErrorKind::kInvalid);
}

// The entries that take effect are a prefix of the calls. So a success speaks for all earlier
// calls, and a failure for all later ones.
template <class Value>
class CallOrder {
 public:
  using Result = absl::StatusOr<Value>;
  using Done = absl::AnyInvocable<void(Result)>;

  // Adds `count` calls that share `done`, and returns the place of the first, from 1 on. `done`
  // gets their results in order. If it calls end(), later results may come inside that call, and it
  // may be destroyed. Requires: !is_broken().
  [[nodiscard]] std::uint64_t add(Done done, std::uint64_t count = 1) {
    callers_.push_back({std::move(done), end_ + count});
    return std::exchange(end_, end_ + count);
  }
  // Does nothing if that caller has its result already. Only a success may stand for several
  // calls, and only for calls of one add().
  void end(std::uint64_t place, Result&& result, std::uint64_t count = 1) {
    if (place < first_ || place >= end_) return;
    if (took_effect(result.status())) {
      last_effect_ = std::max(last_effect_, place + count - 1);
    } else {
      broken_at_ = std::min(broken_at_, place);
    }
    place == first_ ? tell(std::move(result), count)
                    : (void)early_.insert_or_assign(place, Early{std::move(result), count});
    while (first_ < end_ && (has_ended() || early_.contains(first_))) {
      auto next = early_.extract(first_);
      next.empty() ? tell(after_failure(Fate::kUnknown), 1)
                   : tell(std::move(next.mapped().result), next.mapped().count);
    }
  }
  // A call has failed before it got a place.
  void refuse_further() { broken_at_ = std::min(broken_at_, end_); }
  // Destroys the waiting calls.
  void drop() {
    end_ = first_;
    early_.clear();
    callers_.clear();
  }

  // The first call without a result.
  [[nodiscard]] std::uint64_t first() const { return first_; }
  [[nodiscard]] std::uint64_t next() const { return end_; }  // The place of the next call.
  [[nodiscard]] bool is_broken() const { return broken_at_ != kNever; }
  [[nodiscard]] bool may_send(std::uint64_t place) const { return place < broken_at_; }
  // A caller has heard of a failure, and so have all later ones.
  [[nodiscard]] bool has_ended() const { return later_fate_.has_value(); }

 private:
  static constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();
  struct Callers {
    Done done;
    std::uint64_t end = 0;  // The place after theirs.
  };
  struct Early {
    Result result;
    std::uint64_t count = 0;
  };

  void tell(Result&& result, std::uint64_t count) {
    if (!result.ok()) judge(result);
    first_ += count;
    if (first_ < callers_.front().end) return callers_.front().done(std::move(result));
    Done done = std::move(callers_.front().done);
    callers_.pop_front();
    done(std::move(result));
  }
  void judge(Result& result) {
    const Fate fate = fate_in(result.status());
    if (fate == Fate::kHappened) return;
    if (first_ < last_effect_ && !may_be_displaced(result.status())) {
      result = to_status({.kind = AppendErrorKind::kAlreadyApplied,
                          .fate = Fate::kHappened,
                          .detail = "its answer was lost, but a later entry has taken effect"});
      return;
    }
    const bool is_first = !has_ended();
    if (later_fate_ != Fate::kDidNotHappen) later_fate_ = fate;
    if (!is_first) result = after_failure(*later_fate_);
  }

  std::deque<Callers> callers_;
  std::map<std::uint64_t, Early> early_;  // By place: results that wait for earlier ones.
  std::uint64_t first_ = 1;
  std::uint64_t end_ = 1;
  std::uint64_t last_effect_ = 0;
  std::uint64_t broken_at_ = kNever;  // The first place that is known to have failed.
  std::optional<Fate> later_fate_;    // Of the calls after the failure that was told.
};

}  // namespace synod
