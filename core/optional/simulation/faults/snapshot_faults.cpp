// Interruptions of a snapshot on its way from one node to another.
#include <variant>

#include <synod/message.hpp>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr std::uint8_t kStarveLayer = 2;
constexpr std::uint8_t kCutLayer = 3;
constexpr Duration kStarveMax = seconds(20);
// The chance of a strike per chunk. A transfer has a few dozen chunks.
constexpr double kPerChunk = 0.06;
constexpr double kPerInstallation = 0.4;
// Longer than saving a snapshot and the checkpoint after it take.
constexpr Duration kInstallationMax = milliseconds(60);

// Installs a snapshot by hand, as an operator would.
void hand_over(SimulatedNode& source, SimulatedNode& receiver) {
  source.copy_snapshot([&receiver](const absl::StatusOr<SnapshotPtr>& copy) {
    const bool is_founded = receiver.ready() && receiver.view().cluster_id != ClusterId();
    if (copy.ok() && is_founded) receiver.install_snapshot(*copy);
  });
}

// A strike cuts a node off until the others have dropped what it lacks, so that it needs a
// snapshot; the interruption itself comes with the chunks.
class SnapshotFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault < Fault::kSnapshotCut || fault > Fault::kSnapshotReceiver) return false;
    SimulatedNode& node = stage_.any_node();
    if (starving_ || !node.ready() || node.id() == stage_.leader().id()) return true;
    starving_ = true;
    cut_off(node.id(), true);
    stage_.world.trace(node.id(), "is left behind");
    const std::uint64_t kept = stage_.world.options.replica.limits.retained_entries_max;
    wait_until_behind(node, node.applied().plus(2 * kept + 16),
                      stage_.world.scheduler.now().after(kStarveMax));
    return true;
  }

  void heal() override { starving_ = false; }

  void on_delivery(NodeId to, const Received& received) override {
    if (!stage_.on || !std::holds_alternative<protocol::SnapshotChunk>(received.message)) return;
    if (stage_.spared != 0) return;
    for (const Fault fault : {Fault::kSnapshotCut, Fault::kSnapshotSource, Fault::kSnapshotNewer,
                              Fault::kSnapshotReceiver}) {
      const bool strikes = stage_.plan.faults.has(fault) && stage_.prng.chance(kPerChunk);
      if (strikes) interrupt(fault, received.from, to);
    }
  }

  void on_event(NodeId id, const Event& event) override {
    const bool strikes =
        stage_.on && stage_.spared == 0 && std::holds_alternative<Installed>(event) &&
        stage_.plan.faults.has(Fault::kSnapshotReceiver) && stage_.prng.chance(kPerInstallation);
    if (!strikes) return;
    stage_.later(stage_.prng.between(Duration::zero(), kInstallationMax),
                 [this, id] { crash_soon(Fault::kSnapshotReceiver, id); });
  }

 private:
  void cut_off(NodeId node, bool is_cut) {
    for (const auto& other : stage_.nodes) {
      stage_.world.network.cut(node, other->id(), is_cut, kStarveLayer);
      stage_.world.network.cut(other->id(), node, is_cut, kStarveLayer);
    }
  }

  void wait_until_behind(SimulatedNode& node, RoundNum until, Timestamp limit) {
    const bool behind = stage_.world.checker.settled_to() >= until;
    if (behind || stage_.world.scheduler.now() >= limit) {
      starving_ = false;
      return cut_off(node.id(), false);
    }
    stage_.later(milliseconds(50),
                 [this, &node, until, limit] { wait_until_behind(node, until, limit); });
  }

  void interrupt(Fault fault, NodeId from, NodeId to) {
    SimulatedNode& source = *stage_.nodes[from.value() - 1];
    if (fault == Fault::kSnapshotCut) {
      stage_.count(fault);
      stage_.world.network.cut(from, to, true, kCutLayer);
      stage_.later(stage_.length(),
                   [this, from, to] { stage_.world.network.cut(from, to, false, kCutLayer); });
    } else if (fault == Fault::kSnapshotNewer) {
      stage_.count(fault);
      stage_.later(Duration::zero(), [this, &source, to] {
        if (!source.ready()) return;
        stage_.prng.chance(0.7) ? source.take_snapshot()
                                : hand_over(source, *stage_.nodes[to.value() - 1]);
      });
    } else {
      crash_soon(fault, fault == Fault::kSnapshotSource ? from : to);
    }
  }

  void crash_soon(Fault fault, NodeId id) {
    SimulatedNode& node = *stage_.nodes[id.value() - 1];
    stage_.later(stage_.prng.between(Duration::zero(), milliseconds(2)), [this, fault, &node] {
      if (!node.up() || !node.in_service()) return;
      stage_.count(fault);
      stage_.crash(node);
      stage_.start_later(node);
    });
  }

  bool starving_ = false;  // One at a time.
};

}  // namespace

std::unique_ptr<FaultFamily> make_snapshot_faults(FaultStage& stage) {
  return std::make_unique<SnapshotFaults>(stage);
}

}  // namespace synod::simulation
