// File: storage_hooks.hpp
//
// What the storages of a machine's groups tell their host.
#pragma once

#include <cstdint>
#include <functional>

#include <absl/status/status.h>

#include <synod/groups/group_id.hpp>
#include <synod/node_status.hpp>
#include <synod/tuning.hpp>

namespace synod {
struct LogRecord;  // synod/log.hpp
}

namespace synod::groups {

// A host gives them to its GroupStorages; only a class of your own needs them.
// The storages call these functions on the strand of group 0. Each may be null. Only `on_failure`
// may destroy the storages.
struct StorageHooks {
  Tuning tuning = {};  // The machine's. `scrub_bytes_per_second` is for all groups together.
  // If the storages keep more records than this in memory, they ask for snapshots.
  std::uint64_t memory_bytes = 128u << 20;
  std::function<void(std::uint64_t bytes)> on_memory = nullptr;  // What they keep now.
  // The group's node should take a snapshot: to free memory or space, or to replace a damaged one.
  std::function<void(GroupId)> take_snapshot = nullptr;
  // A write has taken several seconds, or such a write has ended.
  std::function<void(bool hangs)> on_hang = nullptr;
  // No group can write any more. Called at most once.
  std::function<void(const absl::Status&)> on_failure = nullptr;
  std::function<void(const LogRecord&)> log = nullptr;  // Null: the log of the process.
};

// All zero unless the groups share a journal.
struct StorageStatus {
  std::uint64_t live_bytes = 0;  // The records and small snapshots that a start needs.
  std::uint64_t log_bytes = 0;   // On the disk, without the files of large snapshots.
  // These two count from the start on. A batch has one sync.
  std::uint64_t batches = 0;
  std::uint64_t compactions = 0;  // Each frees old segments.
  bool has_lost_groups = false;   // The journal replaces a damaged one, or a copy.
  bool is_nearly_full = false;    // The disk has little space left.
  bool hangs = false;             // As last told to StorageHooks::on_hang.
  DiskStatus disk = {};           // Its writes are the batches.
  SYNOD_PRINTED(live_bytes, log_bytes, batches, compactions, has_lost_groups, is_nearly_full, hangs,
                disk);
};

using synod::operator<<;

}  // namespace synod::groups
