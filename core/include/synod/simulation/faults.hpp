// File: faults.hpp
//
// The faults of a simulated cluster. Each seed draws which classes are on and how strong they are
// ("swarm"): a run in which everything fails at once finds less than many that differ.
//
// With a state of your own, the classes that change the members are off, and so are kTwin,
// kFlexibleQuorums, kLearner, kAcceptancesToLearners, kEject, kFailingState, kPoison and all
// later ones. kUpgrade needs the built-in state, or a typed state under check<State>(). No class
// makes the wall clock jump, because Synod reads it only for timestamps.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include <synod/limits.hpp>
#include <synod/prng.hpp>
#include <synod/simulation/simulated_network.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

enum class Fault : std::uint8_t {
  kLoss,         // Messages are lost.
  kDuplication,  // Messages come twice, the second time late.
  kDelay,        // Messages are slow and overtake each other.
  kStragglers,   // A few come many seconds late, also into a later life.
  kPartition,    // The nodes fall into two groups.
  kOneWay,       // One node is not heard, or does not hear.
  // Links.
  kBursts,               // A link loses everything for a moment.
  kReplay,               // A message comes again up to a minute later, also to a later life.
  kIsolateLeader,        // The leader is cut off from all.
  kIsolateOne,           // Any one node is cut off.
  kMinority,             // The greatest minority is cut off from the majority.
  kLeaderInOnly,         // The leader hears and is not heard.
  kLeaderOutOnly,        // The leader is heard and does not hear.
  kOneWayPair,           // One direction between two nodes is cut.
  kChain,                // Each node reaches its neighbours in a row only.
  kRing,                 // The same, and the ends reach each other.
  kStar,                 // All reach the leader only.
  kQuorumLoss,           // All reach one follower only: the leader reaches no quorum.
  kConstrainedElection,  // The leader is gone, and only a node that is behind reaches the others.
  kOneLink,              // The link between the leader and one follower is cut.
  kFlapping,             // A link comes and goes.
  kClog,                 // A link holds everything back, then floods.
  kSwizzle,              // All links of some nodes clog one by one, and open in another order.
  kBandwidth,            // A link has limited bandwidth.
  kHostileFrames,        // Frames are changed on the way.
  // Clocks; drift within the bound is kClockDrift.
  kClockRates,  // Clocks run at half to twice the true rate.
  kSuspend,     // A node stands still, and its clock with it.
  // Voters.
  kNay,            // Voters refuse entries at random.
  kAbstain,        // Voters abstain from candidates at random.
  kThrowingVoter,  // Voters throw.
  // Members, changed by entries of the log.
  kJoin,          // A node with an empty disk starts, is admitted and added.
  kLeave,         // A member is removed, and shut down once that is complete.
  kRemoveLeader,  // The same for the leader.
  kSwap,          // One goes and another comes in one step.
  kShrink,        // One member is left.
  kGrow,          // All admitted nodes become members.
  kQuorums,       // Weights and quorum policy change.
  kRoles,         // Members only propose, accept or learn.
  kTwoChanges,    // Two changes at once, from two nodes.
  kWindow,        // The window becomes 1, 2 or 8 rounds.
  // Snapshots on their way.
  kSnapshotCut,       // The link is cut at a chunk.
  kSnapshotSource,    // The source dies at a chunk.
  kSnapshotNewer,     // The source takes a newer one, which may be installed by hand.
  kSnapshotReceiver,  // The receiver dies at a chunk or a step of the installation.
  kCrash,             // One node crashes, loses what was not synced and starts again.
  kCrashAll,          // All nodes crash at the same moment.
  kPause,             // A node stands still for a while, and then all its timers are due.
  kWipe,              // A node loses its disk; a quorum always stays intact.
  kClockDrift,        // Clocks differ and run at different rates.
  kSlowDisk,          // A disk takes long.

  // Disks.
  kUnsynced,          // A crash loses any subset of the unsynced writes, not only the last.
  kTorn,              // A crash leaves a partial write.
  kRot,               // Bytes that were synced long ago change; enough memories are left intact.
  kRotEverywhere,     // Bytes change on so many disks that no quorum stays intact.
  kLostWrite,         // A write that was synced is not there.
  kMisdirectedWrite,  // A write lands in the wrong place.
  kMisdirectedRead,   // A read at a start returns wrong data.
  kReadError,         // A read fails, at a start.
  kWriteError,        // A write fails.
  kOpenError,         // A file cannot be created.
  kRenameError,       // A file cannot be renamed.
  kSyncError,         // A sync fails, once.
  kSyncDead,          // Every sync fails, for a while and over several starts.
  kSyncLie,           // A sync fails, but its data stays readable until the power fails.
  kDiskFull,          // There is no space, for a while.
  kSluggishDisk,      // One disk takes 10 to 1000 times as long, for a while.
  kHungDisk,          // A disk completes no operation for a while.

  // Nodes.
  kCrashMidway,       // A node crashes before, within or after an operation of its disk.
  kKill,              // A process dies, the machine does not.
  kRestartStorm,      // Some nodes, or all, crash and start again and again.
  kLongPause,         // A node stands still for minutes.
  kOldBackup,         // An earlier copy of a directory is put in its place.
  kSlowApply,         // A state machine takes long.
  kForeignDirectory,  // A node finds another node's directory in the place of its own.
  kVolumeRollback,    // A whole volume is rolled back; the node doubts at every start.

  // Strangers, and nodes that look like strangers.
  kNeighbour,         // A newer cluster of the same name gets a machine, and its address.
  kSharedAddress,     // Another cluster is being founded whose list shares an address.
  kStrangeDirectory,  // A node's machine is given the intact directory of another cluster.
  kTwin,              // There are two processes under one id.
  kStrangeFrames,     // A node that is no member sends well-formed messages.
  kMissingVolumes,    // All nodes start with empty directories, and get their own back later.
  kFounderWiped,      // A founder loses its disk during the founding.

  // Leadership.
  kFalseDeath,  // Nodes are told that the leader is gone, although it runs.
  kTransfer,    // A node asks the leader to hand over to any member.
  kCleanStop,   // The leader shuts down, and starts again later.
  kLeases,      // Reads ask for master leases, and clocks drift by up to 10%.

  // Unusual ways to use a cluster.
  kCrowdedTurns,           // A node gets several messages in one turn.
  kMixedOptions,           // Each start of a node has time-outs of its own.
  kStubbornVoter,          // Some voters refuse certain entries, and never change their minds.
  kReservations,           // Appends name the rounds in which they may take effect.
  kFlexibleQuorums,        // The cluster is founded with quorums other than majorities.
  kLearner,                // One more founder only learns.
  kAcceptancesToLearners,  // The same, and most leaders name it as a listener.
  kEject,                  // A node drops its state.
  kUpgrade,                // Nodes change between an old and a new program, until an upgrade.
  kFailingState,           // A node starts with a program that fails on its snapshot or its log.
  kBadTail,  // After a power failure, synced batches that no mark names yet are damaged or gone.
  kDoubt,    // Each start of a node has a setting of Doubt of its own.

  // The database of a state on disk.
  kSwappedDatabase,  // A node starts with an empty one, an earlier copy, or another node's.
  kForeignDatabase,  // It finds one of another cluster or of a later release, and must refuse it.
  kWrongDatabase,    // It hears that its data is wrong, as from verification.
  kBusyDatabase,     // Calls fail for a while, with errors that will pass.
  kBrokenDatabase,   // One call fails with an error that will not.
  kStalledDatabase,  // The writer, or the syncs, stand still.

  // Clients and their entries.
  kOrderedStreams,  // A client's entries must take effect in the order of its calls.
  kPoison,  // apply() fails for an entry, until an operator skips it or corrects the program.
  kFeed,    // Consumers follow the log, at any node and from any round.
  kRuns,    // A client appends many entries in one turn, and cancels or repeats some of them.

  // Aimed at crossings that random strikes hardly ever meet. They are slow, or end a run early, so
  // "all" does not include them. Each counts as a strike only if its crossing has happened.
  kOldAge,            // The cluster skips 200 entries first. It counts each start after damage.
  kRotBesideBadTail,  // One node forgets an acknowledged entry, and one sets its files aside.
  kRollbackToAlone,   // A volume is rolled back to when its node was a quorum alone; needs kGrow.

  // Gray faults, which "all" does not include either. With any of them the nodes measure how long
  // to trust their leader, as real nodes do by default. If a run has no other classes, and has
  // delegation and ensure_leadership, the rate of appends must return while one of them lasts.
  kSlowLinks,      // All links of one node are slow.
  kLossyLinks,     // They lose a share of the messages.
  kBlinkingLinks,  // They hold everything back for a part of each second.
  kStarved,        // A node runs only for a part of each period.
  kRegions,        // One node is far away, and the others are near each other.
  kSwallowing,     // The links of a node lose everything until they are dialled again.
};
inline constexpr std::size_t kFaultCount = static_cast<std::size_t>(Fault::kSwallowing) + 1;

[[nodiscard]] std::string_view to_string(Fault fault);
// Whether the fault comes and goes; the others are continuous.
[[nodiscard]] bool strikes_at_moments(Fault fault);

// Whether the fault appends entries that change the cluster or the window.
[[nodiscard]] bool changes_members(Fault fault);
// Whether a node may have to start without what it remembered.
[[nodiscard]] bool may_cost_a_memory(Fault fault);
// Whether the fault strikes only a state on disk.
[[nodiscard]] inline bool needs_a_database(Fault fault) {
  return Fault::kSwappedDatabase <= fault && fault <= Fault::kStalledDatabase;
}

// How often each class struck: a lost message, a crash, a slow sync.
using FaultCounts = std::array<std::uint64_t, kFaultCount>;

// A set of fault classes.
class Faults {
 public:
  [[nodiscard]] bool has(Fault fault) const { return on_[static_cast<std::size_t>(fault)]; }
  // Any of the classes from `first` to `last`, in the order of Fault.
  [[nodiscard]] bool has_any(Fault first, Fault last) const;
  void set(Fault fault, bool on = true) { on_[static_cast<std::size_t>(fault)] = on; }
  // All classes but the aimed and the gray ones, from kOldAge on.
  [[nodiscard]] static Faults everything();
  [[nodiscard]] static Faults none() { return {}; }
  // The names, with commas; "none" for none of them.
  [[nodiscard]] std::string text() const;
  // Parses the output of text(), "all", and exceptions as in "all,no-feed". Otherwise returns false
  // and changes nothing.
  [[nodiscard]] bool parse(std::string_view text);

 private:
  std::array<bool, kFaultCount> on_ = {};
};

// Returns `limits`. For half of the seeds it makes some of them tiny: batches and pages of one
// entry, chunks of a few bytes, queues that overflow. The cluster can still make progress.
[[nodiscard]] Limits draw_limits(std::uint64_t seed, Limits limits);

// What one seed drew.
struct FaultPlan {
  Faults faults;
  NetworkConditions network;                        // While faults are on: of the worst link.
  Duration mean_between = std::chrono::seconds(2);  // The mean time between two strikes.
  Duration mean_length = std::chrono::seconds(1);   // The mean duration of a strike.
  Duration disk_delay_max = std::chrono::milliseconds(5);
  std::int64_t drift_ppm_max = 0;
  double nay = 0;  // Of the votes of a voter.
  double abstain = 0;
  double throws = 0;
  // For those that strike at moments.
  std::int64_t sluggishness = 10;                 // A sluggish disk takes this many times as long.
  Duration hang_max = std::chrono::seconds(5);    // Of a disk.
  Duration pause_max = std::chrono::seconds(60);  // Of a long pause.
  Duration apply_max = std::chrono::milliseconds(100);
  std::uint64_t rotten_bytes_max = 1;  // At one strike.
};

// Draws a probability from 1/12 to 1/3, and enables each class of `allowed` with it. So some runs
// have few faults and some have many. Also draws the strengths.
[[nodiscard]] FaultPlan draw_plan(Prng& prng, const Faults& allowed);
// Everything in `faults` is on, with drawn strengths.
[[nodiscard]] FaultPlan draw_strengths(Prng& prng, const Faults& faults);

using synod::operator<<;
SYNOD_PRINTS_AS(Fault, to_string);
SYNOD_PRINTS_TEXT(Faults);

}  // namespace synod::simulation
