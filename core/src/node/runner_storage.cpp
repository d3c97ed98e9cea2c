#include <algorithm>
#include <iterator>
#include <utility>

#include <synod/probe.hpp>

#include "node/runner_implementation.hpp"

namespace synod {

void Runner::Implementation::start_write() {
  if (writes_.in_flight() != nullptr || writes_.begin(now_) == nullptr) {
    return;
  }
  write_in_flight();
}

// Writes the batch that was begun; also once more, unchanged, after it found no space.
void Runner::Implementation::write_in_flight() {
  write_again_ = Timestamp::max();
  disk_watch_.began(now_);
  std::shared_ptr<const QueuedBatch> batch = writes_.in_flight();
  const WriteBatch& records = batch->batch;
  auto done = [this, alive = std::weak_ptr<bool>(alive_),
               batch = std::move(batch)](absl::Status status) mutable {
    if (alive.expired()) {
      return;
    }
    batch.reset();  // The queue may then use its buffers again.
    turn([this, &status] { on_write_done(status); });
  };
  if (storage_.write(records, std::move(done)) == WriteStart::kWritten) {
    on_write_done(absl::OkStatus());
  }
}

// Steps, and does no more: a storage that is done at once must not make the turn recurse.
void Runner::Implementation::on_write_done(const absl::Status& status) {
  disk_watch_.ended(now_);
  if (phase_ == Phase::kFailed || phase_ == Phase::kStopped) {
    return;
  }
  if (absl::IsResourceExhausted(status)) {
    on_trouble(std::string(status.message()));
    return;
  }
  if (!status.ok()) {
    fail(status);
    return;
  }
  const QueuedBatch& batch = *writes_.in_flight();
  ++stats.writes;
  stats.records_written += batch.batch.records.size();
  // What a checkpoint writes anew is no reason for the next one.
  if (!batch.batch.checkpoint) bytes_since_snapshot_ += batch.entry_bytes;
  const std::uint64_t sequence = batch.sequence;
  writes_.written(leaving_);
  // A node that missed much has to write it first.
  if (trouble_ && writes_.bytes() <= options_.replica.limits.unwritten_bytes_max / 2) {
    trouble_ = false;
    step(StorageTrouble{false, {}});
  }
  if (sequence > 0) {
    step(Written{sequence});
  }
  const std::uint64_t every = options_.snapshot_every_bytes;
  const bool early = storage_.is_nearly_full() || SYNOD_BUGGIFY("runner.snapshot-early");
  const bool enough = bytes_since_snapshot_ >= (early ? every / 32 : every);
  if (storage_.is_nearly_full() && !std::exchange(told_of_little_space_, true)) {
    show(Warning{"the storage is nearly full: free some space before this node has to stop voting"});
  }
  if (every > 0 && enough && !snapshot_asked_ && !saving_.has_value() && active()) {
    snapshot_asked_ = true;
    bytes_since_snapshot_ = 0;
    step(TakeSnapshot{});
  }
}

// A leader whose disk hangs could append nothing, and would keep the others from it. Under a heavy
// load one write may take long at all nodes: then another leader would be no better.
void Runner::Implementation::watch_disk() {
  if (std::optional<Warning> warning = disk_watch_.look(now_)) show(*std::move(warning));
  const bool hangs = disk_watch_.status(now_).current_write > 5 * options_.replica.quorum_timeout;
  if (!hangs || !disk_is_behind() || trouble_) return;
  SYNOD_MARK("runner.disk-hangs");
  trouble_ = true;
  step(StorageTrouble{true, "a write has taken several seconds, and much waits for it"});
}

void Runner::Implementation::on_trouble(std::string why) {
  SYNOD_MARK("runner.storage-is-full");
  write_again_ = now_.after(options_.storage_retry);
  if (!std::exchange(trouble_, true)) {
    step(StorageTrouble{true, std::move(why)});
  }
}

void Runner::Implementation::on(const SnapshotTaken& taken) {
  snapshot_asked_ = false;
  Save taken_here{taken.snapshot, std::exchange(snapshot_waiters_, {})};
  if (taken.snapshot == nullptr) {
    return give(std::move(taken_here),
                absl::FailedPreconditionError("there is no state, or it cannot be saved"));
  }
  if (taken.snapshot->round <= saved_round_) {
    SYNOD_MARK("runner.snapshot-is-saved-already");
    return give(std::move(taken_here), absl::OkStatus());
  }
  bytes_since_snapshot_ = 0;
  save(std::move(taken_here));
}

void Runner::Implementation::on(const SnapshotFetched& fetched) {
  // Also if the storage holds one of that round: this node may have dropped the state that it holds.
  save({fetched.snapshot, {}});
}

// One at a time. Of those that wait the newest is enough, for the callers of the others as well.
void Runner::Implementation::save(Save save) {
  if (save_next_.has_value()) {
    SYNOD_MARK("runner.snapshot-waits-for-another");
    if (save.snapshot->round < save_next_->snapshot->round) std::swap(save, *save_next_);
    std::ranges::move(save_next_->done, std::back_inserter(save.done));
  }
  save_next_ = std::move(save);
  if (!saving_.has_value() && save_again_ == Timestamp::max()) save_what_waits();
}

void Runner::Implementation::start_save(Save save) {
  saving_ = std::move(save);
  storage_.save(saving_->snapshot,
                [this, alive = std::weak_ptr<bool>(alive_)](absl::Status status) {
                  if (!alive.expired()) {
                    turn([this, &status] { on_saved(status); });
                  }
                });
}

void Runner::Implementation::on_saved(const absl::Status& status) {
  if (!saving_.has_value()) {
    return;
  }
  Save ended = std::move(*saving_);
  saving_.reset();
  if (phase_ != Phase::kRunning && phase_ != Phase::kStopping) {
    return give(std::move(ended), absl::FailedPreconditionError("the node has stopped"));
  }
  if (absl::IsResourceExhausted(status)) {
    return save_later(std::move(ended), status);
  }
  if (!status.ok()) {
    std::ranges::move(ended.done, std::back_inserter(snapshot_waiters_));
    return fail(status);
  }
  told_of_no_space_ = false;
  saved_round_ = ended.snapshot->round;
  step(SnapshotSaved{ended.snapshot});
  give(std::move(ended), status);
  save_what_waits();
}

// Without a new snapshot no older record may go, and one of another node is not installed: it is tried
// until there is space.
void Runner::Implementation::save_later(Save ended, const absl::Status& why) {
  const std::string text = "the storage has no space for a snapshot of " +
                           std::to_string(ended.snapshot->bytes.size()) + " bytes: free some space. " +
                           "The node tries again by itself (" + std::string(why.message()) + ")";
  if (!std::exchange(told_of_no_space_, true)) show(Warning{text});
  save_again_ = now_.after(options_.storage_retry);
  save({ended.snapshot, {}});
  give(std::move(ended), absl::ResourceExhaustedError(text));
}

void Runner::Implementation::save_what_waits() {
  save_again_ = Timestamp::max();
  if (save_next_.has_value() && active()) {
    start_save(*std::exchange(save_next_, std::nullopt));
  }
}

void Runner::Implementation::give(Save save, const absl::Status& status) {
  for (SnapshotDone& done : save.done) {
    absl::StatusOr<SnapshotPtr> result = save.snapshot;
    if (!status.ok()) result = status;
    runtime_.post([done = std::move(done), result = std::move(result)]() mutable {
      done(std::move(result));
    });
  }
}

void Runner::Implementation::end_snapshot_waiters() {
  Save ended{nullptr, std::exchange(snapshot_waiters_, {})};
  if (save_next_.has_value()) {
    std::ranges::move(save_next_->done, std::back_inserter(ended.done));
    save_next_.reset();
  }
  give(std::move(ended), absl::FailedPreconditionError("the node has stopped"));
}

}  // namespace synod
