// Two processes under one id: a node is started a second time, on another machine.
#include <deque>
#include <memory>
#include <utility>
#include <vector>

#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

using std::chrono::seconds;

// The leader admits one process only after the other has been silent for seconds.
constexpr std::size_t kAdmissionsMax = 3;
constexpr Duration kAdmissionsTime = seconds(5);

class TwinFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault != Fault::kTwin) return false;
    SimulatedNode& node = stage_.any_node();
    if (there_is_one() || !node.ready() || !stage_.atlas.may_lose(node)) return true;
    stage_.count(fault);
    start_twin(node);
    stage_.later(stage_.length() * 8, [this] { end_twin(); });
    return true;
  }

  void heal() override {
    if (there_is_one() && stage_.heals(twins_.back()->id())) end_twin();
  }

  void on_event(NodeId /*node*/, const Event& event) override {
    const auto* const applied = std::get_if<Applied>(&event);
    if (applied == nullptr || applied->placed.round <= seen_to_) return;
    seen_to_ = applied->placed.round;
    Readmit admitted;
    const Entry& entry = applied->placed.entry;
    if (!there_is_one() || entry.kind != EntryKind::kReadmit) return;
    if (!decode(entry.payload, admitted) || admitted.node != twins_.back()->id()) return;
    // Several nodes may propose the admission; only the first entry has an effect.
    if (std::exchange(admitted_, admitted.incarnation) == admitted.incarnation) return;
    const Timestamp now = stage_.world.scheduler.now();
    // While one is down the others rightly let the other in. A new leader has yet to hear both.
    const std::uint64_t lives = lives_of(admitted.node);
    const bool same_lives = std::exchange(lives_seen_, lives) == lives;
    const bool same_leader =
        std::exchange(admitted_by_, applied->placed.coord) == applied->placed.coord;
    if (!same_lives || !same_leader) admissions_.clear();
    admissions_.push_back(now);
    if (admissions_.size() <= kAdmissionsMax) return;
    const Duration time = now.since(admissions_.front());
    admissions_.pop_front();
    if (time > kAdmissionsTime) return;
    stage_.world.checker.violation("I16", "two processes take turns as node " +
                                              to_string(admitted.node) + ": it is admitted " +
                                              std::to_string(kAdmissionsMax + 1) + " times in " +
                                              std::to_string(time.count() / 1000) + " ms");
  }

 private:
  [[nodiscard]] bool there_is_one() const { return !twins_.empty() && twins_.back()->up(); }

  // The twin has the node's list, and an empty directory or a copy of the node's. The cluster may
  // admit it in place of the node.
  void start_twin(SimulatedNode& node) {
    const NodeId place = stage_.world.surroundings.new_place();
    twins_.push_back(std::make_unique<SimulatedNode>(stage_.world, node.id(), stage_.prng.next(),
                                                     ClockDrift{},
                                                     Site{.place = place, .process = place}));
    SimulatedNode& twin = *twins_.back();
    if (stage_.prng.chance(0.5)) twin.replace_disk(node.disk().image(), node.id());
    if (stage_.world.options.on_disk && stage_.prng.chance(0.5)) {
      twin.database().become(node.database().copy());
    }
    stage_.atlas.doubt(node);
    admissions_.clear();
    twin.start();
  }

  void end_twin() {
    if (!there_is_one()) return;
    SimulatedNode& twin = *twins_.back();
    if (!twin.stopped().ok() && !twin.stopped_for_cause()) {
      stage_.world.checker.violation("I19", "a second process of node " + to_string(twin.id()) +
                                                " stopped: " + twin.stopped().ToString());
    }
    twin.crash();
    stage_.atlas.trust(twin.id());
  }

  // How often the node and its twin have started.
  [[nodiscard]] std::uint64_t lives_of(NodeId id) const {
    std::uint64_t lives = 0;
    for (const auto& node : stage_.nodes) lives += node->id() == id ? node->lives() : 0;
    return lives + twins_.back()->lives();
  }

  std::vector<std::unique_ptr<SimulatedNode>> twins_;  // Of these only the last may be up.
  RoundNum seen_to_;                                   // The last round examined.
  std::deque<Timestamp> admissions_;                   // Recent admissions of the duplicated id.
  Incarnation admitted_;                               // The memory admitted last.
  std::uint64_t lives_seen_ = 0;                       // lives_of() at that admission.
  CoordNum admitted_by_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_twin_faults(FaultStage& stage) {
  return std::make_unique<TwinFaults>(stage);
}

}  // namespace synod::simulation
