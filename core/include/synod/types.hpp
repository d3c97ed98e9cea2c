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
#include <utility>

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

  RoundNum round;  // The one that opened the origin's row in the replicated table; 0: no origin.
  // A part of the origin's nonce, because a cluster restored from old copies reuses round numbers.
  std::uint32_t key = 0;

  [[nodiscard]] constexpr bool is_nil() const { return round == RoundNum(); }
  friend constexpr auto operator<=>(const OriginId&, const OriginId&) = default;
  static auto fields(auto& id) { return std::tie(id.round, id.key); }
  SYNOD_PRINTED(round, key);
};

// The same id is the same request, and takes effect once.
struct EntryId {
  OriginId origin = {};      // Nil: such an entry takes effect each time it is chosen.
  std::uint64_t number = 0;  // The origin counts its entries from 1.

  [[nodiscard]] constexpr bool is_nil() const { return origin == OriginId() && number == 0; }
  friend constexpr auto operator<=>(const EntryId&, const EntryId&) = default;
  static auto fields(auto& id) { return std::tie(id.origin, id.number); }
};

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
