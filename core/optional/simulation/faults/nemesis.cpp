#include "simulation/faults/nemesis.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <synod/hash.hpp>

namespace synod::simulation {

Nemesis::Nemesis(World& world, Workload::Nodes& nodes, Workload& workload, const FaultPlan& plan,
                 std::uint64_t seed)
    : stage_(world, nodes, workload, plan, seed), seed_(seed) {
  // First, so that the links which it leaves behind are healed by the next family.
  families_.push_back(make_gray_faults(stage_));
  families_.push_back(make_network_faults(stage_));
  families_.push_back(make_link_faults(stage_));
  families_.push_back(make_clock_faults(stage_));
  families_.push_back(make_voter_faults(stage_));
  families_.push_back(make_membership_faults(stage_));
  families_.push_back(make_snapshot_faults(stage_));
  families_.push_back(make_disk_faults(stage_));
  families_.push_back(make_strange_frames(stage_));
  families_.push_back(make_twin_faults(stage_));
  families_.push_back(make_neighbour_faults(stage_));
  families_.push_back(make_founding_faults(stage_));
  families_.push_back(make_leadership_faults(stage_));
  families_.push_back(make_usage_faults(stage_));
  families_.push_back(make_eject_faults(stage_));
  families_.push_back(make_upgrade_faults(stage_));
  families_.push_back(make_state_faults(stage_));
  families_.push_back(make_forgetting_faults(stage_));
  families_.push_back(make_database_faults(stage_));
  families_.push_back(make_poison_faults(stage_));
  families_.push_back(make_rot_beside_bad_tail(stage_));
  families_.push_back(make_rollback_to_alone(stage_));
  // Last, because it starts the nodes that the other families have healed.
  families_.push_back(make_node_faults(stage_));
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    const auto fault = static_cast<Fault>(i);
    if (strikes_at_moments(fault) && plan.faults.has(fault)) striking_.push_back(fault);
  }
}

void Nemesis::before_founding() {
  for (auto& family : families_) family->before_founding();
}

void Nemesis::finish() {
  for (auto& family : families_) family->finish();
}

void Nemesis::begin(bool founded) {
  founded_ = founded;
  stage_.on = true;
  ++stage_.period;
  for (auto& family : families_) family->begin();
  if (!striking_.empty()) strike_later();
}

void Nemesis::heal(NodeSet nodes) {
  stage_.on = false;
  stage_.spared = 0;
  stage_.healing = nodes;
  for (auto& family : families_) family->heal();
  stage_.healing = 0;
  tell_healed(nodes);
}

void Nemesis::besiege(NodeSet core) {
  heal(core);
  stage_.spared = core;
  stage_.on = true;
  ++stage_.period;
  for (auto& node : stage_.nodes) {
    if (node->may_start()) stage_.start_later(*node);
  }
  if (!striking_.empty()) strike_later();
}

void Nemesis::tell_healed(NodeSet nodes) const {
  if (!stage_.world.tracing()) return;
  Moment moment{.happening = Happening::kHealed, .text = "faults are over"};
  moment.nodes = stage_.ids_in(nodes);
  stage_.world.tell(std::move(moment));
}

void Nemesis::on_delivery(NodeId to, const Received& received) {
  for (auto& family : families_) family->on_delivery(to, received);
}

void Nemesis::on_event(NodeId node, const Event& event) {
  const auto* const changed = std::get_if<ParticipationChanged>(&event);
  if (changed != nullptr && changed->reason == PassiveReason::kGenesis) join_as_told(node);
  for (auto& family : families_) family->on_event(node, event);
}

void Nemesis::look_after_nodes() {
  for (auto& node : stage_.nodes) {
    run_again_where_needed(*node);
    if (node->stopped().ok() || !node->up() || restarting_[node->id()] == node->lives()) continue;
    restarting_[node->id()] = node->lives();
    if (!node->stopped_for_cause()) {
      stage_.world.checker.violation(
          "I19",
          "node " + to_string(node->id()) +
              " stopped by itself, and no fault gave it a reason: " + node->stopped().ToString());
      continue;
    }
    stage_.certainly_later(
        stage_.prng.between(std::chrono::milliseconds(10), std::chrono::milliseconds(3000)),
        [this, &each = *node, life = node->lives()] {
          if (each.up() && each.lives() == life) restart(each);
        });
  }
}

// A node without a cluster reports which clusters answer it. After a while the operator restarts
// the node with the right cluster id, because its list may no longer name any member.
void Nemesis::join_as_told(NodeId id) {
  const auto node = std::ranges::find(stage_.nodes, id, &SimulatedNode::id);
  const auto join = [this, &node = **node, life = (*node)->lives()] {
    if (!node.ready() || node.lives() != life) return;
    const ReplicaView view = node.view();
    const std::string told = " to cluster " + to_string(stage_.founded());
    if (view.passive_reason != PassiveReason::kGenesis) return;
    if (!view.participation_detail.contains(told)) return;
    node.join(stage_.founded());
    stage_.crash(node);
    FaultStage::start(node);
  };
  stage_.certainly_later(std::chrono::seconds(10), join);
}

void Nemesis::replace_disk(SimulatedNode& node) {
  stage_.count(Fault::kWipe);
  stage_.wipe(node);
  FaultStage::start(node);
}

// A node that was stopped after its removal and is a member again starts with its old disk.
void Nemesis::run_again_where_needed(SimulatedNode& node) {
  if (node.in_service() || node.up() || node.lives() == 0) return;
  if (!stage_.world.checker.is_needed(node.id())) return;
  node.set_in_service(true);
  node.start();
}

void Nemesis::restart(SimulatedNode& node) {
  stage_.prng.chance(0.5) ? stage_.kill(node) : stage_.crash(node);
  for (auto& family : families_) family->before_restart(node);
  FaultStage::start(node);
}

FaultCounts Nemesis::counts() {
  const FaultCounts own = stage_.struck;
  for (auto& family : families_) family->count_up();
  return std::exchange(stage_.struck, own);
}

void Nemesis::strike_later() {
  const Duration mean = stage_.plan.mean_between;
  stage_.later(stage_.prng.between(std::chrono::milliseconds(1), 2 * mean),
               [this] { strike_next(); });
}

// Each strike has its own random stream, so omitting one does not shift the others. Neither does
// removing a class, because each strike picks the class with the highest draw.
void Nemesis::strike_next() {
  const std::uint64_t seed = mix(seed_ + ++moments_);
  const auto draw = [seed](Fault fault) { return mix(seed + static_cast<std::uint64_t>(fault)); };
  const Fault fault = *std::max_element(striking_.begin(), striking_.end(),
                                        [&](Fault a, Fault b) { return draw(a) < draw(b); });
  stage_.prng = Prng(seed);
  strike_later();
  const auto& kept = stage_.world.options.strikes;
  const bool left_out = kept && std::find(kept->begin(), kept->end(), moments_) == kept->end();
  if (!may_strike(fault) || left_out) return;
  strikes_.push_back({moments_, fault, stage_.world.scheduler.now()});
  if (stage_.world.tracing()) {
    stage_.world.tell(
        {.happening = Happening::kFault,
         .text = "strike " + std::to_string(moments_) + ": " + std::string(to_string(fault)),
         .number = moments_,
         .word = to_string(fault)});
  }
  strike(fault);
  mend_spared_links();
}

bool Nemesis::may_strike(Fault fault) const {
  const bool changes_quorums = may_cost_a_memory(fault) || changes_members(fault);
  if (stage_.spared == 0) return founded_ || !changes_quorums;
  const bool hits_any_node = fault == Fault::kCrashAll || fault == Fault::kFailingState ||
                             fault == Fault::kPoison ||
                             (Fault::kSnapshotCut <= fault && fault <= Fault::kSnapshotReceiver);
  return !changes_quorums && !hits_any_node && stage_.has_target();
}

// A partition cuts links whatever their ends.
void Nemesis::mend_spared_links() {
  const std::vector<NodeId> spared = stage_.ids_in(stage_.spared);
  for (const NodeId from : spared) {
    for (const NodeId to : spared) stage_.world.network.cut(from, to, false);
  }
}

void Nemesis::strike(Fault fault) {
  for (auto& family : families_) {
    if (family->strike(fault)) return;
  }
}

}  // namespace synod::simulation
