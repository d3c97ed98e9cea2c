#include "simulation/ledger/watched_files.hpp"

#include "journal/format.hpp"

namespace synod::simulation {

WatchedFiles::~WatchedFiles() {
  files_.reset();
  for (const auto& [from, to] : renames_) {
    if (disk_.content(from) == nullptr) ledger_.note_rename(from, to);
  }
  ledger_.keep_only(disk_.names());
}

void WatchedFiles::write(const std::string& name, std::uint64_t offset,
                         std::span<const std::byte> bytes, bool sync, Done done) {
  ledger_.note_write(name, offset, bytes, records_);
  if (sync) done = noting_sync(name, offset, std::move(done));
  files_->write(name, offset, bytes, sync, std::move(done));
}

void WatchedFiles::write_sectors(const std::string& name, std::uint64_t offset,
                                 std::span<const std::byte> bytes, Done done) {
  ledger_.note_write(name, offset, bytes, records_);
  files_->write_sectors(name, offset, bytes, noting_sync(name, offset, std::move(done)));
}

FileSystem::Done WatchedFiles::noting_sync(const std::string& name, std::uint64_t offset,
                                           Done done) {
  return [this, name, offset, done = std::move(done)](absl::Status status) mutable {
    if (status.ok()) ledger_.note_sync(name, offset);
    done(std::move(status));
  };
}

// No fault damages a snapshot before it gets its name, so its content is then as it was written.
void WatchedFiles::rename(const std::string& from, const std::string& to, Done done) {
  const Bytes* const content = disk_.content(from);
  if (from == journal_format::kUnfinishedSnapshotName && content != nullptr) {
    ledger_.note_snapshot(from, *content);
  }
  renames_.emplace_back(from, to);
  files_->rename(from, to, [this, done = std::move(done)](absl::Status status) mutable {
    if (status.ok()) ledger_.note_rename(renames_.front().first, renames_.front().second);
    renames_.pop_front();
    done(std::move(status));
  });
}

void WatchedFiles::remove(const std::string& name, Done done) {
  files_->remove(name, [this, name, done = std::move(done)](absl::Status status) mutable {
    if (status.ok()) ledger_.note_removal(name);
    done(std::move(status));
  });
}

}  // namespace synod::simulation
