#include "simulation/simulation.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/hash.hpp>
#include <synod/status.hpp>

#include "simulation/check/factory_observer.hpp"

namespace synod::simulation {
namespace {

// The nodes of `options`, and what `faults` add: other quorums, and a member that only learns.
Cluster draw_founders(Prng& prng, const SimulationOptions& options, const Faults& faults) {
  Cluster cluster;
  for (std::uint64_t i = 1; i <= options.nodes; ++i) {
    cluster.members.push_back(Member{.id = NodeId(i)});
  }
  if (options.replica.found_by_quorum) {
    for (Member& member : cluster.members) member.roles.propose = prng.chance(0.2);
    for (std::uint64_t i = 1; i <= 3; ++i) {
      const Roles roles{.propose = i < 3, .accept = false};
      cluster.members.push_back({.id = NodeId(options.nodes + i), .roles = roles});
    }
  } else if (faults.has(Fault::kLearner) || faults.has(Fault::kAcceptancesToLearners)) {
    cluster.members.push_back(Member{.id = NodeId(options.nodes + 1)});
    cluster.members.back().roles = {.propose = false, .accept = false, .learn = true};
  }
  cluster.policy = options.policy;
  const std::uint64_t phase2 = 1 + prng.below(options.nodes);
  if (faults.has(Fault::kFlexibleQuorums) && options.policy == QuorumPolicy{}) {
    cluster.policy = {options.nodes + 1 - phase2, phase2};
  }
  return cluster;
}

using std::chrono::milliseconds;
using std::chrono::seconds;

// Founding takes one exchange. A minute covers a hundred of its longest pauses.
constexpr Duration kWarmUpMax = seconds(60);
// The longest that a drawn partition lasts is two minutes, and a run should see several.
constexpr Duration kFaultsMax = seconds(600);
constexpr Duration kStartsApartMax = seconds(2);
constexpr Duration kTroubleMax = seconds(5);
// A request that is pending at shutdown has a deadline of at most ten seconds, on a clock that may
// run at half speed.
constexpr Duration kShutDownMax = seconds(60);
// Nodes that may join later.
constexpr std::uint64_t kSpares = 2;

// Independent random streams: draws from one do not affect the others.
enum class Stream : std::uint64_t {
  kPlan = 1,
  kNetwork,
  kWorkload,
  kFaults,
  kClocks,
  kNode,
  kObserver,
  kBuggify,
  kLimits,
  kSiege,
  kConsumers,
  kSteadyRate
};

std::uint64_t stream(std::uint64_t seed, Stream kind, std::uint64_t index = 0) {
  return mix(mix(seed + 1) + (static_cast<std::uint64_t>(kind) << 32) + index);
}

// Draws the plan, and fits the options to it.
FaultPlan plan_of(SimulationOptions& options, Prng& prng) {
  Faults faults = options.faults;
  // A user's state does not understand membership entries, and a user's observer cannot handle
  // twins. The state may name its members and quorums, and must not be dropped.
  for (std::size_t i = 0; brings_its_own_state(options) && i < kFaultCount; ++i) {
    const auto fault = static_cast<Fault>(i);
    if (changes_members(fault) || fault == Fault::kTwin) faults.set(fault, false);
    if (Fault::kFlexibleQuorums <= fault && fault <= Fault::kEject) faults.set(fault, false);
    if (fault == Fault::kFailingState || Fault::kPoison <= fault) faults.set(fault, false);
  }
  for (std::size_t i = 0; !options.on_disk && i < kFaultCount; ++i) {
    if (needs_a_database(static_cast<Fault>(i))) faults.set(static_cast<Fault>(i), false);
  }
  // Only a typed state, or the built-in one, is sure to understand the entry of an upgrade.
  if (options.state) faults.set(Fault::kUpgrade, false);
  // A cluster that a quorum founds has fixed members.
  for (std::size_t i = 0; options.replica.found_by_quorum && i < kFaultCount; ++i) {
    const auto fault = static_cast<Fault>(i);
    if (changes_members(fault)) faults.set(fault, false);
  }
  const FaultPlan plan = options.exactly ? draw_strengths(prng, faults) : draw_plan(prng, faults);
  // Enough rows for all nodes to append after the healing, but sessions then force evictions.
  const bool forgetful = prng.chance(0.2);
  if (forgetful && !options.exactly) options.replica.origins_max = 8 + prng.below(8);
  if (plan.faults.has_any(Fault::kSnapshotCut, Fault::kSnapshotReceiver)) {
    // A node that misses a little needs a snapshot, which comes in many pieces.
    options.replica.limits.retained_entries_max = 16;
    options.replica.limits.snapshot_chunk_bytes = 256;
    options.replica.limits.snapshot_part_bytes = 1024;
    // Two heartbeats of a fast clock would fill this before a slow clock lets a stub be saved, and
    // I22 can measure a journal only between snapshots.
    if (!options.on_disk || !options.decorations || !plan.faults.has(Fault::kClockRates)) {
      options.snapshot_every_bytes =
          std::min<std::uint64_t>(options.snapshot_every_bytes, 4u << 10);
    }
  }
  if (plan.faults.has_any(Fault::kDiskFull, Fault::kHungDisk)) {
    options.replica.limits.unwritten_bytes_max = kTinyUnwrittenBytes;
  }
  // Such clocks break the assumption of master leases, so the operator allows none.
  if (plan.faults.has_any(Fault::kClockRates, Fault::kSuspend))
    options.replica.lease_max = Duration::zero();
  if (plan.faults.has_any(Fault::kSlowLinks, Fault::kSwallowing) &&
      options.replica.quorum_timeout == Tuning().quorum_timeout)
    options.replica.fails_over_early = true;
  return plan;
}

}  // namespace

Simulation::Simulation(const SimulationOptions& options)
    : options_(options),
      prng_(stream(options.seed, Stream::kPlan)),
      probes_(stream(options.seed, Stream::kBuggify), options.buggify),
      plan_(plan_of(options_, prng_)),
      surroundings_(stream(options.seed, Stream::kNetwork), options_.replica.limits),
      world_(surroundings_, options_, draw_founders(prng_, options, plan_.faults)),
      until_(options.until == Duration::max() ? Timestamp::max()
                                              : Timestamp().after(options.until)) {
  own_observer_ = make_observer(options_, stream(options.seed, Stream::kObserver));
  world_.observer = options.observer != nullptr ? options.observer : own_observer_.get();
  world_.observer->begin(world_.checker);
  world_.has_fixed_members =
      !brings_its_own_state(options) && !plan_.faults.has_any(Fault::kJoin, Fault::kWindow);
  world_.has_fixed_window = world_.has_fixed_members && plan_.faults.has(Fault::kRuns);
  make_nodes();
  workload_ = std::make_unique<Workload>(world_, nodes_, stream(options.seed, Stream::kWorkload),
                                         options.entries,
                                         plan_.faults.has_any(Fault::kJoin, Fault::kWindow));
  consumers_ = std::make_unique<Consumers>(world_, nodes_, plan_.faults,
                                           stream(options.seed, Stream::kConsumers));
  nemesis_ = std::make_unique<Nemesis>(world_, nodes_, *workload_, plan_,
                                       stream(options.seed, Stream::kFaults));
  make_progress_watch();
  watch();
}

void Simulation::watch() {
  const auto is_home = [this](NodeId place) { return place.value() <= nodes_.size(); };
  world_.watcher = [this](NodeId node, const Event& event) {
    if (std::holds_alternative<ClusterChanged>(event)) ++cluster_changes_;
    nemesis_->on_event(node, event);
  };
  world_.network.on_delivery([this, is_home](NodeId from, NodeId to, const Received& received,
                                             std::span<const std::byte> frame) {
    surroundings_.stamp(frame.size() + (received.message.index() << 20) + (to.value() << 40) +
                        (from.value() << 50));
    if (is_home(to) && std::holds_alternative<protocol::SnapshotChunk>(received.message)) ++chunks_;
    const bool refuses = std::holds_alternative<protocol::Rejection>(received.message);
    if (refuses && is_home(from) && has(core_, from)) ++refusals_in_core_;
    if (is_home(from) && is_home(to)) nemesis_->on_delivery(to, received);
  });
  if (world_.tracing()) tell_timeline();
}

void Simulation::tell_timeline() {
  world_.network.on_passage([this](Happening happening, std::uint64_t number, NodeId from,
                                   NodeId to, const Message* message) {
    Moment moment = message != nullptr ? moment_of(*message) : Moment{};
    const bool arrives = happening == Happening::kDelivered ||
                         happening == Happening::kReceiverDown || happening == Happening::kRefused;
    moment.happening = happening;
    moment.number = number;
    moment.node = arrives ? to : from;
    moment.peer = arrives ? from : to;
    world_.tell(std::move(moment));
  });
  world_.checker.listen(
      {.chosen = [this](const PlacedEntry& placed,
                        const std::vector<NodeId>& by) { world_.tell(chosen(placed, by)); },
       .violation =
           [this](const std::string& text) {
             world_.tell(Happening::kViolation, NodeId(), text);
           }});
}

// Within the bound a clock gains or loses up to 1 %; beyond it, it runs at half to twice the rate.
ClockDrift Simulation::draw_clock(Prng& clocks) const {
  ClockDrift drift{clocks.between(seconds(1), seconds(1000)), 0};
  const auto range = static_cast<std::uint64_t>(2 * plan_.drift_ppm_max + 1);
  drift.drift_ppm = static_cast<std::int64_t>(clocks.below(range)) - plan_.drift_ppm_max;
  const auto wild = static_cast<std::int64_t>(clocks.below(1'500'001)) - 500'000;
  if (plan_.faults.has(Fault::kClockRates)) drift.drift_ppm = wild;
  return drift;
}

void Simulation::make_nodes() {
  Prng clocks(stream(options_.seed, Stream::kClocks));
  const std::uint64_t spares = plan_.faults.has_any(Fault::kJoin, Fault::kTwoChanges) ? kSpares : 0;
  const std::uint64_t founders = world_.cluster.members.size();
  for (std::uint64_t i = 1; i <= founders + spares; ++i) {
    (void)surroundings_.new_place();
    nodes_.push_back(std::make_unique<SimulatedNode>(
        world_, NodeId(i), stream(options_.seed, Stream::kNode, i), draw_clock(clocks)));
    nodes_.back()->disk_faults().delay_max = milliseconds(2);
    if (plan_.faults.has(Fault::kTorn) && i % 2 == 0) nodes_.back()->disk().set_sector_bytes(512);
    nodes_.back()->set_in_service(i <= founders);
    if (options_.buggify) {
      nodes_.back()->set_limits(
          draw_limits(stream(options_.seed, Stream::kLimits, i), options_.replica.limits));
    }
  }
}

Timestamp Simulation::next_look(Timestamp end) const {
  constexpr Duration kStep = milliseconds(5);
  const Timestamp now = world_.scheduler.now();
  const Duration idle = std::min(world_.scheduler.next_due(), end).since(now);
  const std::int64_t steps = (idle + kStep - Duration(1)) / kStep;
  return now.after(kStep * std::max<std::int64_t>(steps, 1));
}

void Simulation::look_after_nodes() {
  nemesis_->look_after_nodes();
  if (options_.replica.rests) machines_.look();
  watch_progress();
  for (const auto& node : nodes_) {
    node->check_space();
    node->check_recording();
  }
  if (world_.network.stats().forged > 0) {
    world_.checker.violation("F30", "a frame that was changed on the way passed for a message");
  }
}

Report Simulation::run() {
  const ProbeScope scope(probes_);
  try {
    play();
  } catch (const TimeIsUp&) {
    // Skip the rest of the run.
  }
  return report();
}

void Simulation::play() {
  warm_up();
  if (world_.checker.ok() && plan_.faults.has(Fault::kOldAge)) grow_old();
  if (world_.checker.ok()) demand_steady_rate(Prng(stream(options_.seed, Stream::kSteadyRate)));
  if (world_.checker.ok()) suffer();
  if (world_.checker.ok()) recover();
  if (world_.checker.ok()) read_back();
  if (world_.checker.ok() && (unrecoverable_.empty() || stands_still_)) end_all();
  if (world_.checker.ok()) world_.checker.finish();
  if (world_.checker.ok()) world_.observer->finish();
  if (world_.checker.ok()) nemesis_->finish();
}

bool Simulation::is_founded_by_all() const {
  return std::all_of(nodes_.begin(), nodes_.end(), [](const auto& node) {
    if (!node->in_service()) return true;
    if (!node->ready()) return false;
    return node->view().participation == Participation::kActive;
  });
}

// Founders start apart, faults strike, and the disks of a minority are replaced.
void Simulation::found_in_trouble() {
  const Timestamp begin = world_.scheduler.now();
  for (auto& node : nodes_) {
    if (!node->in_service()) continue;
    const Duration pause = prng_.between(Duration(0), kStartsApartMax);
    world_.scheduler.at(begin.after(pause), [&each = *node] {
      if (!each.up()) each.start();
    });
  }
  nemesis_->begin(false);
  const Duration trouble = prng_.between(seconds(0), kTroubleMax);
  // With custom quorums, a cluster may need every founder's memory.
  const bool majorities =
      world_.cluster.policy == QuorumPolicy{} && !options_.replica.found_by_quorum;
  const std::uint64_t lost = majorities ? prng_.below((options_.nodes - 1) / 2 + 1) : 0;
  for (std::uint64_t i = 0; i < lost; ++i) {
    world_.scheduler.at(begin.after(prng_.between(Duration(0), trouble)),
                        [this, &node = *nodes_[i]] { nemesis_->replace_disk(node); });
  }
  (void)run_until(trouble, [] { return false; });
  nemesis_->heal(~NodeSet{0});
}

void Simulation::warm_up() {
  nemesis_->before_founding();
  if (prng_.below(4) == 0) found_in_trouble();
  for (auto& node : nodes_) {
    if (node->may_start()) node->start();
  }
  if (!run_until(kWarmUpMax, [this] { return is_founded_by_all(); }) && world_.checker.ok()) {
    world_.checker.violation("I16", "the genesis does not complete: " + standings());
  }
}

void Simulation::suffer() {
  workload_->begin();
  consumers_->begin();
  nemesis_->begin();
  trouble_ = Trouble::kEverywhere;
  // Under a harsh plan, time may run out with entries left.
  (void)run_until(kFaultsMax,
                  [this] { return workload_->done() && workload_->outstanding() == 0; });
  if (world_.checker.ok()) besiege(Prng(stream(options_.seed, Stream::kSiege)));
  trouble_ = Trouble::kNone;
  acknowledged_under_faults_ = acknowledged_so_far();
}

void Simulation::end_all() {
  std::uint64_t running = 0;
  for (auto& node : nodes_) {
    if (!in_core(*node) || !node->ready()) continue;
    ++running;
    node->shut_down([&running] { --running; });
  }
  if (!run_until(kShutDownMax, [&running] { return running == 0; })) {
    world_.checker.violation("I17", "a node does not shut down: " + standings());
  }
}

std::string Simulation::standings() const {
  std::string text;
  for (const auto& node : nodes_) {
    if (!text.empty()) text += "; ";
    text += to_string(node->id());
    if (has(core_, node->id())) text += " (core)";
    if (!node->in_service()) text += " out of service";
    if (node->paused()) text += " paused";
    if (!node->ready()) {
      text += node->up() ? " loading" : " down";
      continue;
    }
    const ReplicaView view = node->view();
    if (view.is_resting) text += " resting";
    if (view.failure != nullptr) text += " failed";
    if (view.pledged != RoundNum(0)) text += " pledged";
    text += " " + std::string(to_string(view.standing)) + " " +
            std::string(to_string(view.participation)) + " applied r" + to_string(view.applied) +
            " of r" + to_string(view.highest_seen);
  }
  return text;
}

Report Simulation::report() {
  Report report;
  report.violations = world_.checker.violations();
  report.seed = options_.seed;
  report.faults = plan_.faults.text();
  report.replay = replay_line(options_);
  report.trace_hash = surroundings_.hash;
  report.messages = world_.network.stats().delivered;
  report.rounds = world_.checker.settled_to().value();
  report.chosen = world_.checker.rounds_chosen();
  report.appends = workload_->stats().appends;
  report.acknowledged = workload_->stats().acknowledged;
  report.acknowledged_under_faults =
      trouble_ == Trouble::kNone ? acknowledged_under_faults_ : acknowledged_so_far();
  report.reads = workload_->stats().reads;
  report.mandates = world_.mandates_won;
  report.turns_replayed = world_.turns_replayed;
  report.checked = world_.observer->counts();
  report.struck = nemesis_->counts();
  report.struck[static_cast<std::size_t>(Fault::kLoss)] -= lost_at_rest_;
  report.struck[static_cast<std::size_t>(Fault::kFeed)] = consumers_->pages();
  report.struck[static_cast<std::size_t>(Fault::kOldAge)] = world_.damaged_starts_in_old_age;
  report.strikes = nemesis_->strikes();
  report.damage = world_.damage;
  report.probes = probes_.counts();
  report.unrecoverable = unrecoverable_;
  report.read_back = read_back_;
  report.core = first_core_;
  report.simulated = world_.scheduler.now().since(Timestamp());
  return report;
}

Report simulate(const SimulationOptions& options) { return Simulation(options).run(); }

std::string Report::text() const {
  const char* const verdict = !ok()                    ? " FAILED"
                              : !unrecoverable.empty() ? " beyond recovery"
                                                       : " ok";
  std::string text = "seed " + std::to_string(seed) + verdict + ": " + std::to_string(rounds) +
                     " rounds, " + std::to_string(acknowledged) + "/" + std::to_string(appends) +
                     " appends, " + std::to_string(reads) + " reads, " + std::to_string(mandates) +
                     " mandates, " + std::to_string(checked.operations) + " operations in " +
                     std::to_string(checked.histories) + " histories, " + std::to_string(messages) +
                     " messages, " + std::to_string(simulated.count() / 1'000'000) + " s, " +
                     probes.text();
  text += ", " + std::to_string(acknowledged_under_faults) + " acknowledged under faults";
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    if (struck[i] == 0) continue;
    text += ", " + std::string(to_string(static_cast<Fault>(i))) + " " + std::to_string(struck[i]);
  }
  if (!unrecoverable.empty()) text += ", " + unrecoverable;
  if (read_back.recovered + read_back.destroyed > 0) {
    text += ", a recovery finds " + std::to_string(read_back.recovered) + " of " +
            std::to_string(read_back.recovered + read_back.destroyed) + " entries";
  }
  text += hex_text(", hash ", trace_hash);
  for (const std::string& violation : violations) text += "\n  " + violation;
  if (!ok()) text += "\n  replay: " + replay;
  return text;
}

}  // namespace synod::simulation
