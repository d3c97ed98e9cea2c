#include <synod/compat/storage_adapter.hpp>

#include <utility>

namespace synod::compat {
namespace {

// Past this, the adapter gives the checkpoint up. The storage then keeps its records until the
// next.
constexpr std::uint64_t kPostponedBytesMax = 64u << 20;

}  // namespace

LoadDone StorageAdapter::after_load(LoadDone done) {
  return [this, alive = std::weak_ptr(alive_),
          done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
    if (alive.expired() || !loaded.ok()) return done(std::move(loaded));
    adapts_ = inner_->lacks_hold();
    if (!adapts_ || !loaded->snapshot.has_value()) return done(std::move(loaded));
    keep_snapshot_of(*std::move(loaded), std::move(done));
  };
}

void StorageAdapter::keep_snapshot_of(Loaded loaded, LoadDone done) {
  const SavedSnapshot saved = *loaded.snapshot;
  if (saved.whole != nullptr) {
    snapshots_.save(as_part(saved.whole));
    return done(std::move(loaded));
  }
  // The storage has passed on what another one, such as a Journal, has loaded.
  Storage& holder = loaded.snapshot.holder != nullptr ? *loaded.snapshot.holder : *inner_;
  holder.read({saved.round, 0, saved.size},
              [this, alive = std::weak_ptr(alive_), saved, loaded = std::move(loaded),
               done = std::move(done)](const absl::StatusOr<Payload>& bytes) mutable {
                if (!bytes.ok()) return done(bytes.status());
                if (!alive.expired()) snapshots_.save({saved.round, 0, *bytes, saved.size, true});
                done(std::move(loaded));
              });
}

bool StorageAdapter::may_checkpoint(RoundNum round) const {
  return !is_saving_ && snapshots_.newest() != nullptr && snapshots_.newest()->round == round;
}

WriteStart StorageAdapter::write(const WriteBatch& batch, WriteDone done) {
  if (!adapts_) return inner_->write(batch, std::move(done));
  auto own = std::make_shared<WriteBatch>(batch);
  if (batch.checkpoint) {
    own->checkpoint = may_checkpoint(batch.checkpoint_round);
  } else if (postponed_.has_value() && may_checkpoint(postponed_->checkpoint_round)) {
    *own = *postponed_;
    own->records.insert(own->records.end(), batch.records.begin(), batch.records.end());
  }
  is_checkpointing_ = own->checkpoint;
  const WriteStart start =
      inner_->write(*own, [this, alive = std::weak_ptr(alive_), &batch, own,
                           done = std::move(done)](absl::Status status) mutable {
        if (!alive.expired()) on_written(batch, status.ok());
        done(std::move(status));
      });
  if (start == WriteStart::kWritten) on_written(batch, true);
  return start;
}

void StorageAdapter::on_written(const WriteBatch& batch, bool is_durable) {
  const bool was_checkpoint = std::exchange(is_checkpointing_, false);
  if (after_checkpoint_) std::exchange(after_checkpoint_, nullptr)();
  if (!is_durable) return;
  if (was_checkpoint) return postponed_.reset();
  if (batch.checkpoint) {
    postponed_ = batch;
    postponed_bytes_ = 0;
    return;
  }
  if (!postponed_.has_value()) return;
  for (const Record& record : batch.records) {
    postponed_->records.push_back(record);
    postponed_bytes_ += sizeof(Record) + size_of(record);
  }
  if (postponed_bytes_ > kPostponedBytesMax) postponed_.reset();
}

void StorageAdapter::save(const SnapshotPart& part, WriteDone done) {
  if (!adapts_) return inner_->save(part, std::move(done));
  unfinished_.resize(part.offset);
  ByteWriter(unfinished_).raw(part.bytes.bytes());
  if (!part.is_last) {
    return post_([done = std::move(done)]() mutable { done(absl::OkStatus()); });
  }
  auto snapshot = std::make_shared<Snapshot>(Snapshot{part.round, std::exchange(unfinished_, {})});
  is_saving_ = true;
  if (!is_checkpointing_) return save_whole(snapshot, std::move(done));
  after_checkpoint_ = [this, snapshot = std::move(snapshot), done = std::move(done)]() mutable {
    save_whole(snapshot, std::move(done));
  };
}

SYNOD_OLD_NAMES_BEGIN
void StorageAdapter::save_whole(const SnapshotPtr& snapshot, WriteDone done) {
  inner_->save(snapshot, [this, alive = std::weak_ptr(alive_), snapshot,
                          done = std::move(done)](absl::Status status) mutable {
    if (!alive.expired()) {
      is_saving_ = false;
      if (status.ok()) snapshots_.save(as_part(snapshot));
    }
    done(std::move(status));
  });
}
SYNOD_OLD_NAMES_END

void StorageAdapter::read(const SnapshotRange& range, SnapshotReadDone done) {
  if (!adapts_) return inner_->read(range, std::move(done));
  post_([done = std::move(done), bytes = snapshots_.read(range)]() mutable {
    bytes.has_value() ? done(*bytes) : done(absl::NotFoundError("the snapshot is gone"));
  });
}

}  // namespace synod::compat
