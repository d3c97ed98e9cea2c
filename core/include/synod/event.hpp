// File: event.hpp
//
// The events that a node reports, in order, to its decorations and the application. Applied,
// Committed and ReadReady come only after a quorum has voted durably.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <synod/append.hpp>
#include <synod/detail/one_of.hpp>
#include <synod/entry.hpp>
#include <synod/leader.hpp>
#include <synod/snapshot.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>

namespace synod {

// The node's own state, as it sees itself.
enum class Standing : std::uint8_t {
  kNoState,  // No state: fetches a snapshot.
  kLagging,  // Knows of settled rounds that it has not applied, or of none yet.
  kFollowing,
  kLeading,  // Holds a mandate, and knows of no higher one.
};

// Whether the node votes.
enum class Participation : std::uint8_t {
  kPassive,          // It only learns: its memory is not the one that counts.
  kPartiallyActive,  // Admitted; votes from a later round on.
  kActive,
};
enum class PassiveReason : std::uint8_t {
  kNone,
  kGenesis,     // The cluster is not founded yet, or this node has not found it.
  kMemoryLost,  // Another incarnation of this id is in force.
  kNotMember,   // The node was never admitted, or has left.
  kStorage,     // The disk is full: it votes again when there is space.
  kRepairing,   // Its journal has lost entries: it votes again when it has fetched them.
};

// Why a node does not get past an entry.
enum class FailureKind : std::uint8_t {
  kThrew,  // apply() threw or returned Eject, or the entry did not decode, or found no room.
  kDied,   // An earlier process died in apply(), so this one does not try.
  kHangs,  // An earlier process hung in apply(), so this one does not try.
  kHeld,   // WatchOptions::hold_before names the round, so the node does not try.
};

// The node has applied all rounds before `round`, and cannot apply that one. It votes, but has the
// standing kNoState, until it gets a later state from another node, the round is void, or a
// further attempt succeeds.
struct StateFailure {
  RoundNum round;
  FailureKind kind = FailureKind::kThrew;
  std::string cause = {};  // What was thrown, or what the host has said. It may be any text.
  Timestamp since = {};    // By the node's clock.
  Entry entry = {};
  // The node has the state of the round before, for stale reads and snapshots.
  bool keeps_state = false;
  std::string detail = {};  // For a person: the round, the cause, and the ways out.
  SYNOD_PRINTED(round, kind, cause, since, entry, keeps_state, detail);
};

// An entry had another outcome at other nodes than at this one, so their states may differ.
struct Divergence {
  RoundNum round;                  // The difference lies in this round or before it.
  std::vector<NodeId> nodes = {};  // Ascending.
  std::string detail = {};         // For a person.
  SYNOD_PRINTED(round, nodes, detail);
};

struct Started {
  Standing standing;
  RoundNum applied;
};
struct StandingChanged {
  Standing before;
  Standing after;
};
// Passive nodes become partially active, then active; a node that lost its memory starts passive.
struct ParticipationChanged {
  Participation before;
  Participation after;
  PassiveReason reason = PassiveReason::kNone;
  RoundNum votes_from;  // From kPartiallyActive on.
  std::string detail;   // For a person: which nodes a founding waits for, or the storage's error.
};
// The node has a state again, or another one.
struct Installed {
  RoundNum round;
  bool is_resumed = false;  // No snapshot: it is the state from before an entry that had failed.
};
// From this round on other members, roles, weights or quorums hold.
struct ClusterChanged {
  RoundNum from;
  std::shared_ptr<const Cluster> cluster;
};
// From this round on only this memory of the node votes; 0: none, until the node is admitted again.
struct MemoryChanged {
  RoundNum from;
  NodeId node;
  Incarnation memory;
};
// The node has learned these entries. It may still lack earlier rounds.
struct Committed {
  PlacedRun run;
};
// A round was applied, or skipped: then `skipped` says why and the state did not see the entry.
struct Applied {
  PlacedEntry placed;
  std::optional<SkipReason> skipped;
  std::uint64_t concurrency;  // The window after this round.
  // Set for a session's entry that has just taken effect, if the state can save the outcome.
  std::optional<Payload> outcome = {};
  // The state's digest after this round, if the entry is a marker and the state gives one.
  std::optional<std::uint64_t> digest = {};
};
// Rounds first..last are missing below a committed one, since `since`.
struct GapRange {
  Timestamp since;
  RoundNum first;
  RoundNum last;
  friend bool operator==(const GapRange&, const GapRange&) = default;
  SYNOD_PRINTED(since, first, last);
};
// All current gaps, lowest first; empty once they are closed.
struct Gaps {
  std::vector<GapRange> gaps;
};
enum class DirectiveKind : std::uint8_t { kPrepare, kAccept, kCommit };
// This node followed a message of `leader`, which may be this node itself. With kCommit, `coord`
// may be lower than this node's promise.
struct Directive {
  DirectiveKind kind;
  NodeId leader;
  RoundNum round;  // The highest one that it names.
  CoordNum coord;
  Timestamp at;
};
// A promise or an acceptance arrived, with its voter's sections. `asked_at` is a time before the
// node sent the request, so a lease can count from it.
struct VoteReceived {
  NodeId voter;
  bool acceptance;
  CoordNum coord;
  RoundNum round;
  VoteSections sections;
  Timestamp asked_at;
};
// A quorum of promises is in: this node leads from `round` on.
struct MandateWon {
  CoordNum coord;
  RoundNum round;
};
struct MandateLost {
  CoordNum coord;
  CoordNum to;  // The higher number; zero: none. This node's own: MandateWon follows.
};
// The leader, its number or the route to it has changed. The leader may be this node, or unknown.
struct LeaderChanged {
  Leader leader;
};
// A transfer of leadership that was asked for at this node has ended.
struct TransferEnded {
  NodeId successor;
  std::string failure;            // For a person. Empty: `successor` leads.
  bool may_still_happen = false;  // It failed after the leader was asked.
};
// The cluster has this version from `round` on.
struct Upgraded {
  RoundNum round;
  Version version;
};
// This node has asked the members which versions they support.
struct VersionsHeard {
  VersionReport report;
};
// A command to found the cluster has ended. Every founder that took part reports a success; only
// the node that got the command reports a failure. A founding without a command is a Warning.
struct FoundingEnded {
  ClusterId cluster;           // The new one; 0 after a failure.
  std::string failure = {};    // For a person.
  bool has_timed_out = false;  // Otherwise the node has refused.
};
// An attempt to skip an entry has ended. Every node reports that a round is void; only the node
// that got the command reports a failure.
struct SkipEnded {
  RoundNum round;
  std::string failure = {};       // For a person. Empty: the round is void.
  bool may_still_happen = false;  // Otherwise a failure means that nothing has changed.
};
// The node no longer applies entries. The event Installed ends that.
struct Ejected {
  RoundNum round;
  std::string reason;
  std::shared_ptr<const StateFailure> failure = {};  // Null unless an entry is the cause.
};
// An attempt to append ended without its entry being applied here.
struct AppendFailed {
  EntryId id;
  AppendError error;
};
// A linearizable read may be served now, from the state as it stands.
struct ReadReady {
  std::uint64_t ticket;
};
struct ReadFailed {
  std::uint64_t ticket;
  AppendError error;
};
// This node has saved a snapshot of its own state, or could not take one.
struct SnapshotTaken {
  std::optional<SavedSnapshot> snapshot;  // Empty: no state, no space, or serialisation failed.
  // How long it has stopped the node's thread; zero if that was less than 40 ms.
  Duration pause = Duration::zero();
};
// The storage holds a snapshot that this node fetched or was given. The node installs it next.
struct SnapshotFetched {
  SavedSnapshot snapshot;
};
// Peer `node` is applied up to `settled_to`, of which it retains entries from `retained_from` on.
struct PeerProgress {
  NodeId node;
  RoundNum settled_to;
  RoundNum retained_from;
};
// This node left the cluster at `boundary`, and a quorum of the new one holds everything before it:
// it may be stopped for good (H20).
struct RemovalComplete {
  RoundNum boundary;
};
// A voter was not heard for several seconds, or is heard again.
struct SilenceChanged {
  NodeId node;
  bool is_silent = false;
};
// Something that an operator should know. One about another node comes once, or once an hour,
// even if the problem returns; one about a transfer to a member comes once per transfer.
struct Warning {
  std::string text;
  // By the machine's clock. Set for the observers of a Node; the protocol reads no such clock.
  std::chrono::system_clock::time_point time = {};
};
// The node detected a broken protocol invariant, and sends no more messages.
struct Violation {
  std::string text;
};

struct EventKinds {
  using List = std::variant<Started, StandingChanged, ParticipationChanged, Installed,
                            ClusterChanged, MemoryChanged, Committed, Applied, Gaps, Directive,
                            VoteReceived, MandateWon, MandateLost, LeaderChanged, Ejected,
                            AppendFailed, ReadReady, ReadFailed, SnapshotTaken, SnapshotFetched,
                            PeerProgress, RemovalComplete, SilenceChanged, TransferEnded, Warning,
                            Violation, Upgraded, VersionsHeard, FoundingEnded, SkipEnded>;
};
using Event = OneOf<EventKinds>;

// Whether an operator wants to see the event in a log. Most others come with each entry.
[[nodiscard]] bool is_notable(const Event& event);
// One line of text, for a log or a trace.
[[nodiscard]] std::string describe(const Event& event);
[[nodiscard]] std::string_view to_string(Standing standing);
[[nodiscard]] std::string_view to_string(Participation participation);
[[nodiscard]] std::string_view to_string(PassiveReason reason);
// "threw", "died" or "hangs".
[[nodiscard]] std::string_view to_string(FailureKind kind);

SYNOD_PRINTS_AS(Standing, to_string);
SYNOD_PRINTS_AS(Participation, to_string);
SYNOD_PRINTS_AS(PassiveReason, to_string);
SYNOD_PRINTS_AS(FailureKind, to_string);
SYNOD_PRINTS_NAMES(DirectiveKind);

template <KindOrOneOf<EventKinds> Printed>
void print_value(printing::Printer& printer, const Printed& value) {
  printer.put(describe(Event(value)));
}

}  // namespace synod
