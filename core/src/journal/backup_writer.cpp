#include "journal/backup_writer.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string_view>
#include <utility>

#include <synod/checksum.hpp>

#include "journal/backup/pruning.hpp"
#include "node/shared/descriptors.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::journal_format {
namespace {

constexpr const char* kUnfinishedBackup = "backup.new";
constexpr std::size_t kRoundDigits = 20;
constexpr std::string_view kStaleSuffix = ".stale";

// A recovered cluster uses the rounds of the old one again, so each cluster has its own names. So
// has the schedule, because it must not remove a backup that a person has made.
std::string backup_prefix(const BackupPlan& plan) {
  return "backup-" + to_string(plan.identity) + (plan.is_regular ? "-regular-" : "-");
}

// The names sort like their rounds.
std::string backup_name(const BackupPlan& plan) {
  const std::string round = std::to_string(plan.snapshot.round.value());
  return backup_prefix(plan) + std::string(kRoundDigits - round.size(), '0') + round;
}

std::string_view without_stale_suffix(std::string_view name) {
  if (name.ends_with(kStaleSuffix)) name.remove_suffix(kStaleSuffix.size());
  return name;
}

// The highest round comes first. Within a round, the name without a suffix does.
bool is_newer_backup(const std::string& one, const std::string& other) {
  return std::pair(without_stale_suffix(one), other.size()) >
         std::pair(without_stale_suffix(other), one.size());
}

bool is_backup_name(std::string_view name, const std::string& prefix) {
  name = without_stale_suffix(name);
  return name.starts_with(prefix) && name.size() == prefix.size() + kRoundDigits &&
         name.find_first_not_of("0123456789", prefix.size()) == std::string::npos;
}

absl::Status with_remedy(const absl::Status& status) {
  if (!absl::IsResourceExhausted(status) || lacks_descriptors(status)) return status;
  return absl::ResourceExhaustedError(
      std::string(status.message()) +
      ". The directory needs space for one more backup than it keeps: free some, or keep fewer");
}

}  // namespace

void BackupWriter::start(Done done) {
  done_ = std::move(done);
  files_.lock([self = shared_from_this()](const absl::Status& status) {
    if (status.ok()) return self->write_file();
    if (!absl::IsFailedPrecondition(status)) return self->done_(with_remedy(status));
    self->done_(absl::FailedPreconditionError(
        "a journal or another backup uses the directory: give each node a directory of its own for "
        "its backups"));
  });
}

// The last completion keeps this object alive for all steps.
void BackupWriter::write_file() {
  std::vector<Step> steps;
  steps.push_back([this](auto next) { remove_unfinished(std::move(next)); });
  steps.push_back([this](auto next) {
    files_.create(kUnfinishedBackup, kHeaderBytes + plan_.snapshot.size, std::move(next));
  });
  for (std::uint64_t offset = 0; offset < plan_.snapshot.size; offset += plan_.part_bytes) {
    steps.push_back([this](auto next) { copy_part(std::move(next)); });
  }
  steps.push_back([this](auto next) { write_header(std::move(next)); });
  steps.push_back([this](auto next) { choose_name(std::move(next)); });
  steps.push_back([this](auto next) { files_.rename(kUnfinishedBackup, name_, std::move(next)); });
  run_in_turn(std::move(steps), [this, self = shared_from_this()](const absl::Status& status) {
    if (!status.ok()) {
      return remove_unfinished(
          [self, status](const absl::Status& /*removed*/) { self->done_(with_remedy(status)); });
    }
    files_.list([self](absl::StatusOr<std::vector<std::string>> names) {
      names.ok() ? self->remove_old(*std::move(names)) : self->finish(names.status());
    });
  });
}

void BackupWriter::copy_part(FileSystem::Done done) {
  if (!cancelled_.ok()) return done(cancelled_);
  const std::uint64_t size = std::min(plan_.part_bytes, plan_.snapshot.size - copied_);
  storage_.read(
      {plan_.snapshot.round, copied_, size},
      [this, done = std::move(done)](const absl::StatusOr<Payload>& read) mutable {
        if (read.ok()) return write_part(*read, std::move(done));
        done(absl::DataLossError("the node cannot read its snapshot (" +
                                 std::string(read.status().message()) + "): back up again"));
      });
}

// Each part is synced, so that a journal on the same disk does not wait behind gigabytes.
void BackupWriter::write_part(const Payload& bytes, FileSystem::Done done) {
  const std::uint64_t offset = std::exchange(copied_, copied_ + bytes.size());
  const std::uint64_t seal_at =
      plan_.snapshot.size - std::min(plan_.snapshot.size, protocol::kSealBytes);
  const std::size_t before_seal = std::clamp(seal_at, offset, copied_) - offset;
  sealed_.add(bytes.bytes().first(before_seal));
  ByteWriter(seal_).raw(bytes.bytes().subspan(before_seal));
  checksum_ = crc32c(bytes.bytes(), checksum_);
  files_.write(
      kUnfinishedBackup, kHeaderBytes + offset, bytes.bytes(), true,
      [bytes, done = std::move(done)](const absl::Status& status) mutable { done(status); });
}

// A snapshot of the same round replaces even a held one, and may have other bytes. Only the seal
// shows that all parts are of one snapshot.
void BackupWriter::write_header(FileSystem::Done done) {
  if (ByteReader(seal_).u64() != sealed_.value()) {
    return done(absl::AbortedError("the snapshot changed while the node copied it: back up again"));
  }
  const Incarnation mark(completeness_field(plan_.completeness));
  put(SnapshotHeader{plan_.owner, plan_.snapshot.round, copied_, checksum_, mark}, header_);
  files_.write(kUnfinishedBackup, 0, header_, true, std::move(done));
}

// A backup replaces one of the same round, unless that is better. A stale one then gets a suffix.
void BackupWriter::choose_name(FileSystem::Done done) {
  name_ = backup_name(plan_);
  if (plan_.completeness == Completeness::kComplete) return done(absl::OkStatus());
  auto choose = [this, done = std::move(done)](const absl::StatusOr<Bytes>& read) mutable {
    const bool may_replace = read.ok() ? completeness_in_header(*read) == Completeness::kKnownStale
                                       : absl::IsNotFound(read.status());
    if (!may_replace) name_ += kStaleSuffix;
    done(absl::OkStatus());
  };
  files_.read_part(name_, 0, kHeaderBytes, std::move(choose));
}

void BackupWriter::remove_unfinished(FileSystem::Done done) {
  files_.remove(kUnfinishedBackup, [done = std::move(done)](const absl::Status& status) mutable {
    done(absl::IsNotFound(status) ? absl::OkStatus() : status);
  });
}

// By round, not by age: a node that lost its memory and is far behind must not replace good backups
// by older states. The new backup always stays, because the caller gets its name.
void BackupWriter::remove_old(std::vector<std::string> names) {
  const std::string prefix = backup_prefix(plan_);
  std::erase_if(names, [&](const std::string& name) { return !is_backup_name(name, prefix); });
  std::ranges::sort(names, is_newer_backup);
  const bool is_among_kept = std::ranges::contains(names | std::views::take(plan_.keep), name_);
  std::erase(names, name_);
  std::ranges::reverse(names);
  // A file with a damaged header must not take the place of a sound one.
  const auto recognize = [](std::span<const std::byte> beginning) {
    SnapshotHeader header;
    const bool is_sound = get(beginning, header) == HeaderKind::kSound;
    return is_sound ? std::optional(completeness_in_header(beginning)) : std::nullopt;
  };
  prune_backups({files_, std::move(names), is_among_kept ? plan_.keep - 1 : plan_.keep, best_,
                 kHeaderBytes, recognize},
                [self = shared_from_this()](const absl::Status& status) { self->finish(status); });
}

void BackupWriter::finish(const absl::Status& removal) {
  if (removal.ok()) {
    return done_(Backup{name_, plan_.snapshot.round, kHeaderBytes + copied_,
                        plan_.completeness == Completeness::kKnownStale});
  }
  done_(
      absl::Status(removal.code(), name_ + " is whole, but the node cannot remove older backups (" +
                                       std::string(removal.message()) + "): remove them by hand"));
}

}  // namespace synod::journal_format
