#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "node/runner_implementation.hpp"

namespace synod {

void Runner::Implementation::start_write() {
  if (writes_.in_flight() != nullptr || writes_wait()) return;
  if (schedule_.is_about_to_free()) writes_.drop_replaced(schedule_.saved_round());
  if (writes_.begin(now_) != nullptr) write_in_flight();
}

// Writes the batch that was begun; also once more, after it found no space.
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
  storage_.keep_free(schedule_.space_wanted());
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
  // A batch with one small entry consists mostly of its header and its commit mark.
  constexpr std::uint64_t kBatchOverhead = 128;
  const std::uint64_t bytes = batch.entry_bytes > 0 ? batch.entry_bytes + kBatchOverhead : 0;
  batch.batch.checkpoint ? schedule_.checkpoint_written(batch.batch.checkpoint_round)
                         : schedule_.entries_written(bytes);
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
  snapshot_if_due();
}

void Runner::Implementation::snapshot_if_due() {
  if (!active()) return;
  const bool early = storage_.is_nearly_full() || SYNOD_BUGGIFY("runner.snapshot-early");
  if (schedule_.begins(now_, early, disk_watch_.space_left())) step(TakeSnapshot{});
}

// A leader whose disk hangs could append nothing, and would keep the others from it. Under a heavy
// load one write may take long at all nodes: then another leader would be no better.
void Runner::Implementation::watch_disk() {
  if (std::optional<Warning> warning = disk_watch_.look(now_)) show(*std::move(warning));
  if (auto warning = disk_watch_.look_at_space(storage_, schedule_.last_size(), now_))
    show(*std::move(warning));
  // No leader waits longer than ten time-outs for a vote (Pace).
  const Duration patience = (disk_is_behind() ? 5 : 10) * options_.replica.quorum_timeout;
  // Only a write of records ends the trouble, so a part of a snapshot counts only if records wait
  // for it.
  const Duration delay = writes_wait() && !writes_.idle()
                             ? disk_watch_.status(now_).current_write
                             : disk_watch_.current_write_of_records(now_);
  if (delay <= patience || trouble_) return;
  SYNOD_MARK("runner.disk-hangs");
  trouble_ = true;
  step(StorageTrouble{true, "a write has taken several seconds: check the disk"});
}

void Runner::Implementation::on_trouble(std::string why) {
  SYNOD_MARK("runner.storage-is-full");
  write_again_ = now_.after(options_.storage_retry);
  if (schedule_.space_wanted() > 0) schedule_.make_due();
  if (!std::exchange(trouble_, true)) {
    step(StorageTrouble{true, std::move(why)});
  }
}

void Runner::Implementation::on(const SnapshotTaken& taken) {
  schedule_.ended(taken.snapshot.has_value(), now_);
  if (!taken.snapshot.has_value()) {
    const std::string why(state_.snapshot_failure());
    return snapshot_callers_.fail(
        absl::FailedPreconditionError(why.empty() ? "there is no state, or it cannot be saved"
                                                  : "the state cannot be saved: " + why));
  }
  snapshot_callers_.saved(*taken.snapshot);
  snapshot_if_due();
}

void Runner::Implementation::pass_on_snapshot_work() {
  if (output_.checkpoint) schedule_.checkpoint_begun(output_.checkpoint_round);
  holds_.set_sent(output_.held_snapshot);
  for (const SnapshotRead& read : output_.snapshot_reads) start_read(read);
  if (!output_.snapshot_part.has_value()) return;
  part_ = std::move(output_.snapshot_part);
  if (part_->offset == 0) schedule_.first_part();
  disk_watch_.began(now_, DiskWatch::kSnapshot);
  storage_.save(*part_, [this, alive = std::weak_ptr<bool>(alive_)](const absl::Status& status) {
    if (!alive.expired()) turn([&] { on_part_saved(status); });
  });
}

void Runner::Implementation::start_read(const SnapshotRead& read) {
  storage_.read(read.range, [this, alive = std::weak_ptr<bool>(alive_),
                             read](const absl::StatusOr<Payload>& bytes) {
    if (!alive.expired() && active()) turn([&] { on_read(read, bytes); });
  });
}

void Runner::Implementation::on_read(SnapshotRead read, const absl::StatusOr<Payload>& bytes) {
  if (absl::IsResourceExhausted(bytes.status())) {
    read_again_ = std::min(read_again_, now_.after(options_.storage_retry));
    postponed_reads_.push_back(std::move(read));
    if (std::exchange(told_of_postponed_read_, true)) return;
    return show(Warning{"this node cannot read its snapshot for now, and keeps trying (" +
                        std::string(bytes.status().message()) + ")"});
  }
  told_of_postponed_read_ = false;
  // The storage counts on that snapshot. Only a start can tell what is left without it.
  if (!bytes.ok() && read.receiver == NodeId(0)) return fail(bytes.status());
  read.bytes = bytes.value_or(Payload());
  if (!bytes.ok()) read.error = bytes.status().ToString();
  step(std::move(read));
}

void Runner::Implementation::on_part_saved(const absl::Status& status) {
  const SnapshotPart part = *std::exchange(part_, std::nullopt);
  disk_watch_.ended(now_, DiskWatch::kSnapshot);
  if (absl::IsResourceExhausted(status)) {
    const std::uint64_t size = std::max(part.size_min, schedule_.last_size());
    const std::string text = "the storage has no space for a snapshot of about " +
                             std::to_string(size) + " bytes or more: free some space (" +
                             std::string(status.message()) + ")";
    if (schedule_.found_no_space(part.size_min) && active()) show(Warning{text});
    snapshot_callers_.fail(absl::ResourceExhaustedError(text));
    return step(PartSaved{false});
  }
  if (!status.ok()) return fail(status);
  schedule_.part_saved(part.size_min);
  if (part.is_last) schedule_.saved({part.round, part.size_min});
  if (part.is_last) holds_.saved({part.round, part.size_min});
  step(PartSaved{});
}

}  // namespace synod
