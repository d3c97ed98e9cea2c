// Events that move or pin the leadership although nothing is broken.
#include <algorithm>
#include <map>
#include <utility>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class LeadershipFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override {
    if (stage_.plan.faults.has(Fault::kLeases)) stage_.workload.use_leases();
  }

  bool strike(Fault fault) override {
    switch (fault) {
      case Fault::kFalseDeath:
        report_death();
        return true;
      case Fault::kTransfer:
        transfer();
        return true;
      case Fault::kCleanStop:
        stop_cleanly(stage_.leader());
        return true;
      default:
        return false;
    }
  }

  void on_event(NodeId node, const Event& event) override {
    if (const auto* const ended = std::get_if<TransferEnded>(&event)) on(node, *ended);
    if (std::holds_alternative<MandateWon>(event) && now() < may_succeed_until_[node]) {
      ++stage_.world.late_transfers;
    }
  }

  void on_delivery(NodeId /*to*/, const Received& received) override {
    const bool is_grant = std::holds_alternative<protocol::LeaseGrant>(received.message);
    if (is_grant && stage_.plan.faults.has(Fault::kLeases)) stage_.count(Fault::kLeases);
  }

 private:
  struct Call {
    std::uint64_t life;  // Of the node that was asked.
    Timestamp began;
  };

  [[nodiscard]] Timestamp now() const { return stage_.world.scheduler.now(); }

  // A transfer whose fate is unknown may still happen for as long again as the call took.
  void on(NodeId asked, const TransferEnded& ended) {
    if (ended.failure.empty()) stage_.count(Fault::kTransfer);
    const auto call = calls_.extract({asked, ended.successor});
    if (call.empty() || !ended.may_still_happen) return;
    Timestamp& until = may_succeed_until_[ended.successor];
    until = std::max(until, now().after(now().since(call.mapped().began)));
  }

  void report_death() {
    stage_.count(Fault::kFalseDeath);
    const NodeId leader = stage_.leader().id();
    for (const auto& node : stage_.nodes) {
      if (stage_.prng.chance(0.6)) stage_.world.network.report_gone(node->id(), leader);
    }
  }

  void transfer() {
    SimulatedNode& asked = stage_.any_node();
    const NodeId successor = stage_.any_node().id();
    if (!asked.ready() || asked.paused()) return;
    const Call call{asked.lives(), now()};
    Call& first = calls_.try_emplace({asked.id(), successor}, call).first->second;
    if (first.life != call.life) first = call;
    asked.transfer_leadership(successor);
  }

  // The operator waits a moment for the process to end, and otherwise kills it.
  void stop_cleanly(SimulatedNode& node) {
    if (!node.ready() || node.paused() || node.shuts_down()) return;
    if (has(stage_.spared, node.id())) return;
    stage_.count(Fault::kCleanStop);
    const auto has_stopped = std::make_shared<bool>(false);
    node.shut_down([has_stopped] { *has_stopped = true; });
    stage_.certainly_later(std::chrono::milliseconds(100),
                           [this, &node, has_stopped, life = node.lives()] {
                             if (!node.up() || node.lives() != life) return;
                             *has_stopped ? node.end_process() : node.kill();
                             stage_.workload.node_died(node.id());
                             stage_.on ? stage_.start_later(node) : FaultStage::start(node);
                           });
  }

  std::map<std::pair<NodeId, NodeId>, Call> calls_;  // By the node that was asked, and successor.
  std::map<NodeId, Timestamp> may_succeed_until_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_leadership_faults(FaultStage& stage) {
  return std::make_unique<LeadershipFaults>(stage);
}

}  // namespace synod::simulation
