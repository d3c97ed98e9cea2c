// Faults of the disks under the nodes.
#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "journal/set_aside.hpp"
#include "simulation/faults/disk_audit.hpp"
#include "simulation/faults/fault_family.hpp"

namespace synod::simulation {
namespace {

using std::chrono::milliseconds;

constexpr Duration kHealthyDelayMax = milliseconds(2);
constexpr int kDrawsMax = 8;
constexpr double kLargeSectorsChance = 0.25;
constexpr double kUnreadableChance = 0.3;  // Of rot.
// Limits the strikes per run, because each audit reads a whole disk.
constexpr std::uint64_t kDamagesMax = 60;

bool strikes_disks(Fault fault) { return Fault::kUnsynced <= fault && fault <= Fault::kHungDisk; }

// A temporary file that awaits its rename. An audit cannot judge damage to it.
bool is_in_the_making(const std::string& name) { return name.ends_with(".new"); }

// A start takes a disk for broken as a whole unless it can read something else.
bool has_readable_file_beside(const std::string& damaged, const SimulatedDisk& disk) {
  return std::ranges::any_of(disk.names(), [&](const std::string& name) {
    const Bytes& content = *disk.content(name);
    return name != damaged && !is_in_the_making(name) && !content.empty() &&
           content.front() != std::byte{0} && !disk.is_unreadable(name, 0, 1);
  });
}

class DiskFaultFamily final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  // Larger sectors make a node begin more segments, so its disk seems slower. So all nodes get
  // them.
  void before_founding() override {
    const bool has_faults =
        stage_.plan.faults.has_any(Fault{0}, static_cast<Fault>(kFaultCount - 1));
    if (!has_faults || !Prng(stage_.prng).chance(kLargeSectorsChance)) return;
    for (auto& node : stage_.nodes) node->disk().set_sector_bytes(512);
  }

  void begin() override {
    for (auto& node : stage_.nodes) {
      DiskFaults& faults = node->disk_faults();
      faults.delay_max = stage_.plan.disk_delay_max;
      faults.reorders = stage_.plan.faults.has(Fault::kUnsynced);
      faults.tears = stage_.plan.faults.has(Fault::kTorn);
    }
  }

  bool strike(Fault fault) override {
    SimulatedNode& node = stage_.any_node();
    // Damage to another node's directory does not affect this node's memory.
    if (!node.has_its_own_disk()) return strikes_disks(fault);
    switch (fault) {
      case Fault::kDiskFull:
        fill_up(node);
        return true;
      case Fault::kSluggishDisk:
        slow_down(node);
        return true;
      case Fault::kHungDisk:
        hang(node);
        return true;
      case Fault::kRotEverywhere:
        rot_everywhere();
        return true;
      case Fault::kMisdirectedRead:
        misread(node);
        return true;
      default:
        return strike_with_error(fault, node) || strike_with_damage(fault, node);
    }
  }

  void heal() override {
    for (auto& node : stage_.nodes) {
      if (!stage_.heals(node->id())) continue;
      end_sync_errors(*node);
      DiskFaults healthy;
      healthy.delay_max = kHealthyDelayMax;
      healthy.reorders = node->disk_faults().reorders;
      healthy.tears = node->disk_faults().tears;
      node->disk_faults() = healthy;
      node->disk().wake();
      if (node->up() && node->disk_failed()) stage_.crash(*node);
    }
  }

  void count_up() override {
    const auto on = [this](Fault fault) { return stage_.plan.faults.has(fault); };
    for (auto& node : stage_.nodes) {
      const DiskCounts& counts = node->disk().counts();
      if (on(Fault::kSlowDisk)) stage_.count(Fault::kSlowDisk, node->syncs());
      if (on(Fault::kUnsynced)) stage_.count(Fault::kUnsynced, counts.lost_writes);
      if (on(Fault::kTorn)) stage_.count(Fault::kTorn, counts.torn_writes);
      stage_.count(Fault::kMisdirectedRead, counts.misread);
      if (on(Fault::kReadError)) stage_.count(Fault::kReadError, counts.read_errors);
      if (on(Fault::kWriteError)) stage_.count(Fault::kWriteError, counts.write_errors);
      stage_.count(Fault::kOpenError, counts.open_errors);
      stage_.count(Fault::kRenameError, counts.rename_errors);
      stage_.count(Fault::kDiskFull, counts.refused);
    }
  }

  // After a sync that lied, the process reads cached data that is not on the disk. Then the power
  // fails.
  void before_restart(SimulatedNode& node) override {
    const auto failing = failing_.find(node.id());
    const bool lies = failing != failing_.end() && failing->second.fault == Fault::kSyncLie;
    if (!lies) return;
    end_sync_errors(node);
    stage_.later(stage_.length(), [this, &node] { crash_for_a_while(node); });
  }

 private:
  // --- Errors and what comes with them -----------------------------------------------------------

  // A read error comes with a restart, so that the node reads its journal.
  bool strike_with_error(Fault fault, SimulatedNode& node) {
    DiskFaults& faults = node.disk_faults();
    switch (fault) {
      case Fault::kReadError:
        faults.read_errors = 1 + stage_.prng.below(3);
        faults.read_errors_are_eio = stage_.prng.chance(0.5);
        crash_for_a_while(node);
        return true;
      case Fault::kWriteError:
        faults.write_errors = 1;
        return true;
      case Fault::kOpenError:
        faults.open_errors = 1;
        return true;
      case Fault::kRenameError:
        faults.rename_errors = 1;
        return true;
      case Fault::kSyncError:
      case Fault::kSyncDead:
      case Fault::kSyncLie:
        fail_syncs(fault, node);
        return true;
      default:
        return false;
    }
  }

  void fail_syncs(Fault fault, SimulatedNode& node) {
    if (failing_.contains(node.id())) return;
    failing_[node.id()] = {fault, node.disk().counts().sync_errors};
    node.disk_faults().sync_errors = fault == Fault::kSyncDead ? kForGood : 1;
    stage_.world.tell(Happening::kDiskFault, node.id(), "cannot sync");
    stage_.later(2 * stage_.length(), [this, &node] { end_sync_errors(node); });
  }

  void end_sync_errors(SimulatedNode& node) {
    const auto failing = failing_.find(node.id());
    if (failing == failing_.end()) return;
    node.disk_faults().sync_errors = 0;
    stage_.count(failing->second.fault,
                 node.disk().counts().sync_errors - failing->second.failed_before);
    failing_.erase(failing);
  }

  void fill_up(SimulatedNode& node) {
    DiskFaults& faults = node.disk_faults();
    if (faults.capacity.has_value()) return;
    faults.capacity = node.disk().used() + stage_.prng.below(stage_.prng.below(64u << 10) + 1);
    faults.copies_on_write = stage_.prng.chance(0.5);
    stage_.world.tell(Happening::kDiskFault, node.id(), "has no space left");
    stage_.later(4 * stage_.length(), [this, &node] {
      node.disk_faults().capacity.reset();
      stage_.world.tell(Happening::kDiskMended, node.id(), "has space again");
    });
  }

  void slow_down(SimulatedNode& node) {
    stage_.count(Fault::kSluggishDisk);
    node.disk_faults().delay_min = kHealthyDelayMax / 4 * stage_.plan.sluggishness;
    node.disk_faults().delay_max = kHealthyDelayMax * stage_.plan.sluggishness;
    stage_.later(2 * stage_.length(), [this, &node] {
      node.disk_faults().delay_min = Duration::zero();
      node.disk_faults().delay_max = stage_.plan.disk_delay_max;
    });
  }

  void hang(SimulatedNode& node) {
    if (node.disk_faults().hung) return;
    stage_.count(Fault::kHungDisk);
    stage_.world.tell(Happening::kDiskFault, node.id(), "its disk hangs");
    node.disk_faults().hung = true;
    stage_.later(stage_.prng.between(milliseconds(100), stage_.plan.hang_max), [this, &node] {
      stage_.world.tell(Happening::kDiskMended, node.id(), "its disk goes on");
      node.disk().wake();
    });
  }

  // --- Damage to durable data --------------------------------------------------------------------

  [[nodiscard]] Damage draw_decay(SimulatedNode& node, const SimulatedDisk::Image& image) {
    Damage rot = draw_rot(stage_.prng, image, stage_.plan.rotten_bytes_max);
    const bool is_unreadable = !rot.name.empty() && stage_.prng.chance(kUnreadableChance) &&
                               has_readable_file_beside(rot.name, node.disk());
    if (is_unreadable) return as_unreadable(rot, node.disk());
    return rot;
  }

  bool strike_with_damage(Fault fault, SimulatedNode& node) {
    const bool rots = fault == Fault::kRot;
    const bool misplaced = fault == Fault::kMisdirectedWrite;
    if (!rots && !misplaced && fault != Fault::kLostWrite) return false;
    if (++damages_ > kDamagesMax) return true;
    stage_.settle_disk(node);
    // Copy the disk only once: copying is most of the cost of a strike.
    const SimulatedDisk::Image image = node.disk().image();
    const DiskVerdict was = audit(node.ledger(), image);
    for (int draw = 0; draw < kDrawsMax; ++draw) {
      std::vector<Damage> damages;
      if (rots) {
        damages.push_back(draw_decay(node, image));
      } else {
        damages = draw_lost_write(node, image, misplaced);
      }
      if (!damage(node, image, was, damages)) continue;
      stage_.count(fault);
      stage_.world.tell(Happening::kDiskFault, node.id(),
                        std::string(to_string(fault)) + " in " + damages.front().name +
                            (damages.front().is_unreadable ? ": a sector is unreadable" : ""));
      // The node finds the damage at its next start. Force a restart half of the time.
      if (stage_.prng.chance(0.5)) {
        stage_.later(stage_.length(), [this, &node] { crash_for_a_while(node); });
      }
      return true;
    }
    return true;
  }

  // `before` is the node's whole disk, and `was` is the verdict on it.
  // Returns false and leaves the disk alone if the damage changes nothing, or if the cluster cannot
  // afford it.
  bool damage(SimulatedNode& node, const SimulatedDisk::Image& before, const DiskVerdict& was,
              const std::vector<Damage>& damages) {
    if (damages.empty() || damages.front().name.empty()) return false;
    // A current or pending misread was audited against the present content, so leave that
    // unchanged.
    const bool loading = node.up() && !node.ready();
    if (loading || node.disk().will_misread()) return false;
    // It could erase the reason to doubt, or turn a hole into a second forgetful node.
    if (stage_.atlas.must_keep_its_journal(node)) return false;
    SimulatedDisk::Image after = before;
    for (const Damage& each : damages) apply(each, after);
    const std::uint64_t changed = changed_bytes(before, after);
    if (changed == 0) return false;
    const bool is_foreign = std::ranges::any_of(damages, &Damage::is_foreign);
    const DiskVerdict found = is_foreign ? DiskVerdict{} : audit(node.ledger(), after);
    if (!is_noticed(was, found)) {
      // A running node's next mark would reveal the damage.
      if (node.up() || !was.sound || !stage_.atlas.may_forget(node)) return false;
      stage_.atlas.forget(node);
    }
    // A running node keeps writing to its segment, even if a restart would resume in another.
    const bool loses_the_rest = node.up() && was.sound && found.segment != was.segment;
    const bool loses = (was.whole && !found.whole) || (was.sound && !found.sound) || loses_the_rest;
    if (loses) {
      if (!stage_.atlas.is_at_risk(node) && !stage_.atlas.may_lose(node)) return false;
      stage_.atlas.lose(node);
    }
    for (const Damage& each : damages) {
      apply(each, node.disk());
      if (each.is_foreign) node.ledger().note_stray(each.name, {each.offset, each.bytes});
    }
    node.note_damage(changed);
    return true;
  }

  // A write from some time ago never reached its place, although its sync succeeded.
  [[nodiscard]] std::vector<Damage> draw_lost_write(SimulatedNode& node,
                                                    const SimulatedDisk::Image& image,
                                                    bool lands_elsewhere) {
    std::vector<std::string> names = node.disk().names();
    std::erase_if(names, [&node](const std::string& name) {
      return is_in_the_making(name) || node.disk().past_writes(name).size() < 2;
    });
    if (names.empty()) return {};
    const std::string& name = names[stage_.prng.below(names.size())];
    const auto& past = node.disk().past_writes(name);
    const SimulatedDisk::PastWrite& lost = past[stage_.prng.below(past.size() - 1)];
    std::vector<Damage> damages = {{name, lost.offset, lost.before}};
    if (!lands_elsewhere) return damages;
    constexpr std::uint64_t kSector = 512;
    std::vector<std::string> all = node.disk().names();
    std::erase_if(all, is_in_the_making);
    Damage stray;
    stray.name = all[stage_.prng.below(all.size())];
    const std::uint64_t size = image.at(stray.name).size();
    stray.offset = stage_.prng.below(size / kSector + 1) * kSector;
    if (stray.offset >= size) return {};
    const auto from = image.at(name).begin() + static_cast<std::ptrdiff_t>(lost.offset);
    const std::uint64_t room = std::min<std::uint64_t>(lost.before.size(), size - stray.offset);
    stray.bytes.assign(from, from + static_cast<std::ptrdiff_t>(room));
    // The sound headers of an earlier journal contradict this one, even in an unused place.
    stray.is_foreign = !journal_format::is_of_a_journal(name) &&
                       journal_format::is_of_a_journal(stray.name) && used_bytes(stray.bytes) > 0;
    damages.push_back(std::move(stray));
    return damages;
  }

  // Strikes once. The cluster cannot continue, and the run checks that the nodes report this. After
  // damage to the databases it goes on if another node is as far.
  void rot_everywhere() {
    if (rotted_everywhere_ || !stage_.atlas.none_at_risk()) return;
    // Each is audited alone, but with a misread mark a node does not notice a lost end.
    const auto will_misread = [](const auto& node) { return node->disk().will_misread(); };
    if (std::ranges::any_of(stage_.nodes, will_misread)) return;
    const bool hits_databases = stage_.world.options.on_disk && stage_.prng.chance(0.5);
    for (SimulatedNode* node : stage_.atlas.too_many(stage_.prng)) {
      if (node->up()) stage_.crash(*node);
      stage_.settle_disk(*node);
      hits_databases ? rot_database(*node) : rot_whole_journal(*node);
      stage_.start_later(*node);
    }
    rotted_everywhere_ = true;
    stage_.world.has_lost_too_many_databases = hits_databases;
  }

  void rot_database(SimulatedNode& node) {
    stage_.count(Fault::kRotEverywhere);
    stage_.damage_database(node);
  }

  void rot_whole_journal(SimulatedNode& node) {
    for (int draw = 0; draw < 10 * kDrawsMax; ++draw) {
      const SimulatedDisk::Image before = node.disk().image();
      const Damage rot = draw_decay(node, before);
      if (rot.name.empty()) return;
      SimulatedDisk::Image after = before;
      apply(rot, after);
      const DiskVerdict found = audit(node.ledger(), after);
      if (found.sound || !is_noticed(audit(node.ledger(), before), found)) continue;
      apply(rot, node.disk());
      node.note_damage(changed_bytes(before, after));
      stage_.atlas.lose(node);
      return stage_.count(Fault::kRotEverywhere);
    }
  }

  void misread(SimulatedNode& node) {
    if (++damages_ > kDamagesMax || stage_.atlas.must_keep_its_journal(node)) return;
    if (node.up()) stage_.crash(node);
    stage_.settle_disk(node);
    const SimulatedDisk::Image image = node.disk().image();
    const DiskVerdict was = audit(node.ledger(), image);
    // Beside stray bytes the audit has no verdict, so it could not tell a lost end from damage.
    for (int draw = 0; draw < kDrawsMax && was.is_kept(); ++draw) {
      const Damage other = draw_misread(stage_.prng, image);
      if (other.name.empty()) break;
      SimulatedDisk::Image seen = image;
      apply(other, seen);
      const DiskVerdict found = audit(node.ledger(), seen);
      if (seen == image || !is_noticed(was, found)) continue;
      if (was.sound && !found.sound) {
        if (!stage_.atlas.may_lose(node)) continue;
        stage_.atlas.lose(node);
      }
      stage_.world.tell(Happening::kDiskFault, node.id(),
                        "will misread " + other.name + (found.sound ? "" : ", and notice"));
      node.disk().misread(other.name, other.bytes);
      break;
    }
    stage_.start_later(node);
  }

  void crash_for_a_while(SimulatedNode& node) {
    if (node.up()) stage_.crash(node);
    stage_.start_later(node);
  }

  struct FailingSyncs {
    Fault fault;
    std::uint64_t failed_before;
  };
  std::map<NodeId, FailingSyncs> failing_;
  std::uint64_t damages_ = 0;  // Tried.
  bool rotted_everywhere_ = false;
};

}  // namespace

std::unique_ptr<FaultFamily> make_disk_faults(FaultStage& stage) {
  return std::make_unique<DiskFaultFamily>(stage);
}

}  // namespace synod::simulation
