// File: node_status.hpp
//
// The status that a node reports.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/network_status.hpp>
#include <synod/replica_view.hpp>
#include <synod/stall.hpp>
#include <synod/write_status.hpp>

namespace synod {

// Bucket i counts the times above bound(i - 1), up to bound(i). The last bucket has no bound.
struct TimeHistogram {
  std::array<std::uint64_t, 22> counts = {};
  Duration sum = Duration::zero();

  [[nodiscard]] static constexpr Duration bound(std::size_t bucket) {
    return Duration(32 << bucket);
  }
  void add(Duration time) { add_many(time, 1); }
  // Counts `time` so often.
  void add_many(Duration time, std::uint64_t count) {
    const auto units = static_cast<std::uint64_t>((time - Duration(1)) / bound(0));
    counts[std::min<std::size_t>(std::bit_width(units), counts.size() - 1)] += count;
    sum += time * static_cast<Duration::rep>(count);
  }
  SYNOD_PRINTED(counts, sum);
};

// Counters since the start; they only grow.
struct RunnerStats {
  std::uint64_t turns = 0;
  std::uint64_t messages_sent = 0;  // Each receiver counts.
  std::uint64_t messages_received = 0;
  std::uint64_t writes = 0;  // Each is one sync.
  std::uint64_t records_written = 0;
  std::uint64_t appends = 0;
  std::uint64_t reads = 0;
  TimeHistogram write_times;  // Of records.
  SYNOD_PRINTED(turns, messages_sent, messages_received, writes, records_written, appends, reads,
                write_times);
};

struct PastEvent {
  std::chrono::system_clock::time_point time;
  std::string text;
  SYNOD_PRINTED(time, text);
};

// What has happened since the start.
struct NodeActivity {
  // Appends that callers began at this node, by their fate.
  std::uint64_t appends_ok = 0;
  std::uint64_t appends_failed = 0;
  std::uint64_t appends_unknown = 0;
  TimeHistogram append_times;  // Of those that took effect.
  std::uint64_t leader_changes = 0;
  std::uint64_t snapshots_taken = 0;
  std::uint64_t snapshots_failed = 0;
  std::uint64_t snapshots_installed = 0;
  std::uint64_t ejections = 0;
  std::uint64_t warnings = 0;
  RefusalCounts client_refusals;
  // The last hundred notable events, the oldest first. Not null in a node's status.
  std::shared_ptr<const std::vector<PastEvent>> history;
  SYNOD_PRINTED(appends_ok, appends_failed, appends_unknown, append_times, leader_changes,
                snapshots_taken, snapshots_failed, snapshots_installed, ejections, warnings,
                client_refusals, history);
};

// The running node's check of its storage, since the start (Tuning::scrub_bytes_per_second).
struct ScrubStatus {
  std::uint64_t bytes = 0;
  std::uint64_t passes = 0;  // Through everything, without finding damage.
  std::uint64_t damage_found = 0;
  std::uint64_t damage_repaired = 0;

  [[nodiscard]] bool has_damage() const { return damage_found > damage_repaired; }
  SYNOD_PRINTED(bytes, passes, damage_found, damage_repaired);
};

// How long writes to the storage take, each with its sync. A part of a snapshot is one write.
struct DiskStatus {
  Duration current_write = Duration::zero();  // So far; zero if none is under way.
  Duration last_write = Duration::zero();
  Duration longest_write = Duration::zero();     // Of those that ended since the node started.
  std::optional<std::uint64_t> space_left = {};  // In bytes, about a second ago; empty if unknown.
  ScrubStatus scrub = {};
  WriteStatus writes = {};
  std::string database = {};  // Of a state on disk: its kind and version, for a person.
  SYNOD_PRINTED(current_write, last_write, longest_write, space_left, scrub, writes, database);
};

// The node's backups, on request and automatic ones.
struct BackupStatus {
  std::uint64_t made = 0;    // Since the start.
  std::uint64_t failed = 0;  // Since the start.
  // When the newest complete backup was written; stale ones do not count. With an `interval`, those
  // of earlier starts count too.
  std::optional<std::chrono::system_clock::time_point> newest = {};
  Duration interval = Duration::zero();  // NodeOptions::backup_interval.
  std::uint64_t stale = 0;               // How many of those in `made` were stale.
  SYNOD_PRINTED(made, failed, newest, interval, stale);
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
  NodeActivity activity;
  bool running = false;
  std::string stopped;  // The reason, if an error stopped the node.
  BackupStatus backups;
  std::optional<Stall> stall = {};  // What the watchdog reports.
  // How the work at the leader last failed. It is empty unless this node leads, and again once the
  // work has finished, or has run for five minutes.
  std::string work_failure = {};
  SYNOD_PRINTED_AFTER(ReplicaStatus, time, cluster_name, state_digest, storage_bytes, disk, peers,
                      stats, network, activity, running, stopped, backups, stall, work_failure);
};

}  // namespace synod
