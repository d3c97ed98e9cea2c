// What the simulator knows of one group, from outside.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <synod/simulation/checker.hpp>
#include <synod/simulation/list_state.hpp>

#include "groups/catalog/group_record.hpp"
#include "protocol/members/salvage.hpp"
#include "simulation/database/reference_copy.hpp"

namespace synod::groups::simulated {

// The state of each group but group 0 is a ListState, whose items begin with this text.
inline std::string label_of(GroupId group) { return describe(group) + ":"; }

struct GroupLedger {
  struct AppliedEntry {
    Entry entry;
    std::optional<SkipReason> skipped;
  };
  // What one machine's disk holds of the log.
  struct Holding {
    RoundNum snapshot;
    std::map<RoundNum, CoordNum> accepted;
    std::set<RoundNum> committed;
  };

  GroupLedger(GroupId id, Cluster founders) : group(id), checker(std::move(founders)) {}

  [[nodiscard]] bool is_removed() const { return removed_at.has_value(); }
  // `concurrency` is that of the state.
  void on_applied(NodeId machine, RoundNum round, const Entry& entry,
                  std::optional<SkipReason> skipped, std::uint64_t concurrency);
  // The group begins with this log, which only the survivor of `genesis` has.
  void inherit(const GenesisMap& genesis, const std::vector<PlacedEntry>& old_log);
  // The same after a recovery, whose snapshot stands for a part of the log of `old`.
  void inherit(const GroupLedger& old, const protocol::Salvage::Memory& recovered);
  void on_durable(NodeId machine, const Record& stored);
  // Whether the machine holds the entry of that round in a form that no other vote can beat.
  [[nodiscard]] bool is_held_by(NodeId machine, RoundNum round) const;

  GroupId group;
  simulation::Checker checker;
  std::unique_ptr<simulation::ReferenceCopy> reference;  // Null unless the state is on disk.
  GroupRecord record;                                    // The newest that any catalog has had.
  std::optional<Timestamp> removed_at;

  simulation::Checker::Memories memories;  // Those that the disks hold.
  std::set<NodeId> endangered;             // A fault may have damaged their memories.
  bool was_struck = false;                 // A fault has endangered a memory, or destroyed one.
  std::set<NodeId> rolled_back;            // At any time.
  std::set<NodeId> erased;                 // Their storages are gone, and they have made no node.

  std::map<RoundNum, std::shared_ptr<const Cluster>> clusters;  // By the first round of each.
  RoundNum applied;                                             // By any node.
  std::vector<simulation::ListState::Item> items;               // Up to that round.
  std::set<std::string> texts;                                  // Of these.
  std::vector<AppliedEntry> log;                                // From round 1 up to `applied`.

  // These are for the audit of a recovery.
  std::set<EntryId> acknowledged;
  std::map<RoundNum, CoordNum> chosen_at;
  std::map<NodeId, Holding> holdings;  // It leaves out what a fault may have damaged.
  RoundNum inherited_to;

 private:
  // To the checker, the survivor of `genesis` is the whole cluster.
  void begin_alone(const GenesisMap& genesis);
  void choose_alone(const PlacedEntry& placed);
};

}  // namespace synod::groups::simulated
