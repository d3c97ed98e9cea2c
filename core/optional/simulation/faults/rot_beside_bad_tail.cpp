// Strikes the two journals that hold an entry, just after its acknowledgement: one forgets its last
// writes, and a bit flips in an earlier batch of the other. Faults that strike at random moments
// hardly ever meet like this.
#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include "simulation/faults/disk_audit.hpp"
#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

bool has_vote_for(const FoundBatch& batch, RoundNum round) {
  return std::ranges::any_of(*batch.written->records, [round](const Record& record) {
    const auto* const accepted = std::get_if<AcceptedRecord>(&record);
    return accepted != nullptr && accepted->run.first <= round && round <= accepted->run.last();
  });
}

class RotBesideBadTail final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault != Fault::kRotBesideBadTail) return false;
    SimulatedNode& leader = stage_.leader();
    SimulatedNode& follower = stage_.any_node();
    if (&leader == &follower || !may_strike(leader, follower)) return true;
    leave_only_a_quorum(set_of(leader.id()) | set_of(follower.id()));
    append_and_strike(leader, follower);
    return true;
  }

 private:
  [[nodiscard]] bool may_strike(SimulatedNode& one, SimulatedNode& other) {
    const auto may_lose = [this](SimulatedNode& node) {
      return node.ready() && !node.paused() && !has(stage_.spared, node.id()) &&
             stage_.atlas.may_forget(node);
    };
    return may_lose(one) && may_lose(other);
  }

  // The fewer nodes accept the entry, the more its two copies matter.
  void leave_only_a_quorum(NodeSet kept) {
    Checker::Memories left = stage_.atlas.intact();
    for (const auto& node : stage_.nodes) {
      Checker::Memories rest = left;
      rest.erase(node->id());
      if (has(kept, node->id()) || !stage_.world.checker.can_carry_on(rest)) continue;
      left = std::move(rest);
      if (node->up()) stage_.crash(*node);
      stage_.start_later(*node);
    }
  }

  void append_and_strike(SimulatedNode& leader, SimulatedNode& follower) {
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of("precious");
    request.deadline = leader.local_now().after(std::chrono::seconds(5));
    request.done = [this, &leader, &follower](const absl::StatusOr<AppendReceipt>& result) {
      if (!result.ok()) return;
      stage_.world.checker.on_acknowledged(result->id, result->round);
      stage_.later(Duration::zero(), [this, &leader, &follower, round = result->round] {
        stage_.prng.chance(0.5) ? damage(leader, follower, round) : damage(follower, leader, round);
      });
    };
    leader.append(std::move(request));
  }

  void damage(SimulatedNode& forgetful, SimulatedNode& rotten, RoundNum round) {
    if (!may_strike(forgetful, rotten)) return;
    stage_.cut_power(forgetful);
    stage_.cut_power(rotten);
    if (!forget_vote(forgetful, round)) return;
    rot_before_vote(rotten, round);
    if (!rotten.audit().is_kept()) stage_.count(Fault::kRotBesideBadTail);
  }

  // Returns false, and changes nothing, if the vote is not among the last writes.
  [[nodiscard]] bool forget_vote(SimulatedNode& node, RoundNum round) {
    SimulatedDisk::Image image = node.disk().image();
    const DiskVerdict was = audit(node.ledger(), image);
    const std::vector<FoundBatch> batches = batches_in_use(node.ledger(), image);
    const auto vote = std::ranges::find_if(
        batches, [round](const FoundBatch& batch) { return has_vote_for(batch, round); });
    if (!was.whole || vote == batches.end() || vote->segment != was.segment) return false;
    const bool flips = vote->written->number == was.last && stage_.prng.chance(0.5);
    const std::uint64_t offset = vote->written->extent.offset;
    const Damage tail = flips
                            ? flip_in(*vote)
                            : Damage{vote->file, offset, Bytes(image[vote->file].size() - offset)};
    simulation::apply(tail, image);
    if (is_noticed(was, audit(node.ledger(), image))) return false;
    stage_.atlas.forget(node);
    stage_.world.tell(Happening::kDiskFault, node.id(), "loses its vote for r" + to_string(round));
    simulation::apply(tail, node.disk());
    return true;
  }

  // Damage to the first batch makes the node set its files aside. Elsewhere it may be a mere hole.
  void rot_before_vote(SimulatedNode& node, RoundNum round) {
    std::vector<FoundBatch> batches = batches_in_use(node.ledger(), node.disk().image());
    const auto vote = std::ranges::find_if(
        batches, [round](const FoundBatch& batch) { return has_vote_for(batch, round); });
    if (vote == batches.end() || vote == batches.begin()) return;
    batches.erase(vote, batches.end());
    const bool hits_first = stage_.prng.chance(0.5);
    const FoundBatch& batch = batches[hits_first ? 0 : stage_.prng.below(batches.size())];
    stage_.atlas.lose(node);
    stage_.world.tell(Happening::kDiskFault, node.id(),
                      "a bit flips in batch " + std::to_string(batch.written->number));
    simulation::apply(flip_in(batch), node.disk());
    node.note_damage(1);
  }

  [[nodiscard]] Damage flip_in(const FoundBatch& batch) {
    const Extent& extent = batch.written->extent;
    const std::uint64_t at = stage_.prng.below(extent.bytes.size());
    return {batch.file, extent.offset + at, {extent.bytes[at] ^ std::byte{1}}};
  }
};

}  // namespace

std::unique_ptr<FaultFamily> make_rot_beside_bad_tail(FaultStage& stage) {
  return std::make_unique<RotBesideBadTail>(stage);
}

}  // namespace synod::simulation
