// File: memory_status.hpp
//
// How the groups of a machine use their budget of memory (ADR 68).
#pragma once

#include <cstdint>

#include <synod/detail/printing.hpp>

namespace synod::groups {

struct MemoryStatus {
  std::uint64_t budget_bytes = 0;  // HostOptions::memory_bytes.
  // The nodes' entries, pending appends and unwritten records. An idle node may hold less than it
  // has last reported.
  std::uint64_t node_bytes = 0;
  std::uint64_t journal_bytes = 0;  // What the shared journal keeps in memory.
  // How often a node was asked to give up applied entries, and to take a snapshot.
  std::uint64_t releases = 0;
  std::uint64_t snapshots = 0;  // See `releases`.
  SYNOD_PRINTED(budget_bytes, node_bytes, journal_bytes, releases, snapshots);
};

using synod::operator<<;

}  // namespace synod::groups
