// File: append.hpp
//
// Options of an append, and the errors with which it can fail.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/entry.hpp>
#include <synod/types.hpp>
#include <synod/voter.hpp>

namespace synod {

// What the node may do to place an entry.
enum class Importance : std::uint8_t {
  kGainLeadership,      // Takes the lead, unless delegation forwards the entry.
  kMaintainLeadership,  // Proposes only while this node leads; otherwise fails with kLost at once.
  kMaintainOrFetch,     // The same, but if it fails, the node also asks a peer for new entries.
};

// Rounds first..last, both included.
struct RoundRange {
  RoundNum first = RoundNum(1);
  RoundNum last = RoundNum::max();

  [[nodiscard]] bool contains(RoundNum round) const { return first <= round && round <= last; }
  friend bool operator==(const RoundRange&, const RoundRange&) = default;
  SYNOD_PRINTED(first, last);
};

enum class AppendErrorKind : std::uint8_t {
  kClosed,          // The entry was closed before it took effect.
  kRangeFull,       // Every round of the range is settled.
  kDeadline,        // The deadline passed.
  kDecoration,      // A decoration refused.
  kNoState,         // The node has no state.
  kWrongNode,       // The node is not a member, may not propose, or is in another cluster.
  kInvalid,         // The entry cannot be read or written, or the options make no sense.
  kLost,            // The node does not lead: another node does, or the campaign failed.
  kNoQuorum,        // Too few members answered, or too many abstained or rejected.
  kOverloaded,      // A queue is full (Limits::queue_…_max), or there are too many sessions.
  kPassive,         // The node does not vote: its status says why.
  kRoundTaken,      // The round settled with another entry.
  kShutDown,        // The node has stopped, perhaps because its disk failed.
  kSessionEnded,    // The session ended, or the cluster dropped its record of the process.
  kReleased,        // The client had already released this entry.
  kStorage,         // The node's disk is full.
  kTooLarge,        // Larger than Limits::entry_bytes_max.
  kUnacceptable,    // The node's own voter refused.
  kAlreadyApplied,  // The entry took effect, but this node does not know its outcome.
  kReused,          // Another entry has taken effect with this key, or this number of a session.
  kKeyOutOfDate,    // The key's date is before what the cluster remembers, or in the future.
};
constexpr AppendErrorKind last_of(AppendErrorKind) { return AppendErrorKind::kKeyOutOfDate; }

// What the node knows about the effect of an entry whose append failed.
enum class Fate : std::uint8_t {
  kDidNotHappen,  // The entry had no effect and never will.
  kUnknown,       // The entry may have had an effect, or may still have one.
  kHappened,      // The entry took effect, but this node does not know its outcome.
};
constexpr Fate last_of(Fate) { return Fate::kHappened; }

struct Refusal {
  NodeId node;
  VoteSections sections;

  static auto fields(auto& m) { return std::tie(m.node, m.sections); }
  SYNOD_PRINTED(node, sections);
};

// Set only the fields that you know: AppendError{.kind = …, .fate = …, .detail = …}.
struct AppendError {
  EntryId id = {};  // The entry's id; nil if it got none.
  AppendErrorKind kind = AppendErrorKind::kLost;
  Fate fate = Fate::kUnknown;
  std::vector<Refusal> abstentions = {};
  std::vector<Refusal> rejections = {};
  std::string detail = {};  // A sentence for a person; may be empty.

  // Whether a retry at this node may succeed without an operator's help.
  [[nodiscard]] bool curable() const;
  static auto fields(auto& m) {
    return std::tie(m.id, m.kind, m.fate, m.abstentions, m.rejections, m.detail);
  }
  SYNOD_PRINTED(id, kind, fate, abstentions, rejections, detail);
};

// The entry of an append took effect.
struct AppendReceipt {
  EntryId id;
  RoundNum round;  // The entry's round; 0 for a repeat, because the table does not keep it.
  CoordNum coord;
  bool repeat = false;  // It had taken effect before this append.
  // The outcome that the table of origins keeps for a session.
  std::optional<Payload> kept_outcome = {};
  SYNOD_PRINTED(id, round, coord, repeat, kept_outcome);
};

[[nodiscard]] std::string_view to_string(AppendErrorKind kind);
// For a person: what happened, with the detail if there is one.
[[nodiscard]] std::string reason_of(const AppendError& error);
[[nodiscard]] std::string_view to_string(Fate fate);

SYNOD_PRINTS_NAMES(Importance);
SYNOD_PRINTS_AS(AppendErrorKind, to_string);
SYNOD_PRINTS_AS(Fate, to_string);

}  // namespace synod
