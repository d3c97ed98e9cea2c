// Other reachable clusters with the same name. No cluster may mistake another's messages or files
// for its own.
//
// Other clusters never take half of the founders' machines, because a node that lost its disk joins
// the cluster that has more than half of the addresses in its list. Each cluster has its own
// checker.
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "simulation/faults/fault_family.hpp"
#include "simulation/neighbour.hpp"

namespace synod::simulation {
namespace {

using std::chrono::seconds;

// Longer than founders listen before they vote.
constexpr Duration kLateMax = seconds(6);
// How long a node that searches for its cluster counts the answers of strangers.
constexpr Duration kAnswersLast = seconds(10);
// A foreign directory needs this many entries to be convincing.
constexpr std::uint64_t kEntriesMin = 10;

class NeighbourFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  // Another cluster is being founded at the same time, and both lists name the machine of one of
  // our founders. One of the others comes late, so that its id is free for a while.
  void before_founding() override {
    const std::uint64_t founders = stage_.world.cluster.members.size();
    if (!stage_.plan.faults.has(Fault::kSharedAddress) || founders < 2) return;
    stage_.count(Fault::kSharedAddress);
    const std::uint64_t shared = stage_.prng.below(founders);
    const std::uint64_t late = (shared + 1 + stage_.prng.below(founders - 1)) % founders;
    const NodeId id = stage_.nodes[shared]->id();
    Neighbour& neighbour = found({{id, id}});
    // An acceptor that hears of a founded cluster of its name rightly waits for ever (ADR 42).
    if (stage_.world.cluster.find(id)->roles.accept) neighbour.need_all_founders();
    neighbour.begin(id);
    SimulatedNode& node = *stage_.nodes[late];
    node.evict();
    stage_.certainly_later(stage_.prng.between(Duration::zero(), kLateMax), [&node] {
      node.evict(false);
      FaultStage::start(node);
    });
  }

  bool strike(Fault fault) override {
    if (fault != Fault::kNeighbour && fault != Fault::kStrangeDirectory) return false;
    fault == Fault::kNeighbour ? give_machine_away() : bring_directory();
    return true;
  }

  // The rest of the other clusters goes on, and goes on calling.
  void heal() override {
    for (auto& node : stage_.nodes) {
      if (stage_.heals(node->id())) give_back(*node);
    }
  }

  void finish() override {
    for (auto& each : all_) each->finish();
  }

 private:
  Neighbour& found(Places list = {}) {
    all_.push_back(std::make_unique<Neighbour>(stage_.world, stage_.prng.next(), std::move(list)));
    return *all_.back();
  }

  // A newer cluster gets the address of one of our nodes, which the others go on calling.
  void give_machine_away() {
    SimulatedNode& host = stage_.any_node();
    if (newer_ != nullptr || !may_lose_its_machine(host)) return;
    stage_.count(Fault::kNeighbour);
    make_room(host, found({{host.id(), host.id()}}));
    newer_ = guests_[host.id()];
    newer_->begin();
  }

  // The first strike founds another cluster, far away. The next ones start a node of it, with its
  // intact directory, where ours was and with our list; the rest of its cluster is gone or goes on.
  void bring_directory() {
    if (former_ == nullptr) {
      former_ = &found();
      return former_->begin();
    }
    SimulatedNode& host = stage_.any_node();
    if (former_->acknowledged() < kEntriesMin || !may_lose_its_machine(host)) return;
    // With a directory that knows no cluster, the node would rightly join ours.
    note_directories();
    if (!with_directory_.contains(host.id())) return;
    stage_.count(Fault::kStrangeDirectory);
    stage_.prng.chance(0.5) ? former_->end() : former_->crash(host.id());
    make_room(host, *former_);
    former_->node(host.id()).move({.place = host.id()});
    former_->node(host.id()).start();
    stage_.later(stage_.length() * 4, [this, &host] {
      give_back(host);
      FaultStage::start(host);
    });
  }

  void note_directories() {
    for (const Member& member : stage_.world.cluster.members) {
      const SimulatedNode& node = former_->node(member.id);
      if (node.ready() && node.view().durably_applied > RoundNum(0))
        with_directory_.insert(member.id);
    }
  }

  // Strangers never have half of the machines in a node's list, nor those of a quorum that may
  // found a cluster: an empty node would rightly join them.
  [[nodiscard]] bool may_lose_its_machine(const SimulatedNode& host) const {
    const std::size_t founders = stage_.world.cluster.members.size();
    if (stage_.world.scheduler.now() < answers_are_old_at_) return false;
    if (stage_.world.options.replica.found_by_quorum) {
      std::vector<NodeId> lost = {host.id()};
      for (const auto& [place, guest] : guests_) lost.push_back(place);
      if (stage_.world.cluster.has_quorums(lost)) return false;
    }
    return !host.evicted() && stage_.is_founder(host) && (guests_.size() + 1) * 2 < founders;
  }

  void make_room(SimulatedNode& host, Neighbour& guest) {
    if (host.up()) stage_.crash(host);
    host.evict();
    guests_[host.id()] = &guest;
  }

  void give_back(SimulatedNode& host) {
    const auto guest = guests_.find(host.id());
    if (guest == guests_.end()) return;
    if (guest->second == newer_) newer_->demand_life();
    guest->second->crash(host.id());
    guests_.erase(guest);
    answers_are_old_at_ = stage_.world.scheduler.now().after(kAnswersLast);
    host.evict(false);
  }

  std::vector<std::unique_ptr<Neighbour>> all_;
  Neighbour* newer_ = nullptr;       // One of its nodes has a machine that was ours.
  Neighbour* former_ = nullptr;      // Its directories come back.
  std::set<NodeId> with_directory_;  // The nodes of `former_` that have durably joined it.
  // For each evicted node, the cluster whose node with the same id runs on its machine.
  std::map<NodeId, Neighbour*> guests_;
  Timestamp answers_are_old_at_;  // After the last guest left.
};

}  // namespace

std::unique_ptr<FaultFamily> make_neighbour_faults(FaultStage& stage) {
  return std::make_unique<NeighbourFaults>(stage);
}

}  // namespace synod::simulation
