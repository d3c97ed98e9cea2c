// The writer of a database: it applies entries and loads snapshots, in transactions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include <synod/detail/disk_machine.hpp>
#include <synod/detail/whereabouts.hpp>

#include "disk/row_seal.hpp"
#include "disk/tasks.hpp"

namespace synod::disk {

// Lives on the lane kWrite. It keeps the tasks of the open transaction. After an error that will
// pass, it rolls back and does them again: the node may have seen their results, and the state is
// deterministic. It does so at once if Database::end_entry() asks for it.
class Writer {
 public:
  Writer(const DiskStateType& type, Database& database) : type_(type), database_(database) {}

  // Of the cluster. Call it before the first job.
  void set_name(ClusterId name) { name_ = name; }
  // For the marks of this thread. Likewise.
  void set_watched(WatchedNode* node) { watched_ = node; }
  // Opens the database. If it or its rows are damaged, it returns none: the database is lost, but
  // stays as it is until the node has something to replace it with.
  [[nodiscard]] absl::StatusOr<std::vector<HeadRow>> open();
  [[nodiscard]] bool has_damaged_rows() const { return has_damaged_rows_; }
  // A sentence, if so.
  [[nodiscard]] const std::string& damage_at_start() const { return damage_at_start_; }

  void run(Job& job);

 private:
  // Of the snapshot that is being loaded (writer_loading.cpp).
  enum class Source : std::uint8_t {
    kMemory,        // Unless kFirstPiece comes: a state in memory, whose pieces go to `previous_`.
    kLoadedMemory,  // `previous_` has all of it.
    kPieces,        // A database, whose pieces go into the emptied one.
    kStaged,        // A database. The open transaction is in the staged pieces.
  };

  absl::Status perform(const Task& task, Job& job);
  absl::Status redo();
  absl::Status undo_failed_entry(Apply& apply, Job& job);
  void give_up(const absl::Status& status);

  absl::Status on(const Begin& begin, Job& job);
  absl::Status on(const Resume& resume, Job& job);
  absl::Status on(const Apply& apply, Job& job);
  absl::Status on(const Commit& commit, Job& job);
  absl::Status on(const Discard& discard, Job& job);
  absl::Status on(const Distrust& distrust, Job& job);
  absl::Status on(const Clear& clear, Job& job);
  absl::Status on(const Restore& restore, Job& job);
  absl::Status on(const Load& load, Job& job);
  absl::Status on(const Stage& stage, Job& job);
  absl::Status on(const Switch& change, Job& job);
  absl::Status on(const Mark& mark, Job& job);
  absl::Status stage_piece(const Payload& piece);
  void drop_staged(const absl::Status& why, Job& job);

  absl::Status begin_transaction();
  absl::Status commit_transaction(std::span<const HeadRow> rows);
  absl::Status commit_sealed(std::span<const HeadRow> rows, RowSeal& seal);
  // Leaves only these rows.
  absl::Status commit_empty(std::span<const HeadRow> rows);
  void roll_back();
  // It imports `previous`, unless that is null.
  absl::Status make_initial_state(StateVersion version, StateMachine* previous);
  absl::Status make_previous();
  absl::Status import(const Load& load);
  // Nothing if the database wants the transaction repeated.
  [[nodiscard]] std::optional<Answers> answer(const StoreStep& step);
  absl::Status ask_to_repeat();
  // The database's own error comes first: it may be why the state has failed.
  [[nodiscard]] absl::Status verdict(std::string_view failure) const;
  absl::Status report_fields(Job& job);
  // The fields of the state, if they can be saved and loaded again.
  [[nodiscard]] absl::StatusOr<Payload> checked_fields();
  [[nodiscard]] bool avoids(StallPlace kind) const {
    return watched_ != nullptr && watched_->avoids(kind);
  }

  const DiskStateType& type_;
  Database& database_;
  WatchedNode* watched_ = nullptr;
  std::unique_ptr<StateMachine> state_;  // Null: it is that of the last commit, if there is one.
  Payload committed_fields_;
  Payload loadable_fields_;  // The last ones that were checked.
  // The fields have failed after a batch, so until the next commit they are checked after each
  // entry.
  bool seeks_entry_to_blame_ = false;
  ClusterId name_;
  RowSeal seal_;
  bool has_damaged_rows_ = false;  // Until the database is emptied.
  std::string damage_at_start_;
  std::shared_ptr<const Cluster> cluster_;  // A copy of the state's last answer.
  std::vector<Task> uncommitted_;
  bool is_in_transaction_ = false;
  bool must_redo_ = false;
  bool repeats_at_once_ = false;  // The last task has failed only for that.
  bool is_lost_ = false;          // Until the next snapshot; all other tasks are void.

  // The snapshot that is being loaded.
  StateVersion version_ = 0;
  Source source_ = Source::kMemory;
  std::unique_ptr<StateMachine> previous_;
  std::uint64_t staged_ = 0;  // Pieces beside the database, with kFirstPiece.
};

}  // namespace synod::disk
