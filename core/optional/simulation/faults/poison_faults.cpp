// The program fails at some entries. An operator skips them, corrects the program at one node after
// the other, or does both at once. The operator never vouches for a node that could apply the
// entry. Some entries succeed once, at a node that is restarted before it has written its commit
// mark, and then fail everywhere.
#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class PoisonFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  // A short run may end before any strike draws this class. One that asks for it gets an entry.
  void begin() override {
    const SimulationOptions& options = stage_.world.options;
    if (options.exactly && stage_.plan.faults.has(Fault::kPoison))
      arm(stage_.prng.below(options.entries / 3 + 1));
  }

  bool strike(Fault fault) override {
    if (fault == Fault::kPoison) arm(0);
    return fault == Fault::kPoison;
  }

  void heal() override { poison().arm(0); }
  void count_up() override { stage_.count(Fault::kPoison, poison().count()); }

  void on_event(NodeId id, const Event& event) override {
    if (const auto* const ended = std::get_if<SkipEnded>(&event)) {
      if (ended->failure.empty()) poison().on_void(ended->round);
      const bool lacks_quorum = ended->failure.contains("are no quorum");
      lacks_quorum_[id] = lacks_quorum && !stage_.on ? ended->round : RoundNum(0);
    } else if (const auto* const warning = std::get_if<Warning>(&event)) {
      if (warning->text.starts_with("this node cannot rebuild")) on_lost_state(id, warning->text);
    }
  }

 private:
  Poison& poison() { return stage_.world.poison; }

  void arm(std::uint64_t sound) {
    // Each entry stops the cluster for seconds, and the other faults need a cluster that works.
    constexpr std::uint64_t kEntriesMax = 6;
    if (poison().count() < kEntriesMax) poison().arm(stage_.prng.chance(0.25) ? 3 : 1, sound);
    if (std::exchange(is_on_call_, true)) return;
    prng_ = stage_.prng.fork();
    poison().on_new_case = std::bind_front(&PoisonFaults::plan_relapse, this);
    poison().on_relapse = std::bind_front(&PoisonFaults::restart_before_mark, this);
    look_later();
  }

  // A skip asks only members, and knows nothing of a twin.
  void plan_relapse(Poison::Case& fresh, NodeId first) {
    if (!stage_.on || stage_.plan.faults.has(Fault::kTwin) || !prng_.chance(0.3)) return;
    const SimulatedNode& node = *stage_.nodes[first.value() - 1];
    if (!is_reachable(node) || node.view().cluster->find(first) == nullptr) return;
    if (stage_.atlas.is_at_risk(node)) return;
    fresh.corrected.insert(first);
    fresh.was_corrected = fresh.relapses = true;
    stage_.certainly_later(std::chrono::seconds(5), [&fresh] { fresh.relapses = false; });
  }

  void restart_before_mark(NodeId id) {
    SimulatedNode& node = *stage_.nodes[id.value() - 1];
    stage_.later(prng_.between(Duration(1), std::chrono::microseconds(300)), [this, &node] {
      if (is_reachable(node) && !has(stage_.spared, node.id())) restart(node);
    });
  }

  void on_lost_state(NodeId id, const std::string& text) {
    const Faults& faults = stage_.plan.faults;
    const bool has_cause = faults.has_any(Fault::kRot, Fault::kSyncLie) ||
                           faults.has(Fault::kFailingState) || faults.has(Fault::kBrokenDatabase);
    if (!has_cause)
      stage_.world.checker.violation("I30", "node " + to_string(id) + " says: " + text);
    needs_restart_[id] = stage_.nodes[id.value() - 1]->lives();
  }

  void look_later() {
    stage_.certainly_later(
        prng_.between(std::chrono::milliseconds(1), std::chrono::milliseconds(1500)), [this] {
          look_later();
          const std::size_t first = prng_.below(stage_.nodes.size());
          for (std::size_t i = 0; i < stage_.nodes.size(); ++i) {
            if (look_at(*stage_.nodes[(first + i) % stage_.nodes.size()]) && prng_.chance(0.6))
              break;
          }
          for (const auto& [id, memory] : parties_) {
            if (stage_.nodes[id.value() - 1]->memory() != memory)
              poison().may_have_lost_a_party = true;
          }
        });
  }

  // Whether the node needed the operator.
  bool look_at(SimulatedNode& node) {
    if (!is_reachable(node)) return false;
    const ReplicaView view = node.view();
    const RoundNum round = view.failure != nullptr ? view.failure->round : view.pledged;
    Poison::Case* const known = poison().find(round);
    if (known == nullptr) return false;
    if (known->is_void && view.pledged == round) {
      // The only node that knows the decision may be gone.
      skip(*known, node, round);
      return true;
    }
    if (known->is_void || known->is_applied) {
      const bool is_over =
          known->is_void ? needs_restart_[node.id()] == node.lives() : view.failure != nullptr;
      if (known->is_applied && prng_.chance(0.5)) {
        node.skip(round, {});
      } else if (is_over) {
        restart(node);
      }
      return true;
    }
    if (is_beyond_skipping(round)) {
      known->was_vouched = false;
      known->was_corrected = true;
    }
    if (view.failure != nullptr && stage_.on && prng_.chance(0.15)) {
      stage_.world.trace(node.id(), "dies in r" + to_string(round));
      restart(node, round);
    } else if (may_correct(*known, node, view, 0.1)) {
      correct(*known, node);
    } else {
      skip(*known, node, round);
    }
    return true;
  }

  // The members of the failed round may have lost their disks after later members took over. If all
  // nodes are there, and none that has failed finds a quorum, only a corrected program helps.
  [[nodiscard]] bool is_beyond_skipping(RoundNum round) {
    return !stage_.on && std::ranges::all_of(stage_.nodes, [&](const auto& node) {
      if (!node->in_service()) return true;
      if (!is_reachable(*node)) return false;
      const ReplicaView view = node->view();
      const bool has_failed = view.failure != nullptr && view.failure->round == round;
      return view.pledged == RoundNum(0) && (!has_failed || lacks_quorum_[node->id()] == round);
    });
  }

  static bool is_reachable(const SimulatedNode& node) {
    return node.in_service() && node.ready() && !node.paused() && !node.shuts_down() &&
           node.stopped().ok();
  }

  // Only a member's pledge binds it, and a twin could apply the entry in a member's place.
  bool may_correct(const Poison::Case& known, SimulatedNode& node, const ReplicaView& view,
                   double chance) {
    if (view.version.format < kSkipFormat) return true;
    if (known.was_vouched || known.corrected.contains(node.id())) return false;
    if (known.was_corrected && !stage_.on && parties_.empty()) return true;
    const bool is_bound = view.cluster->find(node.id()) != nullptr &&
                          !stage_.atlas.is_at_risk(node) && !stage_.plan.faults.has(Fault::kTwin);
    return is_bound && prng_.chance(known.was_corrected ? 0.5 : chance);
  }

  void correct(Poison::Case& known, SimulatedNode& node) {
    stage_.world.trace(node.id(), "gets a corrected program");
    known.was_corrected = true;
    known.corrected.insert(node.id());
    restart(node);
  }

  // Half of the commands meet a restart, most of these with a corrected program.
  void skip(Poison::Case& known, SimulatedNode& node, RoundNum round) {
    const bool vouches = !known.was_corrected && prng_.chance(stage_.on ? 0.3 : 0.9);
    known.was_vouched = known.was_vouched || vouches;
    for (const auto& each : stage_.nodes) parties_.try_emplace(each->id(), each->memory());
    stage_.world.trace(
        node.id(), "asked to skip r" + to_string(round) + (vouches ? ", vouching for all" : ""));
    node.skip(round, stage_.ids_in(vouches ? ~NodeSet{0} : 0));
    if (!prng_.chance(0.5)) return;
    SimulatedNode& other = *stage_.nodes[prng_.below(stage_.nodes.size())];
    stage_.later(prng_.between(Duration(1), std::chrono::milliseconds(12)), [this, &known, &other] {
      if (!is_reachable(other) || has(stage_.spared, other.id()) || other.view().failure == nullptr)
        return;
      const bool corrects = !known.is_void && may_correct(known, other, other.view(), 0.6);
      corrects ? correct(known, other) : restart(other);
    });
  }

  void restart(SimulatedNode& node, RoundNum held = {}) {
    stage_.on&& prng_.chance(0.5) ? stage_.crash(node) : stage_.kill(node);
    node.hold_at_next_start(held);
    FaultStage::start(node);
  }

  Prng prng_{0};
  std::map<NodeId, RoundNum> lacks_quorum_;  // For that reason the node refused its last command.
  bool is_on_call_ = false;
  std::map<NodeId, std::uint64_t> needs_restart_;  // In this life.
  std::map<NodeId, Incarnation> parties_;          // As of the first command.
};

}  // namespace

std::unique_ptr<FaultFamily> make_poison_faults(FaultStage& stage) {
  return std::make_unique<PoisonFaults>(stage);
}

}  // namespace synod::simulation
