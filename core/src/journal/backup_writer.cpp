#include "journal/backup_writer.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include <synod/checksum.hpp>

#include "node/shared/descriptors.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::journal_format {
namespace {

constexpr const char* kUnfinishedBackup = "backup.new";
constexpr std::size_t kRoundDigits = 20;

// A recovered cluster uses the rounds of the old one again, so each cluster has its own names.
std::string backup_prefix(const BackupPlan& plan) {
  return "backup-" + to_string(plan.identity) + "-";
}

// The names sort like their rounds.
std::string backup_name(const BackupPlan& plan) {
  const std::string round = std::to_string(plan.snapshot.round.value());
  return backup_prefix(plan) + std::string(kRoundDigits - round.size(), '0') + round;
}

bool is_backup_name(const std::string& name, const std::string& prefix) {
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
  steps.push_back(
      [this](auto next) { files_.rename(kUnfinishedBackup, backup_name(plan_), std::move(next)); });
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
  put(SnapshotHeader{plan_.owner, plan_.snapshot.round, copied_, checksum_, Incarnation()},
      header_);
  files_.write(kUnfinishedBackup, 0, header_, true, std::move(done));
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
  std::ranges::sort(names, std::greater());
  std::vector<Step> steps;
  for (std::size_t i = plan_.keep; i < names.size(); ++i) {
    if (names[i] == backup_name(plan_)) continue;
    steps.push_back([this, name = names[i]](auto next) { files_.remove(name, std::move(next)); });
  }
  run_in_turn(std::move(steps),
              [self = shared_from_this()](const absl::Status& status) { self->finish(status); });
}

void BackupWriter::finish(const absl::Status& removal) {
  const std::string name = backup_name(plan_);
  if (removal.ok()) return done_(Backup{name, plan_.snapshot.round, kHeaderBytes + copied_});
  done_(
      absl::Status(removal.code(), name + " is whole, but the node cannot remove older backups (" +
                                       std::string(removal.message()) + "): remove them by hand"));
}

}  // namespace synod::journal_format
