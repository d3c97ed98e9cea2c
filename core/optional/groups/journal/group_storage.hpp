// The Storage of one open group.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include <synod/detail/lifetime.hpp>
#include <synod/storage.hpp>

#include "groups/journal/history.hpp"
#include "groups/journal/shared_log.hpp"

namespace synod::groups::shared_format {

// It holds only what ends when the group is closed. The table has the rest.
class GroupStorage final : public Storage {
 public:
  GroupStorage(std::shared_ptr<SharedLog> log, StoredGroup& group);
  ~GroupStorage() override;
  GroupStorage(const GroupStorage&) = delete;
  GroupStorage& operator=(const GroupStorage&) = delete;

  void load(LoadDone done) override { begin_load(false, std::move(done)); }
  void load_in_parts(LoadDone done) override { begin_load(true, std::move(done)); }
  void read_records(RecordPartDone done) override;
  [[nodiscard]] bool rewind_records() override { return true; }
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void write(EncodedWrite encoded, WriteDone done);
  void save(const SnapshotPart& part, WriteDone done) override;
  void read(const SnapshotRange& range, SnapshotReadDone done) override;
  void hold(const std::set<RoundNum>& rounds) override;
  [[nodiscard]] std::uint64_t size() const override;
  [[nodiscard]] std::optional<std::uint64_t> space_left() override;
  void keep_free(std::uint64_t bytes) override { log_->keep_free(group_, bytes); }
  [[nodiscard]] bool is_nearly_full() const override { return log_->is_nearly_full(); }
  void mark_durable() override { log_->mark_durable(group_.last_batch); }
  void keep_violation(const std::string& text) override;
  [[nodiscard]] WriteStatus write_status() const override;

 private:
  struct Read {
    SnapshotReadDone done;
    std::optional<absl::StatusOr<Payload>> result;
  };

  void begin_load(bool is_in_parts, LoadDone done);
  [[nodiscard]] absl::StatusOr<Loaded> describe_memory(bool is_in_parts);
  [[nodiscard]] absl::Status describe_loss(History history, bool is_in_parts, Loaded& loaded);
  [[nodiscard]] absl::StatusOr<RecordPart> take_part();
  void save_small(RoundNum round, WriteDone done);
  void save_large(const SnapshotPart& part, WriteDone done);
  [[nodiscard]] absl::StatusOr<Payload> read_small(const SnapshotRange& range) const;
  void answer_reads();
  // Counts a save as under way until the result is called, even if the group is closed.
  [[nodiscard]] WriteDone begin_save(WriteDone done);
  [[nodiscard]] std::string name() const;

  std::shared_ptr<SharedLog> log_;
  StoredGroup& group_;
  // Of the writes that the group had when it opened, or of its last checkpoint.
  std::uint64_t bytes_after_votes_;
  Lifetime lifetime_;
  std::list<RecordPart> unread_;  // After a load that has reported a loss.
  Bytes unfinished_;              // The first parts of a snapshot that may stay small.
  bool is_saving_large_ = false;
  std::set<RoundNum> held_;
  std::map<RoundNum, Payload> held_small_;
  std::list<Read> reads_;  // They complete in order, from memory or from a file.
};

}  // namespace synod::groups::shared_format
