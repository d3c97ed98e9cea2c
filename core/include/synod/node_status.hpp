// File: node_status.hpp
//
// The status that a node reports.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/network_status.hpp>
#include <synod/replica_view.hpp>

namespace synod {

// Counters since the start; they only grow.
struct RunnerStats {
  std::uint64_t turns = 0;
  std::uint64_t messages_sent = 0;  // Each receiver counts.
  std::uint64_t messages_received = 0;
  std::uint64_t writes = 0;  // Each is one sync.
  std::uint64_t records_written = 0;
  std::uint64_t appends = 0;
  std::uint64_t reads = 0;
};

// How long writes to the storage take, each with its sync. A part of a snapshot is one write.
struct DiskStatus {
  Duration current_write = Duration::zero();  // So far; zero if none is under way.
  Duration last_write = Duration::zero();
  Duration longest_write = Duration::zero();     // Of those that ended since the node started.
  std::optional<std::uint64_t> space_left = {};  // In bytes, about a second ago; empty if unknown.
};

// The state of a node at one moment.
struct NodeStatus : ReplicaStatus {
  std::chrono::system_clock::time_point time;  // Of that moment, by the machine's clock.
  std::string cluster_name;
  std::optional<std::uint64_t> state_digest;  // Empty without a state or its digest().
  std::uint64_t storage_bytes = 0;
  DiskStatus disk;
  std::vector<PeerStatus> peers;  // The other members, by ascending id.
  RunnerStats stats;
  NetworkStatus network;
  RefusalCounts client_refusals;
  bool running = false;
  std::string stopped;  // The reason, if an error stopped the node.
};

}  // namespace synod
