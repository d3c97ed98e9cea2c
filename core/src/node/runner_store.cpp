// The start of a node whose state is on disk, and the news of its store (ADR 57).
#include <algorithm>
#include <utility>

#include <synod/detail/stamp.hpp>

#include "node/runner.hpp"
#include "protocol/snapshots/store_start.hpp"
#include "protocol/values/time_step.hpp"

namespace synod {
namespace {

// A database with damaged rows may hold the only copy of the data, and the initial state would
// replace it. So the node founds no cluster, and begins anew only with a journal that has no hole.
void keep_database(Loaded& loaded) {
  if (loaded.memory == MemoryKind::kAbsent) loaded.memory = MemoryKind::kDamaged;
  if (loaded.loss.has_value() && !loaded.snapshot.has_value())
    loaded.loss->snapshot = std::max(loaded.loss->snapshot, RoundNum(1));
}

}  // namespace

void Runner::open_store(Loaded loaded) {
  store_->life()->set_name(options_.replica.cluster);
  store_->life()->open(lifetime_.guard([this] { on_store_progress(); }));
  after_store([this, loaded = std::move(loaded)]() mutable {
    const bool has_snapshot = loaded.memory == MemoryKind::kIntact && loaded.snapshot.has_value();
    if (!has_snapshot) return choose_start(std::move(loaded), std::nullopt);
    const protocol::SnapshotPeek peek(*loaded.snapshot);
    read_head(peek, std::move(loaded));
  });
}

void Runner::read_head(protocol::SnapshotPeek peek, Loaded loaded) {
  if (peek.is_done()) return choose_start(std::move(loaded), peek.found());
  const SnapshotRange range = peek.next();
  storage_.read(range, lifetime_.guard([this, peek = std::move(peek), loaded = std::move(loaded)](
                                           absl::StatusOr<Payload> read) mutable {
    if (!read.ok()) return start_failed(read.status());
    peek.add(read->bytes());
    read_head(std::move(peek), std::move(loaded));
  }));
}

void Runner::choose_start(Loaded loaded, std::optional<LoadedSnapshot> snapshot) {
  StoreLife& life = *store_->life();
  if (life.has_damaged_rows()) keep_database(loaded);
  protocol::StoreStart start = protocol::plan_start(options_.replica, state_.versions(),
                                                    loaded.records, snapshot, life.take_rows());
  if (!start.refusal.empty()) return start_failed(absl::FailedPreconditionError(start.refusal));
  const bool resumes = start.stored.has_value() && start.stored->has_state;
  if (resumes && !life.resume(start.stored->saved.round, std::move(start.fields))) {
    return start_failed(absl::FailedPreconditionError(
        "this program cannot read the fields of the state in the database (" +
        std::string(state_.snapshot_failure()) +
        "): delete nothing. If another release wrote them, start that release"));
  }
  protocol::Recovered recovered;
  recovered.stored = std::move(start.stored);
  if (!start.loads_snapshot) recovered.snapshot = std::move(snapshot);
  recover(std::move(loaded), std::move(recovered));
}

// A stuck database must not keep the node from voting. The replay then holds its entries.
bool Runner::waits_for_store() const {
  const StoreProgress progress = store_->progress();
  return progress.is_busy && (replaying_ == nullptr || !progress.is_stuck);
}

void Runner::after_store(absl::AnyInvocable<void()> next) {
  if (store_ == nullptr) return next();
  store_->flush(runtime_.now());
  if (!waits_for_store()) return next();
  after_store_ = std::move(next);
}

void Runner::catch_up_with_journal(absl::AnyInvocable<void()> next) {
  if (!replaying_->violation().empty()) {
    return start_failed(absl::FailedPreconditionError(replaying_->violation()));
  }
  if (store_ == nullptr || !waits_for_store()) return next();
  after_store([this, next = std::move(next)]() mutable {
    now_ = std::max(now_, runtime_.now());
    replaying_->replay(now_, {});
    catch_up_with_journal(std::move(next));
  });
}

// The state's clock reads the database's own stamps if there are any, so both show one date.
std::optional<Entry> Runner::take_stamp() {
  constexpr Duration kStampInterval = std::chrono::milliseconds(100);
  std::optional<Entry> stamp = store_ != nullptr ? store_->life()->take_stamp() : std::nullopt;
  if (!reads_date_) return stamp;
  if (stamp.has_value()) next_stamp_at_ = Timestamp::max();
  if (!log_takes_dates_) {
    const ReplicaView now = view();
    log_takes_dates_ = now.cluster_id != ClusterId() && now.version.format >= kTimeFormat;
    if (!log_takes_dates_) return stamp;
  }
  if (const Timestamp now = runtime_.now(); now >= next_stamp_at_) {
    next_stamp_at_ = now.after(kStampInterval);
    Bytes bytes;
    ByteWriter out(bytes);
    write_stamp_date(runtime_.date(), out);
    stamp.emplace().payload = Payload::copy_of(bytes);
  }
  if (stamp.has_value()) stamp->tag = kDateStampTag;
  return stamp;
}

void Runner::stamp_before(const AppendRun& run) {
  const Entry& entry = run.entry();
  const bool reaches_state = entry.kind == EntryKind::kState || entry.is_upgrade();
  // The stamp might take the round that the caller wants.
  if (!reaches_state || run.terms.rounds != RoundRange()) return;
  std::optional<Entry> stamp = take_stamp();
  if (!stamp.has_value()) return;
  AppendRequest ahead;
  ahead.entry = *std::move(stamp);
  ahead.importance = run.terms.importance;
  ahead.deadline = run.terms.deadline;
  appends_.queue(std::move(ahead), hooks_.size());
}

DiskStatus Runner::disk() const {
  DiskStatus status = storage_work_.status(runtime_.now());
  if (store_ == nullptr) return status;
  StoreHealth health = store_->life()->health();
  status.scrub.bytes += health.scrubbed_bytes;
  status.scrub.damage_found += health.damage_found;
  status.scrub.damage_repaired += health.damage_repaired;
  status.database = std::move(health.database);
  return status;
}

void Runner::on_store_progress() {
  const std::string& failure = store_->life()->failure();
  std::string warning = store_->life()->take_warning();
  if (active()) {
    return turn([&] {
      if (!warning.empty()) show(Warning{std::move(warning)});
      failure.empty() ? step(protocol::Tick{}) : fail(absl::DataLossError(failure));
    });
  }
  if (!after_store_) return store_->flush(runtime_.now());  // Reads may wait for a commit.
  if (!warning.empty() && observer_) observer_(Warning{std::move(warning)});
  absl::AnyInvocable<void()> next = std::exchange(after_store_, nullptr);
  if (!failure.empty()) return start_failed(absl::FailedPreconditionError(failure));
  if (stop_wanted_ && store_->progress().is_busy) {
    return start_failed(absl::CancelledError("the node was shut down while it loaded its state"));
  }
  after_store(std::move(next));
}

}  // namespace synod
