// File: entry.hpp
//
// The entries of the log. The core never looks into a payload: the adapter above gives the bytes
// their types (synod/state.hpp).
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/caller.hpp>
#include <synod/cluster.hpp>
#include <synod/detail/entry_key.hpp>
#include <synod/types.hpp>

namespace synod {

enum class EntryKind : std::uint8_t {
  kNoop = 0,       // Built in: fills rounds that have no other entry. Told to skip().
  kState = 1,      // For the user's state machine. `tag` is the StateVersion that it needs.
  kComponent = 2,  // For a replicated part of a decoration, named by `tag`.
  kReadmit = 3,    // Built in: changes which incarnation of a node counts (payload: Readmit).
  kOrigin = 4,     // Built in: changes the table of origins (payload: OriginChange, origin.hpp).
  kTime = 5,       // Built in: advances replicated time (payload: TimeStep).
  kMembers = 6,    // Built in: changes the members (payload: MembersChange).
};

// A decoration's replicated part; 0 is none.
using ComponentTag = std::uint16_t;
// A no-op with this tag is a marker: each node takes its state's digest there (Applied::digest).
inline constexpr ComponentTag kMarkerTag = 1;
// The tag of the decoration membership, whose entries change the members that the state wants.
inline constexpr ComponentTag kMembershipTag = 2;
// A component's entry with this tag raises the cluster's version (payload: Version).
inline constexpr ComponentTag kUpgradeTag = 255;

struct Entry {
  // In the first byte of an envelope, it says that a key follows.
  static constexpr std::uint8_t kKeyBit = 0x80;

  EntryId id;
  EntryKind kind = EntryKind::kNoop;
  // The payload begins with an envelope, which names the caller and the key. Only entries with a
  // key or for a state that asks have one, and those that open a user's session. It needs
  // kEnvelopeFormat.
  bool has_envelope = false;
  ComponentTag tag = 0;
  // The origin no longer needs the outcomes of its entries below this number, so the table may
  // forget them (H13).
  std::uint64_t released_below = 0;
  Payload payload;

  // The payload without the envelope.
  [[nodiscard]] std::span<const std::byte> content() const {
    return has_envelope ? payload.bytes().subspan(envelope_bytes()) : payload.bytes();
  }
  // The same bytes, which the result keeps alive.
  [[nodiscard]] Payload shared_content() const;
  // Without an envelope, the caller is unknown.
  [[nodiscard]] Caller caller() const;
  // Whether its append had an AppendOptions::key.
  [[nodiscard]] bool has_key() const {
    return has_envelope && payload.size() > 0 &&
           (std::to_integer<std::uint8_t>(payload.bytes()[0]) & kKeyBit) != 0;
  }
  // Requires: has_key().
  [[nodiscard]] EntryKey key() const;
  // Puts the content into an envelope.
  void enclose(const Caller& from, const std::optional<EntryKey>& with = std::nullopt);

  [[nodiscard]] bool is_marker() const { return kind == EntryKind::kNoop && tag == kMarkerTag; }
  [[nodiscard]] bool is_upgrade() const {
    return kind == EntryKind::kComponent && tag == kUpgradeTag;
  }
  friend bool operator==(const Entry&, const Entry&) = default;

 private:
  [[nodiscard]] std::size_t envelope_bytes() const;
};

[[nodiscard]] Entry upgrade_to(Version version);
// The cluster has at least this version once the entry takes effect.
[[nodiscard]] Version version_of(const Entry& entry);

// An entry together with the round and the coordination number that it was accepted or committed
// at.
struct PlacedEntry {
  RoundNum round;
  CoordNum coord;
  Entry entry;

  friend bool operator==(const PlacedEntry&, const PlacedEntry&) = default;
  static auto fields(auto& m) { return std::tie(m.round, m.coord, m.entry); }
  SYNOD_PRINTED(round, coord, entry);
};

// Immutable entries with shared ownership. The proposal, the acceptor, the record and the learner
// all point into one run, so a copy costs the same for any number of entries.
//
// A run is *packed* if its payloads lie within the encoding of its entries (synod/fields.hpp). Each
// frame and each record then takes that encoding as a whole. These payloads share one count of
// their owner, so they may be copied, but never moved from or assigned to.
class EntryRun {
 public:
  EntryRun() = default;
  EntryRun(Entry entry);
  EntryRun(std::vector<Entry> entries);
  EntryRun(std::initializer_list<Entry> entries);
  // Shares `owner`'s entries. Requires: `owner` keeps them alive, and they never change.
  EntryRun(const std::shared_ptr<const void>& owner, std::span<const Entry> entries)
      : first_(owner, entries.data()), size_(static_cast<std::uint32_t>(entries.size())) {}

  [[nodiscard]] const Entry* begin() const { return first_.get(); }
  [[nodiscard]] const Entry* end() const { return begin() + size(); }
  [[nodiscard]] std::size_t size() const { return first_ != nullptr ? size_ : 0; }
  [[nodiscard]] bool empty() const { return size() == 0; }
  [[nodiscard]] const Entry& operator[](std::size_t place) const { return begin()[place]; }
  // The result keeps the whole run alive. Requires: the entries exist.
  [[nodiscard]] EntryRun slice(std::size_t offset, std::size_t count) const;
  // Equal contents.
  friend bool operator==(const EntryRun& a, const EntryRun& b);

  // These three are not for applications. encoding() requires a packed run.
  void declare_packed() { is_packed_ = true; }
  [[nodiscard]] bool is_packed() const { return is_packed_ && !empty(); }
  [[nodiscard]] Payload encoding() const;

 private:
  std::shared_ptr<const Entry> first_;
  std::uint32_t size_ = 0;
  bool is_packed_ = false;
};

// The entries of consecutive rounds, all accepted or committed at one coordination number.
struct PlacedRun {
  PlacedRun() = default;
  PlacedRun(RoundNum from, const CoordNum& number, EntryRun run)
      : first(from), coord(number), entries(std::move(run)) {}
  PlacedRun(const PlacedEntry& one) : PlacedRun(one.round, one.coord, one.entry) {}

  RoundNum first;
  CoordNum coord;
  EntryRun entries;

  [[nodiscard]] RoundNum end() const { return first.plus(entries.size()); }
  [[nodiscard]] RoundNum last() const { return end().previous(); }
  // These three require rounds of the run. part() excludes `to`.
  [[nodiscard]] const Entry& at(RoundNum round) const {
    return entries[round.value() - first.value()];
  }
  [[nodiscard]] PlacedEntry placed(RoundNum round) const { return {round, coord, at(round)}; }
  [[nodiscard]] PlacedRun part(RoundNum from, RoundNum to) const {
    return {from, coord, entries.slice(from.above(first), to.above(from))};
  }
  friend bool operator==(const PlacedRun&, const PlacedRun&) = default;
  SYNOD_PRINTED(first, coord, entries);
};

// Convert between the two forms. Both copy the entries, and keep their order.
[[nodiscard]] std::vector<PlacedRun> runs_of(std::span<const PlacedEntry> entries);
[[nodiscard]] std::vector<PlacedEntry> entries_of(const PlacedRun& run);

// The payload of a kReadmit entry. `incarnation` becomes the voting memory of `node`, starting at
// the first round whose members are not settled yet. The entry has no effect unless the node is a
// member and `expected` is the last memory chosen for it.
struct Readmit {
  NodeId node;
  Incarnation expected;
  Incarnation incarnation;

  friend bool operator==(const Readmit&, const Readmit&) = default;
  static auto fields(auto& m) { return std::tie(m.node, m.expected, "->{}", m.incarnation); }
  SYNOD_PRINTED(node, expected, incarnation);
};

// The payload of a kMembers entry. `cluster` takes over at the first round whose members are not
// settled yet. `admitted` names each new member's incarnation. The entry has no effect unless the
// state has wanted this cluster continuously since its wish number `wish`.
struct MembersChange {
  struct Admission {
    NodeId node;
    Incarnation incarnation;

    friend bool operator==(const Admission&, const Admission&) = default;
    static auto fields(auto& m) { return std::tie(m.node, m.incarnation); }
    SYNOD_PRINTED(node, incarnation);
  };
  Cluster cluster;
  std::vector<Admission> admitted;
  std::uint64_t wish = 0;

  friend bool operator==(const MembersChange&, const MembersChange&) = default;
  static auto fields(auto& m) { return std::tie(m.cluster, m.admitted, m.wish); }
  SYNOD_PRINTED(cluster, admitted, wish);
};

[[nodiscard]] Payload encode(const MembersChange& change);
[[nodiscard]] bool decode(const Payload& payload, MembersChange& change);

[[nodiscard]] Payload encode(const Readmit& readmit);
[[nodiscard]] bool decode(const Payload& payload, Readmit& readmit);

// The payload of a kTime entry: `passed` has elapsed since the step of round `after`, by the clocks
// of a majority. Nothing happens unless that is the last step.
struct TimeStep {
  RoundNum after;
  Duration passed = Duration::zero();
  // The steps after any round may count this much time from before it. encode() appends it.
  Duration overlap = Duration::zero();

  friend bool operator==(const TimeStep&, const TimeStep&) = default;
  static auto fields(auto& m) { return std::tie(m.after, m.passed); }
  SYNOD_PRINTED(after, passed, overlap);
};

[[nodiscard]] Payload encode(const TimeStep& step);
[[nodiscard]] bool decode(const Payload& payload, TimeStep& step);

// An attempt to void the entry of `round` (docs/protocol/skipping.md). It has succeeded once all
// its parties have durably pledged not to apply that entry.
struct SkipAttempt {
  struct Party {
    NodeId node;
    Incarnation incarnation;
    std::uint64_t ticket = 0;  // The party has drawn it, and pledges only while it has this one.

    friend bool operator==(const Party&, const Party&) = default;
    static auto fields(auto& m) { return std::tie(m.node, m.incarnation, m.ticket); }
    SYNOD_PRINTED(node, incarnation, ticket);
  };
  std::uint64_t id = 0;
  RoundNum round;
  RoundNum window_end;         // Only a node that has applied `round` proposes above this one.
  std::vector<Party> parties;  // Empty while the members are only being asked.

  friend bool operator==(const SkipAttempt&, const SkipAttempt&) = default;
  static auto fields(auto& m) { return std::tie(m.id, m.round, m.window_end, m.parties); }
  SYNOD_PRINTED(id, round, window_end, parties);
};

namespace printing {
[[nodiscard]] std::string described(const Entry& entry);
}
SYNOD_PRINTS_AS(Entry, printing::described);
SYNOD_PRINTS_NAMES(EntryKind);

template <std::same_as<EntryRun> Printed>
void print_value(printing::Printer& printer, const Printed& value) {
  printer.add_each(value);
}

}  // namespace synod
