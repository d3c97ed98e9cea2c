#include "node/storage/snapshot_holds.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

// Removes a snapshot as early as the contract allows.
class EagerStorage final : public Storage {
 public:
  void load(LoadDone) override {}
  WriteStart write(const WriteBatch&, WriteDone) override { return WriteStart::kWritten; }
  void save(const SnapshotPart&, WriteDone) override {}
  void read(const SnapshotRange&, SnapshotReadDone) override {}
  void hold(const std::set<RoundNum>& rounds) override { snapshots_.hold(rounds); }
  std::uint64_t size() const override { return 0; }

  SavedSnapshot finish(std::uint64_t round) {
    snapshots_.save({.round = RoundNum(round), .bytes = {}, .is_last = true});
    return *snapshots_.saved();
  }
  bool has(std::uint64_t round) const { return snapshots_.read({RoundNum(round)}).has_value(); }

 private:
  MemorySnapshots snapshots_;
};

TEST(SnapshotHolds, ABackupAndATransferKeepTheirSnapshotsUntilTheyEnd) {
  EagerStorage storage;
  SnapshotHolds holds(storage);
  holds.saved(storage.finish(1));
  holds.set_sent(RoundNum(1));
  holds.saved(storage.finish(2));
  EXPECT_EQ(holds.lend().value().round, RoundNum(2));
  holds.saved(storage.finish(3));
  holds.saved(storage.finish(4));
  EXPECT_TRUE(storage.has(1) && storage.has(2) && !storage.has(3));
  holds.set_sent(std::nullopt);
  EXPECT_TRUE(!storage.has(1) && storage.has(2));
  holds.take_back();
  EXPECT_TRUE(!storage.has(2) && storage.has(4));
}

TEST(SnapshotHolds, ALentSnapshotIsThereAlthoughTheStorageHasJustFinishedANewerOne) {
  EagerStorage storage;
  SnapshotHolds holds(storage);
  holds.saved(storage.finish(1));
  const SavedSnapshot newer = storage.finish(2);
  EXPECT_EQ(holds.lend().value().round, RoundNum(1));
  holds.saved(newer);
  EXPECT_TRUE(storage.has(1));
}

}  // namespace
}  // namespace synod
