#include "groups/tools/simulate/site_nemesis.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace synod::groups::simulated {
namespace {

using simulation::Fault;
using std::chrono::milliseconds;

constexpr Duration kHealthyDiskDelay = milliseconds(2);
// Longer than a host waits for a write, and for a silent machine.
constexpr Duration kLongFault = milliseconds(7000);

constexpr Fault kSiteFaults[] = {
    Fault::kLoss,           Fault::kDuplication,  Fault::kDelay,          Fault::kStragglers,
    Fault::kBursts,         Fault::kReplay,       Fault::kBandwidth,      Fault::kCrowdedTurns,
    Fault::kPartition,      Fault::kOneWay,       Fault::kOneWayPair,     Fault::kIsolateOne,
    Fault::kClog,           Fault::kFalseDeath,   Fault::kCrash,          Fault::kCrashAll,
    Fault::kKill,           Fault::kCleanStop,    Fault::kCrashMidway,    Fault::kPause,
    Fault::kSlowApply,      Fault::kClockDrift,   Fault::kWipe,           Fault::kRot,
    Fault::kUnsynced,       Fault::kTorn,         Fault::kSlowDisk,       Fault::kSluggishDisk,
    Fault::kHungDisk,       Fault::kDiskFull,     Fault::kReadError,      Fault::kWriteError,
    Fault::kOpenError,      Fault::kRenameError,  Fault::kSyncError,      Fault::kJoin,
    Fault::kVolumeRollback, Fault::kBusyDatabase, Fault::kStalledDatabase};

}  // namespace

// A run lasts a few seconds, so its faults come faster and are shorter than those of one group.
simulation::FaultPlan draw_site_plan(Prng& prng, const simulation::SimulationOptions& options) {
  simulation::Faults faults;
  const std::uint64_t rarity = 2 + prng.below(6);
  for (const Fault fault : kSiteFaults) {
    if (simulation::needs_a_database(fault) && !options.on_disk) continue;
    const bool is_drawn = prng.below(rarity) == 0;
    faults.set(fault, options.faults.has(fault) && (is_drawn || options.exactly));
  }
  simulation::FaultPlan plan = simulation::draw_strengths(prng, faults);
  plan.mean_between /= 3;
  plan.mean_length /= 3;
  plan.network.straggler_delay /= 4;
  plan.network.replay_delay = kLongFault;
  if (faults.has(Fault::kSlowDisk)) plan.disk_delay_max /= 8;
  return plan;
}

SiteNemesis::SiteNemesis(Site& site, SimulatedMachines& machines, const simulation::FaultPlan& plan,
                         const simulation::SimulationOptions& options, Prng prng)
    : site_(site), machines_(machines), plan_(plan), options_(options), prng_(prng) {
  for (const Fault fault : kSiteFaults) {
    const bool strikes = simulation::strikes_at_moments(fault) && fault != Fault::kJoin;
    if (strikes && plan.faults.has(fault)) choice_.push_back(fault);
  }
}

// --- The course of a run -------------------------------------------------------------------------

void SiteNemesis::begin() {
  is_active_ = true;
  site_.network.set_conditions(plan_.network);
  if (plan_.faults.has(Fault::kCrowdedTurns)) site_.network.gather_for(milliseconds(5));
  for (SimulatedDisk* const disk : disks()) {
    disk->faults().delay_max = plan_.disk_delay_max;
    disk->faults().reorders = plan_.faults.has(Fault::kUnsynced);
    disk->faults().tears = plan_.faults.has(Fault::kTorn);
  }
  strike_again();
}

void SiteNemesis::strike_again() {
  if (plan_.faults.has(Fault::kVolumeRollback)) take_volumes();
  site_.after(prng_.between(Duration(1), 2 * plan_.mean_between), lane_, [this] {
    strike();
    strike_again();
  });
}

void SiteNemesis::strike_soon() {
  if (!is_active_) return;
  const Duration within = milliseconds(10 << prng_.below(6));
  site_.after(prng_.between(Duration(1), within), lane_, [this] { strike(); });
}

void SiteNemesis::strike() {
  if (choice_.empty()) return;
  const Fault fault = choice_[prng_.below(choice_.size())];
  SimulatedMachine& victim = *machines_[any_machine().value() - 1];
  ++attempts_;
  if (options_.strikes.has_value() && !std::ranges::contains(*options_.strikes, attempts_)) return;
  site_.tell(victim.id(), GroupId(0),
             "strike " + std::to_string(attempts_) + ": " + std::string(to_string(fault)));
  if (strike_links(fault, victim.id()) || strike_process(fault, victim) ||
      strike_disk(fault, victim) || strike_databases(fault, victim)) {
    strikes_.push_back({attempts_, fault, site_.scheduler.now()});
  }
}

void SiteNemesis::keep_down(SimulatedMachine& machine, Duration time) {
  machine.crash();
  held_until_[machine.id()] = site_.scheduler.now().after(time);
}

void SiteNemesis::heal() {
  is_active_ = false;
  site_.tell(NodeId(), GroupId(0), "the faults end");
  site_.scheduler.end_life(lane_);
  held_until_.clear();
  site_.network.set_conditions({});
  for (const auto& from : machines_) {
    for (const auto& to : machines_) site_.network.heal(from->id(), to->id());
    from->databases().set_faults({});
  }
  for (SimulatedDisk* const disk : disks()) {
    disk->faults() = {.delay_max = kHealthyDiskDelay};
    disk->set_trap(0, TrapMoment::kBefore, nullptr);
    disk->wake();
  }
}

// A start is too short for a strike to meet it by chance.
void SiteNemesis::start(SimulatedMachine& machine) {
  machine.start();
  if (!is_active_ || !plan_.faults.has(Fault::kCleanStop) || !prng_.chance(0.3)) return;
  site_.after(prng_.between(Duration(1), 20 * plan_.disk_delay_max), lane_,
              [&machine, life = machine.life()] {
                if (machine.life() == life) machine.stop();
              });
}

// Once the faults have ended, the operator restarts a machine on which a group has failed for good.
void SiteNemesis::look_after_machines() {
  review_loss();
  for (const auto& machine : machines_) {
    const auto held = held_until_.find(machine->id());
    if (held != held_until_.end() && site_.scheduler.now() < held->second) continue;
    machine->is_up() ? machine->resume() : start(*machine);
    if (!is_active_ && machine->is_ready() && machine->has_failed_group()) machine->stop();
  }
}

void SiteNemesis::count_into(simulation::Report& report) {
  const auto count = [&](Fault fault, std::uint64_t times) {
    if (plan_.faults.has(fault)) report.struck.at(static_cast<std::size_t>(fault)) += times;
  };
  for (const simulation::Strike& each : strikes_) count(each.fault, 1);
  const simulation::NetworkStats& links = site_.network.stats();
  count(Fault::kLoss, links.lost);
  count(Fault::kDuplication, links.duplicated);
  count(Fault::kDelay, links.delivered);
  count(Fault::kStragglers, links.stragglers);
  count(Fault::kBursts, links.bursts);
  count(Fault::kReplay, links.replayed);
  count(Fault::kBandwidth, links.queued);
  count(Fault::kCrowdedTurns, links.gathered);
  count(Fault::kClockDrift, machines_.size());
  count(Fault::kJoin, 1);
  for (const SimulatedDisk* const disk : disks()) {
    count(Fault::kUnsynced, disk->counts().lost_writes);
    count(Fault::kTorn, disk->counts().torn_writes);
    count(Fault::kSlowDisk, disk->syncs());
  }
  report.strikes = strikes_;
  report.damage.bytes = rotten_bytes_;
}

// --- Tools ---------------------------------------------------------------------------------------

Duration SiteNemesis::length() {
  const Duration longest = prng_.chance(0.2) ? kLongFault : 2 * plan_.mean_length;
  return prng_.between(Duration(1), longest);
}

void SiteNemesis::for_a_while(simulation::Work undo) {
  site_.after(length(), lane_, std::move(undo));
}

void SiteNemesis::hold_back(const SimulatedMachine& machine) {
  held_until_[machine.id()] = site_.scheduler.now().after(length());
}

JournalOf SiteNemesis::any_journal() {
  return prng_.chance(0.8) ? JournalOf::kGroups : JournalOf::kMachines;
}

std::vector<SimulatedDisk*> SiteNemesis::disks() {
  std::vector<SimulatedDisk*> all;
  for (const auto& machine : machines_) {
    all.push_back(&machine->disk(JournalOf::kMachines));
    all.push_back(&machine->disk(JournalOf::kGroups));
  }
  return all;
}

// --- Links ---------------------------------------------------------------------------------------

void SiteNemesis::cut(const std::function<bool(NodeId, NodeId)>& is_cut) {
  const auto layer = static_cast<std::uint8_t>(attempts_ % 8);
  for (const auto& from : machines_) {
    for (const auto& to : machines_) {
      if (is_cut(from->id(), to->id())) site_.network.cut(from->id(), to->id(), true, layer);
    }
  }
  for_a_while([this, layer] { site_.network.mend_all(layer); });
}

bool SiteNemesis::strike_links(Fault fault, NodeId victim) {
  const NodeId other = any_machine();
  const std::uint64_t sides = prng_.next();
  const auto side_of = [sides](NodeId machine) { return sides >> machine.value() & 1; };
  if (fault == Fault::kPartition) {
    cut([&](NodeId from, NodeId to) { return side_of(from) != side_of(to); });
  } else if (fault == Fault::kIsolateOne) {
    cut([&](NodeId from, NodeId to) { return from == victim || to == victim; });
  } else if (fault == Fault::kOneWay) {
    cut([&](NodeId from, NodeId to) { return (sides % 2 == 0 ? from : to) == victim; });
  } else if (fault == Fault::kOneWayPair && other != victim) {
    cut([&](NodeId from, NodeId to) { return from == victim && to == other; });
  } else if (fault == Fault::kClog && other != victim) {
    site_.network.clog(victim, other);
    for_a_while([this, victim, other] { site_.network.clog(victim, other, false); });
  } else if (fault == Fault::kFalseDeath && other != victim) {
    site_.network.report_gone(other, victim);
  } else {
    return false;
  }
  return true;
}

// --- Processes -----------------------------------------------------------------------------------

bool SiteNemesis::strike_process(Fault fault, SimulatedMachine& victim) {
  if (!victim.is_up()) return false;
  switch (fault) {
    case Fault::kCrashAll:
      for (const auto& machine : machines_) {
        machine->crash();
        hold_back(*machine);
      }
      return true;
    case Fault::kCrashMidway:
      crash_midway(victim);
      return true;
    case Fault::kWipe:
      return wipe(victim);
    case Fault::kCrash:
      victim.crash();
      break;
    case Fault::kKill:
      victim.kill();
      break;
    case Fault::kCleanStop:
      victim.stop();
      break;
    case Fault::kPause:
      victim.pause();
      break;
    case Fault::kSlowApply:
      victim.stall(prng_.next());
      break;
    default:
      return false;
  }
  hold_back(victim);
  return true;
}

void SiteNemesis::crash_midway(SimulatedMachine& victim) {
  const std::uint64_t operations = 1 + prng_.below(12);
  const auto moment = static_cast<TrapMoment>(prng_.below(3));
  victim.disk(any_journal()).set_trap(operations, moment, [this, &victim] {
    // The disk has halted, so the crash must follow: also in a later life, or after heal().
    site_.after(Duration::zero(), trap_lane_, [this, &victim, life = victim.life()] {
      if (victim.life() != life) return;
      victim.crash();
      hold_back(victim);
    });
  });
}

// --- Disks ---------------------------------------------------------------------------------------

bool SiteNemesis::strike_disk(Fault fault, SimulatedMachine& victim) {
  const JournalOf journal = any_journal();
  SimulatedDisk& disk = victim.disk(journal);
  DiskFaults& faults = disk.faults();
  switch (fault) {
    case Fault::kRot:
      return rot(victim, journal);
    case Fault::kVolumeRollback:
      return roll_back(victim);
    case Fault::kDiskFull:
      site_.has_had_full_disk = true;
      faults.capacity = disk.used() + prng_.below(2 * site_.segment_bytes);
      site_.after(3 * length(), lane_, [&faults] { faults.capacity.reset(); });
      return true;
    case Fault::kHungDisk:
      faults.hung = true;
      for_a_while([&disk] {
        disk.faults().hung = false;
        disk.wake();
      });
      return true;
    case Fault::kSluggishDisk:
      faults.delay_max = kHealthyDiskDelay * plan_.sluggishness;
      for_a_while([this, &faults] { faults.delay_max = plan_.disk_delay_max; });
      return true;
    case Fault::kReadError:
      faults.read_errors = 1;
      return prng_.chance(0.5) || strike_process(Fault::kKill, victim);
    case Fault::kWriteError:
      return std::exchange(faults.write_errors, 1) == 0;
    case Fault::kOpenError:
      return std::exchange(faults.open_errors, 1) == 0;
    case Fault::kRenameError:
      return std::exchange(faults.rename_errors, 1) == 0;
    case Fault::kSyncError:
      return std::exchange(faults.sync_errors, 1) == 0;
    default:
      return false;
  }
}

bool SiteNemesis::strike_databases(Fault fault, SimulatedMachine& victim) {
  simulation::DatabaseFaults faults;
  if (fault == Fault::kBusyDatabase) {
    faults.busy = static_cast<std::uint32_t>(prng_.next());
    faults.busy_share = 1.0 / (1 << prng_.below(6));
  } else if (fault == Fault::kStalledDatabase) {
    (prng_.chance(0.7) ? faults.writer_stalls : faults.background_stalls) = true;
  } else {
    return false;
  }
  victim.databases().set_faults(faults);
  for_a_while([&victim] { victim.databases().set_faults({}); });
  return true;
}

}  // namespace synod::groups::simulated
