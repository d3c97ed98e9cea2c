#include "disk.hpp"

#include <optional>
#include <utility>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <synod/journal.hpp>
#include <synod/posix_file_system.hpp>

#include "errors.hpp"

namespace console {

class Disk::Files {
 public:
  // A user may copy or move the whole data directory, so the journal trusts copies.
  Files(synod::NodeId owner, const std::string& directory)
      : files_(directory, [this](auto work) { asio::post(completions_, std::move(work)); }),
        journal_(files_, {.cluster = cluster_name(),
                          .node = owner,
                          .segment_bytes = 64u << 10,
                          .copies = synod::Copies::kTrusted}) {}

  absl::StatusOr<synod::Loaded> load() {
    std::optional<absl::StatusOr<synod::Loaded>> loaded;
    journal_.load([&loaded](absl::StatusOr<synod::Loaded> result) { loaded = std::move(result); });
    while (!loaded) completions_.run_one();
    return *std::move(loaded);
  }

  absl::Status write(const synod::WriteBatch& batch) {
    std::optional<absl::Status> status;
    const auto done = [&status](absl::Status result) { status = std::move(result); };
    if (journal_.write(batch, done) == synod::WriteStart::kWritten) return absl::OkStatus();
    while (!status) completions_.run_one();
    return *status;
  }

 private:
  asio::io_context completions_;
  asio::executor_work_guard<asio::io_context::executor_type> work_{completions_.get_executor()};
  synod::PosixFileSystem files_;
  synod::Journal journal_;
};

Disk::Disk(synod::NodeId owner, std::string directory)
    : owner_(owner), directory_(std::move(directory)) {}
Disk::Disk(Disk&&) noexcept = default;
Disk::~Disk() = default;

std::vector<synod::Record> Disk::load() {
  if (directory_.empty()) return in_memory_;
  files_.reset();  // It holds the directory's lock.
  files_ = std::make_unique<Files>(owner_, directory_);
  absl::StatusOr<synod::Loaded> loaded = files_->load();
  if (!loaded.ok()) throw CannotRun(directory_ + ": " + std::string(loaded.status().message()));
  if (loaded->memory != synod::MemoryKind::kDamaged) return std::move(loaded->records);
  throw CannotRun(directory_ + " is damaged, so its server may have forgotten a promise. Use " +
                  "another --data-dir");
}

void Disk::write(std::vector<synod::Record> records) {
  if (directory_.empty()) {
    in_memory_.append_range(records);
    return;
  }
  synod::WriteBatch batch;
  batch.records = std::move(records);
  const absl::Status status = files_->write(batch);
  if (!status.ok()) throw CannotRun(directory_ + ": " + std::string(status.message()));
  ++syncs_;
}

}  // namespace console
