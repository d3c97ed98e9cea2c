// Faults that take votes from a node, although its journal stays intact (ADR 48).
#include <algorithm>
#include <map>

#include "journal/format.hpp"
#include "simulation/faults/disk_audit.hpp"
#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

class ForgettingFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  bool strike(Fault fault) override {
    if (fault == Fault::kVolumeRollback) {
      roll_back(stage_.any_node());
    } else if (fault == Fault::kBadTail) {
      spoil_the_tail(stage_.any_node());
    }
    return fault == Fault::kVolumeRollback || fault == Fault::kBadTail;
  }

 private:
  // The first strike at a node takes a snapshot of its volume. Later ones restore it.
  void roll_back(SimulatedNode& node) {
    if (!node.has_its_own_disk() || has(stage_.spared, node.id())) return;
    const auto volume = volumes_.find(node.id());
    if (volume == volumes_.end()) {
      volumes_[node.id()] = node.volume();
      return;
    }
    if (!stage_.atlas.may_forget(node)) return;
    // If only the process ends, the machine keeps the mark outside the volume.
    if (node.up() && stage_.prng.chance(0.5)) {
      stage_.kill(node);
      stage_.start_later(node);
    } else {
      stage_.cut_power(node);
    }
    stage_.atlas.forget(node);
    stage_.count(Fault::kVolumeRollback);
    node.roll_back(volume->second);
    if (stage_.prng.chance(0.5)) volumes_.erase(volume);
    make_hole_beside(node);
  }

  // Flips a bit near the end of the journal, or replaces its last bytes with zeros.
  void spoil_the_tail(SimulatedNode& node) {
    if (!node.has_its_own_disk() || has(stage_.spared, node.id())) return;
    if (node.disk().will_misread()) return;
    if (!stage_.atlas.may_forget(node)) return;
    stage_.cut_power(node);
    SimulatedDisk::Image image = node.disk().image();
    const DiskVerdict was = audit(node.ledger(), image);
    if (!was.whole) return;
    Damage damage{journal_format::segment_name(was.segment), 0, {}};
    const Bytes& content = image.at(damage.name);
    const std::uint64_t used = used_bytes(damage.name, content);
    const bool flips = stage_.prng.chance(0.5);
    damage.offset = used - 1 - stage_.prng.below(std::min<std::uint64_t>(used, flips ? 64 : 1024));
    damage.bytes =
        flips ? Bytes{content[damage.offset] ^ std::byte{1}} : Bytes(used - damage.offset);
    simulation::apply(damage, image);
    if (is_noticed(was, audit(node.ledger(), image))) return;
    stage_.atlas.forget(node);
    stage_.count(Fault::kBadTail);
    stage_.world.tell(Happening::kDiskFault, node.id(), "loses the end of " + damage.name);
    node.disk().overwrite(damage.name, damage.offset, damage.bytes);
    make_hole_beside(node);
  }

  // Flips a bit in a late batch of another node, which then knows what it has lost (ADR 49). The
  // two may have lost the same round.
  void make_hole_beside(const SimulatedNode& forgetful) {
    constexpr int kTries = 8;
    if (!stage_.plan.faults.has(Fault::kRot) || stage_.spared != 0) return;
    SimulatedNode& node = stage_.any_node();
    if (&node == &forgetful || node.up() || !node.has_its_own_disk()) return;
    if (node.disk().will_misread()) return;
    node.lose_power();
    const SimulatedDisk::Image before = node.disk().image();
    const DiskVerdict was = audit(node.ledger(), before);
    if (!was.whole) return;
    const std::string name = journal_format::segment_name(was.segment);
    const std::uint64_t used = used_bytes(name, before.at(name));
    for (int draw = 0; draw < kTries; ++draw) {
      const std::uint64_t offset = used - 1 - stage_.prng.below(std::min(used, 256UL << draw));
      const Damage damage{name, offset, {before.at(name)[offset] ^ std::byte{1}}};
      SimulatedDisk::Image after = before;
      simulation::apply(damage, after);
      const DiskVerdict found = audit(node.ledger(), after);
      if (!found.repairs || found.last != was.last) continue;
      stage_.atlas.lose(node);
      stage_.count(Fault::kRot);
      stage_.world.tell(Happening::kDiskFault, node.id(), "gets a hole in " + name);
      node.disk().overwrite(name, offset, damage.bytes);
      return node.note_damage(1);
    }
  }

  std::map<NodeId, SimulatedNode::OwnVolume> volumes_;
};

}  // namespace

std::unique_ptr<FaultFamily> make_forgetting_faults(FaultStage& stage) {
  return std::make_unique<ForgettingFaults>(stage);
}

}  // namespace synod::simulation
