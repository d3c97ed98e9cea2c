// File: types.hpp
//
// The numbers of the protocol as types of their own, so that a round cannot be passed where a node
// is meant. None converts implicitly from or to an integer, and no two of them can be added.
#pragma once

#include <chrono>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

#include <synod/compat/deprecated.hpp>
#include <synod/detail/printing.hpp>

namespace synod {

template <class Tag>
class Number {
 public:
  constexpr Number() = default;
  explicit constexpr Number(std::uint64_t value) : value_(value) {}

  [[nodiscard]] constexpr std::uint64_t value() const { return value_; }
  [[nodiscard]] static constexpr Number max() {
    return Number(std::numeric_limits<std::uint64_t>::max());
  }
  // The number `steps` further, or max() if that would overflow.
  [[nodiscard]] constexpr Number plus(std::uint64_t steps) const {
    return steps > max().value_ - value_ ? max() : Number(value_ + steps);
  }
  [[nodiscard]] constexpr Number next() const { return plus(1); }
  // The number before, or zero.
  [[nodiscard]] constexpr Number previous() const { return Number(value_ == 0 ? 0 : value_ - 1); }
  // How far this one lies above `lower`; zero if it does not.
  [[nodiscard]] constexpr std::uint64_t above(Number lower) const {
    return value_ > lower.value_ ? value_ - lower.value_ : 0;
  }

  friend constexpr auto operator<=>(Number, Number) = default;

 private:
  std::uint64_t value_ = 0;
};

// One slot of the log. Round 0 is the state before anything was applied; the first entry is
// settled in round 1.
using RoundNum = Number<struct RoundTag>;
// Names a node for as long as the cluster lives. 0 is no node.
using NodeId = Number<struct NodeTag>;
// Names one memory of a node: drawn at random when a node starts without an intact journal, and
// kept as long as that journal stays intact. 0 is no memory: a member that was never admitted.
using Incarnation = Number<struct IncarnationTag>;
// Identifies a cluster by its founding, not by its name: identity_of() in cluster.hpp. 0 is none.
class ClusterId : public Number<struct ClusterTag> {
 public:
  using Number::Number;
  // The id of the name alone. A node of the cluster `name` uses it until it knows the founding.
  [[nodiscard]] static ClusterId of(std::string_view name);
};

// Ranks the attempts at leading (a "ballot" in the papers). Ordered by counter, then proposer,
// then incarnation, so two nodes, or two memories of one node, never use the same number (H3).
// The zero number ranks below every attempt.
struct CoordNum {
  std::uint64_t counter = 0;
  NodeId proposer;
  Incarnation incarnation;

  friend constexpr auto operator<=>(const CoordNum&, const CoordNum&) = default;
  static auto fields(auto& c) { return std::tie(c.counter, c.proposer, c.incarnation); }
};

// Names an origin of entries: a process of a node, or a session of a client (synod/origin.hpp).
struct OriginId {
  constexpr OriginId() = default;
  constexpr OriginId(RoundNum opened_in, std::uint32_t drawn) : round(opened_in), key(drawn) {}
  // For `EntryId{high, low}`, which then moves both numbers to their members.
  SYNOD_OLD("entries need no id: for a client that retries, use AppendOptions::session")
  constexpr OriginId(std::uint64_t high)
      : round(high), mark_(unfolded(kIsHigh)) {}  // NOLINT: converts.
  SYNOD_GONE("name the fields instead, as in AppendReceipt{.round = …, .coord = …}")
  OriginId(RoundNum round_of_a_receipt);  // NOLINT: converts.

  RoundNum round;  // The one that opened the origin's row in the replicated table; 0: no origin.
  // A part of the origin's nonce, because a cluster restored from old copies reuses round numbers.
  std::uint32_t key = 0;

  [[nodiscard]] constexpr bool is_nil() const { return round == RoundNum(); }
  friend constexpr bool operator==(const OriginId& a, const OriginId& b) {
    return a.round == b.round && a.key == b.key;
  }
  friend constexpr std::strong_ordering operator<=>(const OriginId& a, const OriginId& b) {
    return a.round != b.round ? a.round <=> b.round : a.key <=> b.key;
  }
  static auto fields(auto& id) { return std::tie(id.round, id.key); }
  SYNOD_BINDS(round, key);
  SYNOD_PRINTED(round, key);

 private:
  friend struct EntryId;
  static constexpr std::uint32_t kIsHigh = 1;
  // Keeps g++ 12 from folding `EntryId{5, 1}.high`, for which it would get 0.
  static constexpr std::uint32_t unfolded(std::uint32_t value) {
    if (std::is_constant_evaluated()) return value;
    return value;
  }
  std::uint32_t mark_ = 0;  // Or EntryId::seal() of an id whose `high` and `low` began as copies.
};

SYNOD_OLD_NAMES_BEGIN
// The same id is the same request, and takes effect once.
struct EntryId {
  OriginId origin = {};      // Nil: such an entry takes effect each time it is chosen.
  std::uint64_t number = 0;  // The origin counts its entries from 1.

  // An id that a program for release 0.1 chose. It never travels in these members (ADR 56).
  SYNOD_OLD("entries need no id: for a client that retries, use AppendOptions::session")
  std::uint64_t high =
      origin.mark_ == OriginId::kIsHigh ? std::exchange(origin.round, {}).value() : 0;
  SYNOD_OLD("entries need no id: for a client that retries, use AppendOptions::session")
  std::uint64_t low =
      std::exchange(origin.mark_, 0u) == OriginId::kIsHigh ? std::exchange(number, 0) : 0;

  [[nodiscard]] constexpr bool is_nil() const {
    return origin.is_nil() && number == 0 && !goes_by_halves();
  }
  friend constexpr bool operator==(const EntryId& a, const EntryId& b) {
    if ((a.high | a.low | b.high | b.low) != 0) return a.parts() == b.parts();
    return a.number == b.number && a.origin == b.origin;
  }
  friend constexpr std::strong_ordering operator<=>(const EntryId& a, const EntryId& b) {
    return a.parts() <=> b.parts();
  }
  static auto fields(auto& id) { return std::tie(id.origin, id.number); }
  SYNOD_BINDS(origin, number);

  // --- Not for applications (ADR 56) ---
  // What comparisons and hashes use.
  struct Parts {
    std::uint64_t round;
    std::uint64_t key;
    std::uint64_t number;
    friend constexpr std::strong_ordering operator<=>(const Parts&, const Parts&) = default;
  };
  [[nodiscard]] constexpr Parts parts() const {
    if (!goes_by_halves()) return {origin.round.value(), origin.key, number};
    if (high >> 16 == 0) return {0, high, low};
    return {high >> 16, (high & 0xffff) << 16 | low >> 48, low & kNumberMask};
  }
  // Whether a program has set or changed `high` or `low`, and not the origin or the number.
  [[nodiscard]] constexpr bool goes_by_halves() const {
    return (high | low) != 0 && has_own_halves();
  }
  // The same id, also in `high` and `low`.
  [[nodiscard]] constexpr EntryId with_halves() const {
    if (goes_by_halves()) return *this;
    EntryId id{origin, number, packed_high(), packed_low()};
    id.origin.mark_ = seal();
    return id;
  }

 private:
  // The inverse of parts(), for rounds and numbers of up to 48 bits.
  static constexpr std::uint64_t kNumberMask = 0xffff'ffff'ffff;
  [[nodiscard]] constexpr std::uint64_t packed_high() const {
    return origin.is_nil() ? origin.key : origin.round.value() << 16 | origin.key >> 16;
  }
  [[nodiscard]] constexpr std::uint64_t packed_low() const {
    return origin.is_nil() ? number : std::uint64_t{origin.key} << 48 | (number & kNumberMask);
  }
  // A checksum of the origin and the number. It is neither 0 nor kIsHigh.
  [[nodiscard]] constexpr std::uint32_t seal() const {
    constexpr std::uint64_t kOdd = 0x9e3779b97f4a7c15;
    const std::uint64_t sum = ((origin.round.value() * kOdd + origin.key) * kOdd + number) * kOdd;
    return static_cast<std::uint32_t>(sum >> 32) | 2u;
  }
  [[nodiscard, gnu::cold]] constexpr bool has_own_halves() const {
    if (origin.mark_ == 0) return origin.is_nil() && number == 0;
    return (high != packed_high() || low != packed_low()) && origin.mark_ == seal();
  }
};
SYNOD_OLD_NAMES_END

// Names a client's session: a row of the table that one cluster has.
struct SessionId {
  ClusterId cluster;
  OriginId origin;

  [[nodiscard]] constexpr bool is_nil() const { return origin.is_nil(); }
  friend constexpr auto operator<=>(const SessionId&, const SessionId&) = default;
  static auto fields(auto& id) { return std::tie(id.cluster, id.origin); }
};

using Duration = std::chrono::microseconds;

// A moment on the node's own monotonic clock, in microseconds. It is an argument wherever it is
// needed: nothing below the host reads a clock.
class Timestamp {
 public:
  constexpr Timestamp() = default;
  explicit constexpr Timestamp(std::int64_t microseconds) : microseconds_(microseconds) {}

  [[nodiscard]] static constexpr Timestamp max() {
    return Timestamp(std::numeric_limits<std::int64_t>::max());
  }
  [[nodiscard]] constexpr std::int64_t microseconds() const { return microseconds_; }
  // The moment `duration` later, or earlier if it is negative; saturates at max().
  [[nodiscard]] constexpr Timestamp after(Duration duration) const {
    const bool saturates =
        duration.count() > 0 && microseconds_ > max().microseconds_ - duration.count();
    return saturates ? max() : Timestamp(microseconds_ + duration.count());
  }
  [[nodiscard]] constexpr Duration since(Timestamp earlier) const {
    return Duration(microseconds_ - earlier.microseconds_);
  }

  friend constexpr auto operator<=>(Timestamp, Timestamp) = default;

 private:
  std::int64_t microseconds_ = 0;
};

[[nodiscard]] std::string to_string(RoundNum round);
[[nodiscard]] std::string to_string(NodeId node);
[[nodiscard]] std::string to_string(Incarnation incarnation);  // 16 hexadecimal digits
[[nodiscard]] std::string to_string(ClusterId cluster);        // 16 hexadecimal digits
[[nodiscard]] std::string to_string(const CoordNum& coord);    // counter.proposer: 7.2
[[nodiscard]] std::string to_string(const EntryId& id);        // origin.number

// Reads a UUID, with or without dashes. Otherwise returns false and changes nothing.
SYNOD_OLD("entries need no id: for a client that retries, use parse_session_id()")
[[nodiscard]] bool parse_entry_id(std::string_view text, EntryId& id);
// Parses the output of to_string(ClusterId). Otherwise returns false and changes nothing.
[[nodiscard]] bool parse_cluster_id(std::string_view text, ClusterId& cluster);

[[nodiscard]] std::string to_string(const SessionId& session);  // cluster-row
// The same for to_string(SessionId).
[[nodiscard]] bool parse_session_id(std::string_view text, SessionId& session);

// How far an acceptor's votes go: the highest number, and the last round accepted at that number.
struct VoteMark {
  CoordNum coord;
  RoundNum round;  // 0: only a promise.

  friend auto operator<=>(const VoteMark&, const VoteMark&) = default;
  static auto fields(auto& m) { return std::tie(m.coord, m.round); }
  SYNOD_PRINTED(coord, round);
};

SYNOD_PRINTS_AS(CoordNum, to_string);
SYNOD_PRINTS_AS(EntryId, to_string);
SYNOD_PRINTS_AS(SessionId, to_string);
SYNOD_PRINTS_AS(RoundNum, to_string);
SYNOD_PRINTS_AS(NodeId, to_string);
SYNOD_PRINTS_AS(Incarnation, to_string);
SYNOD_PRINTS_AS(ClusterId, to_string);
template <std::same_as<Timestamp> Printed>
void print_value(printing::Printer& printer, const Printed& value) {
  printer.add_time(Duration(value.microseconds()));
}

}  // namespace synod

SYNOD_BINDABLE(synod::OriginId);
SYNOD_BINDABLE(synod::EntryId);
