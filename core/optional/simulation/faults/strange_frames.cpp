// Well-formed messages from a non-member. Any program that reaches the port can send them.
#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include <synod/communicator.hpp>
#include <synod/wire.hpp>

#include "simulation/faults/fault_family.hpp"
#include "simulation/mutation.hpp"

namespace synod::simulation {
namespace {

// No simulated node has one of these ids.
constexpr std::uint64_t kFirstStranger = 61;
constexpr std::uint64_t kStrangers = 3;
constexpr std::uint64_t kFramesMax = 40;
constexpr std::uint64_t kOneInOverheard = 16;
// The decoder refuses most changes.
constexpr int kTriesMax = 50;

// Mutates `message` into another well-formed message, if possible.
Message change(Prng& prng, const Message& message, const Limits& limits) {
  Bytes frame;
  encode_frame({ClusterId(), NodeId(kFirstStranger), Incarnation()}, message, frame);
  for (int i = 0; i < kTriesMax; ++i) {
    auto changed = std::make_shared<Bytes>(frame);
    mutate_frame(prng, true, *changed);
    auto decoded = decode_frame(changed, *changed, limits);
    if (decoded.ok() && !(decoded->second == message)) return std::move(decoded->second);
  }
  return message;
}

// The stranger says what it overheard of each kind, a little changed. If the members are fixed, it
// also invents void rounds, and answers each question for entries with a false one.
class StrangeFrames final : public FaultFamily, private Receiver {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault != Fault::kStrangeFrames) return false;
    appear();
    for (std::uint64_t left = 1 + stage_.prng.below(kFramesMax); left > 0; --left) {
      if (!overheard_.empty()) say(overheard_[stage_.prng.below(overheard_.size())]);
    }
    return true;
  }

  void on_delivery(NodeId /*to*/, const Received& received) override {
    if (!stage_.plan.faults.has(Fault::kStrangeFrames)) return;
    const auto last = std::ranges::find(overheard_, received.message.index(),
                                        [](const Message& each) { return each.index(); });
    if (last == overheard_.end()) return overheard_.push_back(received.message);
    if (++deliveries_ % kOneInOverheard == 0) *last = received.message;
  }

 private:
  void appear() {
    if (place_ == NodeId()) {
      place_ = stage_.world.surroundings.new_place();
      stage_.world.network.add(place_, lane_);
    }
    ClusterId says = ClusterId::of(stage_.world.options.neighbours_name);
    // A node reveals the cluster's id when it refuses a caller, so the stranger may know it.
    const SimulatedNode& node = stage_.any_node();
    if (stage_.prng.chance(0.5) && node.ready() && node.view().cluster_id != ClusterId()) {
      says = node.view().cluster_id;
    }
    const NodeId id(kFirstStranger + stage_.prng.below(kStrangers));
    communicator_ = stage_.world.network.connect(place_);
    communicator_->start({says, id, Incarnation(stage_.prng.next())}, *this);
  }

  void say(const Message& overheard) {
    stage_.count(Fault::kStrangeFrames);
    Outgoing outgoing{{stage_.any_node().id()}, overheard};
    if (stage_.prng.chance(0.8)) {
      Message changed = change(stage_.prng, overheard, stage_.world.options.replica.limits);
      const bool lies_about_log = std::holds_alternative<protocol::VoidNote>(changed);
      if (!lies_about_log || may_lie_about_log()) outgoing.message = std::move(changed);
    }
    communicator_->send({&outgoing, 1});
  }

  // If members change, a stranded node must believe a caller that it does not know (H29).
  [[nodiscard]] bool may_lie_about_log() const { return stage_.world.has_fixed_members; }

  void receive(std::span<Received> received) override {
    if (!may_lie_about_log()) return;
    for (const Received& each : received) {
      const auto* const fetch = std::get_if<protocol::Fetch>(&each.message);
      if (fetch == nullptr) continue;
      const RoundNum round = fetch->first;
      PlacedEntry invented{round, {}, {}};
      invented.entry.id = stage_.prng.entry_id();
      const Outgoing lie{{each.from},
                         protocol::Entries{fetch->nonce, round, {invented}, round, round, round}};
      communicator_->send({&lie, 1});
    }
  }

  std::vector<Message> overheard_;  // A recent one of each kind.
  std::uint64_t deliveries_ = 0;
  Lane lane_;
  NodeId place_;
  std::unique_ptr<Communicator> communicator_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_strange_frames(FaultStage& stage) {
  return std::make_unique<StrangeFrames>(stage);
}

}  // namespace synod::simulation
