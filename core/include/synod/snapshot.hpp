// File: snapshot.hpp
//
// The transferable snapshot: everything that a node needs to continue after a round, even if
// another node took the snapshot. It contains no promises or acceptances of the node that took it.
// A node that installs it keeps its own promise, and its own acceptances above the snapshot's round
// (H4). Nodes save, send and load snapshots in parts (ADR 33).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include <synod/bytes.hpp>
#include <synod/detail/check.hpp>
#include <synod/types.hpp>

namespace synod {

// A whole snapshot in memory.
struct Snapshot {
  RoundNum round;
  Bytes bytes;
  SYNOD_PRINTED(round, bytes);
};

using SnapshotPtr = std::shared_ptr<const Snapshot>;

// A snapshot that a storage holds: the round after which it was taken, and its size in bytes.
struct SavedSnapshot {
  RoundNum round;
  std::uint64_t size = 0;
  // It holds no state, which is in the node's database: docs/how-to/databases.md.
  bool is_stub = false;

  friend bool operator==(const SavedSnapshot& a, const SavedSnapshot& b) {
    return a.round == b.round && a.size == b.size;
  }
  SYNOD_PRINTED(round, size, is_stub);
};

// The next bytes of a snapshot that is being saved. Only a replica understands them.
struct SnapshotPart {
  RoundNum round;
  std::uint64_t offset = 0;
  Payload bytes;
  std::uint64_t size_min = 0;  // The whole snapshot is at least this long.
  bool is_last = false;
  SYNOD_PRINTED(round, offset, bytes, size_min, is_last);
};

// Some bytes of a saved snapshot.
struct SnapshotRange {
  RoundNum round;
  std::uint64_t offset = 0;
  std::uint64_t size = 0;
  SYNOD_PRINTED(round, offset, size);
};

// All of `snapshot` as one part.
[[nodiscard]] SnapshotPart as_part(const SnapshotPtr& snapshot);

// The snapshots of a storage that keeps them in memory. synod/storage.hpp explains the functions.
class MemorySnapshots {
 public:
  void save(const SnapshotPart& part);
  // Empty if that snapshot is gone.
  [[nodiscard]] std::optional<Payload> read(const SnapshotRange& range) const;
  void hold(const std::set<RoundNum>& rounds);

  // The newest complete snapshot, if there is one.
  [[nodiscard]] const SnapshotPtr& newest() const { return newest_; }
  [[nodiscard]] std::optional<SavedSnapshot> saved() const;

 private:
  void forget_replaced();

  Bytes unfinished_;
  SnapshotPtr newest_;
  std::map<RoundNum, SnapshotPtr> kept_;  // The newest one, and those that are held.
  std::set<RoundNum> held_;
};

}  // namespace synod
