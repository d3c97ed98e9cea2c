// File: message.hpp
//
// The messages between nodes, one struct for each. Each struct lists its fields once, for its bytes
// and for its line in a trace; synod/fields.hpp explains the list. The communicator adds the
// envelope: cluster id, sender, the sender's incarnation and the format version.
// docs/protocol.md explains which node sends which message when, docs/formats/wire.md
// shows the bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/cluster.hpp>
#include <synod/detail/one_of.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>

namespace synod::protocol {

// --- Phase 1 -------------------------------------------------------------------------------------

// Asks for a promise for `round` and every later one.
struct Prepare {
  RoundNum round;
  CoordNum coord;
  std::uint32_t page = 0;  // The first page that is asked for.
  friend bool operator==(const Prepare&, const Prepare&) = default;
  static auto fields(auto& m) {
    return std::tie("prepare", m.round, m.coord, " from page {}", m.page);
  }
};

// One page of a promise at `coord`; a few answer one Prepare. The promise counts only once all
// pages have come, and only for rounds from `speaks_from` on: earlier rounds are settled, and the
// candidate must fetch them (H17).
struct Promise {
  CoordNum coord;
  RoundNum round;  // As in the Prepare.
  RoundNum speaks_from;
  std::uint32_t page = 0;
  std::uint32_t pages = 1;
  std::vector<PlacedEntry> accepted;  // By ascending round, from max(round, speaks_from) on.
  VoteSections vote;
  // Identifies the answer: the receiver never combines pages of different answers (H17).
  std::uint32_t telling = 0;
  friend bool operator==(const Promise&, const Promise&) = default;
  static auto fields(auto& m) {
    return std::tie("promise", m.round, m.coord, " from {}", m.speaks_from, ", {} pages", m.pages,
                    ", {} before this", m.page, m.telling, ", nothing accepted|, accepted {}",
                    m.accepted, ", says {}", m.vote);
  }
};

// "No" to a Prepare or a Propose at `coord`: this node promised `promised`, or the round is
// settled.
struct Conflict {
  CoordNum coord;       // The number in the request.
  RoundNum round;       // The round in the request.
  CoordNum promised;    // The greatest number seen here; above `coord`, or the round is settled.
  RoundNum settled_to;  // Every round up to this one is settled here.
  std::optional<PlacedEntry> settled;  // The entry of `round`, if it is settled and retained.
  friend bool operator==(const Conflict&, const Conflict&) = default;
  static auto fields(auto& m) {
    return std::tie("conflict", m.round, m.coord, ", promised {}", m.promised, ", settled to {}",
                    m.settled_to, m.settled);
  }
};

// "No" to a Prepare by the voter.
struct Abstention {
  CoordNum coord;
  RoundNum round;
  VoteSections vote;
  friend bool operator==(const Abstention&, const Abstention&) = default;
  static auto fields(auto& m) {
    return std::tie("abstention", m.round, m.coord, ", says {}", m.vote);
  }
};

// --- Phase 2 -------------------------------------------------------------------------------------

// A run of rounds that are committed with the entries of these ids, all accepted at `coord`.
struct CommitRun {
  RoundNum first;
  CoordNum coord;
  std::vector<EntryId> ids;
  friend bool operator==(const CommitRun&, const CommitRun&) = default;
  static auto fields(auto& m) { return std::tie(m.first, m.coord, m.ids); }
  SYNOD_PRINTED(first, coord, ids);
};

// Asks to accept entries in consecutive rounds, from `first` on. Commits by id ride along.
struct Propose {
  CoordNum coord;
  RoundNum first;
  EntryRun entries;
  std::vector<CommitRun> commits;
  Duration trust = Duration::zero();  // As in PeerReport.
  // An earlier leader may have settled the first `bound` entries, so no voter can refuse them.
  std::uint32_t bound = 0;
  // These members get the acceptances too, and count them themselves (ADR 41).
  std::vector<NodeId> listeners = {};
  friend bool operator==(const Propose&, const Propose&) = default;
  static auto fields(auto& m) {
    return std::tie("propose", m.first, m.coord, m.entries, ", commit {}", m.commits, m.trust,
                    ", {} bound", m.bound, ", tell {}", m.listeners);
  }
};

// Accepts a run of a Propose.
struct Acceptance {
  CoordNum coord;
  RoundNum first;
  std::uint32_t count = 1;
  VoteSections vote;
  friend bool operator==(const Acceptance&, const Acceptance&) = default;
  static auto fields(auto& m) {
    return std::tie("acceptance", m.first, m.coord, " for {} rounds", m.count, ", says {}", m.vote);
  }
};

// The voter refused one round of a Propose.
struct Rejection {
  CoordNum coord;
  RoundNum round;
  VoteSections vote;
  friend bool operator==(const Rejection&, const Rejection&) = default;
  static auto fields(auto& m) {
    return std::tie("rejection", m.round, m.coord, ", says {}", m.vote);
  }
};

// Announces commits: whole entries to nodes that may lack them, ids to the others.
struct Commit {
  std::vector<PlacedEntry> entries;
  std::vector<CommitRun> by_id;
  friend bool operator==(const Commit&, const Commit&) = default;
  static auto fields(auto& m) { return std::tie("commit", m.entries, m.by_id); }
};

// --- Learning ------------------------------------------------------------------------------------

// Asks for the committed entries of `first..last`. A node that is no member gets at most those
// before its removal. This affects no promise.
struct Fetch {
  std::uint64_t nonce = 0;
  RoundNum first;
  RoundNum last;
  friend bool operator==(const Fetch&, const Fetch&) = default;
  static auto fields(auto& m) { return std::tie("fetch", m.nonce, m.first, "..{}", m.last); }
};

// Answers a Fetch with as many consecutive entries as fit; none if `first` is not settled here.
struct Entries {
  std::uint64_t nonce = 0;
  RoundNum first;
  std::vector<PlacedEntry> entries;
  RoundNum settled_to;     // Every round up to this one is settled here.
  RoundNum retained_from;  // Below it there is only a snapshot, or the journal.
  RoundNum durable_to;     // Applied here, and durably so (H20).
  friend bool operator==(const Entries&, const Entries&) = default;
  static auto fields(auto& m) {
    return std::tie("entries", m.nonce, " from {}", m.first, m.entries, ", settled to {}",
                    m.settled_to, ", durable to {}", m.durable_to, ", retained from {}",
                    m.retained_from);
  }
};

// Asks for chunks of the snapshot of `round`. The answer may come from a newer snapshot if `offset`
// is 0, or if the requested snapshot no longer exists.
struct SnapshotRequest {
  static constexpr std::uint32_t kChunksMax = 16;
  RoundNum round;
  std::uint64_t offset = 0;
  std::uint32_t chunks = 1;  // 0: a probe, whose answer is a chunk without bytes.
  friend bool operator==(const SnapshotRequest&, const SnapshotRequest&) = default;
  static auto fields(auto& m) {
    return std::tie("snapshot-request", m.round, " from byte {}", m.offset, m.chunks);
  }
};

// Carries bytes of a snapshot. With size 0 the sender has none to send now.
struct SnapshotChunk {
  RoundNum round = {};
  std::uint64_t offset = 0;
  std::uint64_t size = 0;      // Of the whole snapshot.
  std::uint64_t checksum = 0;  // Of the whole snapshot: RunningFingerprint of synod/hash.hpp.
  Payload bytes = {};
  std::uint64_t answer_end = 0;  // Where the last chunk of this answer ends.
  bool is_coming = false;        // With size 0: the sender is saving or reading it.
  friend bool operator==(const SnapshotChunk&, const SnapshotChunk&) = default;
  static auto fields(auto& m) {
    return std::tie("snapshot-chunk", m.round, " from byte {}", m.offset, " of {}", m.size,
                    m.checksum, ": {}", m.bytes, m.answer_end, "|, coming", m.is_coming);
  }
};

// To the sender of a snapshot: the receiver makes progress, and needs the entries from this round
// on. Round 0: it needs nothing more.
struct Retain {
  RoundNum from;
  friend bool operator==(const Retain&, const Retain&) = default;
  static auto fields(auto& m) { return std::tie("retain", " nothing| from {}", m.from); }
};

// --- Reading -------------------------------------------------------------------------------------

// Asks for the lowest round from which on the acceptor has neither accepted nor settled anything.
struct ReadQuery {
  std::uint64_t nonce = 0;  // 0: the sender only wants a sign of life.
  friend bool operator==(const ReadQuery&, const ReadQuery&) = default;
  static auto fields(auto& m) { return std::tie("read-query", m.nonce); }
};
struct ReadAnswer {
  std::uint64_t nonce = 0;
  RoundNum untouched_from;
  RoundNum settled_to;
  friend bool operator==(const ReadAnswer&, const ReadAnswer&) = default;
  static auto fields(auto& m) {
    return std::tie("read-answer", m.nonce, " untouched from {}", m.untouched_from,
                    ", settled to {}", m.settled_to);
  }
};

// Asks a member how much time has passed, by its own clock, beyond the time step in round `step`.
// The member answers only if that is its latest step. It may also answer unasked.
struct TimeQuery {
  RoundNum step;
  friend bool operator==(const TimeQuery&, const TimeQuery&) = default;
  static auto fields(auto& m) { return std::tie("time-query", m.step); }
};
struct TimeAnswer {
  RoundNum step;
  Duration passed = Duration::zero();
  friend bool operator==(const TimeAnswer&, const TimeAnswer&) = default;
  static auto fields(auto& m) { return std::tie("time-answer", m.step, ": {}", m.passed); }
};

// Asks the leader to settle the rounds up to `round`, for instance for a read. A member that does
// not lead passes the request on.
struct SettleRequest {
  RoundNum round;
  friend bool operator==(const SettleRequest&, const SettleRequest&) = default;
  static auto fields(auto& m) { return std::tie("settle-request", m.round); }
};

// --- Leadership ----------------------------------------------------------------------------------

// The sender's status in a Beat or an Echo. None of it is a vote, so it waits for no sync.
struct PeerReport {
  RoundNum applied;
  CoordNum promised;
  CoordNum leader;  // With `via` and `hops`, as in synod/leader.hpp.
  // From the leader: how long the receiver may trust it. From another node: how much longer it
  // trusts a leader that it has heard itself (H15), or is bound by a master lease.
  Duration trust = Duration::zero();
  NodeId via;
  std::uint32_t hops = 0;
  bool may_vote = true;
  bool may_campaign = true;
  // Asks the leader to append at most this many bytes a second (ADR 33); 0: no limit.
  std::uint64_t rate_max = 0;
  // The sender may campaign, and quorums of both phases have lately echoed its beats.
  // A passive sender cannot win, and says here instead whether it has files set aside.
  bool could_win = false;
  Duration write_time = Duration::zero();  // As ReplicaStatus::write_time.
  // The sender will never again read by a lease at this counter or a lower one.
  std::uint64_t released = 0;
  friend bool operator==(const PeerReport&, const PeerReport&) = default;
  static auto fields(auto& m) {
    return std::tie(m.applied, m.promised, ", no leader|, leader {}", m.leader, ", trust {}",
                    m.trust, ", via {}", m.via, m.hops, m.may_vote, m.may_campaign, m.rate_max,
                    m.could_win, m.write_time, m.released);
  }
  SYNOD_PRINTED(applied, promised, leader, trust, via, hops, may_vote, may_campaign, rate_max,
                could_win, write_time, released);
};

// Every member sends it to all others, at regular intervals and when its leader changes.
struct Beat {
  std::uint64_t sent_at = 0;  // By the sender's clock. The receiver only returns it.
  PeerReport report;
  std::vector<NodeId> unheard;  // From the leader: the members that it does not hear.
  friend bool operator==(const Beat&, const Beat&) = default;
  static auto fields(auto& m) {
    return std::tie("beat", m.sent_at, m.report, ", does not hear {}", m.unheard);
  }
};
struct Echo {
  std::uint64_t sent_at = 0;  // Of the beat.
  PeerReport report;
  friend bool operator==(const Echo&, const Echo&) = default;
  static auto fields(auto& m) { return std::tie("echo", m.sent_at, m.report); }
};

// Asks the leader at `coord` to hand over to `successor`. A member that does not lead passes it on.
struct TransferRequest {
  CoordNum coord;
  NodeId successor;
  // `sent_at` of the last beat that the sender got from the receiver: it dates the request.
  std::uint64_t last_beat = 0;
  friend bool operator==(const TransferRequest&, const TransferRequest&) = default;
  static auto fields(auto& m) {
    return std::tie("transfer-request", m.coord, " to {}", m.successor, m.last_beat);
  }
};
// To all members: the leader at `coord` has resigned. `successor` campaigns at once, the others
// wait.
struct HandOver {
  CoordNum coord;
  NodeId successor;
  friend bool operator==(const HandOver&, const HandOver&) = default;
  static auto fields(auto& m) { return std::tie("hand-over", m.coord, " to {}", m.successor); }
};

// --- Master leases -------------------------------------------------------------------------------

// From the leader: "for `duration`, promise nothing higher than `coord` to another node".
struct LeaseRequest {
  CoordNum coord;
  Duration duration = Duration::zero();
  std::uint64_t sent_at = 0;  // By the sender's clock. The receiver only returns it.
  friend bool operator==(const LeaseRequest&, const LeaseRequest&) = default;
  static auto fields(auto& m) {
    return std::tie("lease-request", m.coord, " for {}", m.duration, m.sent_at);
  }
};
// May be shorter than the request.
struct LeaseGrant {
  CoordNum coord;
  Duration duration = Duration::zero();
  std::uint64_t sent_at = 0;  // Of the request.
  friend bool operator==(const LeaseGrant&, const LeaseGrant&) = default;
  static auto fields(auto& m) {
    return std::tie("lease-grant", m.coord, " for {}", m.duration, m.sent_at);
  }
};

// --- Identity ------------------------------------------------------------------------------------

// A request for the genesis map from a node that lacks it, or the answer.
struct GenesisNote {
  bool answer_wanted = true;
  // In an answer: the receiver's incarnation, as the sender found it at the address in its own
  // list. A later incarnation may receive the answer.
  std::optional<Incarnation> reaches;
  // The sender recently heard from a quorum of its cluster.
  bool lives = false;
  // The complete map, if the sender knows it. Otherwise a founder sends its terms (the map without
  // incarnations), and any other node sends nothing.
  std::optional<GenesisMap> map;
  friend bool operator==(const GenesisNote&, const GenesisNote&) = default;
  static auto fields(auto& m) {
    return std::tie("genesis-note", m.map, ", lives", m.lives, ", reaches {}", m.reaches, "?",
                    m.answer_wanted);
  }
};

// A node whose incarnation does not count asks for admission. It must echo the challenge that it
// gets in reply, so the members cannot mistake an old announcement for a new one (H16).
struct Announcement {
  Incarnation expected;         // The incarnation that the node found in force for its id.
  std::uint64_t challenge = 0;  // 0: none yet.
  RoundNum applied = {};        // The last round that it applied. A new member must have caught up.
  friend bool operator==(const Announcement&, const Announcement&) = default;
  static auto fields(auto& m) {
    return std::tie("announcement", " for {}", m.expected, ", challenge answered", m.challenge,
                    ", applied {}", m.applied);
  }
};
struct Challenge {
  std::uint64_t challenge = 0;
  RoundNum settled_to = {};  // The last round that the sender applied.
  friend bool operator==(const Challenge&, const Challenge&) = default;
  static auto fields(auto& m) {
    return std::tie("challenge", m.challenge, ", settled to {}", m.settled_to);
  }
};

// From a voting member to the leader that it follows, if a memory answered its challenge but was
// not admitted for some time. The leader may be the only node that does not hear it.
struct Vouch {
  Readmit memory;
  friend bool operator==(const Vouch&, const Vouch&) = default;
  static auto fields(auto& m) { return std::tie("vouch", " for {}", m.memory); }
};

// --- Founding ------------------------------------------------------------------------------------
// Round 0, whose entry is the genesis map, as Paxos for a single decree among the founders. Votes
// count by id: no incarnation is in force yet. A node that knows the map answers with the map
// instead.

// Asks for a promise; `terms` is the map without any incarnation, which must be the receiver's own.
// A bid on command also names the incarnations that its sender has heard.
struct GenesisPrepare {
  CoordNum coord;
  GenesisMap terms;
  friend bool operator==(const GenesisPrepare&, const GenesisPrepare&) = default;
  static auto fields(auto& m) { return std::tie("genesis-prepare", m.coord, m.terms); }
};
struct GenesisPromise {
  CoordNum coord;
  CoordNum accepted_at;                // Zero if the sender accepted nothing.
  std::optional<GenesisMap> accepted;  // The map that was accepted last, at `accepted_at`.
  friend bool operator==(const GenesisPromise&, const GenesisPromise&) = default;
  static auto fields(auto& m) {
    return std::tie("genesis-promise", m.coord, ", nothing accepted|, accepted {}", m.accepted_at,
                    m.accepted);
  }
};
struct GenesisPropose {
  CoordNum coord;
  GenesisMap map;
  friend bool operator==(const GenesisPropose&, const GenesisPropose&) = default;
  static auto fields(auto& m) { return std::tie("genesis-propose", m.coord, m.map); }
};
struct GenesisAcceptance {
  CoordNum coord;
  friend bool operator==(const GenesisAcceptance&, const GenesisAcceptance&) = default;
  static auto fields(auto& m) { return std::tie("genesis-acceptance", m.coord); }
};
// Refuses a GenesisPrepare or a GenesisPropose at `coord`: the sender promised a higher number.
struct GenesisConflict {
  CoordNum coord;
  CoordNum promised;
  friend bool operator==(const GenesisConflict&, const GenesisConflict&) = default;
  static auto fields(auto& m) {
    return std::tie("genesis-conflict", m.coord, ", promised {}", m.promised);
  }
};

// --- Versions ------------------------------------------------------------------------------------

// Asks for the newest version that the receiver's program supports (ADR 45).
struct VersionQuery {
  std::uint64_t nonce = 0;
  friend bool operator==(const VersionQuery&, const VersionQuery&) = default;
  static auto fields(auto& m) { return std::tie("version-query", m.nonce); }
};
struct VersionAnswer {
  std::uint64_t nonce = 0;
  Version newest;
  StateHealth health = StateHealth::kSound;
  friend bool operator==(const VersionAnswer&, const VersionAnswer&) = default;
  static auto fields(auto& m) { return std::tie("version-answer", m.nonce, m.newest, m.health); }
};

// --- Forgotten votes (ADR 48) --------------------------------------------------------------------

// From a node that has started: asks for the last of its votes that the receiver knows of.
struct VoteQuery {
  std::uint64_t start = 0;  // Drawn at each start.
  friend bool operator==(const VoteQuery&, const VoteQuery&) = default;
  static auto fields(auto& m) { return std::tie("vote-query", m.start); }
};
struct VoteReminder {
  std::uint64_t start = 0;
  VoteMark last;  // As of the first query of that start.
  friend bool operator==(const VoteReminder&, const VoteReminder&) = default;
  static auto fields(auto& m) { return std::tie("vote-reminder", m.start, m.last); }
};
// The sender's last durable vote, for the receiver to remember.
struct VoteReport {
  VoteMark last;
  friend bool operator==(const VoteReport&, const VoteReport&) = default;
  static auto fields(auto& m) { return std::tie("vote-report", m.last); }
};
// From an unsure node that waits no longer: the votes of this incarnation count in full.
struct Waiver {
  friend bool operator==(const Waiver&, const Waiver&) = default;
  static auto fields(auto& /*m*/) { return std::tie("waiver"); }
};

// From a node that lacks votes up to `floor` (ADR 49), and sees unsure ones. A receiver that has
// accepted a proposal in that round passes it on, as a Propose without trust.
struct FloorReport {
  RoundNum floor;
  friend bool operator==(const FloorReport&, const FloorReport&) = default;
  static auto fields(auto& m) { return std::tie("floor-report", m.floor); }
};

// --- Skipping an entry (ADR 72) ------------------------------------------------------------------

// Without parties, it asks what the receiver has done with the attempt's round. With them, it asks
// for the receiver's pledge.
struct SkipQuery {
  SkipAttempt attempt;
  friend bool operator==(const SkipQuery&, const SkipQuery&) = default;
  static auto fields(auto& m) { return std::tie("skip-query", m.attempt); }
};
// What a node says to a SkipQuery.
enum class SkipStance : std::uint8_t {
  kFailed,   // It can prove that it has never applied the entry.
  kBehind,   // It may have applied the entry before a restart.
  kApplied,  // It has applied the entry, or has proof that another node has.
  kPledged,  // It does not apply the entry, unless the attempt fails.
  kNever,    // It will never pledge, so the attempt has failed.
};
constexpr SkipStance last_of(SkipStance) { return SkipStance::kNever; }
struct SkipAnswer {
  std::uint64_t attempt = 0;
  SkipStance stance = SkipStance::kFailed;
  std::uint64_t ticket = 0;
  friend bool operator==(const SkipAnswer&, const SkipAnswer&) = default;
  static auto fields(auto& m) { return std::tie("skip-answer", m.attempt, m.stance, m.ticket); }
};
// All rounds that the sender durably knows to be void. It ignores the other messages of a node
// until that one has sent it the same rounds.
struct VoidNote {
  std::vector<RoundNum> rounds;
  bool answer_wanted = false;
  friend bool operator==(const VoidNote&, const VoidNote&) = default;
  static auto fields(auto& m) { return std::tie("void-note", m.rounds, "?", m.answer_wanted); }
};

// --- Decorations ---------------------------------------------------------------------------------

// A decoration's own datagram; `name` is the decoration's.
struct Note {
  std::string name;
  Payload bytes;
  friend bool operator==(const Note&, const Note&) = default;
  static auto fields(auto& m) { return std::tie("note", m.name, ":{}", m.bytes); }
};

// New kinds go at the end: the place in this list is the kind's number on the wire.
struct MessageKinds {
  using List =
      std::variant<Prepare, Promise, Conflict, Abstention, Propose, Acceptance, Rejection, Commit,
                   Fetch, Entries, SnapshotRequest, SnapshotChunk, ReadQuery, ReadAnswer,
                   SettleRequest, GenesisNote, Announcement, Challenge, Note, GenesisPrepare,
                   GenesisPromise, GenesisPropose, GenesisAcceptance, GenesisConflict, Vouch,
                   TimeQuery, TimeAnswer, Beat, Echo, Retain, TransferRequest, HandOver,
                   LeaseRequest, LeaseGrant, VersionQuery, VersionAnswer, VoteQuery, VoteReminder,
                   VoteReport, Waiver, FloorReport, SkipQuery, SkipAnswer, VoidNote>;
};

}  // namespace synod::protocol

namespace synod {

// A communicator carries any message without looking into it.
using Message = OneOf<protocol::MessageKinds>;

// A message and the nodes that it goes to; never the sender itself.
struct Outgoing {
  std::vector<NodeId> to;
  Message message;
  SYNOD_PRINTED(to, message);
};

// The kind of a message as one word, as in traces: "prepare", "promise", …
[[nodiscard]] std::string_view kind_of(const Message& message);
// The same, but the name of a Note instead of "note". Valid as long as the message.
[[nodiscard]] inline std::string_view type_of(const Message& message) {
  const auto* const note = std::get_if<protocol::Note>(&message);
  return note != nullptr ? note->name : kind_of(message);
}

namespace printing {
[[nodiscard]] std::string described(const Message& message);
}
namespace protocol {
using synod::operator<<;
SYNOD_PRINTS_NAMES(SkipStance);
template <KindOrOneOf<MessageKinds> Printed>
void print_value(printing::Printer& printer, const Printed& value) {
  printer.put(printing::described(Message(value)));
}
}  // namespace protocol

}  // namespace synod
