// File: waiting_query.hpp
//
// A query that may have to wait, whatever the type of its state. Not for applications.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/query_topic.hpp>
#include <synod/types.hpp>

namespace synod {

// The node calls it on its strand.
class WaitingQuery {
 public:
  // The topic for which the query waits; empty if the query has its result now.
  using Verdict = absl::StatusOr<std::optional<QueryTopic>>;

  virtual ~WaitingQuery() = default;
  // Asks the state, with all that the node has applied. A state in memory calls `done` inside this
  // call. One on disk calls it later, and waits for a reader for `timeout` at most.
  virtual void check(Duration timeout, absl::AnyInvocable<void(Verdict)> done) = 0;
  // Gives the caller the error, or with Ok the result. It is called once, and not during a check.
  virtual void end(absl::Status status) = 0;
  // False once nobody waits for the result.
  [[nodiscard]] virtual bool has_caller() = 0;
  // The size of the query.
  [[nodiscard]] virtual std::size_t bytes() const = 0;
};
using WaitingQueryPtr = std::shared_ptr<WaitingQuery>;

}  // namespace synod
