// File: storage_adapter.hpp
//
// Lets a node use a storage for release 0.1, which saves snapshots whole and has neither read() nor
// hold() (ADR 56). Not for applications.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include <synod/storage.hpp>

namespace synod::compat {

// Finds out at the end of the load which kind `inner` is, and only passes calls on to a later one.
//
// A storage of 0.1 drops all earlier records, and all other snapshots, at a checkpoint. But the
// node writes a checkpoint before its snapshot. So the adapter writes it as an ordinary batch, and
// once more as a checkpoint, with all records since, when that snapshot is the newest one saved.
class StorageAdapter final : public Storage {
 public:
  // Runs a function on the node's thread, after the present call.
  using Post = std::function<void(absl::AnyInvocable<void()>)>;

  StorageAdapter(std::shared_ptr<Storage> inner, Post post)
      : inner_(std::move(inner)), post_(std::move(post)) {}

  // Valid after the load.
  [[nodiscard]] bool adapts() const { return adapts_; }

  void load(LoadDone done) override { inner_->load(after_load(std::move(done))); }
  void load_in_parts(LoadDone done) override { inner_->load_in_parts(after_load(std::move(done))); }
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void save(const SnapshotPart& part, WriteDone done) override;
  void read(const SnapshotRange& range, SnapshotReadDone done) override;
  void hold(const std::set<RoundNum>& rounds) override {
    adapts_ ? snapshots_.hold(rounds) : inner_->hold(rounds);
  }

  void read_records(RecordPartDone done) override { inner_->read_records(std::move(done)); }
  [[nodiscard]] bool rewind_records() override { return inner_->rewind_records(); }
  [[nodiscard]] std::uint64_t size() const override { return inner_->size(); }
  [[nodiscard]] std::optional<std::uint64_t> space_left() override { return inner_->space_left(); }
  void keep_free(std::uint64_t bytes) override { inner_->keep_free(bytes); }
  [[nodiscard]] bool is_nearly_full() const override { return inner_->is_nearly_full(); }
  void mark_durable() override { inner_->mark_durable(); }
  void keep_violation(const std::string& text) override { inner_->keep_violation(text); }
  [[nodiscard]] bool scrub(std::uint64_t bytes_max, ScrubDone done) override {
    return inner_->scrub(bytes_max, std::move(done));
  }
  void allow_format(std::uint8_t format) override { inner_->allow_format(format); }
  [[nodiscard]] WriteStatus write_status() const override { return inner_->write_status(); }
  void keep_past(const PastSize& size) override { inner_->keep_past(size); }
  [[nodiscard]] absl::StatusOr<std::vector<PlacedEntry>> read_past(
      RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress) override {
    return inner_->read_past(first, count_max, on_progress);
  }

 private:
  [[nodiscard]] LoadDone after_load(LoadDone done);
  void keep_snapshot_of(Loaded loaded, LoadDone done);
  void on_written(const WriteBatch& batch, bool is_durable);
  void save_whole(const SnapshotPtr& snapshot, WriteDone done);
  [[nodiscard]] bool may_checkpoint(RoundNum round) const;

  std::shared_ptr<Storage> inner_;
  Post post_;
  bool adapts_ = false;
  Bytes unfinished_;
  MemorySnapshots snapshots_;  // Only those that `inner_` has saved.
  bool is_saving_ = false;
  // A checkpoint that `inner_` has got as an ordinary batch, and the records since.
  std::optional<WriteBatch> postponed_;
  std::uint64_t postponed_bytes_ = 0;
  bool is_checkpointing_ = false;
  absl::AnyInvocable<void()> after_checkpoint_;  // A save that the checkpoint might remove.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace synod::compat
