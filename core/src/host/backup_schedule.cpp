#include "host/backup_schedule.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <thread>
#include <utility>

#include "host/posix/start_thread.hpp"
#include "journal/format.hpp"

namespace synod {
namespace {

constexpr Duration kBackupRetryMax = std::chrono::minutes(1);

bool is_complete_backup(const std::filesystem::path& path, CompletenessReader reader) {
  Bytes beginning(journal_format::kHeaderBytes);
  std::ifstream file(path, std::ios::binary);
  file.read(reinterpret_cast<char*>(beginning.data()), journal_format::kHeaderBytes);
  return !file.fail() && reader(beginning) == journal_format::Completeness::kComplete;
}

std::optional<BackupSchedule::Time> time_of_newest_file(const std::string& directory,
                                                        const std::string& prefix,
                                                        CompletenessReader reader) {
  namespace fs = std::filesystem;
  std::optional<fs::file_time_type> newest;
  std::error_code error;
  for (fs::directory_iterator file(directory, error); !error && file != fs::directory_iterator();
       file.increment(error)) {
    if (!file->path().filename().string().starts_with(prefix)) continue;
    std::error_code gone;
    const fs::file_time_type written = file->last_write_time(gone);
    const bool is_candidate = !gone && newest < written && file->is_regular_file(gone);
    if (is_candidate && is_complete_backup(file->path(), reader)) newest = written;
  }
  if (!newest.has_value()) return std::nullopt;
  return std::chrono::time_point_cast<BackupSchedule::Time::duration>(
      std::chrono::file_clock::to_sys(*newest));
}

// Another thread looks, because that disk may hang. The future's destructor does not wait for it.
std::future<std::optional<BackupSchedule::Time>> find_newest_backup(const std::string& directory,
                                                                    ClusterId cluster,
                                                                    CompletenessReader reader) {
  std::packaged_task<std::optional<BackupSchedule::Time>()> task(
      [directory, reader, prefix = "backup-" + to_string(cluster) + "-"] {
        return time_of_newest_file(directory, prefix, reader);
      });
  auto result = task.get_future();
  if (!posix::start_errand(std::move(task)).ok()) return {};  // The caller asks again.
  return result;
}

}  // namespace

BackupSchedule::BackupSchedule(Duration interval, std::string directory, CompletenessReader reader)
    : interval_(std::min<Duration>(interval, std::chrono::years(100))),
      directory_(std::move(directory)),
      reader_(reader) {}

bool BackupSchedule::follow(const ReplicaView& node, Timestamp now, BackupStatus& status) {
  if (node.cluster_id == ClusterId()) return false;
  if (!has_begun_) {
    if (!search_.valid()) search_ = find_newest_backup(directory_, node.cluster_id, reader_);
    if (!search_.valid() || search_.wait_for(Duration::zero()) != std::future_status::ready)
      return false;
    const std::optional<Time> newest = search_.get();
    const Time wall_clock = std::chrono::system_clock::now();
    if (newest <= wall_clock) status.newest = std::max(status.newest, newest);
    begin(newest, wall_clock, now);
  }
  return take_turn(node, now);
}

// A file from the future shows that a clock was wrong, and says nothing about its age.
void BackupSchedule::begin(std::optional<Time> newest, Time now, Timestamp steady_now) {
  has_begun_ = true;
  const bool has_age = newest.has_value() && *newest <= now;
  const Duration age = has_age ? std::chrono::floor<Duration>(now - *newest) : interval_;
  due_at_ = steady_now.after(interval_ - std::min(age, interval_));
}

bool BackupSchedule::take_turn(const ReplicaStatus& node, Timestamp now) {
  if (now < due_at_) return false;
  if (!node.leader.is_known() || node.standing == Standing::kNoState) {
    goal_.reset();
    return false;
  }
  goal_ = std::min(goal_.value_or(node.highest_seen), node.highest_seen);
  if (node.standing == Standing::kLagging && node.applied < *goal_) return false;
  goal_.reset();
  began_at_ = now;
  due_at_ = Timestamp::max();
  return true;
}

void BackupSchedule::on_ended(bool has_succeeded, Timestamp now) {
  due_at_ =
      has_succeeded ? began_at_.after(interval_) : now.after(std::min(interval_, kBackupRetryMax));
}

}  // namespace synod
