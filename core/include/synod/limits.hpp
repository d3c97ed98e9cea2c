// File: limits.hpp
//
// Every limit of a node in one place. The node refuses what exceeds one, with an error that names
// the limit. Limits are local settings, so the nodes of a cluster may have different ones.
//
// Acceptors that have filled ahead_bytes_max close a gap in steps of at most that many bytes, one
// for each repeat of the leader. A node that restarts meanwhile can exceed the limit by the same
// amount again.
//
// In the backlog of a member that fetches a snapshot, each entry counts with 128 bytes more. As the
// backlog grows, the rate of appends falls in steps from 32 times slowed_bytes_min to that value.
// After a restarted transfer, or backlog_bytes_max / slowed_bytes_min seconds in total, the sender
// does not slow the cluster for that member for 600 idle intervals: ten minutes by default.
#pragma once

#include <cstdint>

namespace synod {

struct Limits {
  // One entry's payload. Larger: the append fails with kTooLarge. Use the same value at all nodes:
  // otherwise a leader refuses what others accept.
  std::uint32_t entry_bytes_max = 1u << 20;
  // One message on the wire, header included. A node skips longer ones and warns. Before you raise
  // entry_bytes_max at any node, raise this limit at all of them.
  std::uint32_t frame_bytes_max = 8u << 20;

  // Rounds above the applied one that this node proposes in, whatever the state asks for.
  std::uint64_t window_max = 65'536;
  // Entries that a leader has proposed and that are not chosen yet. Past it, further ones wait in
  // its queue. Keep it below what the communicator holds for one node.
  std::uint64_t window_bytes_max = 16u << 20;
  // Rounds above the applied one that this node accepts in; past it, it catches up first.
  std::uint64_t accepted_ahead_max = 131'072;
  // Bytes of entries that this node holds but cannot apply yet. The limit applies separately to
  // accepted entries, to those that fill the first gaps below them, and to learned ones.
  std::uint64_t ahead_bytes_max = 128u << 20;
  // The entries of one proposal.
  std::uint32_t batch_entries_max = 1024;
  // The bytes of one proposal, which its last entry may exceed.
  std::uint32_t batch_bytes_max = 256u << 10;
  // All pending appends of this node. Further ones fail with kOverloaded.
  std::uint64_t appends_max = 262'144;
  std::uint64_t appends_bytes_max = 256u << 20;  // The bytes of the pending appends.
  // Appends that wait for a round, at the leader. Past it: kOverloaded. If it is below
  // `appends_max`, a busy leader spends its time on retries of the appends that do not fit.
  std::uint64_t queue_entries_max = 262'144;
  std::uint64_t queue_bytes_max = 64u << 20;  // The bytes of the appends that wait for a round.
  // Reads that wait. Past it: kOverloaded.
  std::uint64_t reads_max = 65'536;
  // The node ignores coordination numbers that exceed its own by more than this. Otherwise a single
  // false number near the maximum would end all campaigns.
  std::uint64_t counter_jump_max = 1ull << 32;

  // Applied entries kept in memory to serve nodes that fetch; a node further behind gets them
  // from the journal, or a snapshot.
  std::uint64_t retained_entries_max = 65'536;
  std::uint64_t retained_bytes_max = 64u << 20;  // The bytes of the retained entries.
  // The entries of one answer to a fetch.
  std::uint32_t fetch_entries_max = 4096;
  std::uint32_t fetch_bytes_max = 1u << 20;  // The bytes of one answer to a fetch.
  // The entries of one page of a promise.
  std::uint32_t promise_page_entries_max = 4096;
  std::uint32_t promise_page_bytes_max = 256u << 10;  // The bytes of one page of a promise.
  // The bytes of a snapshot in one message.
  std::uint32_t snapshot_chunk_bytes = 256u << 10;
  // The part of a snapshot in one write to the storage.
  std::uint32_t snapshot_part_bytes = 2u << 20;
  // The bytes of snapshots that this node sends in a second, to all nodes together. 0: no limit.
  std::uint64_t snapshot_rate_max = 0;
  // Entries kept in memory, beyond retained_bytes_max, for members that fetch a snapshot from this
  // node. At a quarter of this limit, the leader slows appends. Above it, the transfer restarts.
  std::uint64_t backlog_bytes_max = 512u << 20;
  // The lowest rate, in bytes per second, to which the leader slows appends.
  std::uint64_t slowed_bytes_min = 1u << 20;

  // The node writes records that nothing waits for at the latest when they reach this size.
  std::uint64_t lazy_bytes_max = 1u << 20;
  // The memory for records that wait for the disk. Past it, entries from other nodes count as lost
  // on their way, to be fetched later, and appends fail with kOverloaded.
  std::uint64_t unwritten_bytes_max = 64u << 20;

  // One vote's sections, all together.
  std::uint32_t vote_bytes_max = 4096;
  std::uint32_t members_max = 64;  // The members of a cluster.

  // Beyond its last snapshot, the journal keeps entries for nodes that lag: half the size of a
  // state of 32 MiB or more, and at least this many bytes. They never take more than a quarter of
  // the free space, or more than a Feed's keep_bytes. The journal that groups share keeps none.
  std::uint64_t journaled_bytes_min = 0;
  // The most that it keeps so. 0: a node that needs more than the retained entries gets a snapshot.
  std::uint64_t journaled_bytes_max = 64ull << 30;
};

}  // namespace synod
