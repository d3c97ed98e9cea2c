#include "groups/machine/outages.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <vector>

#include "groups/catalog/group_health.hpp"

namespace synod::groups {
namespace {

// The first move is overdue after so many times PlacementOptions::patience.
constexpr int kPatiencesPerMove = 4;

// A new clock begins at zero, because the outage may have begun just now.
template <class Key>
Duration run_clock(std::map<Key, Duration>& clocks, const Key& key, Duration step) {
  const auto [clock, is_new] = clocks.try_emplace(key);
  return is_new ? clock->second : clock->second += step;
}

}  // namespace

// If many vanish at once, the cause is likely the network or the power, and moves would only add
// load. They may then return one by one, so that time does not count.
void Outages::judge(Duration step, const Catalog* catalog, Machines& machines) {
  machines.replaces = options_.replace_after > Duration::zero();
  machines.are_many_unheard = catalog == nullptr || are_many_unheard(*catalog, machines);
  const Duration counted = machines.are_many_unheard ? Duration::zero() : step;
  judge_machines(counted, machines);
  judge_links(counted, machines);
  if (catalog == nullptr) return;
  judge_copies(counted, *catalog, machines);
  judge_moves(step, *catalog, machines);
}

// Machines that are known to be dead have not vanished together with the others. A machine that has
// restarted since knows them by their lost votes.
bool Outages::are_many_unheard(const Catalog& catalog, const Machines& machines) const {
  std::uint64_t heard = 0;
  std::uint64_t unheard = 0;
  for (const NodeId machine : machines.members) {
    const auto silence = silences_.find(machine);
    const bool is_dead = silence != silences_.end() && is_due(silence->second, machines);
    if (machines.runs(machine)) {
      ++heard;
    } else if (catalog.loads().contains(machine) && machines.voters.contains(machine) && !is_dead) {
      ++unheard;
    }
  }
  return 100 * unheard > options_.unheard_percent_max * (heard + unheard);
}

void Outages::judge_machines(Duration step, Machines& machines) {
  const auto is_silent = [&machines](NodeId machine) {
    return machines.members.contains(machine) && !machines.heard.contains(machine) &&
           !machines.is_heard_by_others(machine);
  };
  std::erase_if(silences_, [&](const auto& each) { return !is_silent(each.first); });
  for (const NodeId machine : machines.members) {
    if (is_silent(machine) && is_due(run_clock(silences_, machine, step), machines)) {
      machines.dead.insert(machine);
    }
  }
}

// A machine that has just started calls no other absent, so only one that hears the other end shows
// that a link works.
void Outages::judge_links(Duration step, Machines& machines) {
  const auto hears = [&machines](NodeId one, NodeId other) {
    const auto found = machines.bulletins.find(one);
    return found != machines.bulletins.end() &&
           std::ranges::binary_search(found->second.heard, other);
  };
  std::erase_if(cuts_, [&](const auto& each) {
    const auto& [one, other] = each.first;
    return hears(one, other) || hears(other, one) || !machines.members.contains(one) ||
           !machines.members.contains(other);
  });
  for (const auto& link : machines.cuts) {
    if (is_due(run_clock(cuts_, link, step), machines)) machines.lasting_cuts.insert(link);
  }
}

// A copy is to blame only while its group could admit it, and the target of a move is idle anyway.
void Outages::judge_copies(Duration step, const Catalog& catalog, Machines& machines) {
  std::erase_if(idle_copies_, [&](const auto& each) {
    const auto& [group, machine] = each.first;
    const GroupRecord* const record = catalog.find(group);
    return record == nullptr || !record->has_copy_on(machine) ||
           machines.has_working_copy(machine, group);
  });
  std::set<GroupId> passive;
  const auto judge_copy = [&](GroupId group, NodeId machine) {
    const GroupRecord* const record = catalog.find(group);
    if (record == nullptr || !record->has_copy_on(machine)) return;
    const Obstacle obstacle = obstacle_of(group, *record, machines);
    if (obstacle == Obstacle::kPassive) passive.insert(group);
    if (obstacle != Obstacle::kNone) return;
    if (!record->has_member(machine) && !machines.has_failed_copy(machine, group)) return;
    if (is_due(run_clock(idle_copies_, std::pair(group, machine), step), machines)) {
      machines.broken.emplace(group, machine);
    }
  };
  for (const auto& [machine, bulletin] : machines.bulletins) {
    for (const GroupId group : bulletin.is_starting ? bulletin.failed : bulletin.idle) {
      judge_copy(group, machine);
    }
  }
  std::erase_if(passive_groups_, [&](const auto& each) { return !passive.contains(each.first); });
  for (const GroupId group : passive) {
    if (run_clock(passive_groups_, group, step) > options_.patience) machines.passive.insert(group);
  }
}

// Nothing tells a move that hangs for an unknown cause from one that copies much. So each further
// move needs twice the time to be overdue: large copies then add only a few moves at once.
void Outages::judge_moves(Duration step, const Catalog& catalog, Machines& machines) {
  Clocks<std::pair<GroupId, std::uint32_t>> open;
  std::vector<std::pair<Duration, GroupId>> ages;
  for (const GroupId group : catalog.moving()) {
    const GroupRecord& record = *catalog.find(group);
    const std::pair key(group, record.moves);
    const bool could_end =
        !record.move->is_abandoned && obstacle_of(group, record, machines) == Obstacle::kNone;
    open[key] = run_clock(moves_, key, could_end ? step : Duration::zero());
    if (could_end) ages.emplace_back(open[key], group);
  }
  moves_ = std::move(open);
  std::ranges::sort(ages, std::greater());
  Duration allowed = options_.patience;
  for (const auto& [age, group] : ages) {
    if (age / kPatiencesPerMove <= allowed) break;
    machines.overdue.insert(group);
    allowed *= 2;
  }
}

}  // namespace synod::groups
