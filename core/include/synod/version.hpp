// File: version.hpp
//
// The version of a cluster, which says what its nodes may write. docs/how-to/upgrade.md shows how
// to raise it, and ADR 45 explains the design.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <synod/types.hpp>

namespace synod {

// The formats of messages, records and snapshots that this release reads and writes.
inline constexpr std::uint8_t kOldestFormat = 6;
inline constexpr std::uint8_t kNewestFormat = 11;
// Older formats are only for stored data. A node names this one to its peers, so a program that
// lacks it refuses the node. A leader raises an older format to it before any other append.
inline constexpr std::uint8_t kOldestLiveFormat = 10;
// From this format on, an entry that no node can apply can be skipped (docs/protocol/skipping.md).
inline constexpr std::uint8_t kSkipFormat = 9;
// Every program of this format keeps the mark outside its volume (Loaded::is_fresh). An older one
// could run unnoticed, so the mark proves nothing before.
inline constexpr std::uint8_t kOutsideMarkFormat = 11;
// From this format on, an entry can name its caller, and a session its user.
inline constexpr std::uint8_t kEnvelopeFormat = 11;
// From this format on, every node can apply a change of the members, also if its state holds no
// synod::Membership.
inline constexpr std::uint8_t kImpliedMembersFormat = 11;

using StateVersion = std::uint16_t;

struct Version {
  std::uint8_t format = kNewestFormat;
  StateVersion state = 0;  // The application's.

  [[nodiscard]] constexpr bool includes(Version other) const {
    return format >= other.format && state >= other.state;
  }
  [[nodiscard]] constexpr Version raised_to(Version other) const {
    return {std::max(format, other.format), std::max(state, other.state)};
  }
  friend bool operator==(const Version&, const Version&) = default;
  static auto fields(auto& m) { return std::tie(m.format, m.state); }
};
// Maps and snapshots of format 6 do not name their version.
inline constexpr Version kUnnamedVersion = {6, 0};

// Release 0.4 names format 6 to its peers, although it supports kOldestLiveFormat.
[[nodiscard]] constexpr bool is_known_format(std::uint64_t format) {
  return kUnnamedVersion.format <= format && format <= kNewestFormat;
}

// The versions that a program supports.
struct VersionRange {
  Version oldest = {kOldestFormat, 0};
  Version newest = {};

  [[nodiscard]] constexpr bool contains(Version version) const {
    return version.includes(oldest) && newest.includes(version);
  }
  SYNOD_PRINTED(oldest, newest);
};

// Whether a node's program copes with the cluster's data.
enum class StateHealth : std::uint8_t {
  kSound,
  kMissing,  // The node has no state now.
  kFailed,   // Since its start, it could not apply an entry or read a snapshot.
};
constexpr StateHealth last_of(StateHealth) { return StateHealth::kFailed; }
[[nodiscard]] std::string to_string(StateHealth health);

// The cluster's version at one node, and the newest version that each member's program supports.
struct VersionReport {
  struct Program {
    NodeId node;
    std::optional<Version> newest;  // Empty: the node did not answer.
    StateHealth health = StateHealth::kSound;
    SYNOD_PRINTED(node, newest, health);
  };
  Version cluster;
  std::vector<Program> programs;  // By ascending id.
  SYNOD_PRINTED(cluster, programs);
};

// "7/2": the format, and the state's version.
[[nodiscard]] std::string to_string(Version version);
// Why a program cannot work at `version`, and what to do; empty if it can.
[[nodiscard]] std::string refusal(const VersionRange& supported, Version version);

SYNOD_PRINTS_AS(Version, to_string);
SYNOD_PRINTS_AS(StateHealth, to_string);

}  // namespace synod
