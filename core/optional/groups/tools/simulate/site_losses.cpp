// The strikes of SiteNemesis that cost a machine durable data.
#include <algorithm>
#include <string>
#include <vector>

#include "groups/tools/simulate/calm.hpp"
#include "groups/tools/simulate/site_nemesis.hpp"
#include "simulation/faults/disk_audit.hpp"

namespace synod::groups::simulated {
namespace {

// Damage to the last segment may pass for a torn write. No promise covers that.
std::vector<std::string> files_that_may_rot(const SimulatedDisk::Image& image) {
  std::vector<std::string> names;
  std::string last_segment;
  for (const auto& [name, content] : image) {
    if (name.ends_with(".new") || simulation::used_bytes(name, content) == 0) continue;
    if (name.starts_with("group-")) names.push_back(name);
    if (!name.starts_with("segment-")) continue;
    if (!last_segment.empty()) names.push_back(last_segment);
    last_segment = name;
  }
  return names;
}

}  // namespace

// The file of an import is the only copy of its group.
bool SiteNemesis::may_lose(SimulatedMachine& victim, JournalOf journal) const {
  return loss_ != Loss::kRollback && victim.imports().empty() &&
         site_.audit->may_lose(victim.id(), journal);
}

// No doubt covers the votes of a founding.
bool SiteNemesis::may_forget(SimulatedMachine& victim) const {
  const auto is_founding = [&](GroupId group) {
    const GroupRecord& record = site_.audit->ledger(group).record;
    return record.identity == ClusterId() && record.has_copy_on(victim.id());
  };
  return loss_ == Loss::kNone && std::ranges::none_of(site_.audit->live_groups(), is_founding) &&
         may_lose(victim, JournalOf::kMachines) && may_lose(victim, JournalOf::kGroups);
}

void SiteNemesis::review_loss() {
  if (loss_ == Loss::kNone || !have_all_votes(site_, machines_)) return;
  loss_ = Loss::kNone;
  for (const auto& machine : machines_) machine->end_doubt();
}

bool SiteNemesis::wipe(SimulatedMachine& victim) {
  if (!may_lose(victim, JournalOf::kGroups)) return false;
  victim.crash();
  victim.lose(JournalOf::kGroups);
  loss_ = Loss::kJournals;
  // The databases may be on another volume.
  const bool keeps_databases = options_.on_disk && prng_.chance(0.5);
  victim.databases().become(keeps_databases ? victim.databases().copy() : MachineDatabases::Copy());
  if (prng_.chance(0.3) && may_lose(victim, JournalOf::kMachines)) {
    victim.lose(JournalOf::kMachines);
  }
  hold_back(victim);
  return true;
}

// Either the scrubbing finds the damage, or a start does.
bool SiteNemesis::rot(SimulatedMachine& victim, JournalOf journal) {
  if (!victim.is_ready() || !may_lose(victim, journal)) return false;
  SimulatedDisk& disk = victim.disk(journal);
  const SimulatedDisk::Image image = disk.image();
  const std::vector<std::string> names = files_that_may_rot(image);
  if (names.empty()) return false;
  const std::string& name = names[prng_.below(names.size())];
  const std::uint64_t offset = prng_.below(simulation::used_bytes(name, image.at(name)));
  const bool is_unreadable = offset % 3 == 0;
  if (is_unreadable) disk.make_unreadable(name, offset);
  if (!is_unreadable && !disk.rot(name, offset)) return false;
  site_.tell(victim.id(), GroupId(0),
             (is_unreadable ? "a sector is unreadable in " : "a byte rots in ") + name);
  site_.audit->on_rot(victim.id(), journal);
  ++rotten_bytes_;
  loss_ = Loss::kJournals;
  return prng_.chance(0.5) || strike_process(Fault::kKill, victim);
}

// A volume from a time when its machine was a quorum by itself would be one again.
void SiteNemesis::take_volumes() {
  for (const auto& machine : machines_) {
    if (volumes_.contains(machine->id()) && prng_.chance(0.7)) continue;
    if (may_lose(*machine, JournalOf::kGroups)) volumes_[machine->id()] = machine->volume();
  }
}

// A lost vote matters most if the other voters fail too.
bool SiteNemesis::roll_back(SimulatedMachine& victim) {
  if (!volumes_.contains(victim.id()) || !may_forget(victim)) return false;
  if (!strike_process(prng_.chance(0.3) ? Fault::kCrashAll : Fault::kCrash, victim)) return false;
  victim.roll_back(volumes_.at(victim.id()));
  loss_ = Loss::kRollback;
  return true;
}

}  // namespace synod::groups::simulated
