#include "simulation/checkers/watched_storage.hpp"

#include <utility>

#include <synod/replica.hpp>

namespace synod::simulation {

LoadDone WatchedStorage::watched(LoadDone done) {
  return [this, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
    if (loaded.ok() && loaded->memory == MemoryKind::kIntact && !loaded->records.empty()) {
      const auto* identity = std::get_if<IdentityRecord>(&loaded->records.front());
      if (identity != nullptr) incarnation_ = identity->incarnation;
      if (loaded->snapshot.has_value()) {
        checker_.on_checkpoint(node_, incarnation_, loaded->snapshot->round);
        checker_.on_state_loaded(process_);
        checker_.on_installed(process_, loaded->snapshot->round);
      }
      tell_listener(*loaded);
      loaded->has_more_records ? void(loading_ = *loaded) : check_start(*loaded);
    }
    if (loaded.ok()) on_memory_(loaded->memory, loaded->loss.has_value());
    if (tell_) end(loaded.status(), "loading");
    done(std::move(loaded));
  };
}

void WatchedStorage::read_records(RecordPartDone done) {
  if (is_rewound_) return storage_.read_records(std::move(done));
  storage_.read_records([this, done = std::move(done)](absl::StatusOr<RecordPart> part) mutable {
    if (tell_) end(part.status(), "loading");
    if (!part.ok()) return done(std::move(part));
    // The node applies each part at once, and its write may never have been reported.
    for (const Record& record : part->records) {
      checker_.on_durable(node_, incarnation_, record, /*rewritten=*/true);
      loading_.records.push_back(record);
    }
    tell_listener(part->records, false);
    if (part->is_last) check_start(std::exchange(loading_, {}));
    done(std::move(part));
  });
}

void WatchedStorage::tell_listener(const Loaded& loaded) const {
  if (listener_ == nullptr) return;
  if (loaded.snapshot.has_value()) listener_->on_snapshot(loaded.snapshot->round);
  if (loaded.loss.has_value()) listener_->on_loss();
  tell_listener(loaded.records, false);
}

void WatchedStorage::tell_listener(const std::vector<Record>& records, bool are_new) const {
  if (listener_ == nullptr) return;
  for (const Record& record : records) listener_->on_record(record, are_new);
}

void WatchedStorage::check_start(const Loaded& loaded) {
  checker_.on_loaded(node_, incarnation_, loaded.records);
  const std::string waste = space_.check_start(loaded);
  if (!waste.empty()) checker_.violation("I22", "node " + to_string(node_) + waste);
}

// Shows each vote twice: while no node counts it, and once it is durable.
void WatchedStorage::begin(const WriteBatch& batch) const {
  if (batch.checkpoint) {
    tell_({.happening = Happening::kDurable,
           .node = {},
           .text = "writes a checkpoint of r" + to_string(batch.checkpoint_round)});
    return;
  }
  for (const Record& record : batch.records) {
    Moment moment = moment_of(record);
    if (moment.happening == Happening::kDurable) continue;
    moment.happening = Happening::kWriting;
    tell_(std::move(moment));
  }
}

void WatchedStorage::end(const absl::Status& status, std::string_view what) const {
  if (status.ok()) return;
  tell_({.happening = Happening::kDiskFault,
         .node = {},
         .text = std::string(what) + " fails: " + status.ToString()});
}

WriteStart WatchedStorage::write(const WriteBatch& batch, WriteDone done) {
  if (tell_) begin(batch);
  if (on_write_) on_write_(batch.records);
  const WriteStart start =
      storage_.write(batch, [this, &batch, done = std::move(done)](absl::Status status) mutable {
        if (tell_) end(status, "a write");
        note(status);
        if (status.ok()) written(batch);
        if (absl::IsResourceExhausted(status)) space_.refused(batch);
        done(std::move(status));
      });
  if (start == WriteStart::kWritten) written(batch);
  return start;
}

// After a failed write or sync nothing counts as durable any more (H11).
void WatchedStorage::note(const absl::Status& status) {
  if (status.ok() && !failure_.ok()) {
    checker_.violation("I19",
                       "node " + to_string(node_) + " writes on after " + failure_.ToString());
  }
  if (!status.ok() && !absl::IsResourceExhausted(status)) failure_.Update(status);
}

void WatchedStorage::written(const WriteBatch& batch) {
  space_.written(batch);
  tell_listener(batch.records, true);
  for (const Record& record : batch.records) {
    if (const auto* identity = std::get_if<IdentityRecord>(&record)) {
      incarnation_ = identity->incarnation;
    }
    if (tell_ && !batch.checkpoint) tell_(moment_of(record));
    checker_.on_durable(node_, incarnation_, record, batch.checkpoint);
  }
  if (batch.checkpoint) checker_.on_checkpoint(node_, incarnation_, batch.checkpoint_round);
  if (on_first_durable_) std::exchange(on_first_durable_, nullptr)();
}

void WatchedStorage::save(const SnapshotPart& part, WriteDone done) {
  storage_.save(part, [this, part, done = std::move(done)](absl::Status status) mutable {
    if (tell_ && (part.is_last || !status.ok())) tell_saved(status, part.round);
    if (status.ok() && part.is_last) {
      checker_.on_checkpoint(node_, incarnation_, part.round);
      if (listener_ != nullptr) listener_->on_snapshot(part.round);
      space_.saved({part.round, part.size_min});
    }
    done(std::move(status));
  });
}

void WatchedStorage::tell_saved(const absl::Status& status, RoundNum round) const {
  const std::string what = "the snapshot of r" + to_string(round);
  if (!status.ok()) return end(status, "saving " + what);
  tell_({.happening = Happening::kDurable, .node = {}, .text = what + " is saved"});
}

}  // namespace synod::simulation
