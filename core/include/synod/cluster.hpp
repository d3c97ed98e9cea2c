// File: cluster.hpp
//
// The members that take part in a round, and their quorums. Both come from the replicated state,
// never from local configuration (H22).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <synod/types.hpp>
#include <synod/version.hpp>

namespace synod {

// A node may do any of these. Only acceptors count in quorums; every member learns the log.
struct Roles {
  bool propose = true;
  bool accept = true;
  bool learn = true;

  friend bool operator==(const Roles&, const Roles&) = default;
  static auto fields(auto& m) { return std::tie(m.propose, m.accept, m.learn); }
  SYNOD_PRINTED(propose, accept, learn);
};

struct Member {
  NodeId id;
  Roles roles = {};
  std::uint32_t weight = 1;  // Counts under every policy; 0 is refused for an acceptor.
  std::string address = {};  // For the communicator; the protocol never reads it.

  friend bool operator==(const Member&, const Member&) = default;
  static auto fields(auto& m) { return std::tie(m.id, m.roles, m.weight, m.address); }
  SYNOD_PRINTED(id, roles, weight, address);
};

// How much weight of a round's acceptors a phase needs. Majority (the default) is more than half of
// all the weight in both phases. Flexible quorums (Howard, Malkhi and Spiegelman 2016) name the
// two; they are refused unless together they exceed the whole weight, so that the two phases of one
// round always share an acceptor.
struct QuorumPolicy {
  std::uint64_t phase1 = 0;  // The quorum for promises. 0: a majority.
  std::uint64_t phase2 = 0;  // The quorum for acceptances. 0: a majority.

  // The two sizes, without zeros, if the acceptors weigh `total` together.
  [[nodiscard]] QuorumPolicy sizes(std::uint64_t total) const {
    const std::uint64_t majority = total / 2 + 1;
    return {phase1 != 0 ? phase1 : majority, phase2 != 0 ? phase2 : majority};
  }

  friend bool operator==(const QuorumPolicy&, const QuorumPolicy&) = default;
  static auto fields(auto& m) { return std::tie(m.phase1, m.phase2); }
  SYNOD_PRINTED(phase1, phase2);
};

struct Cluster {
  std::vector<Member> members;  // Each id once; any order.
  QuorumPolicy policy;

  [[nodiscard]] const Member* find(NodeId id) const;
  // Whether the acceptors among `ids` are a quorum in both phases.
  [[nodiscard]] bool has_quorums(const std::vector<NodeId>& ids) const;
  friend bool operator==(const Cluster&, const Cluster&) = default;
  static auto fields(auto& m) { return std::tie(m.members, m.policy); }
  SYNOD_PRINTED(members, policy);
};

// Why `cluster` is invalid, as a sentence; empty if it is valid.
[[nodiscard]] std::string refusal(const Cluster& cluster, std::size_t members_max);

// What the founders decide durably before any node votes on entries: docs/protocol/founding.md.
struct GenesisMember {
  Member member;
  Incarnation incarnation;

  friend bool operator==(const GenesisMember&, const GenesisMember&) = default;
  static auto fields(auto& m) { return std::tie(m.member, m.incarnation); }
  SYNOD_PRINTED(member, incarnation);
};
struct GenesisMap {
  std::vector<GenesisMember> members;  // By ascending id.
  QuorumPolicy policy;
  // Processes and sessions that may have a row in the table of origins (H13).
  std::uint64_t origins_max = 4096;
  // Set if the cluster was recovered from the journals of another one (ADR 32). This node is then
  // the only member at first, and `members` are the other cluster's founders, whose votes do not
  // count.
  std::optional<GenesisMember> survivor = {};
  Version version = {};  // Until an entry raises it.
  // The window begins small, and again after each change of incarnations, and grows with the log
  // (docs/protocol/membership.md). A founder with Tuning::rests sets it.
  bool window_grows = false;

  [[nodiscard]] Cluster cluster() const;
  [[nodiscard]] Incarnation incarnation_of(NodeId id) const;  // 0 for a non-member.
  // Whether the map names this founder without a memory, and not as an acceptor. No quorum depends
  // on what it remembers, so it takes part with any memory (ADR 42).
  [[nodiscard]] bool needs_no_memory(NodeId id) const;
  // Whether the acceptors that have an incarnation form both quorums. The terms of a founding are a
  // map without any incarnation.
  [[nodiscard]] bool is_complete() const;
  friend bool operator==(const GenesisMap&, const GenesisMap&) = default;
  // FieldWriter and FieldReader encode this struct by hand: change them too.
  static auto fields(auto& m) {
    return std::tie(m.members, m.policy, m.origins_max, m.survivor, m.version, m.window_grows);
  }
  SYNOD_PRINTED(members, policy, origins_max, survivor, version, window_grows);
};

// The identity of the cluster that was founded with `map` under the name whose id is `name`. It
// depends on the founders' incarnations, which are random, so no second founding has the same
// identity. It depends on all of the map but the addresses and the version.
[[nodiscard]] ClusterId identity_of(ClusterId name, const GenesisMap& map);

// What a host of many nodes knows of a member's machine. A node that rests (Tuning::rests) sends no
// beats, so it cannot find that out by itself.
enum class Presence : std::uint8_t {
  kHeard,    // Messages pass both ways. Every member counts as heard until the host says otherwise.
  kUnheard,  // The node may rest although that member lags, and does not wait for it as a leader.
  kAnew,     // Heard, but the machine may have lost the member, for instance with its journal.
};

SYNOD_PRINTS_NAMES(Presence);

}  // namespace synod
