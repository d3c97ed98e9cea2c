#include "groups/tools/simulate/site_run.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include <synod/decorations/recommended.hpp>
#include <synod/hash.hpp>

#include "groups/tools/simulate/calm.hpp"
#include "groups/tools/simulate/recovery_audit.hpp"
#include "groups/tools/simulate/site_workload.hpp"
#include "groups/tools/simulate/wholeness.hpp"
#include "simulation/database/list_on_disk.hpp"

namespace synod::groups::simulated {
namespace {

using simulation::Fault;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Duration kSiteStep = milliseconds(20);
// A member may wait 256 s before it asks for the lead again.
constexpr Duration kCalmWithin = seconds(300);
constexpr Duration kServesWithin = seconds(30);
constexpr Duration kTimePerAppend = milliseconds(50);
constexpr std::size_t kRecoveriesUnderFaults = 3;
constexpr int kLastingDeaths = 2;

simulation::ListState::MakeComponents components_of(const std::string& kind) {
  return [can_move = kind != kFixedKind] {
    std::vector<std::unique_ptr<Component>> components;
    if (can_move) components.push_back(std::make_unique<Membership>());
    return components;
  };
}

class SiteRun {
 public:
  SiteRun(const simulation::SimulationOptions& options, std::uint64_t groups, SitePhases phases)
      : options_(options),
        groups_(groups),
        phases_(phases),
        prng_(mix(options.seed + 1)),
        probes_(prng_.next(), options.buggify),
        plan_(draw_site_plan(prng_, options)),
        site_(prng_.next()),
        nemesis_(site_, machines_, plan_, options, prng_.fork()),
        workload_(site_, machines_, nemesis_, prng_.fork(), loses_memories() ? 3 : 1) {
    draw_settings();
    make_machines();
  }
  ~SiteRun() {
    site_.trace = nullptr;
    nemesis_.heal();
    workload_.end();
    for (const auto& machine : machines_) machine->crash();
    while (site_.scheduler.run_one()) {
    }
  }
  SiteRun(const SiteRun&) = delete;
  SiteRun& operator=(const SiteRun&) = delete;

  simulation::Report run() {
    const ProbeScope scope(probes_);
    for (const auto phase :
         {&SiteRun::found, &SiteRun::suffer, &SiteRun::calm_down, &SiteRun::recover_groups,
          &SiteRun::outlast_outages, &SiteRun::serve, &SiteRun::calm_down, &SiteRun::compare_states,
          &SiteRun::restart, &SiteRun::calm_down, &SiteRun::compare_states}) {
      if (goes_on()) (this->*phase)();
    }
    if (goes_on()) recovery_audit_.check();
    for (auto& [group, ledger] : audit_->ledgers()) ledger.checker.finish();
    return report();
  }

 private:
  // What is missing; empty once the goal is reached.
  using Goal = std::function<std::string()>;
  using MemberCall = std::function<void(SimulatedMachine&, GroupId, const SiteWorkload::Done&)>;

  [[nodiscard]] bool loses_memories() const {
    return plan_.faults.has(Fault::kWipe) || plan_.faults.has(Fault::kRot) ||
           plan_.faults.has(Fault::kVolumeRollback) || phases_.has_outages;
  }
  // This site leaves segments nearly empty on purpose.
  [[nodiscard]] bool wastes_segments() const {
    return probes_.is_active(probe_internal::buggify("journal.segment-rolls-early"));
  }
  [[nodiscard]] bool goes_on() const { return audit_->violations().empty() && lost_.empty(); }

  // Everything is small, so that a short run has snapshots, compactions and full windows.
  void draw_settings() {
    if (options_.buggify) site_.limits = simulation::draw_limits(prng_.next(), site_.limits);
    site_.tuning.snapshot_every_bytes = 2048u << prng_.below(5);
    site_.tuning.append_timeout = seconds(4);
    if (!plan_.faults.has(Fault::kRot)) site_.tuning.scrub_bytes_per_second = 0;
    // An unsure node beside a lost memory leaves no vote to spare, so the operator lets it waive.
    if (loses_memories()) site_.tuning.doubt_patience = site_.tuning.campaign_timeout;
    site_.memory_bytes = 8192u << prng_.below(5);
    site_.segment_bytes = 4096u << prng_.below(2);
    site_.small_snapshot_bytes_max = 256u << prng_.below(6);
    site_.links.window_bytes = 1024u << prng_.below(8);
    site_.links.silence = 2 * site_.tuning.idle_interval;
    site_.placement.patience = prng_.between(seconds(1), seconds(4));
    site_.placement.moves_max = static_cast<std::uint32_t>(1 + prng_.below(4));
    site_.placement.starts_max = static_cast<std::uint32_t>(1 + prng_.below(8));
    if (prng_.chance(0.5) || phases_.has_outages) {
      site_.placement.replace_after = prng_.between(seconds(3), seconds(6));
    }
    if (prng_.chance(0.2)) site_.format = kOldestLiveFormat;
    site_.placement.spreads_leaders = choose_decorations({.with = "delegation"}).ok();
    site_.decorations = recommended_decorations;
    site_.states = [this](NodeId /*machine*/, const NodeRecipe& recipe) {
      return std::make_unique<simulation::ListState>(options_.concurrency,
                                                     components_of(recipe.kind));
    };
    if (options_.on_disk) define_databases();
    site_.trace = options_.trace;
    site_.network.on_delivery([this](NodeId from, NodeId to, const Received& /*received*/,
                                     std::span<const std::byte> frame) {
      site_.stamp(frame.size() + (to.value() << 40) + (from.value() << 50));
      if (phases_.recovers) recovery_audit_.on_delivery(from, to);
    });
    site_.on_recovery_file = std::bind_front(&RecoveryAudit::on_file, &recovery_audit_);
  }

  void define_databases() {
    simulation::SimulationOptions list = options_;
    list.components = components_of(kDatabaseKind);
    site_.disk_kinds = {kDatabaseKind};
    site_.state_on_disk = [list] { return simulation::make_list_on_disk(list); };
  }

  void make_machines() {
    const std::uint64_t founders = options_.nodes + prng_.below(2);
    for (std::uint64_t id = 1; id <= founders; ++id) site_.founders.push_back({NodeId(id)});
    audit_ = std::make_unique<SiteAudit>(site_);
    site_.audit = audit_.get();
    const std::uint64_t count = founders + (plan_.faults.has(Fault::kJoin) ? 1 : 0);
    const std::uint64_t racks = prng_.below(4);
    for (std::uint64_t id = 1; id <= count; ++id) {
      if (racks > 0) site_.domains[NodeId(id)] = {"", "r" + std::to_string(id % (racks + 1))};
      simulation::ClockDrift drift{prng_.between(seconds(1), seconds(1000)), -plan_.drift_ppm_max};
      drift.drift_ppm += static_cast<std::int64_t>(prng_.below(2 * plan_.drift_ppm_max + 1));
      machines_.push_back(std::make_unique<SimulatedMachine>(site_, NodeId(id), drift));
      for (const JournalOf journal : {JournalOf::kMachines, JournalOf::kGroups}) {
        machines_.back()->disk(journal).set_sector_bytes(options_.seed % 4 == 0 ? 512 : 128);
        machines_.back()->disk(journal).faults().delay_max = milliseconds(2);
      }
    }
  }

  // --- Time ---
  void pass(Duration time) {
    const Timestamp end = site_.scheduler.now().after(time);
    while (goes_on() && site_.scheduler.now() < end) {
      nemesis_.look_after_machines();
      site_.scheduler.run_until(std::min(end, site_.scheduler.now().after(kSiteStep)));
    }
  }
  void demand(Duration within, const Goal& goal) {
    const Timestamp end = site_.scheduler.now().after(within);
    for (std::string missing = goal(); goes_on() && !missing.empty(); missing = goal()) {
      if (site_.scheduler.now() >= end) return audit_->violation(GroupId(0), "I16", missing);
      pass(kSiteStep);
      lost_ = audit_->what_is_lost();
    }
  }
  // Repeats the call until it succeeds: the lead may move, and a tiny limit may refuse it.
  void demand_success(const std::string& what,
                      const std::function<void(const SiteWorkload::Done&)>& call) {
    const auto result = std::make_shared<std::optional<bool>>(false);
    const SiteWorkload::Done note_result = [result](bool is_ok) { *result = is_ok; };
    demand(kServesWithin, [&] {
      if (*result == std::optional(false)) {
        result->reset();
        call(note_result);
      }
      return *result == std::optional(true) ? "" : what;
    });
  }
  // Each attempt draws a member anew. A group that is removed meanwhile owes no answer.
  void demand_of_member(GroupId group, const char* complaint, const MemberCall& call) {
    demand_success(describe(group) + complaint, [&](const SiteWorkload::Done& done) {
      SimulatedMachine& machine = draw_member(group);
      if (audit_->ledger(group).is_removed()) return done(true);
      if (!machine.is_ready()) return done(false);
      call(machine, group, done);
    });
  }
  [[nodiscard]] SimulatedMachine& draw_member(GroupId group) {
    const std::vector<Member>& members = audit_->ledger(group).record.members;
    return *machines_[members[prng_.below(members.size())].id.value() - 1];
  }
  [[nodiscard]] std::string who_is_not_ready() const {
    const auto found = std::ranges::find(machines_, false, &SimulatedMachine::is_ready);
    return found == machines_.end() ? "" : machine_name((*found)->id()) + " does not start";
  }

  // --- The phases ---
  void found() {
    demand(kServesWithin, [this] { return who_is_not_ready(); });
    if (!goes_on()) return;
    demand_success("no group can be created",
                   [this](const auto& done) { workload_.create(*machines_.front(), done); });
    for (std::uint64_t count = 1; count < groups_; ++count) {
      workload_.create(*machines_.front(), nullptr);
    }
    if (prng_.chance(0.15)) return;  // Faults strike the foundings.
    demand(kServesWithin, [this] {
      const std::vector<GroupId> live = audit_->live_groups();
      const auto is_founded = [this](GroupId group) {
        return audit_->ledger(group).record.identity != ClusterId();
      };
      return std::ranges::all_of(live, is_founded) ? "" : "a group is not founded";
    });
  }

  void suffer() {
    const Duration span = seconds(1) + kTimePerAppend * static_cast<std::int64_t>(options_.entries);
    nemesis_.begin();
    workload_.begin(span, options_.entries, 1 + prng_.below(2 * groups_ + options_.entries / 20));
    pass(span / 2);
    if (prng_.chance(0.7)) site_.format = kNewestFormat;
    pass(span / 2);
    workload_.count_into(under_faults_);
    nemesis_.heal();
  }

  // No client works meanwhile, so nothing wakes a group that rests too early.
  void calm_down() {
    demand(kCalmWithin, [this]() -> std::string {
      const Cluster& voters = audit_->ledger(GroupId(0)).checker.newest_cluster();
      const Member* const last = voters.find(machines_.back()->id());
      if (last == nullptr) workload_.admit_last_machine();
      if (last == nullptr || !last->roles.accept) return "the new machine gets no vote";
      for (const GroupId group : audit_->live_groups()) {
        if (!audit_->ledger(group).record.annex.is_suspended) continue;
        workload_.resume(group);
        return describe(group) + " stays suspended";
      }
      std::string amiss = what_is_amiss(site_, machines_);
      if (amiss.empty() && !wastes_segments()) amiss = what_is_too_large(site_, machines_);
      return amiss.empty() ? workload_.open_call() : amiss;
    });
  }

  // Faults may defeat each attempt, so one more recovery must succeed once they have ended.
  void recover_groups() {
    if (!phases_.recovers || audit_->live_groups().empty()) return;
    const std::vector<GroupId> live = audit_->live_groups();
    const auto any_group = [&] { return live[prng_.below(live.size())]; };
    std::vector<GroupId> victims(kRecoveriesUnderFaults);
    std::ranges::generate(victims, any_group);
    pass(site_.tuning.idle_interval);  // The machines notice the format.
    // Only from four copies on can two of them run without being a quorum.
    const auto copies = static_cast<std::uint32_t>(std::min<std::size_t>(4, site_.founders.size()));
    for (const GroupId group : victims) {
      SimulatedMachine& machine = draw_member(group);
      if (machine.is_ready() && prng_.chance(0.7)) workload_.set_copies(machine, group, copies);
    }
    calm_down();
    nemesis_.begin();
    for (const GroupId group : victims) recover_under_faults(group);
    nemesis_.heal();
    // Whoever resumes a group during its recovery may lose entries, and calm_down() would.
    demand(kCalmWithin, [this] {
      const bool has_file = std::ranges::any_of(machines_, &SimulatedMachine::has_recovery_file);
      return has_file ? "a recovery does not end" : workload_.open_call();
    });
    calm_down();
    demand_of_member(any_group(), " cannot be recovered", std::bind_front(&SiteRun::recover, this));
    calm_down();
  }

  // The survivor misses some entries. Then the machines that have them lose their power, and forget
  // that the last one is committed. Only some return soon. Clients may go on, and a second operator
  // may run the command elsewhere.
  void recover_under_faults(GroupId group) {
    SimulatedMachine& survivor = draw_member(group);
    const Duration absence = prng_.between(milliseconds(200), seconds(2));
    nemesis_.keep_down(survivor, absence);
    workload_.keep_busy(group, absence, options_.entries / 4);
    pass(absence);
    // Group 0 keeps its quorum, unless other faults take it.
    std::uint64_t losses = prng_.chance(0.7) ? (site_.founders.size() - 1) / 2 : 0;
    for (const NodeId id : ids_of(audit_->ledger(group).record.members)) {
      if (id == survivor.id() || prng_.chance(0.1)) continue;
      const Duration time = losses > 0 ? prng_.between(seconds(4), seconds(12)) : kSiteStep;
      losses -= losses > 0 ? 1 : 0;
      nemesis_.keep_down(*machines_[id.value() - 1], time);
    }
    pass(prng_.between(milliseconds(200), seconds(3)));
    if (prng_.chance(0.5)) workload_.keep_busy(group, seconds(2), options_.entries);
    const ClusterId old = audit_->ledger(group).record.identity;
    for (int tries = 0; tries < 3 && audit_->ledger(group).record.identity == old; ++tries) {
      if (survivor.is_ready()) recover(survivor, group, nullptr);
      SimulatedMachine& rival = draw_member(group);
      if (prng_.chance(0.1) && rival.is_ready()) recover(rival, group, nullptr);
      pass(prng_.between(seconds(1), seconds(4)));
    }
  }

  void recover(SimulatedMachine& machine, GroupId group, const SiteWorkload::Done& done) {
    workload_.recover(machine, group, std::bind_front(&RecoveryAudit::on_report, &recovery_audit_),
                      done);
  }

  // A group that the losses leave without a quorum owes nothing until the machines return, but it
  // must not hold up the others.
  void outlast_outages() {
    if (!phases_.has_outages) return;
    std::vector<GroupId> groups = audit_->live_groups();
    std::set<NodeId> dead;
    while (goes_on() && std::ssize(dead) < kLastingDeaths) {
      SimulatedMachine& victim = draw_living(dead);
      site_.tell(victim.id(), GroupId(0), "dies, and stays dead");
      nemesis_.keep_down(victim, (kLastingDeaths + 1) * kCalmWithin);
      dead.insert(victim.id());
      std::set<NodeId> out = dead;
      SimulatedMachine& other = draw_living(dead);
      if (dead.size() == 1 && prng_.chance(0.7) && nemesis_.wipe(other)) {
        site_.tell(other.id(), GroupId(0), "loses its disk beside a dead machine");
        out.insert(other.id());
      }
      groups = groups_that_survive(site_, std::move(groups), out);
      for (const GroupId group : groups) workload_.keep_busy(group, seconds(8), 4);
      demand(kCalmWithin, [&] { return what_is_not_whole(site_, machines_, groups, dead); });
    }
    nemesis_.heal();
    calm_down();
  }

  [[nodiscard]] SimulatedMachine& draw_living(const std::set<NodeId>& dead) {
    std::vector<SimulatedMachine*> living;
    for (const auto& machine : machines_) {
      if (!dead.contains(machine->id())) living.push_back(machine.get());
    }
    return *living[prng_.below(living.size())];
  }

  void serve() {
    for (const GroupId group : audit_->live_groups()) {
      demand_of_member(group, " takes no append",
                       std::bind_front(&SiteWorkload::append, &workload_));
      demand_of_member(group, " answers no read", std::bind_front(&SiteWorkload::read, &workload_));
    }
  }

  // The items may have come through snapshots, which the checkers do not read. I25 covers
  // databases.
  void compare_states() {
    for (const auto& machine : machines_) {
      for (const GroupId group : machine->stored()) {
        if (audit_->ledger(group).reference != nullptr) continue;
        const auto& list = static_cast<const simulation::ListState&>(machine->node(group)->state());
        if (list.items() == audit_->ledger(group).items) continue;
        audit_->violation(group, "I28", machine_name(machine->id()) + " has another state");
      }
    }
  }

  // The audit compares what the journals list with what they should hold.
  void restart() {
    const bool is_clean = prng_.chance(0.5);
    std::vector<std::uint64_t> lives;
    for (const auto& machine : machines_) {
      lives.push_back(machine->life());
      is_clean ? machine->stop() : machine->crash();
    }
    demand(kServesWithin, [&] {
      for (const auto& machine : machines_) {
        if (machine->life() != lives[machine->id().value() - 1]) continue;
        return machine_name(machine->id()) + " does not shut down";
      }
      return who_is_not_ready();
    });
  }

  simulation::Report report() {
    simulation::Report report;
    report.violations = audit_->violations();
    report.seed = options_.seed;
    report.faults = plan_.faults.text();
    report.trace_hash = site_.hash;
    report.messages = site_.network.stats().delivered;
    for (const auto& [group, ledger] : audit_->ledgers()) {
      report.rounds += ledger.applied.value();
      report.chosen += ledger.checker.rounds_chosen();
    }
    workload_.count_into(report);
    nemesis_.count_into(report);
    report.checked = {audit_->ledgers().size() + audit_->ended_histories().size(),
                      report.acknowledged + report.reads};
    report.struck.at(static_cast<std::size_t>(Fault::kSwap)) = audit_->moves();
    report.acknowledged_under_faults = under_faults_.acknowledged;
    report.probes = probes_.counts();
    report.unrecoverable = lost_;
    report.simulated = site_.scheduler.now().since(Timestamp());
    return report;
  }

  const simulation::SimulationOptions& options_;
  std::uint64_t groups_;
  SitePhases phases_;
  Prng prng_;
  Probes probes_;
  simulation::FaultPlan plan_;
  Site site_;
  std::unique_ptr<SiteAudit> audit_;
  SimulatedMachines machines_;
  RecoveryAudit recovery_audit_{site_, machines_};
  SiteNemesis nemesis_;
  SiteWorkload workload_;
  simulation::Report under_faults_;
  std::string lost_;  // Why a group is beyond recovery.
};

}  // namespace

simulation::Report simulate_groups(const simulation::SimulationOptions& options,
                                   std::uint64_t groups, SitePhases phases) {
  simulation::SimulationOptions allowed = options;
  // A copy from before a recovery stops, and waits for an operator.
  if (phases.recovers) allowed.faults.set(Fault::kVolumeRollback, false);
  // Group 0 must keep its quorum, and three voters.
  if (phases.has_outages && allowed.nodes < 3 + kLastingDeaths) allowed.nodes = 3 + kLastingDeaths;
  return SiteRun(allowed, groups, phases).run();
}

}  // namespace synod::groups::simulated
