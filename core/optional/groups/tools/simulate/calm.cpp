#include "groups/tools/simulate/calm.hpp"

#include <algorithm>
#include <set>

#include "journal/format.hpp"

namespace synod::groups::simulated {
namespace {

std::string what_node_lacks(const ReplicaView& view, const GroupLedger& ledger) {
  if (view.participation != Participation::kActive) {
    return "does not vote: " + view.participation_detail;
  }
  if (view.is_unsure) return "is unsure";
  if (view.applied >= ledger.applied) return {};
  return "has applied r" + to_string(view.applied) + " of r" + to_string(ledger.applied);
}

std::string what_copy_lacks(const Site& site, SimulatedMachine& machine,
                            const GroupLedger& ledger) {
  RunnerNode* const node = machine.node(ledger.group);
  if (node == nullptr) return "does not run";
  const ReplicaView view = node->runner().view();
  std::string lack = what_node_lacks(view, ledger);
  if (!lack.empty()) return lack;
  const GroupRecord& record = ledger.record;
  if (view.cluster_id != record.identity) return "has an identity that is not recorded";
  if (*view.cluster != record.present()) return "has other members than the catalog";
  if (!view.is_resting) return "does not rest";
  const bool is_appointed =
      site.placement.spreads_leaders && !machine.catalog()->drains().contains(record.leader);
  if (!is_appointed || view.leader.id() == record.leader) return {};
  return "follows " + to_string(view.leader.id()) + " and not " + to_string(record.leader);
}

std::string what_machine_lacks(Site& site, SimulatedMachine& machine) {
  if (!machine.imports().empty()) return "an import does not end";
  std::set<GroupId> own;
  for (const GroupId group : site.audit->live_groups()) {
    const GroupLedger& ledger = site.audit->ledger(group);
    if (!ledger.record.has_member(machine.id())) continue;
    own.insert(group);
    const std::string lack = what_copy_lacks(site, machine, ledger);
    if (!lack.empty()) return describe(group) + " " + lack;
  }
  for (const GroupId group : machine.stored()) {
    if (!own.contains(group)) return describe(group) + " still has a storage";
  }
  return {};
}

bool is_sure_voter(const ReplicaView& view) {
  return view.participation == Participation::kActive && !view.is_unsure;
}

bool has_all_votes(Site& site, SimulatedMachine& machine) {
  if (!machine.is_ready() || !is_sure_voter(machine.runner_of_machines().view())) return false;
  return std::ranges::all_of(site.audit->ledgers(), [&](const auto& each) {
    const auto& [group, ledger] = each;
    if (!ledger.record.has_copy_on(machine.id()) || ledger.is_removed()) {
      return !machine.stored().contains(group);
    }
    RunnerNode* const node = machine.node(group);
    return node != nullptr && is_sure_voter(node->runner().view());
  });
}

}  // namespace

bool have_all_votes(Site& site, const SimulatedMachines& machines) {
  return !site.audit->has_hidden_damage() && std::ranges::all_of(machines, [&](const auto& each) {
    return has_all_votes(site, *each);
  });
}

std::string what_is_amiss(Site& site, const SimulatedMachines& machines) {
  Machines all;
  for (const auto& machine : machines) {
    if (!machine->is_ready()) return machine_name(machine->id()) + " does not start";
    const std::string lack =
        what_node_lacks(machine->runner_of_machines().view(), site.audit->ledger(GroupId(0)));
    if (!lack.empty()) return "on " + machine_name(machine->id()) + ", group 0 " + lack;
    const Member* const own = machine->runner_of_machines().view().cluster->find(machine->id());
    if (own == nullptr || !own->roles.accept) return machine_name(machine->id()) + " gets no vote";
    all.members.insert(machine->id());
    all.bulletins[machine->id()] = {};
  }
  all.heard = all.members;
  all.cluster = kSiteName;
  const Catalog& catalog = *machines.front()->catalog();
  if (!catalog.moving().empty()) return describe(*catalog.moving().begin()) + " still moves";
  for (const auto& machine : machines) {
    const std::string lack = what_machine_lacks(site, *machine);
    if (!lack.empty()) return "on " + machine_name(machine->id()) + ", " + lack;
  }
  for (const auto& [machine, stage] : catalog.drains()) {
    if (stage == DrainStage::kBegun) return "the drain of " + machine_name(machine) + " goes on";
  }
  if (catalog.domains() != site.domains) return "a domain is not recorded";
  const bool is_even =
      Balancer(catalog, all, site.placement, site.groups_max).next_changes().empty();
  return is_even ? "" : "copies or leads are not where the balancer wants them";
}

// At rest the dead bytes are at most the live ones, or two segments. Batches that do not fit may
// leave half of the segments unused. Then come the last segment, the prepared one and the small
// files.
std::string what_is_too_large(const Site& site, const SimulatedMachines& machines) {
  const auto is_spare = [](const std::string& name) {
    return name.starts_with("segment-") && name.ends_with(journal_format::kTemporarySuffix);
  };
  for (const auto& machine : machines) {
    const StorageStatus journal = machine->storage_status();
    const std::uint64_t spares = std::min<std::uint64_t>(
        std::ranges::count_if(machine->disk(JournalOf::kGroups).names(), is_spare),
        JournalOptions().spare_segments_max);
    const std::uint64_t dead = std::max(journal.live_bytes, 2 * site.segment_bytes);
    const std::uint64_t bound = 2 * (journal.live_bytes + dead) + (3 + spares) * site.segment_bytes;
    if (journal.log_bytes <= bound) continue;
    return "on " + machine_name(machine->id()) + ", the journal takes " +
           std::to_string(journal.log_bytes) + " bytes for " + std::to_string(journal.live_bytes) +
           ", and not at most " + std::to_string(bound);
  }
  return {};
}

}  // namespace synod::groups::simulated
