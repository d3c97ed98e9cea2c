// Answers a bare replica's reads from snapshots in memory.
#pragma once

#include <synod/replica.hpp>

namespace synod::testing {

inline protocol::SnapshotRead answered(protocol::SnapshotRead read,
                                       const MemorySnapshots& snapshots) {
  const std::optional<Payload> bytes = snapshots.read(read.range);
  read.bytes = bytes.value_or(Payload());
  if (!bytes.has_value()) read.error = "gone";
  return read;
}

}  // namespace synod::testing
