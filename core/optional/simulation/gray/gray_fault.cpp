#include "simulation/gray/gray_fault.hpp"

#include <utility>
#include <vector>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

std::string milliseconds_text(Duration time) { return std::to_string(time.count() / 1000) + " ms"; }

// Each doubling of the strength is as likely as any other, because the weak faults, which lie just
// below a threshold, are the hardest to notice.
std::int64_t draw_strength(Prng& prng, std::uint64_t least, std::uint64_t doublings) {
  const std::uint64_t from = least << prng.below(doublings);
  return static_cast<std::int64_t>(from + prng.below(from));
}

// Strikes the leader as often as all other nodes together.
class GrayFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (!is_gray(fault)) return false;
    stage_.count(fault);
    SimulatedNode& leader = stage_.leader();
    const bool hits_leader = stage_.prng.chance(0.5) && !has(stage_.spared, leader.id());
    SimulatedNode& victim = hits_leader ? leader : stage_.any_node();
    faults_.push_back(
        std::make_unique<GrayFault>(stage_.world, stage_.nodes, victim, fault, stage_.prng));
    stage_.later(4 * stage_.length(), [&struck = *faults_.back()] { struck.end(); });
    return true;
  }

  void heal() override {
    for (const auto& fault : faults_) fault->end();
  }

 private:
  std::vector<std::unique_ptr<GrayFault>> faults_;
};

}  // namespace

GrayFault::GrayFault(World& world, const Workload::Nodes& nodes, SimulatedNode& victim, Fault fault,
                     Prng& prng)
    : world_(world),
      nodes_(nodes),
      victim_(victim),
      text_(std::string(to_string(fault)) + " at node " + to_string(victim.id())) {
  using std::chrono::milliseconds;
  SimulatedNetwork& network = world.network;
  if (fault == Fault::kSlowLinks || fault == Fault::kRegions) {
    const milliseconds round_trip(fault == Fault::kRegions ? draw_strength(prng, 40, 3)
                                                           : draw_strength(prng, 2, 8));
    text_ += ", a round trip of " + milliseconds_text(round_trip);
    impair_links(round_trip, 0);
  } else if (fault == Fault::kLossyLinks) {
    const std::int64_t permille = draw_strength(prng, 5, 6);
    text_ += ", " + std::to_string(permille) + " of 1000 messages";
    impair_links(Duration::zero(), static_cast<double>(permille) / 1000);
  } else if (fault == Fault::kBlinkingLinks) {
    const milliseconds stall(draw_strength(prng, 50, 4));
    text_ += ", " + milliseconds_text(stall) + " of each second";
    switch_ = on_each_link(std::bind_front(&SimulatedNetwork::clog, &network));
    pulse(stall, std::chrono::seconds(1));
  } else if (fault == Fault::kStarved) {
    const Duration period = milliseconds(draw_strength(prng, 50, 3));
    const Duration stall = prng.between(period / 5, period * 95 / 100);
    text_ += ", " + milliseconds_text(stall) + " of each " + milliseconds_text(period);
    switch_ = [&victim](bool is_on) { is_on&& victim.up() ? victim.pause() : victim.resume(); };
    pulse(stall, period);
  } else {
    on_each_link(std::bind_front(&SimulatedNetwork::swallow, &network))(true);
  }
  world.trace(victim.id(), text_);
}

void GrayFault::end() {
  if (lifetime_.watch().has_ended()) return;
  lifetime_.end();
  switch_(false);
}

GrayFault::Switch GrayFault::on_each_link(std::function<void(NodeId, NodeId, bool)> set) const {
  return [&nodes = nodes_, victim = victim_.id(), set = std::move(set)](bool is_on) {
    for (const auto& other : nodes) {
      if (other->id() == victim) continue;
      set(victim, other->id(), is_on);
      set(other->id(), victim, is_on);
    }
  };
}

void GrayFault::impair_links(Duration round_trip, double loss) {
  NetworkConditions impaired{.loss = loss};
  impaired.delay_min += round_trip / 2;
  switch_ = on_each_link([&network = world_.network, impaired](NodeId from, NodeId to, bool is_on) {
    network.set_conditions(from, to, is_on ? impaired : NetworkConditions());
  });
  switch_(true);
}

void GrayFault::pulse(Duration stall, Duration period) {
  switch_(true);
  const Timestamp now = world_.scheduler.now();
  world_.scheduler.at(now.after(stall), lifetime_.guard([this] { switch_(false); }));
  world_.scheduler.at(now.after(period),
                      lifetime_.guard([this, stall, period] { pulse(stall, period); }));
}

std::unique_ptr<FaultFamily> make_gray_faults(FaultStage& stage) {
  return std::make_unique<GrayFaults>(stage);
}

}  // namespace synod::simulation
