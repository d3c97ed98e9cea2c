// What the catalog knows of one group.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <synod/groups/group_plan.hpp>

namespace synod::groups {

struct Move {
  NodeId from;  // 0: the group grows.
  NodeId to;    // 0: it shrinks.
  bool is_abandoned = false;
  std::vector<NodeId> witnesses = {};  // They have reported its end.

  static auto fields(auto& m) { return std::tie(m.from, m.to, m.is_abandoned, m.witnesses); }
};

// The part of a record that came with format 9. Snapshots keep it apart.
struct RecordAnnex {
  std::uint32_t copies = 0;  // Not 0: it takes the place of the plan's number.
  bool is_suspended = false;
  std::uint32_t attempt = 0;           // To found the group. Only this one can be recorded.
  std::vector<NodeId> uncleared = {};  // They may have a storage of an earlier attempt.
  bool needs_all = false;              // Its state cannot move, so it could never grow.
  std::uint32_t recoveries = 0;        // The number of the last one, which may have been withdrawn.
  NodeId survivor = {};                // Not 0: a recovery is filling the storage of this machine.
  bool is_deferred = false;            // No machine has its data, and none is about to.

  friend bool operator==(const RecordAnnex&, const RecordAnnex&) = default;
  static auto fields(auto& m) {
    return std::tie(m.copies, m.is_suspended, m.attempt, m.uncleared, m.needs_all, m.recoveries,
                    m.survivor, m.is_deferred);
  }
};

// All lists of members are by ascending id.
struct GroupRecord {
  GroupPlan plan;
  std::string cluster = {};           // Of an adopted or refounded group; otherwise empty.
  ClusterId identity = {};            // 0 until the founding is recorded.
  std::vector<Member> founders = {};  // Empty if it was founded elsewhere.
  std::vector<Member> members = {};   // As of the last move that has ended.
  NodeId leader = {};                 // The member that should lead.
  bool can_move = false;
  std::vector<NodeId> able = {};  // Until then: the members whose states could.
  std::uint32_t moves = 0;        // The number of the last move.
  std::optional<Move> move = {};
  RoundNum created_after = {};  // It orders the foundings.
  // Not 0: this attempt of an import or a recovery fills the storage, and no node may start (ADR
  // 71).
  std::uint64_t import_attempt = 0;
  RecordAnnex annex = {};  // Not in fields().

  [[nodiscard]] std::size_t copies_wanted() const;
  [[nodiscard]] bool has_member(NodeId machine) const;
  // Also as the target of a move.
  [[nodiscard]] bool has_copy_on(NodeId machine) const;
  // Whether the machine must erase its storage before it starts a node.
  [[nodiscard]] bool is_uncleared(NodeId machine) const;
  // Whether it runs nowhere until a recovery has ended.
  [[nodiscard]] bool awaits_recovery() const {
    return annex.is_deferred || annex.survivor != NodeId();
  }
  // Requires: awaits_recovery(). For a person; it continues a sentence that begins with the group.
  [[nodiscard]] std::string awaited_recovery() const;
  // That of its nodes' cluster. `hosts` is the name of group 0.
  [[nodiscard]] std::string name(GroupId group, const std::string& hosts) const;
  [[nodiscard]] Cluster founding() const { return cluster_of(founders); }
  [[nodiscard]] Cluster present() const { return cluster_of(members); }
  [[nodiscard]] Cluster after(const Move& change) const;
  [[nodiscard]] GroupLocation location(GroupId group) const;

  static auto fields(auto& m) {
    return std::tie(m.plan, m.cluster, m.identity, m.founders, m.members, m.leader, m.can_move,
                    m.able, m.moves, m.move, m.created_after, m.import_attempt);
  }

 private:
  [[nodiscard]] Cluster cluster_of(std::vector<Member> list) const;
};

[[nodiscard]] std::vector<NodeId> ids_of(const std::vector<Member>& members);
// "machine 3".
[[nodiscard]] std::string machine_name(NodeId machine);
// "machine 3", or "machines 3, 4".
[[nodiscard]] std::string machine_names(const std::vector<NodeId>& machines);

}  // namespace synod::groups
