// A durable storage that keeps everything in one file, and replaces the file at each change.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include <synod/runtime.hpp>
#include <synod/storage.hpp>

namespace board {

// A rename replaces the file, so a crash leaves the old content or the new one. Each change writes
// everything and blocks the node's thread: this suits a small state with frequent snapshots.
class FileStorage final : public synod::Storage {
 public:
  // Creates the directory if necessary, and locks it.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<synod::Storage>> open(
      synod::Runtime& runtime, const std::string& directory);
  ~FileStorage() override;

  void load(synod::LoadDone done) override;
  synod::WriteStart write(const synod::WriteBatch& batch, synod::WriteDone done) override;
  void save(const synod::SnapshotPart& part, synod::WriteDone done) override;
  void read(const synod::SnapshotRange& range, synod::SnapshotReadDone done) override;
  void hold(const std::set<synod::RoundNum>& rounds) override { snapshots_.hold(rounds); }
  [[nodiscard]] std::uint64_t size() const override { return size_; }

 private:
  FileStorage(synod::Runtime& runtime, std::string path, int directory)
      : runtime_(runtime), path_(std::move(path)), directory_(directory) {}

  [[nodiscard]] absl::StatusOr<synod::Loaded> read_file();
  [[nodiscard]] absl::Status store();
  [[nodiscard]] synod::Bytes encode() const;
  [[nodiscard]] bool decode(std::span<const std::byte> bytes);

  // The node does not allow an answer inside its call.
  template <class Done, class Result>
  void answer(Done done, Result result) {
    runtime_.post([done = std::move(done), result]() mutable { done(std::move(result)); });
  }

  synod::Runtime& runtime_;
  std::string path_;
  int directory_;
  std::vector<synod::Record> records_;
  synod::MemorySnapshots snapshots_;
  synod::RoundNum checkpoint_;  // The round of the last one, and where it begins in `records_`.
  std::uint64_t checkpoint_at_ = 0;
  std::uint64_t size_ = 0;
  absl::Status failure_;  // A sync that succeeds after a failed one proves nothing.
};

}  // namespace board
