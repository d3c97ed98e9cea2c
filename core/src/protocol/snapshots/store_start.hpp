// What a node with a state on disk starts from: its database, its journal's snapshot, or neither
// (ADR 57).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <synod/detail/snapshot_loader.hpp>
#include <synod/head_row.hpp>
#include <synod/replica.hpp>

namespace synod::protocol {

// Reads the head of a saved snapshot, and whether it is a stub. Use it like a SnapshotLoader.
class SnapshotPeek {
 public:
  explicit SnapshotPeek(const SavedSnapshot& saved) : sections_(saved.size), found_{saved} {}

  [[nodiscard]] SnapshotRange next() const;
  void add(std::span<const std::byte> bytes);
  [[nodiscard]] bool is_done() const;
  // It has no state, and no checksum.
  [[nodiscard]] const LoadedSnapshot& found() const { return found_; }

 private:
  SnapshotSections sections_;
  LoadedSnapshot found_;
  std::uint64_t offset_ = 0;
};

struct StoreStart {
  // Not empty: the node must not start, and must change nothing.
  std::string refusal = {};
  // The snapshot replaces the content of the database.
  bool loads_snapshot = false;
  // The node goes on from the database's round: for Recovered::stored.
  std::optional<LoadedSnapshot> stored = {};
  // For StoreLife::resume(), if `stored` has a state.
  Payload fields = {};
};

// `records` holds the journal's GenesisRecord, if it has one.
[[nodiscard]] StoreStart plan_start(const ReplicaOptions& options, const VersionRange& versions,
                                    const std::vector<Record>& records,
                                    const std::optional<LoadedSnapshot>& snapshot,
                                    std::span<const HeadRow> rows);

}  // namespace synod::protocol
