#include "node/storage/snapshot_callers.hpp"

#include <utility>

namespace synod {
namespace {

template <class Done, class Result>
void answer_later(Runtime& runtime, Done& done, Result result) {
  if (!done) return;
  runtime.post(
      [done = std::move(done), result = std::move(result)]() mutable { done(std::move(result)); });
}

}  // namespace

void SnapshotCallers::saved(const SavedSnapshot& snapshot) {
  for (Waiting& waiting : std::exchange(waiting_, {})) {
    Done& done = waiting.done;
    if (waiting.round > snapshot.round || (waiting.needs_state && snapshot.is_stub)) {
      waiting_.push_back(std::move(waiting));
    } else if (auto* const copied = std::get_if<SnapshotCopied>(&done)) {
      copy(snapshot, std::move(*copied));
    } else {
      answer_later(runtime_, std::get<SnapshotDone>(done), snapshot);
    }
  }
}

void SnapshotCallers::copy(const SavedSnapshot& snapshot, SnapshotCopied done) {
  copying_->push_back(std::move(done));
  const auto on_read = [this, weak = std::weak_ptr(copying_),
                        snapshot](absl::StatusOr<Payload> read) {
    if (weak.expired() || copying_->empty()) return;
    SnapshotCopied caller = std::move(copying_->front());
    copying_->pop_front();
    if (!read.ok()) return answer_later(runtime_, caller, read.status());
    Snapshot whole{snapshot.round, Bytes(read->bytes().begin(), read->bytes().end())};
    answer_later(runtime_, caller, std::make_shared<const Snapshot>(std::move(whole)));
  };
  storage_.read({snapshot.round, 0, snapshot.size}, on_read);
}

void SnapshotCallers::fail(const absl::Status& why) {
  for (Waiting& waiting : std::exchange(waiting_, {})) {
    std::visit([&](auto& done) { answer_later(runtime_, done, why); }, waiting.done);
  }
}

void SnapshotCallers::stop() {
  for (SnapshotCopied& done : std::exchange(*copying_, {})) add({}, std::move(done));
  fail(absl::FailedPreconditionError("the node has stopped"));
}

}  // namespace synod
