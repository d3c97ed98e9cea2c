#include "groups/backup/backup_run.hpp"

#include <utility>

#include <synod/status.hpp>

#include "groups/backup/offline_catalog.hpp"

namespace synod::groups {
namespace {

constexpr std::size_t kBackupJobsMax = 32;
constexpr std::uint64_t kSmallSnapshotBytesMax = 512u << 10;
constexpr std::uint64_t kFlawsNamedMax = 10;

// A node without a state refuses at once, and says nothing about the other groups.
bool has_waited_in_vain(const absl::Status& read) {
  const std::optional<AppendError> error = append_error(read);
  return !error.has_value() || error->kind != AppendErrorKind::kNoState;
}

// The text of a read that has timed out has the advice for a cluster without groups.
absl::Status blaming_group(const absl::Status& read) {
  std::optional<AppendError> error = append_error(read);
  if (!error.has_value() || error->kind != AppendErrorKind::kDeadline) return read;
  error->detail =
      "this needs a quorum of the group. Start its machines, make a `stale` backup, or recover the "
      "group (docs/how-to/groups-backups.md). `synod --group ID status` says what it waits for";
  return to_status(*error);
}

}  // namespace

BackupRun::BackupRun(HostParts host, ArchiveFile& file, BackupWish wish)
    : host_(std::move(host)), wish_(std::move(wish)), file_(file) {}

template <class Result, class... Given>
Reply<Result> BackupRun::then(void (BackupRun::*method)(const Result&, const Given&...),
                              Given... given) {
  return back_at_host<Result>(host_, weak_from_this(),
                              [this, method, ... given = std::move(given)](const Result& got) {
                                (this->*method)(got, given...);
                              });
}

Reply<absl::Status> BackupRun::if_ok(void (BackupRun::*method)()) {
  return back_at_host<absl::Status>(host_, weak_from_this(),
                                    [this, method](const absl::Status& status) {
                                      status.ok() ? (this->*method)() : done_(status);
                                    });
}

void BackupRun::start(Done done) {
  done_ = std::move(done);
  file_.open(if_ok(&BackupRun::read_catalog));
}

// --- The catalog ---------------------------------------------------------------------------------

void BackupRun::read_catalog() {
  host_.core.machines()->post(&NodeCore::read, wish_.consistency, then(&BackupRun::copy_catalog));
}

void BackupRun::copy_catalog(const absl::Status& read) {
  if (!read.ok()) return done_(blaming_group_0(read, "make a `stale` backup"));
  host_.core.machines()->post(&NodeCore::copy_snapshot, then(&BackupRun::on_catalog));
}

// Nothing of a group was acknowledged before the catalog had its identity.
void BackupRun::on_catalog(const absl::StatusOr<SnapshotPtr>& snapshot) {
  if (!snapshot.ok()) return done_(snapshot.status());
  OfflineCatalog saved;
  if (const absl::Status status = saved.load({{}, *snapshot}); !status.ok()) return done_(status);
  const NodeOptions& own = host_.workshop.inherited();
  std::vector<GroupId> awaited;
  for (const auto& [group, record] : saved.catalog().groups()) {
    const bool has_data = record.identity != ClusterId() && record.import_attempt == 0;
    if (has_data && record.has_member(own.id)) left_.push_back(group);
    if (record.awaits_recovery() && record.has_member(own.id)) awaited.push_back(group);
  }
  identity_ = host_.core.machines()->view().cluster_id;
  round_ = (*snapshot)->round;
  file_.add_label({own.id, Payload::copy_of(std::string_view(own.cluster)), identity_},
                  journal_format::stale_if(wish_.is_stale()));
  file_.encoder().add({BlockKind::kSnapshot, GroupId(0), round_}, (*snapshot)->bytes);
  for (const GroupId group : awaited) {
    note_failure(group, absl::UnavailableError("it waits for its recovery"));
  }
  begin_jobs();
}

// --- The groups ----------------------------------------------------------------------------------

void BackupRun::begin_jobs() {
  if (left_.empty()) {
    return file_.finish(identity_, wish_.is_regular,
                        flaws_.empty() ? std::nullopt : std::optional(missing_), wish_.options.keep,
                        if_ok(&BackupRun::finish));
  }
  for (; open_.size() < kBackupJobsMax && !left_.empty(); left_.pop_back()) {
    open_.insert(left_.back());
    host_.core.open(left_.back(), then(&BackupRun::on_opened, left_.back()));
  }
}

void BackupRun::on_opened(const absl::StatusOr<AnyNode>& node, const GroupId& group) {
  if (!open_.contains(group)) return;
  if (!node.ok()) return on_copied(node.status(), group);
  const Job job{group, NodeCorePtr(node->node, node->core)};
  job.node->post(&NodeCore::read, reads_ ? wish_.consistency : Consistency::kStale,
                 then(&BackupRun::on_read, job));
}

// After a time-out the backup is partial anyway, and each further one would take a time-out.
void BackupRun::on_read(const absl::Status& status, const Job& job) {
  if (!open_.contains(job.group)) return;
  if (status.ok()) {
    return job.node->post(&NodeCore::take_snapshot, then(&BackupRun::on_saved, job));
  }
  note_failure(job.group, blaming_group(status));
  if (!flaws_.contains(job.group)) return end_job(job.group);
  if (has_waited_in_vain(status)) reads_ = false;
  job.node->post(&NodeCore::take_snapshot, then(&BackupRun::on_salvaged, job));
}

// The group has its flaw already. A state that has failed gives the round before that. If it was
// dropped, only the node's own backup rebuilds it.
void BackupRun::on_salvaged(const absl::StatusOr<SavedSnapshot>& saved, const Job& job) {
  if (saved.ok()) return on_saved(saved, job);
  if (open_.contains(job.group)) large_.push_back(job);
  end_job(job.group);
}

void BackupRun::on_saved(const absl::StatusOr<SavedSnapshot>& saved, const Job& job) {
  if (!open_.contains(job.group)) return;
  if (!saved.ok()) return on_copied(saved.status(), job.group);
  if (!saved->is_stub && saved->size <= kSmallSnapshotBytesMax) {
    return job.node->post(&NodeCore::copy_snapshot, then(&BackupRun::on_copied, job.group));
  }
  large_.push_back(job);
  end_job(job.group);
}

void BackupRun::on_copied(const absl::StatusOr<SnapshotPtr>& snapshot, const GroupId& group) {
  if (!open_.contains(group)) return;
  if (snapshot.ok()) {
    file_.encoder().add({BlockKind::kSnapshot, group, (*snapshot)->round}, (*snapshot)->bytes);
    missing_.erase(group);
  } else {
    note_failure(group, snapshot.status());
  }
  end_job(group);
}

void BackupRun::end_job(GroupId group) {
  if (open_.erase(group) > 0 && open_.empty()) copy_large();
}

void BackupRun::give_up(GroupId group, const absl::Status& why) {
  if (open_.contains(group)) return on_copied(why, group);
  if (group == streamed_) return on_backed_up(why, {group});
  const auto is_its_job = [group](const Job& job) { return job.group == group; };
  if (std::erase_if(large_, is_its_job) > 0) note_failure(group, why);
}

void BackupRun::copy_large() {
  if (large_.empty()) return file_.flush(if_ok(&BackupRun::begin_jobs));
  const Job job = std::move(large_.front());
  large_.pop_front();
  streamed_ = job.group;
  // This run has made the read that counts. The node reads again only so that its own log and
  // status do not call the scratch file stale.
  const bool is_stale = wish_.is_stale() || !flaws_.empty();
  job.node->post(&NodeCore::back_up, file_.scratch_folder(), BackupOptions{.keep = 1},
                 is_stale ? BackupDemand::kNone : BackupDemand::kIfPossible,
                 then(&BackupRun::on_backed_up, job));
}

void BackupRun::on_backed_up(const absl::StatusOr<Backup>& backup, const Job& job) {
  if (job.group != streamed_) return;
  streamed_ = GroupId(0);
  if (backup.ok()) {
    missing_.erase(job.group);
    return file_.take_over(job.group, *backup, if_ok(&BackupRun::copy_large));
  }
  note_failure(job.group, backup.status());
  copy_large();
}

// A group that has left this machine meanwhile is no flaw.
void BackupRun::note_failure(GroupId group, const absl::Status& why) {
  if (const Catalog* const catalog = host_.environment.catalog()) {
    if (catalog->is_removed(group)) return file_.encoder().add({BlockKind::kRemoval, group});
    const GroupRecord* const record = catalog->find(group);
    if (record != nullptr && !record->has_member(host_.workshop.inherited().id)) return;
  }
  if (!flaws_.insert(group).second) return;
  missing_.insert(group);
  const std::string text(why.message());
  file_.encoder().add({BlockKind::kFlaw, group}, std::as_bytes(std::span(text)));
  if (flaws_.size() == 1) {
    flawed_ = describe(group) + " (" + text + ")";
  } else if (flaws_.size() <= kFlawsNamedMax) {
    flawed_ += ", " + describe(group);
  }
}

void BackupRun::finish() {
  if (flaws_.empty()) return done_(Backup{file_.path(), round_, file_.size(), wish_.is_stale()});
  std::string flawed = flawed_;
  if (flaws_.size() > kFlawsNamedMax)
    flawed += ", and " + std::to_string(flaws_.size() - kFlawsNamedMax) + " more";
  done_(absl::UnavailableError("it could not read or save " + flawed +
                               ". What it could save is in " + file_.path()));
}

}  // namespace synod::groups
