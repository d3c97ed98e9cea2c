// The callers that wait for a snapshot of their node.
#pragma once

#include <list>
#include <memory>
#include <variant>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/runtime.hpp>
#include <synod/storage.hpp>

namespace synod {

using SnapshotDone = absl::AnyInvocable<void(absl::StatusOr<SavedSnapshot>)>;
using SnapshotCopied = absl::AnyInvocable<void(absl::StatusOr<SnapshotPtr>)>;

// Answers each caller once, through Runtime::post.
class SnapshotCallers {
 public:
  using Done = std::variant<SnapshotDone, SnapshotCopied>;

  SnapshotCallers(Runtime& runtime, Storage& storage) : runtime_(runtime), storage_(storage) {}

  // The caller needs a snapshot of `round` or a later one; with `needs_state`, not a stub.
  void add(RoundNum round, Done done, bool needs_state = false) {
    waiting_.push_back({round, std::move(done), needs_state});
  }
  void saved(const SavedSnapshot& snapshot);
  // Ends the calls that wait for a snapshot to be saved.
  void fail(const absl::Status& why);
  // Ends all calls: the node has stopped.
  void stop();

 private:
  struct Waiting {
    RoundNum round;
    Done done;
    bool needs_state;
  };
  void copy(const SavedSnapshot& snapshot, SnapshotCopied done);

  Runtime& runtime_;
  Storage& storage_;
  std::list<Waiting> waiting_;  // By rising round.
  // In the order of their reads. The reads' completions hold the queue weakly.
  std::shared_ptr<std::list<SnapshotCopied>> copying_ =
      std::make_shared<std::list<SnapshotCopied>>();
};

}  // namespace synod
