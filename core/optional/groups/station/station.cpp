#include "groups/station/station.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "groups/journal/history.hpp"
#include "groups/station/remote_storage.hpp"
#include "journal/migration_advice.hpp"

namespace synod::groups {

JournalStation::JournalStation(std::unique_ptr<Runtime> runtime, std::unique_ptr<FileSystem> files,
                               Post post, const SharedJournalOptions& options, std::string name)
    : runtime_(std::move(runtime)),
      files_(std::move(files)),
      post_(std::move(post)),
      name_(std::move(name)),
      journal_(*files_, post_, options),
      log_(*journal_.log_),
      inbox_(std::make_shared<StationInbox>(post_, [weak = log_.weak_from_this()] {
        if (const auto log = weak.lock()) log->begin_batch();
      })) {}

JournalStation::~JournalStation() { log_.watch(nullptr); }

// Answers are posted, because they may destroy the files under the journal's own work.
void JournalStation::load(ListDone done) {
  runtime_->on_wake([weak = weak_from_this()] {
    if (const auto self = weak.lock()) self->on_wake();
  });
  journal_.load([this, done = std::move(done)](const absl::StatusOr<Loaded>& loaded) mutable {
    absl::StatusOr<std::vector<GroupId>> listed = std::vector<GroupId>();
    if (loaded.ok()) {
      is_loaded_ = true;
      copied_epoch_ = log_.header().copied;
      log_.watch(this);
      if (!loaded->detail.empty()) log(LogLevel::kWarning, loaded->detail);
      for (const std::uint64_t group : journal_.groups()) listed->emplace_back(group);
      if (hooks_.on_memory != nullptr) hooks_.on_memory(log_.table().memory());
      disk_.space_left = log_.journal().space_left();
      scrubber_.start();
    } else {
      listed = journal_format::with_directory(loaded.status(), name_);
    }
    post_([done = std::move(done), listed = std::move(listed)]() mutable {
      done(std::move(listed));
    });
  });
}

StorageStatus JournalStation::status() const {
  if (!is_loaded_) return {};
  const SharedJournalStatus journal = journal_.status();
  DiskStatus disk = disk_;
  const Timestamp now = runtime_->now();
  disk.current_write = now.since(std::min(began_at_, now));
  disk.space_left = log_.journal().space_left();  // An idle journal does not measure it.
  // A journal notices the lack only when it needs a segment, which may be long after the disk has
  // filled.
  const bool lacks_space =
      disk.space_left.value_or(UINT64_MAX) < log_.options().journal.segment_bytes;
  disk.scrub = scrubber_.status();
  disk.writes = log_.journal().write_status();
  return {.live_bytes = journal.live_bytes,
          .log_bytes = journal.log_bytes,
          .batches = journal.batches,
          .compactions = journal.compactions,
          .has_lost_groups = journal.has_lost_groups,
          .is_nearly_full = lacks_space || log_.is_nearly_full(),
          .hangs = hangs_,
          .disk = disk};
}

// --- The groups ----------------------------------------------------------------------------------

std::unique_ptr<Storage> JournalStation::storage(GroupId group, bool is_founded,
                                                 Post post_to_node) {
  return std::make_unique<RemoteStorage>(
      RemoteStorage::Route{weak_from_this(), inbox_, group, is_founded},
      NodeTask::Way{.post = std::move(post_to_node)});
}

void JournalStation::open(GroupId group, bool is_founded, OpenDone done) {
  when_steady(group, [this, group, is_founded, done = std::move(done)]() mutable {
    // A founder with a damaged memory would never vote, although nothing was acknowledged yet.
    const shared_format::StoredGroup* const stored = log_.table().find(group.value());
    const bool begins_anew = !is_founded && stored != nullptr && stored->writes.empty() &&
                             stored->creation.kind == shared_format::ItemKind::kReplacement;
    if (begins_anew)
      return erase(group, [weak = weak_from_this(), group,
                           done = std::move(done)](const absl::Status& erased) mutable {
        const auto self = weak.lock();
        if (self != nullptr) erased.ok() ? self->open(group, false, std::move(done)) : done(erased);
      });
    if (journal_.contains(group.value())) return open_listed(group, std::move(done));
    changing_[group];
    journal_.create(group.value(), is_founded ? GroupPast::kUnknown : GroupPast::kNone,
                    [this, group, done = std::move(done)](const absl::Status& status) mutable {
                      status.ok() ? open_listed(group, std::move(done)) : done(status);
                      end_change(group);
                    });
  });
}

void JournalStation::open_listed(GroupId group, OpenDone done) {
  absl::StatusOr<std::unique_ptr<Storage>> opened = journal_.open(group.value());
  if (!opened.ok()) return done(opened.status());
  done(std::unique_ptr<shared_format::GroupStorage>(
      static_cast<shared_format::GroupStorage*>(opened->release())));
}

void JournalStation::erase(GroupId group, WriteDone done) {
  auto answer = [this, done = std::move(done)](const absl::Status& status) mutable {
    post_([done = std::move(done), status]() mutable { done(status); });
  };
  when_steady(group, [this, group, answer = std::move(answer)]() mutable {
    if (!journal_.contains(group.value())) {
      log_.violations().forget(group.value());
      return answer(absl::OkStatus());
    }
    changing_[group];
    journal_.remove(group.value(),
                    [this, group, answer = std::move(answer)](const absl::Status& status) mutable {
                      answer(status);
                      end_change(group);
                    });
  });
}

bool JournalStation::has_violation(GroupId group) const {
  return !log_.violations().check(group.value()).ok();
}

std::optional<StoredRecords> JournalStation::records_of(GroupId group) const {
  const shared_format::StoredGroup* const stored = log_.table().find(group.value());
  if (stored == nullptr || stored->writes.empty()) return std::nullopt;
  std::optional<shared_format::History> history = shared_format::read_history(stored->writes);
  if (!history.has_value()) return std::nullopt;
  StoredRecords result{.snapshot = history->snapshot, .has_holes = history->parts.size() > 1};
  result.records = std::move(*history).records();
  return result;
}

void JournalStation::when_steady(GroupId group, absl::AnyInvocable<void()> work) {
  const auto change = changing_.find(group);
  change == changing_.end() ? work() : change->second.push_back(std::move(work));
}

void JournalStation::end_change(GroupId group) {
  auto change = changing_.extract(group);
  for (auto& work : change.mapped()) when_steady(group, std::move(work));
}

// --- Batches -------------------------------------------------------------------------------------

void JournalStation::on_batch_begun() {
  began_at_ = runtime_->now();
  arm();
}

// A mark costs a sync, so one serves all batches of a second.
void JournalStation::on_batch_ended() {
  const Timestamp now = runtime_->now();
  disk_.last_write = now.since(std::exchange(began_at_, Timestamp::max()));
  disk_.longest_write = std::max(disk_.longest_write, disk_.last_write);
  set_hang(false);
  mark_at_ = std::min(mark_at_, now.after(std::chrono::seconds(1)));
  if (now >= measure_at_) {
    measure_at_ = now.after(std::chrono::milliseconds(500));
    disk_.space_left = log_.journal().space_left();
  }
  bound_memory(now);
  shrink_idle_groups();
  arm();
}

// Each compaction copies the writes of all idle groups again, at the cost of the busy ones. So
// snapshots replace them, but only a few for each batch: a large snapshot is a file, and the next
// batch waits for its syncs.
void JournalStation::shrink_idle_groups() {
  constexpr int kSnapshotsOfBatch = 2;
  if (hooks_.take_snapshot == nullptr) return;
  const std::uint64_t copied = log_.header().copied;
  if (idle_.empty() && std::exchange(copied_epoch_, copied) != copied)
    idle_ = log_.table().choose_idle(copied);
  for (int asked = 0; asked < kSnapshotsOfBatch && !idle_.empty(); ++asked) {
    const GroupId group(idle_.back());
    idle_.pop_back();
    hooks_.take_snapshot(group);
  }
}

// Resting groups do not see that the disk is nearly full, so they are asked then too.
void JournalStation::bound_memory(Timestamp now) {
  const std::uint64_t memory = log_.table().memory();
  if (hooks_.on_memory != nullptr) hooks_.on_memory(memory);
  const std::uint64_t step = hooks_.memory_bytes / 8;
  const std::uint64_t wanted =
      log_.is_nearly_full() ? std::min(hooks_.memory_bytes, memory / 2) : hooks_.memory_bytes;
  choose_above_ = std::min(choose_above_, memory + step);
  const bool is_due = memory > choose_above_ || now >= choose_at_;
  if (memory <= wanted || !is_due || hooks_.take_snapshot == nullptr) return;
  choose_above_ = memory + step;
  choose_at_ = now.after(hooks_.tuning.storage_retry);
  for (const std::uint64_t group : log_.table().choose_for_snapshots(memory - wanted + step)) {
    hooks_.take_snapshot(GroupId(group));
  }
}

void JournalStation::on_failure(const absl::Status& failure) {
  const absl::Status told(failure.code(), "the shared journal in " + name_ +
                                              " has failed, so no group can go on here: " +
                                              std::string(failure.message()));
  if (hooks_.on_failure == nullptr) return log(LogLevel::kError, std::string(told.message()));
  post_([hook = hooks_.on_failure, told] { hook(told); });
}

// --- Time ----------------------------------------------------------------------------------------

// As for a node whose records pile up.
Timestamp JournalStation::hangs_at() const {
  if (hangs_ || began_at_ == Timestamp::max()) return Timestamp::max();
  return began_at_.after(5 * hooks_.tuning.quorum_timeout);
}

void JournalStation::set_hang(bool hangs) {
  if (std::exchange(hangs_, hangs) == hangs) return;
  log(hangs ? LogLevel::kWarning : LogLevel::kInfo,
      hangs ? "a write to the shared journal has taken several seconds, so this machine is silent "
              "until it ends: check the disk and the machine's load"
            : "the late write to the shared journal has ended");
  if (hooks_.on_hang != nullptr) hooks_.on_hang(hangs);
}

void JournalStation::on_wake() {
  const Timestamp now = runtime_->now();
  if (hangs_at() <= now) set_hang(true);
  if (mark_at_ <= now) {
    mark_at_ = Timestamp::max();
    journal_.mark_durable();
  }
  if (scrubber_.deadline() <= now) scrubber_.step();
  arm();
}

void JournalStation::arm() {
  runtime_->wake_at(std::min({hangs_at(), mark_at_, scrubber_.deadline()}));
}

void JournalStation::log(LogLevel level, std::string text) {
  LogRecord record{.level = level, .source = name_, .text = std::move(text)};
  hooks_.log != nullptr ? hooks_.log(record) : write_log(std::move(record));
}

}  // namespace synod::groups
