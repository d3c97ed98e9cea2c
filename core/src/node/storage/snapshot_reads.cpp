#include "node/storage/snapshot_reads.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace synod {

void SnapshotReads::start(const protocol::SnapshotRead& read) {
  storage_.read(read.range, lifetime_.guard([this, read](const absl::StatusOr<Payload>& bytes) {
    if (shared_.active()) driver_.run_as_turn([&] { on_read(read, bytes); });
  }));
}

void SnapshotReads::run_timers() {
  if (shared_.now < read_again_) return;
  read_again_ = Timestamp::max();
  for (const protocol::SnapshotRead& read : std::exchange(postponed_, {})) start(read);
}

void SnapshotReads::on_read(protocol::SnapshotRead read, const absl::StatusOr<Payload>& bytes) {
  if (absl::IsResourceExhausted(bytes.status())) {
    read_again_ = std::min(read_again_, shared_.now.after(shared_.options.replica.storage_retry));
    postponed_.push_back(std::move(read));
    if (std::exchange(has_warned_, true)) return;
    return driver_.show(Warning{"this node cannot read its snapshot for now, and keeps trying (" +
                                std::string(bytes.status().message()) + ")"});
  }
  has_warned_ = false;
  // The journal depends on that snapshot. Only a restart can tell what remains usable.
  if (!bytes.ok() && read.receiver == NodeId(0)) return driver_.fail(bytes.status());
  read.bytes = bytes.value_or(Payload());
  if (!bytes.ok()) read.error = bytes.status().ToString();
  shared_.step(std::move(read));
}

}  // namespace synod
