#include "groups/tools/simulate/site_workload.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace synod::groups::simulated {
namespace {

constexpr std::uint64_t kBurstMax = 12;
constexpr Duration kOutagesSeenWithin = std::chrono::milliseconds(20);
constexpr std::uint64_t kCreationsInOutagesMax = 3;

}  // namespace

SiteWorkload::SiteWorkload(Site& site, SimulatedMachines& machines, SiteNemesis& nemesis, Prng prng,
                           std::uint32_t copies_min)
    : site_(site),
      machines_(machines),
      nemesis_(nemesis),
      prng_(prng),
      copies_min_(copies_min),
      padding_max_(std::uint64_t{128} << prng_.below(5)),
      sessions_share_(static_cast<double>(Prng(prng_).below(3)) / 3) {}

void SiteWorkload::begin(Duration span, std::uint64_t appends, std::uint64_t commands) {
  const auto some_time = [&](simulation::Work work) {
    site_.after(prng_.between(Duration(1), span), lane_, std::move(work));
  };
  while (appends > 0) {
    const bool is_busy = prng_.chance(0.5);
    const std::uint64_t count = is_busy ? 1 + prng_.below(std::min(appends, kBurstMax)) : 1;
    some_time([this, is_busy, count] { use(is_busy, count); });
    appends -= count;
  }
  for (; commands > 0; --commands) some_time([this] { command(); });
  if (machines_.size() > site_.founders.size()) some_time([this] { admit_last_machine(); });
  watch_outages(site_.scheduler.now().after(span));
}

void SiteWorkload::keep_busy(GroupId group, Duration span, std::uint64_t appends) {
  for (; appends > 0; --appends) {
    site_.after(prng_.between(Duration(1), span), lane_, [this, group] {
      SimulatedMachine& writer = *machines_[any_member(group).value() - 1];
      if (!writer.is_ready()) return;
      prng_.chance(sessions_share_) ? append_in_session(writer, group)
                                    : append(writer, group, nullptr);
    });
  }
}

// --- Calls ---------------------------------------------------------------------------------------

SiteWorkload::Answer SiteWorkload::call(const SimulatedMachine& machine, GroupId group,
                                        std::string what, const Done& done) {
  site_.tell(machine.id(), group, "call: " + what);
  calls_[++last_call_] = {&machine, machine.life(), std::move(what)};
  return [this, id = machine.id(), group, number = last_call_, done](const absl::Status& status) {
    const auto ended = calls_.extract(number);
    if (ended.empty()) return site_.audit->violation(GroupId(0), "I17", "a second answer");
    if (site_.trace != nullptr) {
      site_.tell(id, group, "answer to " + ended.mapped().what + ": " + status.ToString());
    }
    if (done != nullptr) done(status.ok());
  };
}

std::string SiteWorkload::open_call() const {
  for (const auto& [number, each] : calls_) {
    if (each.machine->life() != each.life) continue;
    return machine_name(each.machine->id()) + " does not answer: " + each.what;
  }
  return {};
}

void SiteWorkload::count_into(simulation::Report& report) const {
  report.appends = appends_;
  report.acknowledged = acknowledged_;
  report.reads = reads_;
}

SimulatedMachine& SiteWorkload::any_machine() { return *machines_[prng_.below(machines_.size())]; }

NodeId SiteWorkload::any_member(GroupId group) {
  const std::vector<Member>& members = site_.audit->ledger(group).record.members;
  return members[prng_.below(members.size())].id;
}

// --- Clients -------------------------------------------------------------------------------------

void SiteWorkload::with_node(SimulatedMachine& machine, GroupId group, const Answer& answer,
                             std::function<void(RunnerNode&)> work) {
  machine.machine().open(group, [this, group, answer, work = std::move(work)](
                                    const absl::StatusOr<GroupNodePtr>& opened) {
    if (!opened.ok()) return answer(opened.status());
    auto& node = static_cast<RunnerNode&>(**opened);
    const ClusterId recorded = site_.audit->ledger(group).record.identity;
    const ClusterId identity = node.present_status().cluster_id;
    const bool is_recorded = (recorded != ClusterId() && identity == recorded) ||
                             site_.audit->ended_histories().contains(identity);
    if (!is_recorded && !node.has_stopped()) {
      site_.audit->violation(group, "I13", "a caller gets a node whose founding is not recorded");
    }
    node.run([&node, work] { work(node); });
  });
}

void SiteWorkload::append(SimulatedMachine& machine, GroupId group, const Done& done) {
  std::string text = label_of(group) + std::to_string(++appends_);
  const Answer answer = call(machine, group, "append " + text, done);
  text.resize(text.size() + prng_.below(padding_max_), '.');
  with_node(machine, group, answer, [this, text, answer](RunnerNode& node) {
    node.append(Payload::copy_of(text), kCallTimeout,
                [this, answer](const absl::StatusOr<AppendReceipt>& result) {
                  acknowledged_ += result.ok() ? 1 : 0;
                  answer(result.status());
                });
  });
}

void SiteWorkload::read(SimulatedMachine& machine, GroupId group, const Done& done) {
  const Answer answer = call(machine, group, "read", done);
  with_node(machine, group, answer, [this, answer](RunnerNode& node) {
    node.read(kCallTimeout, [this, answer](const absl::Status& status) {
      reads_ += status.ok() ? 1 : 0;
      answer(status);
    });
  });
}

// A read at another machine follows some appends at once, when an old answer is most likely.
void SiteWorkload::use(bool is_busy, std::uint64_t appends) {
  const std::vector<GroupId> live = site_.audit->live_groups();
  if (live.empty()) return;
  const GroupId group = live[is_busy ? 0 : prng_.below(live.size())];
  const auto choose = [&]() -> SimulatedMachine& {
    return prng_.chance(0.1) ? any_machine() : *machines_[any_member(group).value() - 1];
  };
  SimulatedMachine& writer = choose();
  SimulatedMachine& reader = choose();
  const Done then_read = [this, &reader, group](bool /*is_ok*/) {
    site_.after(Duration::zero(), lane_, [this, &reader, group] {
      if (reader.is_ready()) read(reader, group, nullptr);
    });
  };
  if (!writer.is_ready()) return then_read(false);
  for (; appends > 1; --appends) {
    const bool has_session = sessions_share_ > 0 && prng_.chance(sessions_share_);
    has_session ? append_in_session(writer, group) : append(writer, group, nullptr);
  }
  append(writer, group, prng_.chance(0.5) ? then_read : nullptr);
  if (prng_.chance(0.1)) nemesis_.strike_soon();
}

// --- The operator --------------------------------------------------------------------------------

GroupPlan SiteWorkload::draw_group_plan() {
  GroupPlan plan{.kind = prng_.chance(0.9) ? kMovableKind : kFixedKind};
  if (site_.has_database(kDatabaseKind) && prng_.chance(0.7)) plan.kind = kDatabaseKind;
  std::vector<Member> members = site_.founders;
  const std::uint64_t wanted = prng_.chance(0.7) ? 3 : 1 + prng_.below(members.size());
  const std::uint64_t count =
      std::min<std::uint64_t>(std::max<std::uint64_t>(wanted, copies_min_), members.size());
  if (prng_.chance(0.6)) {
    plan.copies = static_cast<std::uint32_t>(count);
    return plan;
  }
  while (members.size() > count) {
    members.erase(members.begin() + static_cast<std::ptrdiff_t>(prng_.below(members.size())));
  }
  plan.members = std::move(members);
  return plan;
}

void SiteWorkload::create(SimulatedMachine& machine, const Done& done) {
  last_group_ = last_group_.next();
  machine.machine().create({last_group_}, draw_group_plan(),
                           call(machine, last_group_, "create", done));
}

// The operator stops the machine, and leaves a file for its next start.
void SiteWorkload::import_cluster(SimulatedMachine& machine) {
  last_group_ = last_group_.next();
  const GroupPlan plan = draw_group_plan();
  const std::size_t copies = std::max<std::size_t>(plan.copies, plan.members.size());
  Cluster cluster{site_.founders, {}};
  if (cluster.find(machine.id()) == nullptr) return;
  while (cluster.members.size() > copies) {
    const NodeId other = any_machine().id();
    if (other != machine.id()) std::erase(cluster.members, Member{other});
  }
  site_.tell(machine.id(), last_group_, "gets an import");
  OldCluster old = draw_old_cluster(site_, last_group_, plan.kind, machine.id(), cluster);
  site_.audit->on_import(last_group_, old);
  machine.imports().emplace(last_group_, std::move(old.file));
  machine.stop();
}

// The audit sees it if the catalog takes a removed group again.
void SiteWorkload::create_again(SimulatedMachine& machine) {
  const GroupId group(1 + prng_.below(last_group_.value()));
  machine.machine().create({group}, draw_group_plan(), call(machine, group, "create again"));
}

void SiteWorkload::move(SimulatedMachine& machine, GroupId group) {
  const NodeId from = any_member(group);
  NodeId to = any_machine().id();
  for (const auto& other : machines_) {
    if (site_.audit->ledger(group).record.has_member(to)) to = other->id();
  }
  machine.machine().move(group, from, to, kCallTimeout,
                         call(machine, group, "move " + to_string(from) + " to " + to_string(to)));
}

void SiteWorkload::resize(SimulatedMachine& machine, GroupId group) {
  const auto copies =
      std::max(copies_min_, static_cast<std::uint32_t>(1 + prng_.below(site_.founders.size())));
  set_copies(machine, group, copies);
}

void SiteWorkload::set_copies(SimulatedMachine& machine, GroupId group, std::uint32_t copies) {
  machine.machine().set_copies({group}, copies,
                               call(machine, group, "set copies " + std::to_string(copies)));
}

void SiteWorkload::suspend(SimulatedMachine& machine, GroupId group) {
  machine.machine().suspend(group, true, call(machine, group, "suspend"));
  site_.after(prng_.between(Duration(1), kCallTimeout), lane_, [this, group] { resume(group); });
}

void SiteWorkload::resume(GroupId group) {
  SimulatedMachine& machine = any_machine();
  if (still_waits(resumption_) || !machine.is_ready()) return;
  const Answer answer = call(machine, group, "resume");
  resumption_ = last_call_;
  machine.machine().suspend(group, false, answer);
}

void SiteWorkload::recover(SimulatedMachine& machine, GroupId group,
                           std::function<void(const RecoveryReport&)> on_report, const Done& done) {
  machine.recover({group, true, {}, RecoveryWish::Consent::kDespiteQuorum},
                  [answer = call(machine, group, "recover", done),
                   on_report = std::move(on_report)](const absl::StatusOr<RecoveryReport>& report) {
                    if (report.ok()) on_report(*report);
                    answer(report.status());
                  });
}

bool SiteWorkload::still_waits(std::uint64_t number) const {
  const auto earlier = calls_.find(number);
  return earlier != calls_.end() && earlier->second.machine->life() == earlier->second.life;
}

void SiteWorkload::admit_last_machine() {
  if (still_waits(admission_)) return;
  SimulatedMachine& machine = *machines_[prng_.below(site_.founders.size())];
  if (!machine.is_ready()) return;
  const Answer answer = call(machine, GroupId(0), "add a machine");
  admission_ = last_call_;
  machine.member_control().change(
      MemberChange().add(machines_.back()->id(), "").within(kCallTimeout), answer);
  machine.runner_of_machines().run_turn();
}

void SiteWorkload::ask_for_status(SimulatedMachine& machine) {
  machine.machine().status([answer = call(machine, GroupId(0), "status")](
                               const HostStatus& /*status*/) { answer(absl::OkStatus()); });
}

// These calls see an outage that may be over before the machine looks by itself.
void SiteWorkload::watch_outages(Timestamp end) {
  if (site_.scheduler.now() >= end) return;
  site_.after(kOutagesSeenWithin, lane_, [this, end] { watch_outages(end); });
  const auto is_up = [](const PeerStatus& peer) { return peer.link == PeerLink::kUp; };
  for (const auto& machine : machines_) {
    if (!machine->is_ready() || std::ranges::all_of(machine->runner_of_machines().peers(), is_up)) {
      missing_a_peer_.erase(machine->id());
    } else if (missing_a_peer_.insert(machine->id()).second) {
      ask_for_status(*machine);
      if (creations_in_outages_ == kCreationsInOutagesMax || prng_.chance(0.7)) continue;
      ++creations_in_outages_;
      create(*machine, nullptr);
    }
  }
}

void SiteWorkload::command() {
  SimulatedMachine& machine = any_machine();
  if (!machine.is_ready()) return;
  if (prng_.chance(0.5)) nemesis_.strike_soon();
  const std::vector<GroupId> live = site_.audit->live_groups();
  const std::uint64_t kind = prng_.below(16);
  if (kind == 15) return import_cluster(machine);
  if (kind < 2 || live.empty()) return create(machine, nullptr);
  const GroupId group = live[prng_.below(live.size())];
  if (kind < 4) return machine.machine().remove(group, call(machine, group, "remove"));
  if (kind < 9) return move(machine, group);
  if (kind == 9) return create_again(machine);
  if (kind == 10) return ask_for_status(machine);
  if (kind == 11) return suspend(machine, group);
  if (kind < 14) return resize(machine, group);
  if (drained_ != NodeId()) {
    const NodeId drained = std::exchange(drained_, NodeId());
    return machine.machine().undrain(drained, call(machine, GroupId(0), "undrain"));
  }
  drained_ = any_machine().id();
  machine.machine().drain(drained_, kCallTimeout,
                          [answer = call(machine, GroupId(0), "drain " + to_string(drained_))](
                              const absl::StatusOr<Remainder>& left) { answer(left.status()); });
}

}  // namespace synod::groups::simulated
