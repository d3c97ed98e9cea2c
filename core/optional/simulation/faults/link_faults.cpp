// Links that come and go, or hold back what they carry.
#include <vector>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;

// A separate layer from partitions, which mend on their own schedule.
constexpr std::uint8_t kFlapLayer = 1;
constexpr Duration kFlapMax = milliseconds(200);

class LinkFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    switch (fault) {
      case Fault::kFlapping: {
        stage_.count(fault);
        const Way way = any_way();
        flap(way, stage_.world.scheduler.now().after(stage_.length() * 4), true);
        return true;
      }
      case Fault::kClog: {
        stage_.count(fault);
        const Way way = any_way();
        clog(way, Duration::zero(), stage_.length());
        return true;
      }
      case Fault::kSwizzle:
        stage_.count(fault);
        swizzle();
        return true;
      default:
        return false;
    }
  }

 private:
  using Way = std::pair<NodeId, NodeId>;

  // One end may be a node that is spared.
  [[nodiscard]] Way any_way() {
    const Way way{stage_.any_node().id(), stage_.any_node_but(0).id()};
    const bool turns = has(stage_.spared, way.second) && stage_.prng.chance(0.5);
    return turns ? Way{way.second, way.first} : way;
  }

  void flap(Way way, Timestamp until, bool down) {
    const bool over = stage_.world.scheduler.now() >= until;
    stage_.world.network.cut(way.first, way.second, down && !over, kFlapLayer);
    if (over) return;
    stage_.later(stage_.prng.between(milliseconds(1), kFlapMax),
                 [this, way, until, down] { flap(way, until, !down); });
  }

  void clog(Way way, Duration after, Duration length) {
    stage_.later(after, [this, way, length] {
      stage_.world.trace(way.first, "is held back on the way to " + to_string(way.second));
      stage_.world.network.clog(way.first, way.second);
      stage_.later(length, [this, way] {
        stage_.world.network.clog(way.first, way.second, false);
        stage_.world.trace(way.first, "floods " + to_string(way.second));
      });
    });
  }

  // Clogs some nodes' links one after the other; each opens after a time of its own, so in another
  // order.
  void swizzle() {
    const std::uint64_t some = stage_.prng.next() & ~stage_.spared;
    for (const auto& node : stage_.nodes) {
      if (!has(some, node->id())) continue;
      const Duration after = stage_.length();
      const Duration length = stage_.length();
      for (const auto& other : stage_.nodes) {
        clog({node->id(), other->id()}, after, length);
        clog({other->id(), node->id()}, after, length);
      }
    }
  }
};

}  // namespace

std::unique_ptr<FaultFamily> make_link_faults(FaultStage& stage) {
  return std::make_unique<LinkFaults>(stage);
}

}  // namespace synod::simulation
