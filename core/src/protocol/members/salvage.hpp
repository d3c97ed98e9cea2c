// Makes the first memory of a new cluster from what is left of one that has lost its quorum (ADR
// 32).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <synod/replica.hpp>

namespace synod::protocol {

// Merges the memories as a new leader merges promises. If they contain a phase-1 quorum of
// every round, nothing that was chosen is lost.
class Salvage {
 public:
  // `name` is the id of the cluster's name.
  explicit Salvage(ClusterId name) : name_(name) {}

  struct Memory {
    std::vector<Record> records;
    SnapshotPtr snapshot;  // May be null.
  };
  struct Holding {
    RoundNum snapshot;
    RoundNum committed;   // Its commit mark.
    RoundNum last;        // The highest round that the memory mentions.
    std::string refusal;  // If not empty, this object is of no use any more.
  };
  // The memory's records follow a snapshot of round `needed`, which a damaged memory may lack.
  [[nodiscard]] Holding add(const Memory& memory, RoundNum needed = {});

  // The identity of the cluster whose memories were added; 0 if none has named it.
  [[nodiscard]] ClusterId old_cluster() const {
    return genesis_.has_value() ? identity_of(name_, *genesis_) : ClusterId();
  }
  // The snapshot whose state the result has; null without one.
  [[nodiscard]] const SnapshotPtr& snapshot() const { return snapshot_; }

  struct Result {
    std::string refusal;  // If not empty, the rest means nothing.
    ClusterId old_cluster;
    ClusterId new_cluster;
    Memory memory;
    RoundNum last;
    std::vector<RoundRange> unconfirmed;     // Entries that no memory knows to be committed.
    std::vector<RoundRange> without_effect;  // The table of origins refuses these entries.
    std::vector<RoundRange> holes;           // No memory has an entry for these rounds.
    RoundNum next;                           // The first round that the new cluster fills.
  };
  // `incarnation` must be random: the new identity depends on it. With `leap_to`, the new cluster
  // goes on above that round, or far on if the log has passed it (protocol/log/leap.hpp).
  [[nodiscard]] Result finish(NodeId survivor, Incarnation incarnation,
                              std::optional<RoundNum> leap_to = {}) const;

 private:
  struct Found {
    PlacedEntry placed;
    bool is_committed = false;
  };
  using Log = std::map<RoundNum, Found>;

  [[nodiscard]] std::string add(const GenesisMap& genesis);
  [[nodiscard]] std::string add(const SnapshotPtr& snapshot);
  [[nodiscard]] std::string add(const Found& found);
  [[nodiscard]] std::string refusal() const;
  [[nodiscard]] std::map<RoundNum, Entry> repairs() const;
  [[nodiscard]] std::string address_of(NodeId node) const;
  [[nodiscard]] RoundNum base() const {
    return snapshot_ != nullptr ? snapshot_->round : RoundNum();
  }

  ClusterId name_;
  std::optional<GenesisMap> genesis_;
  SnapshotPtr snapshot_;  // The newest one.
  Log log_;
  RoundNum needed_;  // The highest snapshot round that any memory's records depend on.
  RoundNum marked_;  // The highest round that any memory has applied.
  std::set<RoundNum> voids_;
};

// For records with gaps between them: a commit mark may refer to an acceptance in a gap. Raises
// `marked` to the highest mark.
void drop_commit_marks(std::vector<Record>& records, RoundNum& marked);

}  // namespace synod::protocol
