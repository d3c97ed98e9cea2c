// Reads the copies of one group from several machines at once.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "groups/recovery/copy_borrower.hpp"
#include "groups/recovery/recovery_case.hpp"

namespace synod::groups {

// It fetches the records of each copy, and then one snapshot, from the used copy that has applied
// most. So that snapshot covers all that any of the records follow. It fails unless each machine
// answers.
class CopyGathering final : public std::enable_shared_from_this<CopyGathering> {
 public:
  using Done = Reply<absl::StatusOr<RecoveryCase>>;

  // `borrower` outlives this object. `done` gets the case with its copies, and may release it.
  CopyGathering(RecoveryParts parts, CopyBorrower& borrower, RecoveryCase given, Done done)
      : parts_(std::move(parts)),
        borrower_(borrower),
        case_(std::move(given)),
        done_(std::move(done)) {}

  // Call it once, with a portion of records. Stopped nodes give no snapshot, so with kLastRecords
  // the case keeps the one that it has.
  void start(const std::vector<NodeId>& machines, CopyPortion portion);

 private:
  using Fetched = absl::StatusOr<FetchedPortion>;

  void fetch(NodeId machine, CopyPortion portion, void (CopyGathering::*method)(NodeId, Fetched));
  void on_records(NodeId machine, Fetched fetched);
  void choose_snapshot_sources();
  void fetch_snapshot();
  void on_snapshot(NodeId machine, Fetched fetched);
  void end(absl::StatusOr<RecoveryCase> result);

  RecoveryParts parts_;
  CopyBorrower& borrower_;
  RecoveryCase case_;
  Done done_;  // Null after the end.
  CopyPortion portion_ = CopyPortion::kRecords;
  std::size_t awaited_ = 0;
  std::vector<NodeId> snapshot_sources_;  // The last one is next.
};

}  // namespace synod::groups
