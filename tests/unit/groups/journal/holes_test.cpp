// Holes in the shared log cost only the groups whose items they held.
#include <algorithm>

#include "groups/journal/history.hpp"
#include "unit/groups/journal/machine.hpp"

namespace synod::testing {
namespace {

class SharedJournalHoles : public ::testing::Test, public Machine {
 protected:
  SharedJournalHoles() {
    restart();
    populate(1, 3, founded_);
  }

  // Returns where the next batch begins, provided that it fits into the segment.
  std::pair<std::string, std::uint64_t> next_batch() {
    std::vector<std::string> segments = names("segment-");
    std::ranges::reverse(segments);
    for (const std::string& name : segments) {
      const std::size_t last = Payload::copy_of(*disk.content(name)).text().find_last_not_of('\0');
      if (last != std::string_view::npos) return {name, last / 512 * 512 + 512};
    }
    return {};
  }
  // The batch that `change` writes is damaged at the next start.
  template <class Change>
  void lose(const Change& change) {
    const auto [name, offset] = next_batch();
    ASSERT_TRUE(change().ok());
    ASSERT_EQ((*disk.content(name)) [offset], std::byte { 'S' });
    disk.make_unreadable(name, offset);
  }
  // With a hole as an identity of no memory.
  std::vector<Record> replayed(std::uint64_t group) {
    std::vector<Record> all;
    for (const RecordPart& part : parts_of(group, load(group))) {
      if (part.follows_hole) all.emplace_back(IdentityRecord{});
      all.insert(all.end(), part.records.begin(), part.records.end());
    }
    return all;
  }

  const Record genesis_ = GenesisRecord{};
  const Record hole_ = IdentityRecord{};
  const std::vector<Record> founded_ = {kIdentity, genesis_, accepted(1, 10)};
};

TEST_F(SharedJournalHoles, AGroupKeepsItsPromiseAndKnowsItsLossUntilACheckpoint) {
  const Record lease = LeaseRecord{std::chrono::seconds(2)};
  lose([&] { return write(1, batch_of({promise(7), lease, accepted(9, 10)})); });
  ASSERT_TRUE(write(1, batch_of({accepted(2, 10)})).ok());
  EXPECT_TRUE(restart().detail.ends_with("The damage has hit 1 of 3 groups: 1"));
  EXPECT_EQ(journal->status().compactions, 1u);
  for (int life = 0; life < 2; ++life) {
    EXPECT_EQ(load(1).loss.value().last_round, RoundNum(9));
    EXPECT_EQ(replayed(1), (std::vector<Record>{kIdentity, genesis_, accepted(1, 10), hole_,
                                                accepted(2, 10), promise(7), lease}));
    EXPECT_EQ(load(2).records, founded_);
    EXPECT_EQ(restart().detail, "");
  }
  const auto read_again = [this](auto done) { storage(1).read_records(done); };
  EXPECT_TRUE(absl::IsDataLoss(await<absl::StatusOr<RecordPart>>(read_again).status()));
  ASSERT_TRUE(save(1, snapshot(8, kSmall)).ok());
  EXPECT_TRUE(load(1).loss.has_value());
  ASSERT_TRUE(write(1, checkpoint_of(8, {kIdentity, genesis_})).ok());
  EXPECT_FALSE(load(1).loss.has_value());
  EXPECT_EQ(await<absl::StatusOr<RecordPart>>(read_again).value().records, load(1).records);
}

// The next inventory comes from the writes that the start has found.
TEST_F(SharedJournalHoles, APromiseFromBeforeAStartIsKeptWhetherOrNotItsGroupWasLoaded) {
  for (const std::uint64_t group : {1, 2}) {
    const auto [name, offset] = next_batch();
    ASSERT_TRUE(write(group, batch_of({promise(7)})).ok());
    ASSERT_EQ(restart().detail, "");
    if (group == 1) load(group);
    ASSERT_TRUE(write(3, batch_of({promise(group)})).ok());
    journal->mark_durable();
    loop.run();
    close();
    disk.make_unreadable(name, offset);
    EXPECT_TRUE(restart().detail.ends_with("1 of 3 groups: " + std::to_string(group)));
    EXPECT_EQ(replayed(group),
              (std::vector<Record>{kIdentity, genesis_, accepted(1, 10), hole_, promise(7)}));
  }
}

TEST_F(SharedJournalHoles, ACreationStaysAndARemovalToo) {
  lose([&] { return create(4); });
  ASSERT_TRUE(write(4, batch_of(founded_)).ok());
  lose([&] { return remove(2); });
  for (int life = 0; life < 2; ++life) {
    restart();
    EXPECT_EQ(journal->groups(), (std::vector<std::uint64_t>{1, 3, 4}));
    EXPECT_EQ(load(4).records, founded_);
  }
}

// The earlier acceptance need not be what was chosen, and the commit mark would commit it.
TEST_F(SharedJournalHoles, ALostSmallSnapshotIsNotMadeUpForByEarlierWrites) {
  lose([&] { return save(1, snapshot(5, kSmall)); });
  journal->mark_durable();
  ASSERT_TRUE(write(1, checkpoint_of(5, {kIdentity, genesis_})).ok());
  cut_power();
  restart();
  EXPECT_EQ(load(1).loss.value().snapshot, RoundNum(5));
  EXPECT_EQ(std::ranges::count(replayed(1), accepted(1, 10)), 0);
}

TEST_F(SharedJournalHoles, AGroupWithoutAGenesisLosesItsMemoryAlone) {
  ASSERT_TRUE(create(4).ok());
  lose([&] { return write(4, batch_of({kIdentity, GenesisVoteRecord{}})); });
  restart();
  EXPECT_EQ(load(4).memory, MemoryKind::kDamaged);
  EXPECT_EQ(load(1).records, founded_);
  EXPECT_FALSE(journal->status().has_lost_groups);
}

TEST_F(SharedJournalHoles, AMendedGroupStillHearsOfADoubt) {
  lose([&] { return write(1, batch_of({accepted(2, 10)})); });
  ASSERT_TRUE(write(2, batch_of({promise(1)})).ok());
  journal->mark_durable();
  lose([&] { return write(1, batch_of({promise(5)})); });
  cut_power();
  for (int life = 0; life < 2; ++life) {
    restart();
    const Loaded loaded = load(1);
    EXPECT_TRUE(loaded.loss.has_value() && !loaded.is_fresh && !loaded.was_closed);
  }
}

// As after a return to a release that keeps no inventory.
TEST_F(SharedJournalHoles, AnInventoryThatEndsBeforeTheHoleIsNotUsed) {
  journal->mark_durable();
  loop.run();
  const std::string name = names("inventory-").at(0);
  const Bytes earlier = *disk.content(name);
  lose([&] { return write(1, batch_of({promise(5)})); });
  close();
  disk.put(name, earlier);
  EXPECT_EQ(restart().memory, MemoryKind::kDamaged);
}

TEST_F(SharedJournalHoles, ALostSealCostsNothing) {
  churn_until_compacted(2);
  close();
  ASSERT_TRUE(disk.rot(names("snapshot-").at(0), 10));
  restart();
  EXPECT_EQ(load(1).records, founded_);
  EXPECT_EQ(restart().detail, "");
}

TEST_F(SharedJournalHoles, TheInventoryDoesNotGrowForEver) {
  for (int batch = 0; batch < 100; ++batch) {
    ASSERT_TRUE(write(1, batch_of({promise(1)})).ok());
    journal->mark_durable();
    loop.run();
    ASSERT_EQ(names("inventory-").size(), 1u);
    EXPECT_LT(disk.content(names("inventory-").at(0))->size(), 2048u);
  }
}

// A release without mended writes then fetches a snapshot of that round before the group votes.
TEST(MendedWrite, IsACheckpointOfTheLastRoundWithThePromiseAndTheGenesis) {
  using namespace groups::shared_format;
  GroupFacts facts;
  facts.add(std::vector<Record>{kIdentity, GenesisRecord{}, promise(7), accepted(9, 1)}, {});
  const std::vector<Item> writes = {{{ItemKind::kWrite, 1, 2, 1}, Payload()}};
  const WriteBatch mended = mend(writes, facts).value();
  EXPECT_TRUE(mended.checkpoint);
  EXPECT_EQ(mended.checkpoint_round, RoundNum(9));
  EXPECT_EQ(mended.records,
            (std::vector<Record>{kIdentity, kIdentity, CommitMarkRecord{RoundNum(0)},
                                 GenesisRecord{}, kIdentity, promise(7)}));
}

}  // namespace
}  // namespace synod::testing
