// File: replica_view.hpp
//
// The view of a replica for status lines, tests and decorations.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/event.hpp>
#include <synod/types.hpp>

namespace synod {

// Which messages got through in the last two quorum_timeouts.
enum class PeerLink : std::uint8_t {
  kDown,          // This node does not hear the peer.
  kIncomingOnly,  // It hears the peer, but gets no answers.
  kUp,
};
[[nodiscard]] std::string_view to_string(PeerLink link);

// What a node knows of another member.
struct PeerStatus {
  NodeId id;
  PeerLink link = PeerLink::kDown;
  std::optional<Duration> heard_ago;  // Empty if this process has not heard it.
  // Time since this node sent the last beat that the peer answered; empty if there is none.
  // Earlier messages have arrived, or are lost.
  std::optional<Duration> reached_ago;
  std::optional<RoundNum> applied;     // As the peer last reported it.
  RoundNum retained_from;              // It no longer has earlier entries; 0 if unknown.
  std::optional<Duration> round_trip;  // Empty unless the link is up.
  bool votes = false;                  // The link is up, and the peer says that it is not passive.
  bool has_caught_up = false;          // The link is up, and the peer keeps up with this node.
  // It answers, may propose, reaches a quorum and has caught up: it could take over now.
  bool could_lead = false;
  Duration write_time = Duration::zero();  // As it last reported it; see ReplicaStatus.
  bool is_unsure = false;  // The cluster has yet to admit the incarnation with which it speaks.
  // Time since a large note moved to the peer, or a large proposal from it (synod/transit.hpp).
  // Beats overtake these, so `reached_ago` does not cover them.
  std::optional<Duration> transit_ago = std::nullopt;
  SYNOD_PRINTED(id, link, heard_ago, reached_ago, applied, retained_from, round_trip, votes,
                has_caught_up, could_lead, write_time, is_unsure, transit_ago);
};

enum class SnapshotWork : std::uint8_t { kNone, kSaving, kFetching, kLoading };
[[nodiscard]] std::string_view to_string(SnapshotWork work);

struct SnapshotStatus {
  std::optional<SavedSnapshot> saved;  // The newest one in the storage.
  SnapshotWork work = SnapshotWork::kNone;
  std::uint64_t bytes_done = 0;   // Of that work.
  std::uint64_t bytes_total = 0;  // 0: not known yet.
  std::vector<NodeId> receivers;  // They fetch a snapshot, or the entries above it, from this node.
  // The bytes a second to which a transfer slows the cluster's appends; 0: it does not.
  std::uint64_t rate_max = 0;
  // Why the node could not save its state at the last attempt; empty if it could.
  std::string failure = {};
  SYNOD_PRINTED(saved, work, bytes_done, bytes_total, receivers, rate_max, failure);
};

// The status that a node reports to callers and decorations.
struct ReplicaStatus {
  NodeId id;
  Incarnation incarnation;
  Standing standing = Standing::kNoState;
  Participation participation = Participation::kPassive;
  PassiveReason passive_reason = PassiveReason::kGenesis;
  std::string participation_detail;
  ClusterId cluster_id;    // The cluster's identity; 0 while the node does not know it.
  Version version;         // The cluster's, as of `applied`; meaningless without `cluster_id`.
  VersionRange supported;  // By this program.
  RoundNum applied;
  RoundNum durably_applied;
  RoundNum highest_seen;  // The highest round that this node heard of.
  Leader leader;
  CoordNum promised;
  CoordNum mandate;        // Zero: none.
  bool has_lease = false;  // It may answer linearizable reads alone, as of its last turn.
  std::uint64_t concurrency = 1;
  std::uint64_t queued_appends = 0;
  std::uint64_t rounds_in_flight = 0;
  // How long its votes have lately waited for the disk, or the present one, if that is longer.
  Duration write_time = Duration::zero();
  std::shared_ptr<const Cluster> cluster;  // Of the next round; null before the genesis.
  // Why the members that the state wants do not take part yet; empty if they do.
  std::string members_detail;
  std::vector<NodeId> silent;  // Voters that were not heard for several seconds.
  // How many more nodes may lose their disks. Silent, passive and unsure voters count as lost.
  std::uint64_t further_losses = 0;
  std::uint64_t sessions = 0;    // Open client sessions.
  std::uint64_t log_digest = 0;  // A chained digest of the log; equal for equal rounds.
  SnapshotStatus snapshots;
  // The node may have lost votes, and the cluster has not admitted it again yet (synod/doubt.hpp).
  bool is_unsure = false;
  // Its journal has lost entries up to this round, and it has not fetched them all yet. 0: none.
  RoundNum floor = RoundNum(0);
  // A state on disk makes no progress: its database refuses commits, or a batch takes too long.
  bool is_state_stuck = false;
  // See Tuning::rests. `leader` and `silent` are then as they were when the rest began.
  bool is_resting = false;
  // The entry that the node cannot apply; null if there is none.
  std::shared_ptr<const StateFailure> failure = {};
  // Null unless a decoration has found that the states differ.
  std::shared_ptr<const Divergence> divergence = {};
  std::vector<RoundNum> void_rounds = {};  // Their entries were skipped on command. Ascending.
  // The node takes part in nothing else until it knows whether this round is void. 0: none.
  RoundNum pledged = RoundNum(0);
  // The members that a decoration has found slow, by ascending id. This node may be one of them.
  std::vector<NodeId> slow = {};
  std::uint64_t keys = 0;  // How many keys of appends the cluster remembers.
  // It has forgotten no key that is dated this late, counted from 1970. Zero: it has forgotten
  // none.
  Duration keys_held_from = Duration::zero();
  SYNOD_PRINTED(id, incarnation, standing, participation, passive_reason, participation_detail,
                cluster_id, version, supported, applied, durably_applied, highest_seen, leader,
                promised, mandate, has_lease, concurrency, queued_appends, rounds_in_flight,
                write_time, cluster, members_detail, silent, further_losses, sessions, log_digest,
                snapshots, is_unsure, floor, is_state_stuck, is_resting, failure, divergence,
                void_rounds, pledged, slow, keys, keys_held_from);
};

// Valid until the next step() of the replica.
struct ReplicaView : ReplicaStatus {
  RoundNum mandate_from;
  const GenesisMap* genesis = nullptr;  // Null before the founding.
  const Cluster* wanted = nullptr;      // The members that the state wants, until they apply.
  bool is_on_disk = false;              // The state is in a database.
  // The node has all entries up to this round. A state on disk may not have applied them yet.
  RoundNum settled_to = RoundNum(0);
  bool awaits_members = false;  // The cluster was recovered, and they have not joined yet.
  // A node that is further says that this one is no member. The own log may not show that yet.
  bool is_shut_out = false;
  SYNOD_PRINTED_AFTER(ReplicaStatus, mandate_from, genesis, wanted, is_on_disk, settled_to,
                      awaits_members, is_shut_out);
};

SYNOD_PRINTS_AS(PeerLink, to_string);
SYNOD_PRINTS_AS(SnapshotWork, to_string);

}  // namespace synod
