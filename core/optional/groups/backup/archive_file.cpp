#include "groups/backup/archive_file.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <utility>

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <synod/checksum.hpp>
#include <synod/fields.hpp>
#include <synod/hash.hpp>

#include "journal/backup/pruning.hpp"
#include "journal/format.hpp"
#include "journal/steps.hpp"

namespace synod::groups {
namespace {

constexpr const char* kUnfinishedArchive = "backup.new";
constexpr std::uint64_t kArchivePartBytes = 1u << 20;
constexpr std::size_t kArchiveDigits = 10;

void remove_files(FileSystem& files, const std::vector<std::string>& names, FileSystem::Done done) {
  std::vector<journal_format::Step> steps;
  steps.reserve(names.size());
  for (const std::string& name : names) {
    steps.emplace_back(std::bind_front(&FileSystem::remove, &files, name));
  }
  journal_format::run_in_turn(std::move(steps), std::move(done));
}

// Sixteen digits that differ for different sets.
std::string name_of_set(const std::set<GroupId>& groups) {
  std::uint64_t hash = 0;
  for (const GroupId group : groups) hash = mix(hash + group.value());
  return absl::StrCat(absl::Hex(hash, absl::kZeroPad16));
}

void encode_label(ArchiveEncoder& encoder, const BackupLabel& label,
                  journal_format::Completeness completeness) {
  encoder.add({BlockKind::kBackupLabel, GroupId(0), RoundNum(completeness_field(completeness))},
              to_payload(label).bytes());
}

// The bytes of such a backup up to the end of its label. Their number is the same for any
// completeness.
Payload beginning_of_backup(const BackupLabel& label, journal_format::Completeness completeness) {
  ArchiveEncoder encoder;
  encode_label(encoder, label, completeness);
  return encoder.take();
}

}  // namespace

ArchiveFile::ArchiveFile(std::string directory, Runtime& runtime)
    : directory_(std::move(directory)), runtime_(runtime), files_(directory_, runtime) {}

ArchiveFile::~ArchiveFile() {
  if (is_unfinished_) files_.remove(kUnfinishedArchive, [](const absl::Status& /*status*/) {});
}

ArchiveFile::Done ArchiveFile::as_operation(Done done) {
  is_busy_ = true;
  return [this, done = std::move(done)](const absl::Status& status) mutable {
    is_busy_ = false;
    closed_ != nullptr ? discard() : done(status);
  };
}

void ArchiveFile::close(Done done) {
  closed_ = std::move(done);
  if (!is_busy_) discard();
}

void ArchiveFile::discard() {
  Done done = std::exchange(closed_, nullptr);
  if (!std::exchange(is_unfinished_, false)) return done(absl::OkStatus());
  files_.remove(kUnfinishedArchive, std::move(done));
}

void ArchiveFile::open(Done done) {
  done = as_operation(std::move(done));
  files_.lock([this, done = std::move(done)](const absl::Status& status) mutable {
    if (absl::IsFailedPrecondition(status)) {
      return done(absl::FailedPreconditionError(
          "a journal or another backup uses the directory: give each machine one of its own"));
    }
    if (!status.ok()) return done(status);
    is_unfinished_ = true;
    files_.remove(kUnfinishedArchive, [](const absl::Status& /*there may be none*/) {});
    files_.create(kUnfinishedArchive, 0, std::move(done));
  });
}

void ArchiveFile::add_label(const BackupLabel& label, journal_format::Completeness completeness) {
  encode_label(encoder_, label, completeness);
  label_ = label;
  best_ = completeness;
}

void ArchiveFile::flush(Done done) { write(false, as_operation(std::move(done))); }

// It syncs often, so that a journal on the same disk does not wait behind gigabytes.
void ArchiveFile::write(bool syncs, Done done) {
  const Payload bytes = encoder_.take();
  const std::uint64_t offset = std::exchange(written_, written_ + bytes.size());
  if (syncs || written_ - synced_ >= kArchivePartBytes) synced_ = written_;
  files_.write(
      kUnfinishedArchive, offset, bytes.bytes(), synced_ == written_,
      [bytes, done = std::move(done)](const absl::Status& status) mutable { done(status); });
}

void ArchiveFile::take_over(GroupId group, const Backup& backup, Done done) {
  if (scratch_ == nullptr) scratch_ = std::make_unique<PosixFileSystem>(scratch_folder(), runtime_);
  encoder_.begin(
      {BlockKind::kSnapshot, group, backup.round, backup.bytes - journal_format::kHeaderBytes});
  copied_checksum_ = 0;
  copy_part(std::filesystem::path(backup.path).filename(), 0, backup.bytes,
            as_operation(std::move(done)));
}

void ArchiveFile::copy_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                            Done done) {
  const auto changed = [name] { return absl::DataLossError("scratch/" + name + " has changed"); };
  if (closed_ != nullptr) return done(absl::CancelledError());
  if (offset == size) {
    encoder_.end();
    return copied_checksum_ == expected_checksum_ ? clear_scratch(std::move(done))
                                                  : done(changed());
  }
  const std::uint64_t end = std::min(size, offset + kArchivePartBytes);
  auto copy = [=, this, done = std::move(done)](const absl::StatusOr<Bytes>& read) mutable {
    if (!read.ok()) return done(read.status());
    if (read->size() != end - offset) return done(changed());
    std::span<const std::byte> part = *read;
    if (offset == 0) {
      journal_format::SnapshotHeader header;
      if (get(part, header) != journal_format::HeaderKind::kSound) return done(changed());
      expected_checksum_ = header.body_checksum;
      part = part.subspan(journal_format::kHeaderBytes);
    }
    copied_checksum_ = crc32c(part, copied_checksum_);
    encoder_.extend(part);
    write(false,
          [this, name, end, size, done = std::move(done)](const absl::Status& status) mutable {
            status.ok() ? copy_part(name, end, size, std::move(done)) : done(status);
          });
  };
  scratch_->read_part(name, offset, end - offset, std::move(copy));
}

// A crash may have left other files.
void ArchiveFile::clear_scratch(Done done) {
  scratch_->list(
      [this, done = std::move(done)](absl::StatusOr<std::vector<std::string>> names) mutable {
        if (!names.ok()) return done(names.status());
        std::erase_if(*names, [](const std::string& name) { return !name.starts_with("backup-"); });
        remove_files(*scratch_, *names, std::move(done));
      });
}

void ArchiveFile::finish(ClusterId cluster, bool is_regular,
                         const std::optional<std::set<GroupId>>& missing, std::uint32_t keep,
                         Done done) {
  done = as_operation(std::move(done));
  encoder_.add({BlockKind::kEnd});
  const std::string whole =
      "backup-" + to_string(cluster) + (is_regular ? "-regular-groups-" : "-groups-");
  const std::string partial = "partial-" + whole;
  if (!missing.has_value() && best_ != journal_format::Completeness::kKnownStale) {
    done = [this, partial, keep, end = std::move(done)](const absl::Status& status) mutable {
      status.ok() ? prune_partial_backups(partial, keep - 1, std::move(end)) : end(status);
    };
  }
  const std::string prefix = missing.has_value() ? partial + name_of_set(*missing) + "-" : whole;
  write(true, [this, prefix, keep, done = std::move(done)](const absl::Status& status) mutable {
    if (!status.ok()) return done(status);
    files_.list([this, prefix, keep,
                 done = std::move(done)](absl::StatusOr<std::vector<std::string>> names) mutable {
      names.ok() ? rename(*std::move(names), prefix, keep, std::move(done)) : done(names.status());
    });
  });
}

void ArchiveFile::prune_partial_backups(std::string prefix, std::uint32_t keep, Done done) {
  files_.list([this, keep, prefix = std::move(prefix),
               done = std::move(done)](absl::StatusOr<std::vector<std::string>> names) mutable {
    if (!names.ok()) return done(names.status());
    std::erase_if(*names, [&prefix](const std::string& name) {
      return !name.starts_with(prefix) ||
             name.size() != prefix.size() + name_of_set({}).size() + 1 + kArchiveDigits;
    });
    std::ranges::sort(*names);
    prune(*std::move(names), keep, std::move(done));
  });
}

void ArchiveFile::give_name(Done done) {
  files_.rename(kUnfinishedArchive, name_,
                [this, done = std::move(done)](const absl::Status& status) mutable {
                  is_unfinished_ = !status.ok();
                  done(status);
                });
}

void ArchiveFile::rename(std::vector<std::string> names, const std::string& prefix,
                         std::uint32_t keep, Done done) {
  std::erase_if(names, [&prefix](const std::string& name) {
    return !name.starts_with(prefix) || name.size() != prefix.size() + kArchiveDigits ||
           name.find_first_not_of("0123456789", prefix.size()) != std::string::npos;
  });
  std::ranges::sort(names);
  std::uint64_t last = 0;
  if (!names.empty() && !absl::SimpleAtoi(names.back().substr(prefix.size()), &last)) last = 0;
  name_ = absl::StrCat(prefix, absl::Dec(last + 1, absl::kZeroPad10));
  give_name([this, old = std::move(names), keep,
             done = std::move(done)](const absl::Status& status) mutable {
    status.ok() ? prune(std::move(old), keep - 1, std::move(done)) : done(status);
  });
}

// Machines may share a directory by mistake, and each has other groups. A file stays also if its
// label is damaged.
void ArchiveFile::prune(std::vector<std::string> names, std::uint32_t keep, Done done) {
  const auto recognize = [this](std::span<const std::byte> beginning) {
    const journal_format::Completeness found = completeness_in_label(beginning);
    const bool is_own = std::ranges::equal(beginning, beginning_of_backup(label_, found).bytes());
    return is_own ? std::optional(found) : std::nullopt;
  };
  journal_format::prune_backups(
      {files_, std::move(names), keep, best_, beginning_of_backup(label_, best_).size(), recognize},
      std::move(done));
}

}  // namespace synod::groups
