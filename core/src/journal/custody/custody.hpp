// What a journal does differently if it has a custodian (ADR 58).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/storage.hpp>

#include "journal/custody/custodian.hpp"
#include "journal/snapshot_files.hpp"

namespace synod::journal_format {

// Tells the custodian what happens, and lets a snapshot wait for the records of its rounds.
class Custody : public std::enable_shared_from_this<Custody> {
 public:
  explicit Custody(std::shared_ptr<Custodian> custodian) : custodian_(std::move(custodian)) {}

  void open(const JournalParts& parts, const Tail& tail, std::optional<SavedSnapshot> snapshot,
            Custodian::Done done) {
    custodian_->open(parts, tail, snapshot, std::move(done));
  }
  // The same for a journal that runs already. Until `done`, the journal must remove no segment,
  // and a save waits. Requires: no save is under way.
  void open_late(const JournalParts& parts, const Tail& tail, std::optional<SavedSnapshot> snapshot,
                 Custodian::Done done);
  [[nodiscard]] bool is_opening() const { return opening_.has_value(); }
  void close();
  [[nodiscard]] bool take(const std::string& name, std::uint64_t bytes) {
    return custodian_->take(name, bytes);
  }
  [[nodiscard]] std::uint64_t bytes() const { return custodian_->bytes(); }

  void on_space_measured(bool is_low) { custodian_->on_space_measured(is_low); }
  void on_write_begun() { is_writing_ = true; }
  void on_durable(const Tail& tail, std::optional<RoundNum> checkpoint, bool lacks_space);
  // Calls `done`, which may begin the next write.
  void end_write(const absl::Status& status, WriteDone done);
  // As SnapshotFiles::save().
  void save(SnapshotFiles& snapshots, const SnapshotPart& part, Incarnation memory, WriteDone done);

 private:
  // What the journal has done, or wants to do, while the custodian surveys its files.
  struct Opening {
    std::vector<std::pair<Tail, std::optional<RoundNum>>> batches;
    Custodian::Done save;
  };

  void note(const absl::Status& status);
  void await_records(RoundNum round, FileSystem::Done name_it);
  void let_snapshot_pass();

  std::shared_ptr<Custodian> custodian_;
  std::optional<Opening> opening_;
  bool is_closed_ = false;
  bool is_writing_ = false;
  RoundNum checkpoint_;  // Of the last durable one.
  // The snapshot that waits for its name.
  RoundNum waiting_round_;
  int writes_left_ = 0;
  FileSystem::Done name_it_;
};

}  // namespace synod::journal_format
