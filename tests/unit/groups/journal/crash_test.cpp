// Ends the process at every operation of the disk, and compares each group with a model.
#include <algorithm>

#include "unit/groups/journal/machine.hpp"

namespace synod::testing {
namespace {

// A group that never forgets anything.
struct GroupModel {
  bool exists = false;
  std::vector<WriteBatch> writes;
  std::optional<SnapshotPart> saved;

  [[nodiscard]] RoundNum saved_round() const { return saved ? saved->round : RoundNum(0); }
  [[nodiscard]] std::vector<Record> records() const {
    std::vector<Record> all;
    for (const WriteBatch& write : writes) {
      if (write.checkpoint && write.checkpoint_round <= saved_round()) all.clear();
      all.insert(all.end(), write.records.begin(), write.records.end());
    }
    return all;
  }
};

// In each turn, every busy group begins one operation. The idle groups are only ever copied.
class Workload {
 public:
  static constexpr int kTurns = 45;

  explicit Workload(std::uint64_t seed) : machine(seed), script_(7) {
    machine.restart();
    const std::vector<Record> records = {kIdentity, GenesisRecord{}, accepted(1, 400)};
    machine.populate(3, 5, records);
    for (std::uint64_t idle = 3; idle < 8; ++idle) {
      groups_[idle].before = groups_[idle].after = {true, {batch_of(records)}, std::nullopt};
    }
  }

  Machine machine;
  bool has_sprung = false;
  int removals = 0;
  int refusals = 0;

  void set_trap(std::uint64_t operations, TrapMoment moment) {
    has_sprung = false;
    machine.disk.set_trap(operations, moment, [this] { has_sprung = true; });
  }
  void run(int turns) {
    for (int turn = 0; turn < turns && !has_sprung; ++turn) {
      for (const std::uint64_t group : {0, 1, 9}) begin_operation(group);
      machine.loop.run();
    }
  }
  void run_with_changing_space() {
    for (int change = 0; change < 4; ++change) {
      machine.disk.faults().capacity =
          machine.disk.used() + machine.prng.next() % (change % 2 == 0 ? 900 : 20'000);
      run(8);
    }
  }
  void end_life(std::uint64_t way) {
    if (way % 3 == 0) machine.disk.kill(machine.prng);
    if (way % 3 == 1) machine.disk.crash(machine.prng);
    way % 3 == 2 ? machine.cut_power() : machine.close();
    has_sprung = false;
  }
  // Each group must be as before or as after its last operation, and stays so.
  void start_and_compare() {
    const absl::StatusOr<Loaded> loaded = machine.start();
    ASSERT_TRUE(loaded.ok()) << loaded.status();
    ASSERT_EQ(loaded->memory, MemoryKind::kIntact) << loaded->detail;
    compare();
  }
  void compare() {
    std::size_t files = 0;
    for (auto& [group, known] : groups_) {
      for (const GroupModel& refused : std::exchange(known.refused, {})) {
        if (matches(group, refused)) known.before = refused;
      }
      if (std::exchange(known.is_unanswered, false) && matches(group, known.after))
        known.before = known.after;
      ASSERT_TRUE(matches(group, known.before)) << "group " << group;
      known.after = known.before;
      files += known.after.saved && known.after.saved->bytes.size() == kLarge ? 1 : 0;
    }
    EXPECT_EQ(machine.names("group-").size(), files);
  }
  // Returns how many groups differ from their models. Each of these must know what it lacks.
  int compare_after_damage() {
    int hit = 0;
    for (const auto& [group, known] : groups_) {
      if (matches(group, known.after)) continue;
      ++hit;
      EXPECT_TRUE(known.after.exists && knows_its_loss(group, known.after)) << "group " << group;
    }
    return hit;
  }

 private:
  struct Known {
    GroupModel before;
    GroupModel after;
    // A disk that needs space to overwrite may refuse a batch, keep it, and refuse to erase it.
    std::vector<GroupModel> refused;
    bool is_unanswered = false;
  };

  bool matches(std::uint64_t group, const GroupModel& model) {
    if (!machine.journal->contains(group) || !model.exists) {
      return machine.journal->contains(group) == model.exists;
    }
    const Loaded loaded = machine.load(group);
    const MemoryKind kind = model.writes.empty() ? MemoryKind::kAbsent : MemoryKind::kIntact;
    if (loaded.memory != kind || loaded.records != model.records()) return false;
    if (!loaded.snapshot || !model.saved) return !loaded.snapshot && !model.saved;
    const auto bytes = machine.read(group, {model.saved->round, 0, loaded.snapshot->size});
    return loaded.snapshot->round == model.saved->round && bytes.ok() &&
           *bytes == model.saved->bytes;
  }

  // A replay forgets the acceptances before a hole.
  bool knows_its_loss(std::uint64_t group, const GroupModel& model) {
    const Loaded loaded = machine.load(group);
    std::vector<Record> all;
    std::vector<Record> since_hole;
    for (const RecordPart& part : machine.parts_of(group, loaded)) {
      if (part.follows_hole) since_hole.clear();
      all.insert(all.end(), part.records.begin(), part.records.end());
      since_hole.insert(since_hole.end(), part.records.begin(), part.records.end());
    }
    const KnownLoss loss = loaded.loss.value_or(KnownLoss{});
    const RoundNum covered =
        std::max({loss.snapshot, loss.last_round, loaded.snapshot.value_or(SavedSnapshot{}).round});
    Record last_promise = kIdentity;
    bool has_entries = true;
    for (const Record& record : model.records()) {
      if (std::get_if<PromiseRecord>(&record) != nullptr) last_promise = record;
      const auto* const entry = std::get_if<AcceptedRecord>(&record);
      const bool is_needed = entry != nullptr && entry->run.first > covered;
      has_entries = has_entries && (!is_needed || std::ranges::count(since_hole, record) > 0);
    }
    return loaded.memory == MemoryKind::kIntact && all.front() == kIdentity && has_entries &&
           std::ranges::count(all, last_promise) > 0;
  }

  void begin_operation(std::uint64_t group) {
    Known& known = groups_[group];
    GroupModel& model = known.after;
    const auto done = [this, &known](const absl::Status& status) {
      EXPECT_TRUE(status.ok() || absl::IsResourceExhausted(status)) << status;
      refusals += status.ok() ? 0 : 1;
      known.is_unanswered = false;
      if (status.ok()) known.refused.clear();
      if (!status.ok() && machine.disk.faults().copies_on_write)
        known.refused.push_back(known.after);
      status.ok() ? known.before = known.after : known.after = known.before;
    };
    known.is_unanswered = true;
    const std::uint64_t dice = script_.next() % 20;
    const std::uint64_t round = ++round_;
    if (!std::exchange(model.exists, true)) {
      return machine.journal->create(group, GroupPast::kUnknown, done);
    }
    if (dice < 2 && !model.writes.empty()) {
      ++removals;
      model = {};
      machine.storages.erase(group);
      return machine.journal->remove(group, done);
    }
    if (dice < 7 && !model.writes.empty()) {
      model.saved = snapshot(round, dice % 2 == 0 ? kSmall : kLarge);
      return machine.storage(group).save(*model.saved, done);
    }
    if (model.writes.empty()) {
      model.writes.push_back(batch_of({kIdentity, GenesisRecord{}, promise(round)}));
    } else if (dice < 11) {
      const std::uint64_t base = dice % 2 == 0 ? round : model.saved_round().value();
      const bool is_first = !model.saved && base == 0;
      model.writes.push_back(
          checkpoint_of(is_first ? round : base, {kIdentity, GenesisRecord{}, promise(round)}));
    } else {
      model.writes.push_back(batch_of({accepted(round, 600)}));
    }
    (void)machine.storage(group).write(model.writes.back(), done);
  }

  Prng script_;
  std::uint64_t round_ = 1;
  std::map<std::uint64_t, Known> groups_;
};

class SharedJournalCrash : public ::testing::TestWithParam<TrapMoment> {
 protected:
  // For a workload that has run to its end.
  static void expect_thorough(const Workload& load, std::uint64_t steps) {
    EXPECT_GE(load.machine.journal->status().compactions, 3u);
    EXPECT_GE(load.removals, 5);
    RecordProperty("steps", static_cast<int>(steps));
  }
};

TEST_P(SharedJournalCrash, LosesNothingAndBringsNothingBackAtAnyStep) {
  for (std::uint64_t step = 1; !HasFailure(); ++step) {
    for (std::uint64_t way = 0; way < 3; ++way) {
      SCOPED_TRACE("step " + std::to_string(step) + ", way " + std::to_string(way));
      Workload load(step);
      load.set_trap(step, GetParam());
      load.run(Workload::kTurns);
      if (!load.has_sprung) return expect_thorough(load, step);
      load.end_life(way);
      // The start is struck too, or the compaction that it takes up again.
      load.set_trap(1 + load.machine.prng.next() % 40, GetParam());
      (void)load.machine.start();
      load.end_life(way + step);
      load.start_and_compare();
      load.run(12);
      load.end_life(2);
      load.start_and_compare();
    }
  }
}

INSTANTIATE_TEST_SUITE_P(All, SharedJournalCrash,
                         ::testing::Values(TrapMoment::kBefore, TrapMoment::kWithin,
                                           TrapMoment::kAfter));

TEST(SharedJournalCrashOnFullDisk, ARefusedOperationChangesNothing) {
  int refusals = 0;
  for (std::uint64_t seed = 1; seed <= 300 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Workload load(seed);
    load.machine.disk.faults().copies_on_write = seed % 2 == 0;
    for (int life = 0; life < 3; ++life) {
      load.run_with_changing_space();
      load.end_life(seed);
      load.machine.disk.faults().capacity.reset();
      load.start_and_compare();
    }
    refusals += load.refusals;
  }
  EXPECT_GT(refusals, 1000);
}

// The first start is struck too, while it mends the groups or compacts the log.
MemoryKind start_after_rot(Workload& load, const std::string& name, std::uint64_t offset) {
  SCOPED_TRACE(name + " at " + std::to_string(offset));
  EXPECT_TRUE(load.machine.disk.rot(name, offset));
  load.set_trap(1 + load.machine.prng.below(80), static_cast<TrapMoment>(offset % 3));
  (void)load.machine.start();
  load.end_life(2);
  return load.machine.restart().memory;
}

TEST(SharedJournalRot, ADamagedByteCostsAllGroupsOnlyInTheFirstSector) {
  Workload load(1);
  load.run(Workload::kTurns);
  load.machine.close();
  const SimulatedDisk::Volume volume = load.machine.disk.volume();
  const std::vector<std::string> segments = load.machine.names("segment-");
  const std::string first_segment =
      *std::ranges::find_if(segments, [](const auto& name) { return !name.ends_with(".new"); });
  std::map<int, int> hits;
  for (const auto& [name, file] : volume) {
    if (name.starts_with("group-") || name.ends_with(".new")) continue;
    for (std::uint64_t offset = 0; offset < file.content.size() && !HasFailure(); offset += 37) {
      load.machine.close();
      load.machine.disk.roll_back(volume);
      const bool is_kept = start_after_rot(load, name, offset) == MemoryKind::kIntact;
      EXPECT_EQ(is_kept, name != first_segment || offset >= 512) << name << " at " << offset;
      if (is_kept) ++hits[load.compare_after_damage()];
    }
  }
  EXPECT_GT(hits[0], 0);
  EXPECT_GT(hits[1], 10);
}

}  // namespace
}  // namespace synod::testing
