#include "unit/node/small_world.hpp"

#include <algorithm>
#include <utility>

namespace synod::testing {

// --- World ---------------------------------------------------------------------------------------

void World::at(Timestamp time, absl::AnyInvocable<void()> work) {
  work_.emplace(std::pair(std::max(time, now_), ++last_), std::move(work));
}

bool World::run_one(Timestamp end) {
  if (work_.empty() || work_.begin()->first.first > end) {
    now_ = std::max(now_, end);
    return false;
  }
  auto first = work_.extract(work_.begin());
  now_ = first.key().first;
  first.mapped()();
  return true;
}

void World::run_for(Duration duration) {
  const Timestamp end = now_.after(duration);
  while (run_one(end)) {
  }
}

bool World::run_until(const std::function<bool()>& condition, Duration longest) {
  const Timestamp end = now_.after(longest);
  while (!condition()) {
    if (!run_one(end)) {
      return condition();
    }
  }
  return true;
}

// --- Runtime -------------------------------------------------------------------------------------

void WorldRuntime::post(absl::AnyInvocable<void()> work) {
  world_->at(world_->now(), std::move(work));
}

void WorldRuntime::on_wake(absl::AnyInvocable<void()> waker) { waker_->call = std::move(waker); }

void WorldRuntime::wake_at(Timestamp deadline) {
  const std::uint64_t armed = ++waker_->armed;
  if (deadline == Timestamp::max()) {
    return;
  }
  world_->at(deadline, [weak = std::weak_ptr<Waker>(waker_), armed] {
    const auto waker = weak.lock();
    if (waker != nullptr && waker->armed == armed) {
      waker->call();
    }
  });
}

// --- Storage -------------------------------------------------------------------------------------

void WorldStorage::load(LoadDone done) {
  absl::StatusOr<Loaded> result = Loaded{disk_->written ? MemoryKind::kIntact : MemoryKind::kAbsent,
                                         disk_->records,
                                         disk_->snapshots.saved(),
                                         {}};
  if (!load_status.ok()) {
    result = load_status;
  }
  world_->at(world_->now(),
             [done = std::move(done), result = std::move(result)]() mutable { done(result); });
}

void WorldStorage::keep(const WriteBatch& batch) {
  if (batch.checkpoint) {
    disk_->checkpoint.begin(batch.checkpoint_round, disk_->records);
  }
  disk_->written = true;
  ++disk_->writes;
  disk_->records.insert(disk_->records.end(), batch.records.begin(), batch.records.end());
}

WriteStart WorldStorage::write(const WriteBatch& batch, WriteDone done) {
  if (mode == Mode::kAtOnce) {
    keep(batch);
    return WriteStart::kWritten;
  }
  batch_ = &batch;
  done_ = std::move(done);
  if (mode != Mode::kNever) {
    absl::Status status;
    status = mode == Mode::kFull ? absl::ResourceExhaustedError("disk full") : status;
    status = mode == Mode::kBroken ? absl::DataLossError("sync failed") : status;
    world_->at(world_->now().after(latency), [this, alive = alive_, status] {
      if (*alive) {
        complete(status);
      }
    });
  }
  return WriteStart::kPending;
}

bool WorldStorage::complete(absl::Status status) {
  if (batch_ == nullptr) {
    return false;
  }
  if (status.ok()) {
    keep(*batch_);
  }
  batch_ = nullptr;
  std::exchange(done_, nullptr)(std::move(status));
  return true;
}

void WorldStorage::save(const SnapshotPart& part, WriteDone done) {
  world_->at(world_->now().after(latency),
             [this, alive = alive_, part, done = std::move(done)]() mutable {
               if (!*alive) return;
               if (mode == Mode::kFull) return done(full_save);
               if (part.is_last) disk_->checkpoint.save(part.round, disk_->records);
               disk_->snapshots.save(part);
               done(absl::OkStatus());
             });
}

void WorldStorage::read(const SnapshotRange& range, SnapshotReadDone done) {
  world_->at(world_->now(), [done = std::move(done), status = read_status,
                             bytes = disk_->snapshots.read(range)]() mutable {
    if (!status.ok()) return done(status);
    bytes.has_value() ? done(*bytes) : done(absl::NotFoundError("gone"));
  });
}

// --- Communicator --------------------------------------------------------------------------------

void WorldCommunicator::send(std::span<const Outgoing> turn) {
  if (on_send != nullptr) on_send(*receiver_);
  ++sends;
  sent.insert(sent.end(), turn.begin(), turn.end());
}

void WorldCommunicator::deliver(const std::vector<Message>& messages) {
  std::vector<Received> turn;
  for (const Message& each : messages)
    turn.push_back({NodeId(2), Incarnation(2), each, cluster_, true});
  receiver_->receive(turn);
}

}  // namespace synod::testing
