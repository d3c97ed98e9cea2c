// Checks liveness once the faults are over (I16, I17).
//
// The simulator first heals only a core: nodes whose memories suffice to carry on. The others stay
// broken, because healing everything would be too easy. All bounds count election time-outs
// (Tuning::campaign_timeout) on the slowest clock, since a lost campaign can cost that long.
#include <algorithm>
#include <bit>
#include <utility>

#include <synod/status.hpp>

#include "simulation/checkers/health.hpp"
#include "simulation/checkers/time_limit.hpp"
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

// Restarts, reading a journal back on a healthy disk, and the longest deadline of a client's
// append.
constexpr std::int64_t kStartTimeouts = 50;
// One append: a leader that is gone has to be noticed, its master lease has to end, and a few
// campaigns may collide. An attempt that fails may take its whole deadline.
constexpr std::int64_t kAppendTimeouts = 40;
// The same round everywhere: a snapshot may have to be fetched, after questions that went to nodes
// that stay broken, each of which costs a time-out.
constexpr std::int64_t kEqualTimeouts = 200;
// A node that wants to lead when the calm begins may still do so in this time; later, none may.
constexpr std::int64_t kUnrestTimeouts = 20;
constexpr std::int64_t kCalmTimeouts = 50;
constexpr int kCalmRepeats = 2;
// A client's pause before a retry, and its pause between appends.
constexpr Duration kRetry = milliseconds(100);
constexpr Duration kNowAndThen = milliseconds(300);
// How long the simulator checks that an unrecoverable cluster makes no progress.
constexpr Duration kStandstill = seconds(120);
// Clients that append after the healing get numbers above all others.
constexpr std::uint64_t kLateClients = 1000;

// Whether the append took effect, or a voter that `may_refuse` has refused it.
bool is_settled(const absl::Status& status, bool may_refuse) {
  const std::optional<AppendError> error = append_error(status);
  if (!error.has_value()) return status.ok();
  const bool refused = error->kind == AppendErrorKind::kUnacceptable || !error->rejections.empty();
  return error->fate == Fate::kHappened || (refused && may_refuse);
}

}  // namespace

Duration Simulation::patience(std::int64_t election_timeouts) const {
  // A clock at half the rate takes twice as long for everything.
  const int slowness = plan_.faults.has(Fault::kClockRates) ? 2 : 1;
  return options_.replica.campaign_timeout * election_timeouts * slowness;
}

bool Simulation::in_core(const SimulatedNode& node) const {
  return has(core_, node.id()) && node.in_service();
}

bool Simulation::can_carry_on(NodeSet nodes, const Checker::Memories& intact) const {
  const auto is_left_out = [nodes](const auto& node) {
    return node->in_service() && !has(nodes, node->id());
  };
  if (world_.is_patient && std::ranges::any_of(nodes_, is_left_out)) return false;
  Checker::Memories memories;
  for (const auto& [id, memory] : intact) {
    if (has(nodes, id)) memories[id] = memory;
  }
  return world_.checker.can_carry_on(memories);
}

NodeSet Simulation::choose_core() {
  const Checker::Memories intact = nemesis_->intact_memories();
  NodeSet core = core_;
  std::vector<const SimulatedNode*> left;
  for (const auto& node : nodes_) {
    if (node->in_service() && !has(core, node->id())) left.push_back(node.get());
  }
  while (!can_carry_on(core, intact)) {
    if (left.empty()) return 0;
    const auto chosen = left.begin() + static_cast<std::ptrdiff_t>(prng_.below(left.size()));
    core |= set_of((*chosen)->id());
    left.erase(chosen);
  }
  return core;
}

// An append `until_certain` at a node that waits to be admitted again ends only after that change
// of members, which needs all new members and the leader.
NodeSet Simulation::awaited_by_clients() const {
  NodeSet awaited = 0;
  for (const auto& node : nodes_) {
    if (!in_core(*node) || !node->ready() || workload_->outstanding_at(set_of(node->id())) == 0)
      continue;
    const ReplicaView view = node->view();
    if (view.wanted == nullptr || view.wanted->find(node->id()) == nullptr ||
        world_.checker.next_cluster().find(node->id()) != nullptr)
      continue;
    for (const Member& member : view.wanted->members) awaited |= set_of(member.id);
    if (view.leader.is_known()) awaited |= set_of(view.leader.id());
  }
  return awaited;
}

bool Simulation::grow_core(Awaits awaits) {
  NodeSet core = choose_core();
  // A limitation that docs/guarantees.md names: the leader must reach the wanted members directly.
  for (const auto& node : nodes_) {
    if (awaits != Awaits::kMembers || core != core_ || !in_core(*node) || !node->ready()) continue;
    const ReplicaView view = node->view();
    if (view.wanted != nullptr && view.leader.is_known()) core |= set_of(view.leader.id());
  }
  if (awaits == Awaits::kAnswers && core == core_) core |= awaited_by_clients();
  if (core == core_) return false;
  if (core == 0) {
    unrecoverable_ = "what was under way left no core that can carry on";
    if (world_.has_lost_too_many_databases && core_ == ~NodeSet{0} && leaves_a_state_unused(nodes_))
      world_.checker.violation("I16", "a node does not fetch the last state: " + standings());
    return false;
  }
  core_ = core;
  world_.trace(NodeId(0), "the core needs more nodes");
  nemesis_->heal(core_);
  return true;
}

template <class Predicate>
bool Simulation::demand(Duration limit, const std::string& what, Predicate reached, Awaits awaits) {
  TimeLimit time(limit, world_.checker.last_change());
  while (world_.checker.ok() && unrecoverable_.empty()) {
    if (run_until(time.step(), reached)) return true;
    if (!time.is_missed(rounds_behind(core_, world_, nodes_), world_.checker.last_change()))
      continue;
    if (!world_.checker.ok()) break;
    unrecoverable_ = entry_aside();
    if (!unrecoverable_.empty()) break;
    // Entries that were under way when the core was chosen may have changed which nodes are needed.
    if (give_up_files_aside() || grow_core(awaits)) {
      time = TimeLimit(limit, world_.checker.last_change());
      continue;
    }
    if (unrecoverable_.empty()) unrecoverable_ = lost_entry();
    if (unrecoverable_.empty()) unrecoverable_ = blocked_skip();
    if (unrecoverable_.empty())
      world_.checker.violation(what.substr(0, 3), what.substr(5) + ": " + standings());
  }
  return false;
}

void Simulation::make_progress_watch() {
  const auto append = [this](SimulatedNode& node, std::function<void(bool)> done) {
    append_at(node, [done = std::move(done)](const absl::Status& status) { done(status.ok()); });
  };
  progress_ = std::make_unique<ProgressWatch>(world_, nodes_, patience(kAppendTimeouts), append);
}

void Simulation::recover() {
  workload_->end();
  consumers_->end();
  core_ = choose_core();
  if (core_ == 0) return demand_standstill();
  heal();
  demand_liveness();
  first_core_ = static_cast<std::uint64_t>(std::popcount(core_));
  if (!world_.checker.ok() || !unrecoverable_.empty()) return;
  if (prng_.below(2) == 0 && !options_.replica.rests) return;
  core_ = ~NodeSet{0};
  heal();
  demand_rest();
  demand_liveness();
  if (world_.checker.ok() && unrecoverable_.empty()) demand_convergence(patience(kEqualTimeouts));
  demand_rest();
  if (world_.checker.ok() && unrecoverable_.empty()) demand_detour(patience(kAppendTimeouts));
}

void Simulation::demand_standstill() {
  core_ = ~NodeSet{0};
  heal();
  unrecoverable_ = nemesis_->unrecoverable();
  if (unrecoverable_.empty()) {
    unrecoverable_ = await_repairs();
    if (unrecoverable_.empty()) demand_liveness();
    return;
  }
  // If membership changes were under way, only some of the nodes may be beyond recovery.
  stands_still_ = !plan_.faults.has_any(Fault::kJoin, Fault::kWindow);
  // With flexible quorums, a leader that still has its mandate needs no phase-1 quorum.
  const auto leads = [](const auto& node) {
    return node->ready() && node->view().mandate != CoordNum();
  };
  if (world_.checker.next_cluster().policy != QuorumPolicy() &&
      std::ranges::any_of(nodes_, leads)) {
    stands_still_ = false;
  }
  if (!stands_still_) return;
  const std::uint64_t acknowledged = workload_->stats().acknowledged;
  const std::uint64_t chosen = world_.checker.rounds_chosen();
  (void)run_until(kStandstill, [] { return false; });
  if (!world_.checker.ok()) return;
  if (workload_->stats().acknowledged != acknowledged || world_.checker.rounds_chosen() != chosen) {
    world_.checker.violation("I3", "the cluster goes on although " + unrecoverable_);
  }
  for (const auto& node : nodes_) {
    if (!node->in_service() || node->says_it_stands_still()) continue;
    world_.checker.violation("I19", "node " + to_string(node->id()) + " does not say that " +
                                        unrecoverable_ + ": " + standings());
  }
}

void Simulation::heal() {
  // One run in four ends its faults by restarting the whole core.
  if (prng_.below(4) == 0) {
    for (auto& node : nodes_) {
      if (in_core(*node) && node->up()) nemesis_->crash(*node);
    }
  }
  world_.trace(NodeId(0), "the core is healed");
  nemesis_->heal(core_);
}

void Simulation::demand_liveness() {
  const auto started = [this] {
    return std::all_of(nodes_.begin(), nodes_.end(),
                       [this](const auto& node) { return !in_core(*node) || node->ready(); });
  };
  if (!demand(patience(kStartTimeouts), "I16: a healed node does not start", started)) return;
  const auto have_states = [this] {
    return std::ranges::all_of(nodes_, [this](const auto& node) {
      return !in_core(*node) || node->has_state() || (node->ready() && is_outsider(*node));
    });
  };
  if (!demand(patience(kEqualTimeouts), "I16: a node gets no state", have_states)) return;
  consumers_->sweep(core_);
  const auto have_swept = [this] { return consumers_->have_swept(); };
  if (!have_swept() && !demand(patience(kEqualTimeouts), "I31: a feed stalls", have_swept)) return;
  demand_appends();
  if (!world_.checker.ok() || !unrecoverable_.empty()) return;
  const auto answered = [this] {
    return workload_->outstanding_at(core_) == 0 && !consumers_->waits_at(core_);
  };
  if (!demand(patience(kStartTimeouts), "I17: an operation has no answer", answered,
              Awaits::kAnswers))
    return;
  demand_equal_rounds();
  const auto have_all = [this] {
    return std::ranges::all_of(nodes_, [this](const auto& node) {
      return !is_voter(*node) || consumers_->has_caught_up(*node);
    });
  };
  if (!have_all()) (void)demand(patience(kEqualTimeouts), "I31: a feed never ends", have_all);
  consumers_->end();
  if (world_.checker.ok() && unrecoverable_.empty()) demand_calm(kCalmRepeats);
  if (world_.checker.ok() && unrecoverable_.empty()) demand_snapshots();
}

bool Simulation::is_voter(const SimulatedNode& node) const {
  if (!in_core(node)) return false;
  const Member* const member = world_.checker.next_cluster().find(node.id());
  if (member == nullptr || !member->roles.propose) return false;
  return world_.checker.needs_no_memory(node.id()) ||
         (member->roles.accept && world_.checker.next_incarnation(node.id()) == node.memory());
}

void Simulation::append_at(SimulatedNode& node, std::function<void(const absl::Status&)> done) {
  AppendRequest request;
  const std::uint64_t number = workload_->extra_number();
  request.entry = world_.observer->make_entry(number);
  // A node would rightly refuse an entry of a later version. Its substitute changes nothing.
  if (!node.view().version.includes(version_of(request.entry)))
    request.entry = upgrade_to(kUnnamedVersion);
  const ClientCall call{kLateClients + node.id().value(), node.id(), number};
  // Only its author can tell whether a user's voter is right.
  const bool may_refuse = options_.voter || brings_its_own_state(options_);
  request.done = [this, call, may_refuse, entry = request.entry,
                  done = std::move(done)](const absl::StatusOr<AppendReceipt>& result) {
    world_.observer->on_append_answer(call, entry, result);
    if (result.ok()) {
      world_.checker.on_acknowledged(result->id, result->round);
    } else {
      world_.trace(NodeId(0), "an append of the simulator failed: " + result.status().ToString());
    }
    done(is_settled(result.status(), may_refuse) ? absl::OkStatus() : result.status());
  };
  world_.observer->on_append(call, request.entry);
  node.append(std::move(request));
}

bool Simulation::is_refusal_by_broken_leader(const absl::Status& status) const {
  const std::optional<AppendError> error = append_error(status);
  return error.has_value() && error->kind == AppendErrorKind::kUnacceptable &&
         !error->rejections.empty() && !has(core_, error->rejections.front().node);
}

// The failures for which the check for calm is repeated. `leader` led when the append began.
bool Simulation::may_fail_now_and_then(const absl::Status& status, NodeId leader) const {
  const std::optional<AppendError> error = append_error(status);
  if (!error.has_value()) return false;
  // A leader on bad links keeps the lead as long as a quorum answers now and then.
  if (error->kind == AppendErrorKind::kDeadline)
    return has(world_.still_broken, leader) && world_.last_leader == leader;
  // One checkpoint can fill the tiny queue that runs with failing disks have.
  if (error->kind == AppendErrorKind::kOverloaded)
    return options_.replica.limits.unwritten_bytes_max == kTinyUnwrittenBytes &&
           error->detail == "the disk does not keep up";
  return is_refusal_by_broken_leader(status);
}

bool Simulation::may_fail_with(const absl::Status& status) const {
  const std::optional<AppendError> error = append_error(status);
  // A user's entry may be one that no node takes.
  if (!error.has_value() || options_.payload || brings_its_own_state(options_)) return true;
  switch (error->kind) {
    case AppendErrorKind::kDeadline:
    case AppendErrorKind::kClosed:
    case AppendErrorKind::kSessionEnded:  // A snapshot has skipped the end of the node's row.
    case AppendErrorKind::kShutDown:
    case AppendErrorKind::kWrongNode:  // The node has yet to learn that it may propose.
      return true;
    default:
      return error->curable() || is_refusal_by_broken_leader(status);
  }
}

// An operator may restart a healed node, with a corrected program. Its caller gets no answer then.
static void repeat_if_restarted(World& world, SimulatedNode& node, std::uint64_t life,
                                const std::shared_ptr<bool>& is_answered,
                                const std::function<void()>& again) {
  if (*is_answered) return;
  if (node.lives() != life) return again();
  world.scheduler.at(world.scheduler.now().after(kRetry),
                     [&world, &node, life, is_answered, again] {
                       repeat_if_restarted(world, node, life, is_answered, again);
                     });
}

// Even a ready node may be about to stop and restart, if its removal was waiting for its disk.
void Simulation::append_until_done(SimulatedNode& node) {
  const auto again = [this, &node] {
    world_.scheduler.at(world_.scheduler.now().after(kRetry),
                        [this, &node] { append_until_done(node); });
  };
  if (!node.ready() || !is_voter(node)) return again();
  const auto is_answered = std::make_shared<bool>(false);
  if (world_.poison.count() > 0)
    repeat_if_restarted(world_, node, node.lives(), is_answered, again);
  append_at(node, [this, &node, again, is_answered, core = core_](const absl::Status& status) {
    *is_answered = true;
    if (status.ok()) {
      appended_ |= set_of(node.id());
    } else if (core != core_ || may_fail_with(status)) {
      again();
    } else {
      world_.checker.violation("I16",
                               "the healed node " + to_string(node.id()) +
                                   " fails an append for good: " + std::string(status.message()));
    }
  });
}

// Appends at all voters at once: one may learn only from another's entry that it is a member again.
void Simulation::demand_appends() {
  appended_ = 0;
  NodeSet asked = 0;
  for (auto& node : nodes_) {
    if (!is_voter(*node)) continue;
    asked |= set_of(node->id());
    append_until_done(*node);
  }
  for (auto& node : nodes_) {
    if (!world_.checker.ok() || !unrecoverable_.empty()) return;
    if (!has(asked, node->id())) continue;
    // A node that is removed meanwhile need not complete its append.
    (void)demand(patience(kAppendTimeouts),
                 "I16: an append does not complete at node " + to_string(node->id()),
                 [&] { return has(appended_, node->id()) || !is_voter(*node); });
  }
}

// Only members get the whole log, and snapshots of it.
bool Simulation::is_outsider(const SimulatedNode& node) const {
  return world_.checker.next_cluster().find(node.id()) == nullptr;
}

// Each node of the core must apply the rounds settled so far. More may be settled meanwhile.
void Simulation::demand_equal_rounds() {
  const auto runs = [this](const Member& member) {
    return std::ranges::any_of(nodes_, [&](const auto& node) {
      return node->id() == member.id && node->ready() && in_core(*node);
    });
  };
  const auto equal = [this, runs, settled = world_.checker.settled_to()] {
    return std::all_of(nodes_.begin(), nodes_.end(), [this, runs, settled](const auto& node) {
      if (!in_core(*node)) return true;
      if (!node->ready()) return false;
      if (node->applied() < settled) return is_outsider(*node);
      // The members that the state wants take part, if they run.
      const Cluster* const wanted = node->view().wanted;
      if (wanted != nullptr && std::ranges::all_of(wanted->members, runs)) return false;
      // Every member must vote again, even one that lost its memory.
      return world_.checker.next_cluster().find(node->id()) == nullptr ||
             node->view().participation == Participation::kActive;
    });
  };
  (void)demand(patience(kEqualTimeouts), "I16: the nodes do not reach the same round and vote",
               equal, Awaits::kMembers);
}

SimulatedNode* Simulation::any_voter() {
  for (const auto& node : nodes_) {
    if (is_voter(*node)) return node.get();
  }
  return nullptr;
}

// Appends at one node while it is a member; chosen changes may still remove it. Stops when a later
// client begins, because two appending nodes would take the lead from each other.
void Simulation::append_now_and_then(SimulatedNode* node, Timestamp until, std::uint64_t client) {
  if (client != late_client_) return;
  if (node == nullptr || !is_voter(*node)) node = any_voter();
  late_client_waits_ = world_.scheduler.now() < until && node != nullptr && node->ready();
  if (!late_client_waits_) return;
  const NodeId leader = world_.last_leader;
  append_at(*node, [this, node, until, client, leader](const absl::Status& status) {
    if (client != late_client_) return;
    late_failures_ += status.ok() ? 0 : 1;
    late_explained_ += may_fail_now_and_then(status, leader) ? 1 : 0;
    late_client_waits_ = late_client_waits_ && !status.ok();
    world_.scheduler.at(world_.scheduler.now().after(kNowAndThen),
                        [this, node, until, client] { append_now_and_then(node, until, client); });
  });
}

// A state of the user's comes with decorations of the user's, which only some nodes may have. And
// if voters refuse a forwarded entry, the lead changes anyway.
bool Simulation::is_shielded_by_delegation() const {
  return world_.has_delegation && !brings_its_own_state(options_) &&
         !plan_.faults.has(Fault::kStubbornVoter);
}

// A node that stays broken may reach some of the core and not its leader. Without delegation it
// takes the lead away for as long as it has something to append.
bool Simulation::may_be_disturbed() const {
  if (is_shielded_by_delegation()) return false;
  return std::ranges::any_of(nodes_, [this](const auto& node) {
    return node->in_service() && !in_core(*node) &&
           workload_->outstanding_at(set_of(node->id())) > 0;
  });
}

// Counts what the faults left behind, and what may rightly change the lead long after them: an old
// Prepare, an old entry that a healed voter still refuses, or a transfer of unknown fate.
std::uint64_t Simulation::aftermath() const {
  return world_.network.stats().late_prepares + refusals_in_core_ + world_.late_transfers;
}

// If one client appends at one node and nothing else happens, no append may fail, and the leader
// must not change, unless it is a node that stays broken.
void Simulation::demand_calm(int repeats_left) {
  world_.still_broken = 0;
  for (const auto& node : nodes_) {
    if (!in_core(*node)) world_.still_broken |= set_of(node->id());
  }
  const std::uint64_t changes = cluster_changes_;
  const std::uint64_t aftermath_before = aftermath();
  world_.broken_node_appends = may_be_disturbed();
  const Duration unrest = patience(kUnrestTimeouts);
  const Duration calm = patience(kCalmTimeouts);
  const Duration append = patience(kAppendTimeouts);
  append_now_and_then(nullptr, world_.scheduler.now().after(unrest + append / 2 + calm),
                      ++late_client_);
  (void)run_until(unrest, [] { return false; });
  // The node may have to take the lead for its client.
  if (!demand(append, "I16: no append completes although all is calm",
              [this] { return !late_client_waits_; })) {
    return;
  }
  // A change that was under way may have left the core without a proposer.
  if (!can_carry_on(core_, nemesis_->intact_memories()) && grow_core()) return demand_liveness();
  const std::uint64_t taken_before = world_.leads_taken;
  const bool change_is_under_way = world_.checker.last_change() > world_.checker.settled_to();
  late_failures_ = late_explained_ = 0;
  (void)run_until(calm, [] { return false; });
  if (!world_.checker.ok()) return;
  const std::uint64_t taken = world_.leads_taken - taken_before;
  if (taken == 0 && late_failures_ == 0) return judge_calm(0);
  if (grow_core()) return demand_liveness();
  if (!unrecoverable_.empty()) return;
  // A change of members may remove the leader or the client's node. Any entry of a user's state
  // may be one.
  const bool members_changed = cluster_changes_ != changes;
  if (members_changed && brings_its_own_state(options_)) return;
  const bool is_disturbed = world_.broken_node_appends && !is_shielded_by_delegation();
  const bool explains_leads =
      taken == 0 || is_disturbed || change_is_under_way || aftermath() != aftermath_before;
  // Only a refusal shows a follower that it has to replace the leader.
  const bool has_cause = members_changed || (explains_leads && late_failures_ == late_explained_);
  if (has_cause && repeats_left > 0) return demand_calm(repeats_left - 1);
  judge_calm(is_disturbed ? 0 : taken);
}

void Simulation::judge_calm(std::uint64_t leads_taken) {
  if (leads_taken > 0) {
    world_.checker.violation("I16", "the lead changes " + std::to_string(leads_taken) +
                                        " times although all is calm: " + standings());
  }
  for (const auto& node : nodes_) {
    if (in_core(*node) && node->ready() &&
        node->view().participation_detail.contains("has stopped")) {
      world_.checker.violation("I19", "node " + to_string(node->id()) +
                                          " says that the cluster has stopped: " + standings());
    }
  }
  if (late_failures_ > 0) {
    world_.checker.violation("I16", std::to_string(late_failures_) +
                                        " appends fail although all is calm: " + standings());
  }
}

// What excused a long journal must end. A user's state may be unable to save itself.
void Simulation::demand_snapshots() {
  if (options_.snapshot_every_bytes == 0 || brings_its_own_state(options_)) return;
  const auto are_saved = [this] {
    return std::ranges::none_of(nodes_, [this](const auto& node) {
      return in_core(*node) && node->ready() && node->awaits_snapshot() && !is_outsider(*node);
    });
  };
  if (!are_saved())
    (void)demand(patience(kEqualTimeouts), "I22: a healed node saves no snapshot", are_saved);
}

// Without a further append, the members must reach the last round and rest, all at one moment.
// Requires: all nodes are healed.
void Simulation::demand_rest() {
  if (!options_.replica.rests || options_.decorations) return;  // These may append for ever.
  ++late_client_;                                               // Stops the appending client.
  const auto rests = [this](const auto& node) {
    if (!node->in_service() || world_.checker.next_cluster().find(node->id()) == nullptr)
      return true;
    if (!node->ready() || node->applied() < world_.checker.settled_to()) return false;
    // A change of members may wait for a node that never runs.
    const ReplicaView view = node->view();
    return view.is_resting || view.wanted != nullptr;
  };
  (void)demand(patience(kEqualTimeouts), "I16: the members do not converge and rest",
               [&] { return std::ranges::all_of(nodes_, rests); });
}

}  // namespace synod::simulation
