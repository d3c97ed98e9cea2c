#include "groups/tools/simulate/site_audit.hpp"

#include <utility>

namespace synod::groups::simulated {
namespace {

bool lies_in(GroupId group, JournalOf journal) {
  return (group == GroupId(0)) == (journal == JournalOf::kMachines);
}

// The first round since which the machine is no member; 0 if it is one, or never was.
RoundNum departure_of(NodeId machine, const GroupLedger& ledger) {
  const GenesisMap& genesis = *ledger.checker.genesis();
  // A recovered or imported group begins with its survivor alone, whoever its founders were.
  bool was_member = genesis.survivor.has_value() ? genesis.survivor->member.id == machine
                                                 : genesis.cluster().find(machine) != nullptr;
  RoundNum since;
  for (const auto& [from, cluster] : ledger.clusters) {
    const bool is_member = cluster->find(machine) != nullptr;
    if (std::exchange(was_member, is_member) != is_member) since = is_member ? RoundNum() : from;
  }
  return since;
}

}  // namespace

SiteAudit::SiteAudit(Site& site) : site_(site) { add(GroupId(0), Cluster{site.founders, {}}); }

GroupLedger& SiteAudit::add(GroupId group, const Cluster& founders) {
  GroupLedger& made = ledgers_.try_emplace(group, group, founders).first->second;
  const auto on_chosen = [&made](const PlacedEntry& placed, const std::vector<NodeId>& /*by*/) {
    made.chosen_at.emplace(placed.round, placed.coord);
  };
  made.checker.listen({.chosen = on_chosen, .violation = [this, group](const std::string& text) {
                         violations_.push_back(text + " (" + describe(group) + ")");
                         site_.tell(NodeId(), group, "VIOLATION " + text);
                       }});
  return made;
}

GroupLedger& SiteAudit::add(GroupId group, const GroupRecord& record) {
  GroupLedger& made = add(group, record.present());
  if (site_.has_database(record.plan.kind)) {
    made.reference =
        std::make_unique<simulation::ReferenceCopy>(site_.state_on_disk(), nullptr, made.checker);
  }
  const auto old = imports_.find(group);
  // A created group has no identity yet.
  if (old != imports_.end() && record.identity != ClusterId()) {
    made.inherit(old->second.file.label.genesis, old->second.log);
  }
  return made;
}

std::vector<GroupId> SiteAudit::live_groups() const {
  std::vector<GroupId> live;
  for (const auto& [group, each] : ledgers_) {
    if (group != GroupId(0) && !each.is_removed()) live.push_back(group);
  }
  return live;
}

// --- What the machines do ------------------------------------------------------------------------

void SiteAudit::on_import_refused(GroupId group) {
  const auto known = ledgers_.find(group);
  const bool is_taken = known != ledgers_.end() &&
                        (known->second.is_removed() || !known->second.record.founders.empty());
  if (!is_taken) violation(GroupId(0), "I16", "the import of " + describe(group) + " is refused");
}

// Some machine applies each change before any snapshot has it.
void SiteAudit::on_catalog(const Catalog& catalog, std::optional<GroupId> changed) {
  if (!changed.has_value() || catalog.changed_in() < newest_change_) return;
  newest_change_ = catalog.changed_in();
  const GroupRecord* const record = catalog.find(*changed);
  if (record != nullptr && recovered_.contains(record->identity)) end_history(*changed, *record);
  if (record != nullptr && record->annex.attempt > 0) give_up_attempt(*changed, *record);
  GroupLedger& known = ledgers_.contains(*changed) ? ledger(*changed) : add(*changed, *record);
  if (record == nullptr) {
    if (!known.is_removed()) known.removed_at = site_.scheduler.now();
    return;
  }
  if (known.is_removed()) violation(*changed, "I27", "the catalog has the removed group again");
  if (known.record.identity != ClusterId() && known.record.identity != record->identity) {
    violation(*changed, "I13", "the catalog has a second founding");
  }
  if (known.record.move.has_value() && !record->move.has_value()) ++moves_;
  known.record = *record;
}

// The new history is a cluster of its own, and so gets its own checker.
void SiteAudit::end_history(GroupId group, const GroupRecord& next) {
  const ClusterId identity = ledger(group).record.identity;
  EndedHistory& ended = ended_[identity] = {ledgers_.extract(group)};
  imports_.erase(group);
  GroupLedger& made = add(group, next);
  made.record = next;
  made.inherit(ended.ledger.mapped(), recovered_.extract(next.identity).mapped());
  ended.successor = &made;
}

// Each attempt is a cluster of its own, and so gets its own checker.
void SiteAudit::give_up_attempt(GroupId group, const GroupRecord& next) {
  const GroupLedger& known = ledger(group);
  if (known.record.annex.attempt == next.annex.attempt) return;
  if (known.record.identity != ClusterId() || !known.items.empty()) {
    violation(group, "I13", "the catalog gives up a founding that has counted");
  }
  const std::string first_name = kSiteName + ("/" + std::to_string(group.value()));
  const ClusterId name =
      ClusterId::of(known.record.cluster.empty() ? first_name : known.record.cluster);
  given_up_.emplace(name, ledgers_.extract(group));
}

void SiteAudit::on_listed(NodeId machine, const std::set<GroupId>& stored) {
  const bool is_rotten = rotten_.erase(machine) > 0;
  for (auto& [group, each] : ledgers_) {
    if (stored.contains(group) && each.erased.contains(machine)) {
      violation(group, "I27", "its erased storage is back on " + machine_name(machine));
    }
    if (group == GroupId(0) || !each.memories.contains(machine)) continue;
    if (is_rotten) {
      each.was_struck = true;
      each.endangered.insert(machine);
    }
    if (stored.contains(group)) continue;
    if (!each.endangered.contains(machine)) {
      violation(group, "I9", machine_name(machine) + " has lost its storage");
    }
    each.memories.erase(machine);
  }
}

std::unique_ptr<NodeWatch> SiteAudit::watch(NodeId machine, GroupId group, ClusterId name,
                                            ClusterId identity, RunnerParts& parts) {
  GroupLedger& known = ledger(group);
  if (known.is_removed() && *known.removed_at < started_at_.at(machine)) {
    violation(group, "I27", machine_name(machine) + " runs it, and has started since its removal");
  }
  known.erased.erase(machine);
  const bool is_rotten = group != GroupId(0) && rotten_.contains(machine);
  if (ended_.contains(identity)) {
    return std::make_unique<NodeWatch>(site_, ended_.at(identity).ledger.mapped(), machine,
                                       is_rotten, parts);
  }
  GroupLedger& own = given_up_.contains(name) ? given_up_.at(name).mapped() : known;
  return std::make_unique<NodeWatch>(site_, own, machine, is_rotten, parts);
}

// The checker knows what each memory holds, but not that a new one stands in for a lost one.
void SiteAudit::on_erase(NodeId machine, GroupId group) {
  GroupLedger& known = ledger(group);
  known.holdings.erase(machine);
  const bool had_memory = known.memories.erase(machine) > 0;
  if (known.is_removed() || !had_memory) return;
  if (known.checker.newest_cluster().find(machine) != nullptr) {
    return violation(group, "I29", machine_name(machine) + " erases its copy, and is a member");
  }
  const RoundNum departure = departure_of(machine, known);
  if (departure != RoundNum() && !known.was_struck) {
    known.checker.on_removal_complete(machine, departure);
  }
}

void SiteAudit::on_failure(NodeId machine, GroupId group, const absl::Status& failure,
                           bool has_cause) {
  if (has_cause || rotten_.contains(machine) || ledger(group).endangered.contains(machine)) return;
  violation(group, "I19", machine_name(machine) + " fails without a cause: " + failure.ToString());
}

// --- What the faults do --------------------------------------------------------------------------

// A group that is not founded yet must keep a majority of its founders, whatever they know.
bool SiteAudit::can_spare(const GroupLedger& each, NodeId machine) const {
  if (!each.memories.contains(machine) && !each.record.has_copy_on(machine)) return true;
  if (!each.checker.genesis().has_value()) {
    return each.record.founders.size() >= 3 && !each.was_struck && rotten_.empty();
  }
  simulation::Checker::Memories others = each.memories;
  std::erase_if(others, [&](const auto& memory) {
    return memory.first == machine || each.endangered.contains(memory.first) ||
           (each.group != GroupId(0) && rotten_.contains(memory.first));
  });
  return each.checker.can_carry_on(others);
}

bool SiteAudit::may_lose(NodeId machine, JournalOf journal) const {
  if (rotten_.contains(machine) || ledgers_.at(GroupId(0)).endangered.contains(machine)) {
    return false;
  }
  return std::ranges::all_of(ledgers_, [&](const auto& each) {
    return !lies_in(each.first, journal) || each.second.is_removed() ||
           can_spare(each.second, machine);
  });
}

void SiteAudit::on_wiped(NodeId machine, JournalOf journal) {
  for (auto& [group, each] : ledgers_) {
    if (!lies_in(group, journal)) continue;
    each.holdings.erase(machine);
    const bool had_memory = each.memories.erase(machine) > 0;
    each.was_struck = each.was_struck || had_memory || each.record.has_copy_on(machine);
  }
}

void SiteAudit::on_rot(NodeId machine, JournalOf journal) {
  if (journal == JournalOf::kGroups) {
    rotten_.insert(machine);
    for (auto& [group, each] : ledgers_) each.holdings.erase(machine);
    return;
  }
  ledger(GroupId(0)).endangered.insert(machine);
  ledger(GroupId(0)).was_struck = true;
}

// Any memory may be gone or older, and erased storages return.
void SiteAudit::on_rolled_back(NodeId machine) {
  on_rot(machine, JournalOf::kGroups);
  on_rot(machine, JournalOf::kMachines);
  for (auto& [group, each] : ledgers_) {
    each.was_struck = each.was_struck || each.memories.contains(machine);
    each.rolled_back.insert(machine);
    each.erased.erase(machine);
    each.checker.on_rolled_back(machine);
  }
}

bool SiteAudit::has_hidden_damage() const {
  return !rotten_.empty() || !ledgers_.at(GroupId(0)).endangered.empty();
}

std::string SiteAudit::what_is_lost() const {
  for (const auto& [group, each] : ledgers_) {
    if (!each.was_struck || each.is_removed() || !each.checker.genesis().has_value()) continue;
    const std::string why = each.checker.what_stops(each.memories);
    if (!why.empty()) return describe(group) + ": " + why;
  }
  return {};
}

}  // namespace synod::groups::simulated
