// The callers that wait for the end of a command to skip an entry.
#pragma once

#include <map>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>

#include <synod/event.hpp>
#include <synod/runtime.hpp>

namespace synod {

// Each caller hears once, after the present turn.
class SkipCallers {
 public:
  using Done = absl::AnyInvocable<void(absl::Status)>;

  explicit SkipCallers(Runtime& runtime) : runtime_(runtime) {}

  void add(RoundNum round, Done done) {
    if (done) callers_.emplace(round, std::move(done));
  }
  void on(const SkipEnded& ended) {
    const std::string round = "round " + to_string(ended.round);
    absl::Status status;
    if (ended.may_still_happen) {
      status = absl::UnknownError(round + " may still become void: " + ended.failure);
    } else if (!ended.failure.empty()) {
      status = absl::FailedPreconditionError(round + " is not skipped: " + ended.failure);
    }
    while (auto caller = callers_.extract(ended.round)) {
      runtime_.post([done = std::move(caller.mapped()), status]() mutable { done(status); });
    }
  }
  void stop() {
    while (!callers_.empty()) on({callers_.begin()->first, "the node has stopped", true});
  }

 private:
  Runtime& runtime_;
  std::multimap<RoundNum, Done> callers_;
};

}  // namespace synod
