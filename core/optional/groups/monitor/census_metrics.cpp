// Each metric's name, type and meaning is written here, once.
#include "groups/monitor/census_metrics.hpp"

#include <algorithm>
#include <chrono>

#include "monitor/supplement.hpp"

namespace synod::groups {
namespace {

using monitor_detail::Series;
using Seconds = std::chrono::duration<double>;

constexpr std::size_t kLabelledGroupsMax = 10;

struct SeriesList {
  void add(const char* name, const char* help, auto value, Series::Labels labels = {}) {
    all.push_back({name, help, static_cast<double>(value), std::move(labels)});
  }

  std::vector<Series> all;
};

void add_conditions(SeriesList& out, const Census& census) {
  const std::vector<GroupStatus>& groups = census.status.groups;
  out.add("synod_groups_timestamp_seconds", "When the host last looked at its groups.",
          Seconds(census.status.machines.time.time_since_epoch()).count());
  for (std::size_t i = 0; i < census.counts.size(); ++i) {
    out.add("synod_groups_here", "The groups of this machine, each by its worst condition.",
            census.counts[i], {{"condition", std::string(kConditionNames[i])}});
  }
  using enum GroupPhase;
  for (const GroupPhase phase : {kWaiting, kStarting, kServing, kFailed, kClosing, kSuspended}) {
    out.add("synod_groups_in_phase", "The groups of this machine, by the phase of their life.",
            std::ranges::count(groups, phase, &GroupStatus::phase),
            {{"phase", std::string(to_string(phase))}});
  }
  out.add("synod_groups_resting", "The groups that rest here, in any condition.",
          std::ranges::count_if(groups, [](const auto& group) { return group.node.is_resting; }));
  out.add("synod_groups_unheard", "The cluster's groups of which this machine hears no member.",
          census.status.placement.unheard_groups);
  out.add("synod_groups_leading", "The groups that this machine leads.", census.leading);
  for (const std::size_t place : census.worst(kLabelledGroupsMax)) {
    if (!is_trouble(census.conditions[place])) break;
    const GroupStatus& group = groups[place];
    out.add("synod_groups_worst_lag_rounds", "The lag of the ten worst groups that cannot work.",
            group.node.lag,
            {{"group", number_of(group.id)},
             {"kind", group.kind},
             {"condition", name_of(census.conditions[place])}});
  }
}

void add_work(SeriesList& out, const CensusMetrics::Counts& totals) {
  const auto& [ok, failed, unknown, reads, leader_changes] = totals;
  for (const auto& [outcome, count] :
       {std::pair("ok", ok), std::pair("failed", failed), std::pair("unknown", unknown)}) {
    out.add("synod_groups_appends_total", "Appends that began at this machine, and have ended.",
            count, {{"outcome", outcome}});
  }
  out.add("synod_groups_reads_total", "Reads that needed a quorum or a lease.", reads);
  out.add("synod_groups_leader_changes_total", "Times that a group learned of another leader.",
          leader_changes);
}

void add_placement(SeriesList& out, const PlacementStatus& placement) {
  out.add("synod_groups_in_catalog", "The groups of the whole cluster.", placement.groups);
  out.add("synod_groups_incomplete", "The cluster's groups that lack a working copy.",
          placement.incomplete_groups);
  out.add("synod_groups_crowded", "The cluster's groups with two copies in one rack or zone.",
          placement.crowded_groups);
  out.add("synod_groups_open_moves", "The moves under way in the whole cluster.",
          placement.moves.size());
  for (const MachineStatus& machine : placement.machines) {
    const Series::Labels labels = {{"machine", to_string(machine.id)}};
    out.add("synod_groups_machine_is_heard", "1 if this machine hears that one.", machine.is_heard,
            labels);
    out.add("synod_groups_machine_is_draining", "1 if that machine is drained.",
            machine.is_draining, labels);
    out.add("synod_groups_machine_copies", "The groups that have a copy on that machine.",
            machine.copies, labels);
    out.add("synod_groups_machine_leads", "The groups that it should lead.", machine.intended_leads,
            labels);
  }
}

void add_memory(SeriesList& out, const MemoryStatus& memory) {
  out.add("synod_groups_memory_budget_bytes", "The memory that all groups may use for entries.",
          memory.budget_bytes);
  out.add("synod_groups_memory_used_bytes", "How much of it the nodes and the journal use.",
          memory.node_bytes + memory.journal_bytes);
  out.add("synod_groups_memory_releases_total", "Times that a node had to give up applied entries.",
          memory.releases);
  out.add("synod_groups_memory_snapshots_total", "Snapshots that the host has asked for.",
          memory.snapshots);
}

void add_journal(SeriesList& out, const StorageStatus& storage) {
  out.add("synod_groups_journal_live_bytes", "The records and small snapshots that a start needs.",
          storage.live_bytes);
  out.add("synod_groups_journal_disk_bytes", "The shared journal, without large snapshots.",
          storage.log_bytes);
  if (storage.disk.space_left.has_value()) {
    out.add("synod_groups_journal_free_bytes", "The free space on its disk.",
            *storage.disk.space_left);
  }
  out.add("synod_groups_journal_is_nearly_full", "1 if its disk is nearly full.",
          storage.is_nearly_full);
  out.add("synod_groups_journal_syncs_total", "Its batches, each with one sync.", storage.batches);
  out.add("synod_groups_journal_compactions_total", "Times that it copied live records forward.",
          storage.compactions);
  out.add("synod_groups_journal_pending_write_seconds", "The age of its unfinished write.",
          Seconds(storage.disk.current_write).count());
  out.add("synod_groups_journal_damage_found_total", "Times that the host found it damaged.",
          storage.disk.scrub.damage_found);
  out.add("synod_groups_journal_damage_repaired_total", "Times that the host repaired it.",
          storage.disk.scrub.damage_repaired);
}

void add_links(SeriesList& out, const LinkStatus& links) {
  for (const auto& [reason, count] :
       {std::pair("full_or_silent", links.dropped), std::pair("too_long", links.too_long),
        std::pair("malformed", links.malformed),
        std::pair("unknown_group", links.for_unknown_groups)}) {
    out.add("synod_groups_dropped_messages_total", "Messages of groups that this machine dropped.",
            count, {{"reason", reason}});
  }
  out.add("synod_groups_queued_bytes", "Messages of groups that wait, in both directions.",
          links.queued_bytes);
}

}  // namespace

std::string CensusMetrics::text_of(const Census& census) {
  const HostStatus& status = census.status;
  count(status.groups);
  SeriesList out;
  add_conditions(out, census);
  add_work(out, totals_);
  add_placement(out, status.placement);
  add_memory(out, status.memory);
  add_journal(out, status.storage);
  add_links(out, status.links);
  return monitor_detail::series_text(status.machines, out.all);
}

void CensusMetrics::count(const std::vector<GroupStatus>& groups) {
  const auto before = std::exchange(last_, {});
  last_.reserve(groups.size());
  auto known = before.begin();
  for (const GroupStatus& group : groups) {
    const NodeSummary& node = group.node;
    const Counts now = {node.appends_ok, node.appends_failed, node.appends_unknown, node.reads,
                        node.leader_changes};
    while (known != before.end() && known->first < group.id) ++known;
    const Counts old = known != before.end() && known->first == group.id ? known->second : Counts();
    for (std::size_t i = 0; i < now.size(); ++i) {
      totals_[i] += now[i] >= old[i] ? now[i] - old[i] : now[i];
    }
    last_.emplace_back(group.id, now);
  }
}

}  // namespace synod::groups
