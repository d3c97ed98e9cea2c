// Keeps a ledger with a checker for each group, and checks what holds across groups.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "groups/catalog/catalog.hpp"
#include "groups/tools/simulate/node_watch.hpp"
#include "groups/tools/simulate/simulated_imports.hpp"

namespace synod::groups::simulated {

// A machine has one of each.
enum class JournalOf : std::uint8_t { kMachines, kGroups };

class SiteAudit {
 public:
  // A history that a recovery has ended. Its nodes may still run.
  struct EndedHistory {
    std::map<GroupId, GroupLedger>::node_type ledger;
    const GroupLedger* successor = nullptr;
  };

  // Requires: the site has its founders.
  explicit SiteAudit(Site& site);

  // --- What the machines do ---
  void on_start(NodeId machine) { started_at_[machine] = site_.scheduler.now(); }
  // A machine has got the file. Another group may take the id first.
  void on_import(GroupId group, const OldCluster& old) { imports_.emplace(group, old); }
  void on_import_refused(GroupId group);
  // The recovery may never begin.
  void on_recovery_file(const ImportFile& file) {
    recovered_.emplace(file.recovery->restoration.identity, file.memory);
  }
  // A recovery gives the machine a new storage.
  void on_filled(NodeId machine, GroupId group) { ledger(group).erased.erase(machine); }
  void on_catalog(const Catalog& catalog, std::optional<GroupId> changed);
  // The shared journal has loaded.
  void on_listed(NodeId machine, const std::set<GroupId>& stored);
  // The machine makes a node, whose cluster has this name, and this identity unless that is 0.
  [[nodiscard]] std::unique_ptr<NodeWatch> watch(NodeId machine, GroupId group, ClusterId name,
                                                 ClusterId identity, RunnerParts& parts);
  void on_erase(NodeId machine, GroupId group);
  void on_erased(NodeId machine, GroupId group) { ledger(group).erased.insert(machine); }
  // A node or the shared journal stops. `has_cause`: a disk has reported an error, or is damaged.
  void on_failure(NodeId machine, GroupId group, const absl::Status& failure, bool has_cause);

  // --- What the faults do ---
  // Whether each group in that journal has enough other memories.
  [[nodiscard]] bool may_lose(NodeId machine, JournalOf journal) const;
  void on_wiped(NodeId machine, JournalOf journal);
  void on_rot(NodeId machine, JournalOf journal);
  void on_rolled_back(NodeId machine);
  // Whether a journal has damage that no start has looked at.
  [[nodiscard]] bool has_hidden_damage() const;
  // Why a group that has lost memories cannot go on; empty if all can.
  [[nodiscard]] std::string what_is_lost() const;

  [[nodiscard]] GroupLedger& ledger(GroupId group) { return ledgers_.at(group); }
  [[nodiscard]] std::map<GroupId, GroupLedger>& ledgers() { return ledgers_; }
  // By their identities.
  [[nodiscard]] const std::map<ClusterId, EndedHistory>& ended_histories() const { return ended_; }
  // Without group 0 and the removed ones.
  [[nodiscard]] std::vector<GroupId> live_groups() const;
  void violation(GroupId group, const std::string& invariant, const std::string& text) {
    ledger(group).checker.violation(invariant, text);
  }
  [[nodiscard]] const std::vector<std::string>& violations() const { return violations_; }
  // Moves that have ended, also those that were given up.
  [[nodiscard]] std::uint64_t moves() const { return moves_; }

 private:
  GroupLedger& add(GroupId group, const Cluster& founders);
  GroupLedger& add(GroupId group, const GroupRecord& record);
  void end_history(GroupId group, const GroupRecord& next);
  void give_up_attempt(GroupId group, const GroupRecord& next);
  [[nodiscard]] bool can_spare(const GroupLedger& each, NodeId machine) const;

  Site& site_;
  std::map<GroupId, GroupLedger> ledgers_;
  // The attempts at a founding that were given up, by their names. Their nodes may still run.
  std::map<ClusterId, std::map<GroupId, GroupLedger>::node_type> given_up_;
  std::map<GroupId, OldCluster> imports_;
  std::map<ClusterId, protocol::Salvage::Memory>
      recovered_;  // By the identity that each would get.
  std::map<ClusterId, EndedHistory> ended_;
  RoundNum newest_change_;
  std::map<NodeId, Timestamp> started_at_;
  std::set<NodeId> rotten_;  // Their shared journals have damage that no start has looked at.
  std::uint64_t moves_ = 0;
  std::vector<std::string> violations_;
};

}  // namespace synod::groups::simulated
