// File: tuning.hpp
//
// A node's time-outs, intervals and other adjustments. The defaults suit a local network.
//
//   options.tuning.quorum_timeout = std::chrono::seconds(3);
//
// A snapshot's transfer resumes if the receiver was cut off for up to sixty idle_intervals. While
// it hears other nodes, it waits for the sender for twelve times retransmit_after, plus once for
// each MiB received, up to 100 MiB. The factor twelve doubles, at most four times, with each
// transfer in a row that the node gives up.
#pragma once

#include <chrono>
#include <cstdint>

#include <synod/types.hpp>

namespace synod {

inline constexpr Duration kDefaultFoundingDelay = std::chrono::seconds(3);

// When founders with empty directories found a cluster.
enum class Found : std::uint8_t {
  kAutomatically,  // As soon as they reach each other. For tests.
  kOnCommand,      // Only during `synod found` or Node::async_found(), at any one of them.
  // kAutomatically for a node whose storage is synod::memory(), which has no volume that could be
  // missing. Otherwise kOnCommand.
  kWithoutDisk,
};

// Nodes may have different values, except that all founders need the same `origins_max`.
struct Tuning {
  // The time-out of an append or a read whose own options have none, and of a command to found the
  // cluster.
  Duration append_timeout = std::chrono::seconds(10);
  // The node takes and saves a snapshot after this many appended bytes, or after half the size of
  // its last snapshot if that is more. 0: only when another node or the caller asks for one.
  std::uint64_t snapshot_every_bytes = 64u << 20;
  // The pause before the node retries a write that failed because the disk was full.
  Duration storage_retry = std::chrono::milliseconds(500);
  // How many processes and sessions the cluster remembers; half of them may be sessions. The
  // founding fixes it for the life of the cluster. At least four times Limits::members_max. Each
  // ordered stream counts too. When the table is full, the cluster forgets the process or stream
  // that was idle for longest, and that stream's next append fails. The cluster also remembers 512
  // times as many dated keys of appends, up to 16 million, and as many other keys.
  std::uint64_t origins_max = 4096;

  // The node repeats a question that gets no answer after this time, which doubles up to three
  // times, with jitter.
  Duration retransmit_after = std::chrono::milliseconds(100);
  // A campaign fails if it gets no quorum in this time. This, `back_off` and `quorum_timeout`
  // are for disks that sync fast. If the node measures that a quorum's answer takes longer, it
  // extends them, up to ten times.
  Duration campaign_timeout = std::chrono::milliseconds(600);
  // After a lost campaign the next one waits a random time up to this, doubling up to three times.
  Duration back_off = std::chrono::milliseconds(50);
  // A commit waits this long for a Propose that can carry it. The last commit of a burst may wait
  // 4 ms. With `rests`, a commit waits as long as its proposal took, up to 50 times this.
  Duration commit_delay = std::chrono::milliseconds(1);
  // How often a node asks for admission, and contacts listed nodes that are not members. It sends
  // beats at least this often, and reports a voter as silent after five intervals without a
  // message.
  Duration idle_interval = std::chrono::milliseconds(1000);
  // A leader resigns if no quorum answers it for this long, and the other nodes elect a new one if
  // they do not hear it for about this long. The leader sends four beats in this time. While this
  // has its default, they may do so sooner: see NodeOptions::fails_over_early.
  Duration quorum_timeout = std::chrono::milliseconds(1000);
  // How long the node may delay writing records that no vote depends on, such as commits. The stub
  // of a state on disk waits three times as long. With `rests`, the commit of ordinary entries
  // waits 50 times as long.
  Duration lazy_after = std::chrono::milliseconds(100);
  // The longest master lease that this node grants. 0: none. Set 0 if its clock may stand still, or
  // be more than 10% off in speed (docs/how-to/decorations.md).
  Duration lease_max = std::chrono::seconds(10);
  // While this node leads, acceptances also go to the members that learn but do not accept.
  bool acceptances_to_learners = false;
  // How long an unsure node (synod/doubt.hpp) lets a quorum wait for one more node. Then its votes
  // count in full, and entries that it has really lost may be lost for good.
  Duration doubt_patience = Duration::max();
  // How fast a running node reads its storage, to find and repair damage. After each pass it pauses
  // for five idle_intervals. 0: it does not check.
  std::uint64_t scrub_bytes_per_second = 256u << 10;
  // An idle node sends no beats and sets no timer for them, so only work finds a dead leader and
  // replaces it (ADR 64). For processes with many nodes. Give all members the same value.
  bool rests = false;
};

SYNOD_PRINTS_NAMES(Found);

}  // namespace synod
