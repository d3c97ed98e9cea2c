#include "node/storage/storage_work.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/probe.hpp>

#include "base/earliest.hpp"
#include "node/shared/descriptors.hpp"
#include "node/storage/self_marking_storage.hpp"

namespace synod {

StorageWork::StorageWork(const RunnerShared& shared, StorageDriver& driver, Runtime& runtime,
                         Storage& storage, const StateMachine& state, RunnerStats& stats,
                         std::vector<Outgoing>& leaving)
    : shared_(shared),
      driver_(driver),
      storage_(storage),
      state_(state),
      stats_(stats),
      leaving_(leaving),
      writes_(shared.options.replica.limits.lazy_bytes_max,
              shared.options.replica.frees_idle_buffers),
      needs_marks_(dynamic_cast<SelfMarkingStorage*>(&storage) == nullptr),
      schedule_(shared.options.replica.snapshot_every_bytes, shared.options.replica.storage_retry),
      snapshot_callers_(runtime, storage) {}

// A node that is restarted again and again would otherwise never take a snapshot, and its journal
// would grow for ever.
void StorageWork::recover(const Loaded& loaded) {
  recover(loaded.records);
  write_status_ = storage_.write_status();
  has_loss_ = loaded.loss.has_value();
  if (has_loss_) note_damage();
  if (loaded.wants_checkpoint) schedule_.make_due();
  if (loaded.snapshot.has_value()) schedule_.saved(*loaded.snapshot);
}

void StorageWork::recover(const std::vector<Record>& records) {
  for (const Record& record : records) {
    if (holds_entry(record)) schedule_.entries_written(size_of(record));
  }
}

Timestamp StorageWork::deadline() const {
  const Timestamp earliest = earliest_of(disk_watch_.deadline(), write_again_, mark_at_,
                                         reads_.deadline(), scrubber_.deadline());
  return writes_wait() ? earliest : earliest_of(earliest, writes_.deadline());
}

DiskStatus StorageWork::status(Timestamp now) const {
  DiskStatus status = disk_watch_.status(now);
  status.scrub = scrubber_.status();
  status.writes = write_status_;
  return status;
}

void StorageWork::run_timers() {
  if (write_again_ <= shared_.now) {
    writes_.prepare_retry(schedule_.saved_round());
    write_in_flight();
  }
  if (mark_at_ <= shared_.now) {
    mark_at_ = Timestamp::max();
    storage_.mark_durable();
    tell_format();
  }
  reads_.run_timers();
  scrubber_.run_timers();
  snapshot_if_due();
}

void StorageWork::tell_format() {
  if (format_ == kNewestFormat || !shared_.active()) return;
  const ReplicaView view = shared_.replica->view();
  if (view.cluster_id == ClusterId() || view.version.format <= format_) return;
  format_ = view.version.format;
  storage_.allow_format(format_);
  write_status_ = storage_.write_status();
}

bool StorageWork::may_run_out_of_space() const {
  const std::uint64_t needed = writes_.bytes() + shared_.options.replica.snapshot_every_bytes;
  return trouble_ == Trouble::kFull || storage_.is_nearly_full() ||
         disk_watch_.space_left().value_or(needed) < needed;
}

void StorageWork::start_next_write() {
  // A disk with room gets all entries: a feed, or a node that lags, may read them there.
  if (schedule_.is_about_to_free() && may_run_out_of_space())
    writes_.drop_replaced(schedule_.saved_round());
  if (writes_.begin(shared_.now) != nullptr) write_in_flight();
}

// Writes the batch that was begun; also once more, after it found no space.
void StorageWork::write_in_flight() {
  write_again_ = Timestamp::max();
  disk_watch_.began(shared_.now);
  write_->batch = writes_.in_flight();
  auto done = [write = write_](absl::Status status) {
    write->batch.reset();  // The queue may then use its buffers again.
    if (StorageWork* const self = write->owner) {
      self->driver_.run_end_of_write([self, &status] { self->on_write_done(status); });
    }
  };
  storage_.keep_free(schedule_.space_wanted());
  last_start_ = storage_.write(write_->batch->batch, std::move(done));
  if (last_start_ == WriteStart::kWritten) {
    write_->batch.reset();
    on_write_done(absl::OkStatus());
    // The next batch needs another pass, even if the replica has nothing to say.
    if (!writes_.idle()) shared_.stepped = true;
  }
}

// Starts no further write, so that a synchronous storage cannot make the turn recurse.
void StorageWork::on_write_done(const absl::Status& status) {
  disk_watch_.ended(shared_.now);
  if (shared_.has_ended()) return;
  if (absl::IsResourceExhausted(status)) {
    on_trouble(std::string(status.message()));
    return;
  }
  if (!status.ok()) {
    driver_.fail(status);
    return;
  }
  // From here on the votes in the batch count, at this node and at the others.
  SYNOD_CHECK(writes_.in_flight() != nullptr && !lacks_space(),
              "Only a batch that the storage is writing can become durable.");
  const QueuedBatch& batch = *writes_.in_flight();
  if (needs_marks_ || format_ != kNewestFormat) {
    mark_at_ = std::min(mark_at_, shared_.now.after(std::chrono::seconds(1)));
  }
  ++stats_.writes;
  stats_.write_times.add(disk_watch_.status(shared_.now).last_write);
  stats_.records_written += batch.batch.records.size();
  // Entries that a checkpoint rewrites do not count towards the next one. A batch with one small
  // entry consists mostly of its header, its commit mark and its padding.
  constexpr std::uint64_t kBatchOverhead = 128;
  write_status_ = storage_.write_status();
  const std::uint64_t sector = std::max<std::uint64_t>(write_status_.sector_bytes, 1);
  const std::uint64_t sectors = (batch.entry_bytes + kBatchOverhead + sector - 1) / sector;
  const std::uint64_t bytes = batch.entry_bytes > 0 ? sectors * sector : 0;
  batch.batch.checkpoint ? schedule_.checkpoint_written(batch.batch.checkpoint_round)
                         : schedule_.entries_written(bytes);
  if (batch.batch.checkpoint) scrubber_.note_checkpoint(batch.batch.checkpoint_round);
  scrubber_.look_for_cure();
  const std::uint64_t sequence = writes_.written(leaving_);
  shared_.memory.unwritten_bytes = writes_.bytes();
  // The trouble ends only when the node has written enough of its backlog.
  if (trouble_ != Trouble::kNone &&
      writes_.bytes() <= shared_.options.replica.limits.unwritten_bytes_max / 2) {
    trouble_ = Trouble::kNone;
    shared_.step(protocol::StorageTrouble{false, {}});
  }
  if (sequence > 0) {
    shared_.step(std::in_place_type<protocol::Written>, sequence);
  }
  snapshot_if_due();
}

void StorageWork::snapshot_if_due() {
  if (!shared_.active()) return;
  const bool early = storage_.is_nearly_full() || SYNOD_BUGGIFY("runner.snapshot-early");
  if (schedule_.begins(shared_.now, early, disk_watch_.space_left()))
    shared_.step(protocol::TakeSnapshot{});
}

// A leader whose disk hangs could append nothing, and would block the other nodes. Under a heavy
// load one write may take long at all nodes: then another leader would be no better.
void StorageWork::look_at_disk() {
  if (auto warning = disk_watch_.look(shared_.now)) driver_.show(*std::move(warning));
  if (auto warning = disk_watch_.look_at_space(storage_, schedule_.last_size(), shared_.now))
    driver_.show(*std::move(warning));
  const Duration patience =
      (is_behind() ? kPatienceBehind : kPatience) * shared_.options.replica.quorum_timeout;
  // Only a write of records ends the trouble, so a part of a snapshot counts only if records wait
  // for it.
  const Duration delay = writes_wait() && !writes_.idle()
                             ? disk_watch_.status(shared_.now).current_write
                             : disk_watch_.current_write_of_records(shared_.now);
  if (delay <= patience || trouble_ != Trouble::kNone) return;
  SYNOD_MARK("runner.disk-hangs");
  trouble_ = Trouble::kHangs;
  shared_.step(protocol::StorageTrouble{
      true, "a write has taken several seconds: check the disk and the machine's load"});
}

void StorageWork::on_trouble(std::string why) {
  SYNOD_MARK("runner.storage-is-full");
  write_again_ = shared_.now.after(shared_.options.replica.storage_retry);
  if (schedule_.space_wanted() > 0) schedule_.make_due();
  if (std::exchange(trouble_, Trouble::kFull) == Trouble::kNone) {
    shared_.step(protocol::StorageTrouble{true, std::move(why)});
  }
}

void StorageWork::on(const SnapshotTaken& taken) {
  schedule_.ended(taken.snapshot.has_value(), shared_.now);
  if (!taken.snapshot.has_value()) {
    const std::string why(state_.snapshot_failure());
    return snapshot_callers_.fail(
        absl::FailedPreconditionError(why.empty() ? "there is no state, or it cannot be saved"
                                                  : "the state cannot be saved: " + why));
  }
  // A snapshot below the floor gets no checkpoint, so the next one would be due at once.
  if (has_loss_) schedule_.checkpoint_written(taken.snapshot->round);
  if (taken.snapshot->is_stub) holds_.forget_newest();
  snapshot_callers_.saved(*taken.snapshot);
  snapshot_if_due();
}

void StorageWork::begin_snapshot_work(protocol::Output& output) {
  if (output.checkpoint) schedule_.checkpoint_begun(output.checkpoint_round);
  has_loss_ = has_loss_ && !output.checkpoint;
  for (const protocol::SnapshotRead& read : output.snapshot_reads) reads_.start(read);
  if (!output.snapshot_part.has_value()) return;
  part_ = std::move(output.snapshot_part);
  if (part_->offset == 0) schedule_.first_part();
  disk_watch_.began(shared_.now, DiskWatch::kSnapshot);
  storage_.save(*part_, lifetime_.guard([this](const absl::Status& status) {
    driver_.run_as_turn([&] { on_part_saved(status); });
  }));
}

void StorageWork::on_part_saved(const absl::Status& status) {
  const SnapshotPart part = *std::exchange(part_, std::nullopt);
  disk_watch_.ended(shared_.now, DiskWatch::kSnapshot);
  if (shared_.has_ended()) return;
  if (absl::IsResourceExhausted(status)) {
    const std::uint64_t size = std::max(part.size_min, schedule_.last_size());
    const std::string cause(status.message());
    const std::string text = lacks_descriptors(status)
                                 ? "the storage cannot save a snapshot: " + cause
                                 : "the storage has no space for a snapshot of about " +
                                       std::to_string(size) + " bytes or more: free some space (" +
                                       cause + ")";
    const bool is_foreign = part.round > shared_.replica->view().applied;
    const bool is_first = schedule_.found_no_space(part.size_min, is_foreign);
    if (is_first && shared_.active()) driver_.show(Warning{text});
    snapshot_callers_.fail(absl::ResourceExhaustedError(text));
    return shared_.step(protocol::PartSaved{false});
  }
  if (!status.ok()) return driver_.fail(status);
  schedule_.part_saved(part.size_min);
  if (part.is_last) schedule_.saved({part.round, part.size_min});
  if (part.is_last) holds_.saved({part.round, part.size_min});
  if (part.is_last) scrubber_.look_for_cure();
  shared_.step(protocol::PartSaved{});
}

}  // namespace synod
