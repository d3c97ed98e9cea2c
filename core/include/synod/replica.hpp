// File: replica.hpp
//
// The whole protocol as one deterministic object: same inputs, same outputs. It does no I/O, knows
// no clock and starts no thread. Its driver obeys one rule:
//
//   A vote is durable before any node counts it, including the node that cast it.
//
// Usage: step() every waiting input, then one take_output(); write its records, send its messages,
// and answer with Written once the records are durable.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <synod/append.hpp>
#include <synod/cluster.hpp>
#include <synod/detail/applied_run.hpp>
#include <synod/detail/one_of.hpp>
#include <synod/detail/snapshot_loader.hpp>
#include <synod/doubt.hpp>
#include <synod/entry.hpp>
#include <synod/event.hpp>
#include <synod/limits.hpp>
#include <synod/message.hpp>
#include <synod/origin.hpp>
#include <synod/record.hpp>
#include <synod/replica_view.hpp>
#include <synod/snapshot.hpp>
#include <synod/state_machine.hpp>
#include <synod/transit.hpp>
#include <synod/tuning.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>

namespace synod::protocol {
struct Advice;
}

namespace synod {

// Makes a node stop before an entry without trying it, as if it had failed there (StateFailure).
// It has no effect on a void round, or on one that a snapshot covers.
struct EntryHold {
  RoundNum round;  // 0: every round.
  FailureKind kind = FailureKind::kDied;
  std::string cause = {};  // For a person.
};

// A Node fills it in from its own options.
struct ReplicaOptions : Tuning {
  // Required. Of the cluster's name: ClusterId::of().
  ClusterId cluster;
  NodeId id;                // Required.
  Incarnation incarnation;  // Required. The identity of the node's durable state.
  // The initial members and their policy: for the founding, and to find peers before that. Empty
  // for a node that joins.
  Cluster founders;
  // Nodes that a joining node may ask, in addition to the members.
  std::vector<NodeId> peers;
  // NodeOptions describes these four.
  ClusterId cluster_id;
  bool found_alone = false;                         // As in NodeOptions.
  bool found_by_quorum = false;                     // As in NodeOptions.
  Duration founding_delay = kDefaultFoundingDelay;  // As in NodeOptions.
  // For jitter, ids and nonces. Requires: a different seed at each node, and at each start.
  std::uint64_t seed = 1;
  Limits limits = {};                 // As in NodeOptions.
  std::uint64_t recording_bytes = 0;  // As in NodeOptions; 0: the replica records nothing.
  Doubt doubt = Doubt::kUnlessFresh;  // As in NodeOptions.
  // By `doubt`, and by what the storage found. The replica then starts with a new incarnation.
  bool may_have_forgotten = false;
  // Only Loaded::is_fresh speaks for the journal, so the replica doubts before kOutsideMarkFormat.
  bool relies_on_freshness = false;
  // Whether the host follows Replica::incarnation() if it changes later. If not, a replica that
  // needs a new one stops voting until its next start.
  bool may_change_incarnation = false;
  Found found = Found::kAutomatically;           // As in NodeOptions.
  std::optional<EntryHold> hold = std::nullopt;  // For an entry that has killed earlier processes.
  bool hashes_outcomes = false;                  // Whether the state sums up its outcomes.
  std::string command = "synod";  // In messages, what comes before an admin command's words.
  // Whether the node is a group's. Only a Node reads this and the next, to derive other options.
  bool is_one_of_many = false;
  bool is_catalog = false;  // Whether the node holds the catalog of a host of groups.
  // The highest round that an earlier process of this node is known to have applied. The records
  // may not show it, because commit marks are written late.
  RoundNum applied_before = {};
  // Whether no earlier process has applied more than the records and `applied_before` show. If not,
  // a skip needs the operator's word for this node until the input CaughtUp.
  bool knows_all_applied = false;
  bool fails_over_early = false;  // As in NodeOptions, but with any quorum_timeout.
  bool raises_format = true;  // The leader raises the format as soon as every member can follow.
  // `founders` and `peers` follow the members, so each of these nodes must answer after a rollback.
  bool has_current_peers = false;
  bool writes_while_regrowing = false;  // A recovered cluster takes writes before its members join.
  std::shared_ptr<const protocol::Advice> advice = {};  // Null: the usual advice to the operator.
  // A commit is sent and written later, as Tuning::commit_delay and lazy_after describe. This and
  // the following options go with `rests`: call derive_from_rests() after setting that.
  bool commits_may_wait = false;
  bool repeats_slow_down = false;  // Under overload, the node waits longer to repeat a question.
  bool window_grows = false;       // For the GenesisMap that this node proposes.
  // One founder is picked to get the command to found. It bids alone, and becomes the first leader.
  bool has_picked_founder = false;
  bool frees_idle_buffers = false;  // Only a busy node keeps its buffers between turns.
  bool shares_journal = false;  // Other nodes write to it too, so a write begins after the turn.
  // The node judges the pause of its first snapshot by the bytes of its entries (ADR 112).
  bool guesses_first_pause = true;
};

// Tuning::rests is for processes with many nodes. This sets the other options that suit those.
inline void derive_from_rests(ReplicaOptions& options) {
  options.commits_may_wait = options.rests;
  options.repeats_slow_down = options.rests;
  options.window_grows = options.rests;
  options.has_picked_founder = options.rests;
  options.frees_idle_buffers = options.rests;
  options.shares_journal = options.rests;
}

// Fetches committed entries from `peer`, and learns them. The only answer is PeerProgress.
struct FetchRange {
  NodeId peer;
  RoundNum first;
  RoundNum last;
};

// One line of text for a trace.
[[nodiscard]] std::string describe(const Message& message);
[[nodiscard]] std::string describe(const Record& record);
[[nodiscard]] std::string describe(const Entry& entry);

}  // namespace synod

namespace synod::protocol {

// --- What goes in --------------------------------------------------------------------------------

struct Deliver {
  NodeId from;
  Incarnation incarnation;  // The sender's.
  Message message;
  ClusterId cluster;  // The cluster that the sender claims to belong to.
  // This node called `from` at the address in its own list, and found it there. A node that calls
  // this one proves nothing about which cluster it belongs to.
  bool reached = false;
};
// As Receiver::gone() in synod/communicator.hpp.
struct PeerGone {
  NodeId node;
};
struct Append {
  Entry entry;  // A nil id becomes one without an origin.
  Importance importance = Importance::kGainLeadership;
  RoundRange rounds;
  Timestamp deadline = Timestamp::max();
  // The node that delegated the entry: it gets the commit at once, or the acceptances. 0: none.
  NodeId on_behalf_of;
  // If it has entries, they take the place of `entry`. They have the effect of one Append each, in
  // this order, and cost less.
  EntryRun run = {};

  [[nodiscard]] std::span<const Entry> entries() const {
    return run.empty() ? std::span(&entry, 1) : std::span(run.begin(), run.size());
  }
};
// Answered by ReadReady or ReadFailed with the same ticket.
struct Read {
  std::uint64_t ticket = 0;
  Timestamp deadline = Timestamp::max();
  // A leader asks for a master lease of this length, or renews it. 0: it does not.
  Duration lease = Duration::zero();
  bool only_by_lease = false;  // The node asks no quorum, and fails the read unless it leads.
};
// Every record handed out up to `sequence` (Output::sequence) is durable.
struct Written {
  std::uint64_t sequence = 0;
};
// The storage cannot take records now (`trouble`), or can again. While it cannot, the node does not
// vote.
struct StorageTrouble {
  bool trouble = false;
  std::string why;
};
// Answered by SnapshotTaken.
struct TakeSnapshot {
  bool needs_state = false;  // Otherwise a state on disk saves a stub.
};
struct InstallSnapshot {
  SnapshotPtr snapshot;
};
// The storage has taken Output::snapshot_part, or has dropped that snapshot for lack of space.
struct PartSaved {
  bool had_space = true;
};
// Comes out in Output::snapshot_reads, and goes back in with `bytes` or an `error`.
struct SnapshotRead {
  SnapshotRange range;
  NodeId receiver = {};  // 0: the node loads the snapshot. If such a read fails, the driver stops.
  Payload bytes = {};
  std::string error = {};
};
// Asks the leader, which may be another node, to hand over. Answered by TransferEnded.
struct Transfer {
  NodeId successor;
};
// Ends the node's campaign or its mandate, without a successor. Appends that wait fail with kLost.
// The node may campaign again later.
struct StepDown {};
// Hands the lead over, fails all pending requests, and refuses new ones.
struct ShutDown {};
struct Tick {};
// Answered by VersionsHeard.
struct AskVersions {};
// Founds the cluster, if that is possible within `append_timeout` after the `founding_delay`.
// Answered by FoundingEnded.
struct FoundCluster {
  bool may_be_alone = false;  // As NodeOptions::found_alone.
};
// An unsure node lets its votes count in full, as after Tuning::doubt_patience.
struct Waive {};

// A backup of a state on disk begins or ends reading the newest whole snapshot.
struct SnapshotLent {
  bool is_lent = false;
};

// As Receiver::sees() in synod/communicator.hpp.
struct PeerSeen {
  NodeId node;
  Presence presence = Presence::kHeard;
};
// Whether appends wait outside the replica, for instance in a decoration. It then does not rest.
struct Demand {
  bool exists = false;
};

// Replaces these members of the replica's Limits. What it holds beyond them it keeps until it may
// let it go.
struct MemoryLimits {
  std::uint64_t retained_bytes_max = 0;  // For applied entries.
  std::uint64_t ahead_bytes_max = 0;     // For acceptances behind a gap.
  std::uint64_t window_bytes_max = 0;    // For proposals in flight.
  std::uint64_t queue_bytes_max = 0;     // For entries that wait for a round.
  std::uint64_t backlog_bytes_max = 0;   // For the entries that a lagging member still needs.
};

// Voids the entry of `round`, at which this node has failed. Answered by SkipEnded.
struct Skip {
  RoundNum round;
  // The operator vouches that these members have not applied it, so they need not show that.
  std::vector<NodeId> vouched = {};
};
// The driver has brought the state machine back to the round before StateFailure::round.
struct StateRebuilt {};
// Tries the entry of StateFailure::round once more, if the node keeps the state from before it.
struct RetryEntry {};
// A linearizable read has succeeded, so the node has applied all that its earlier processes had.
struct CaughtUp {};
// While the gate is closed, a snapshot of the node's own state waits (ADR 112). It is open at
// first.
struct SnapshotGate {
  bool is_closed = false;
};
// The snapshot that has just passed the gate has stopped the node's thread for so long.
struct SnapshotPaused {
  Duration length = Duration::zero();
};

struct InputKinds {
  using List = std::variant<Deliver, Append, Read, FetchRange, Written, StorageTrouble,
                            TakeSnapshot, InstallSnapshot, PartSaved, SnapshotRead, Eject, ShutDown,
                            Tick, PeerGone, Transfer, StepDown, AskVersions, FoundCluster, Transit,
                            SnapshotLent, PeerSeen, Demand, MemoryLimits, Skip, StateRebuilt,
                            RetryEntry, CaughtUp, Waive, SnapshotGate, SnapshotPaused>;
};
using Input = OneOf<InputKinds>;

// --- What comes out ------------------------------------------------------------------------------

// What a snapshot of the node's own state has done at the SnapshotGate since the last output.
enum class SnapshotAtGate : std::uint8_t { kNone, kWaits, kPassed };

struct Output {
  // The driver may send these at once.
  std::vector<Outgoing> messages;
  // To be written in order, with one sync, before anything depends on them. `sequence` is the
  // number of the last one, or of the last one ever if there are none here.
  std::vector<Record> records;
  std::uint64_t sequence = 0;
  // Send these once `records` and all earlier records are durable, even if `records` is empty.
  std::vector<Outgoing> after_records;
  // Go with the next write, before `records`. Nothing waits for them, but they get a write of their
  // own when they reach Limits::lazy_bytes_max or at `write_lazy_by`. Numbered together with
  // `records`. With `checkpoint` they are a batch of their own, before the checkpoint's.
  std::vector<Record> lazy_records;
  Timestamp write_lazy_by = Timestamp::max();
  // With `checkpoint`, `records` are all that the node needs beyond its snapshot of round
  // `checkpoint_round`: older records may go once both are durable (H19).
  bool checkpoint = false;
  RoundNum checkpoint_round;
  // For the storage. The next part comes after PartSaved.
  std::optional<SnapshotPart> snapshot_part;
  std::vector<SnapshotRead> snapshot_reads;
  std::optional<RoundNum> held_snapshot;  // In every output, while the node sends it.
  SnapshotAtGate at_gate = SnapshotAtGate::kNone;
  std::vector<Event> events;

  void clear();
};

// --- The replica ---------------------------------------------------------------------------------

// The data that the storage loaded; empty for a node without memory.
struct Recovered {
  std::vector<Record> records;  // In the order in which they were written.
  std::optional<LoadedSnapshot> snapshot;
  // Replica::replay() gets the rest. `records` must hold the GenesisRecord, if there is one.
  bool has_more_records = false;
  std::optional<KnownLoss> loss = std::nullopt;
  // The head in the database of a state on disk, if the node goes on from there.
  std::optional<LoadedSnapshot> stored = std::nullopt;
};

class Recorder;

class Replica {
 public:
  class Implementation;

  // `state` and `voter` must outlive the replica. The state must be in its initial condition, or
  // be loaded from `recovered.snapshot`. The replica applies what is committed above it.
  Replica(const ReplicaOptions& options, StateMachine& state, Voter& voter, Recovered recovered,
          Timestamp now);
  ~Replica();
  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;

  // Restores and applies the next records, if Recovered::has_more_records. Until the last part,
  // only violation() may be called besides.
  void replay(Timestamp now, RecordPart part);
  // Requires: `now` never decreases.
  void step(Timestamp now, Input input);
  // Moves everything since the last call into `output`, whose buffers are reused.
  void take_output(Output& output);
  // If false, take_output() would do nothing, and the driver may leave it out.
  [[nodiscard]] bool may_have_output() const;
  // Optional: takes buffers out of a message that has left, which saves the next one allocations.
  void take_back(Outgoing&& sent);
  // Not for applications. The same, but `applied` replaces the events Applied.
  void take_output(Output& output, std::vector<AppliedRun>& applied);
  // Not for applications. If a follower has both votes to write and entries to apply, this fills
  // the empty `output` with the records so far and the messages that wait for them, and returns
  // true. The disk then works while take_output() applies.
  [[nodiscard]] bool take_votes(Output& output);
  // Not for applications. Without listeners it may leave out the events that come with each batch:
  // Committed, Directive and VoteReceived. Unless they `want_votes`, it may leave out the last.
  void set_listeners(bool exist, bool want_votes = true);
  // The latest time at which the replica needs its next Tick.
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] ReplicaView view() const;
  // The one that its messages must carry.
  [[nodiscard]] Incarnation incarnation() const;
  // The same as view().leader, but cheap.
  [[nodiscard]] Leader leader() const;
  // The same as view().applied, but cheap.
  [[nodiscard]] RoundNum applied() const;
  // The memory of the entries that it retains, cannot apply yet, or has yet to get chosen. Cheap.
  [[nodiscard]] std::uint64_t held_bytes() const;
  // The error for an append that has waited for a leader in vain.
  [[nodiscard]] AppendError why_no_leader() const;
  // For a person: why the node serves no caller, if its program is the cause. Otherwise empty.
  [[nodiscard]] std::string why_stuck() const;
  // The committed entry of `round`, unless the node lacks it or no longer retains it.
  [[nodiscard]] std::optional<PlacedEntry> committed(RoundNum round) const;
  // Whether a master lease of length `lease` allows a linearizable read of the state as it is. If
  // not, step a Read. Requires: `now` is after the read began (H10), and no step since
  // take_output() that may have output.
  [[nodiscard]] bool may_read_at_once(Timestamp now, Duration lease) const;
  [[nodiscard]] std::vector<PeerStatus> peers(Timestamp now) const;
  // Why the replica has halted (Violation, in event.hpp); empty while it works.
  [[nodiscard]] const std::string& violation() const;
  // These read the table of origins (synod/origin.hpp) as of the last applied round: the fate of an
  // entry; its outcome, if the table keeps it; the row that `user` opened with `nonce`; whether a
  // row belongs to a node's process, not to a client's session; and the user of a session.
  [[nodiscard]] EntryFate fate_of(const EntryId& id) const;
  [[nodiscard]] std::optional<Payload> outcome_of(const EntryId& id) const;
  [[nodiscard]] std::optional<OriginId> origin_of(std::uint64_t nonce,
                                                  std::string_view user = {}) const;
  [[nodiscard]] bool is_process(const OriginId& origin) const;
  [[nodiscard]] std::string_view user_of(const OriginId& origin) const;
  [[nodiscard]] Recollection recall(const Entry& entry) const;
  // Whether `id` is a member, as far as this node has applied the log, or one of its `peers`.
  [[nodiscard]] bool knows(NodeId id) const;
  // The latest inputs, in parts that never change (ADR 46). Empty if the replica records nothing.
  [[nodiscard]] std::vector<Payload> recording();
  // Aborts if an invariant of docs/protocol/invariants.md does not hold. For tests; costs time.
  void check_invariants() const;

 private:
  std::shared_ptr<Recorder> recorder_;  // May be null.
  std::unique_ptr<Implementation> implementation_;
  // Both are empty between calls, and only keep their buffers.
  std::vector<AppliedRun> applied_;
  std::vector<Event> events_;
};

}  // namespace synod::protocol
