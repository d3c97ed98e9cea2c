#include "journal/custody/custody.hpp"

#include "node/shared/descriptors.hpp"

namespace synod::journal_format {
namespace {

// More than a node queues by default. Another node's snapshot gets its checkpoint only afterwards.
constexpr int kAwaitedWritesMax = 20;

}  // namespace

void Custody::open_late(const JournalParts& parts, const Tail& tail,
                        std::optional<SavedSnapshot> snapshot, Custodian::Done done) {
  opening_ = Opening{};
  // The custodian drops this call if it is closed before.
  open(parts, tail, snapshot, [this, done = std::move(done)]() mutable {
    Opening missed = *std::exchange(opening_, std::nullopt);
    for (const auto& [after, checkpoint] : missed.batches)
      custodian_->on_durable(after, checkpoint);
    done();
    if (missed.save) missed.save();
  });
}

void Custody::close() {
  is_closed_ = true;
  opening_.reset();
  name_it_ = nullptr;
  custodian_->close();
}

void Custody::on_durable(const Tail& tail, std::optional<RoundNum> checkpoint, bool lacks_space) {
  checkpoint_ = checkpoint.value_or(checkpoint_);
  if (opening_.has_value()) return opening_->batches.push_back({tail, checkpoint});
  if (lacks_space) custodian_->make_room();
  custodian_->on_durable(tail, checkpoint);
}

void Custody::note(const absl::Status& status) {
  if (absl::IsResourceExhausted(status) && !lacks_descriptors(status)) custodian_->make_room();
}

void Custody::end_write(const absl::Status& status, WriteDone done) {
  is_writing_ = false;
  note(status);
  done(status);
  if (!name_it_) return;
  --writes_left_;
  let_snapshot_pass();
}

void Custody::await_records(RoundNum round, FileSystem::Done name_it) {
  waiting_round_ = round;
  writes_left_ = kAwaitedWritesMax;
  name_it_ = std::move(name_it);
  let_snapshot_pass();
}

// 1. The node applies entries whose records still wait for the disk. 2. It saves a snapshot of
// them. 3. It crashes, or drops those records as replaced. Its journal now lacks these rounds.
void Custody::let_snapshot_pass() {
  if (is_writing_ && checkpoint_ < waiting_round_ && writes_left_ > 0) return;
  std::exchange(name_it_, nullptr)(absl::OkStatus());
}

void Custody::save(SnapshotFiles& snapshots, const SnapshotPart& part, Incarnation memory,
                   WriteDone done) {
  if (opening_.has_value()) {
    opening_->save = [this, &snapshots, part, memory, done = std::move(done)]() mutable {
      save(snapshots, part, memory, std::move(done));
    };
    return;
  }
  Step before_naming = [self = shared_from_this(), round = part.round](FileSystem::Done next) {
    if (self->is_closed_) return;
    self->custodian_->on_replacing([self, round, next = std::move(next)]() mutable {
      self->await_records(round, std::move(next));
    });
  };
  auto on_saved = [self = shared_from_this(), is_last = part.is_last,
                   saved = SavedSnapshot{part.round, part.offset + part.bytes.size()},
                   done = std::move(done)](const absl::Status& status) mutable {
    if (self->is_closed_) return;
    self->note(status);
    if (!status.ok() || !is_last) return done(status);
    self->custodian_->on_saved(saved,
                               [done = std::move(done)]() mutable { done(absl::OkStatus()); });
  };
  snapshots.save(part, memory, std::move(before_naming), std::move(on_saved));
}

}  // namespace synod::journal_format
