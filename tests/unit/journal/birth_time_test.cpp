// A power failure on btrfs can replace the birth time of a live file. That makes no copy.
#include <gtest/gtest.h>

#include "host/posix/posix_operations.hpp"
#include "journal/copies.hpp"
#include "journal/image.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

class LostBirthTime : public ::testing::Test {
 protected:
  LostBirthTime() {
    EXPECT_TRUE(node.open_and_load().ok());
    EXPECT_TRUE(node.write(batch_of({kAll[0], kAll[1]})).ok());
    EXPECT_TRUE(node.write(batch_of({kAll[2], kAll[3]})).ok());
    node.crash();
  }

  // The disk keeps the files and their numbers, but reports this birth time for all of them.
  void replace_births(std::uint64_t born, bool is_known_as_lost = true) {
    SimulatedDisk::Volume volume = node.disk.volume();
    for (auto& [name, file] : volume)
      file.identity = {file.identity.number, born, is_known_as_lost};
    node.disk.roll_back(volume);
  }
  MemoryKind start() { return node.open_and_load().value().memory; }

  JournalOnDisk node;
};

TEST_F(LostBirthTime, LeavesTheJournalIntactThroughSeveralPowerFailures) {
  std::vector<Record> written = kAll;
  for (const std::uint64_t born : {0ull, 0xdeadbeef00000000ull, 4096ull}) {
    replace_births(born);
    const Loaded loaded = node.open_and_load().value();
    ASSERT_EQ(loaded.memory, MemoryKind::kIntact) << loaded.detail;
    EXPECT_TRUE(loaded.records == written);
    written.push_back(promise(written.size()));
    ASSERT_TRUE(node.write(batch_of({written.back()})).ok());
    node.crash();
  }
}

TEST_F(LostBirthTime, MakesNoCopyForTheTools) {
  replace_births(0);
  node.open();
  std::optional<journal_format::Image> image;
  journal_format::read_image(*node.files, [&](auto read) { image = *std::move(read); });
  node.loop.run();
  EXPECT_TRUE(image->copied(image->in_place, image->scan(image->in_place)).empty());
}

TEST_F(LostBirthTime, DoesNotHideACopyInOtherInodes) {
  node.disk.become(node.disk.image());
  replace_births(0);
  EXPECT_EQ(start(), MemoryKind::kDamaged);
}

TEST_F(LostBirthTime, IsNotAssumedOfACopyThatGotTheSameInodes) {
  replace_births(0, false);
  EXPECT_EQ(start(), MemoryKind::kDamaged);
}

TEST(BirthTime, CannotBeReplacedByAnUnknownInodeNumber) {
  EXPECT_FALSE(journal_format::is_original({0, 77}, {0, 0, true}));
}

TEST(BirthTime, IsImpossibleUnlessACopyCouldHaveIt) {
  constexpr std::int64_t kChanged = 1'800'000'000;
  EXPECT_FALSE(posix::is_impossible_birth(kChanged, 999'999'999, kChanged));
  EXPECT_FALSE(posix::is_impossible_birth(kChanged - 86'400 * 365, 0, kChanged));
  for (const std::int64_t seconds : {std::int64_t{0}, std::int64_t{-1}, kChanged + 1, 1l << 24}) {
    EXPECT_TRUE(posix::is_impossible_birth(seconds, 0, kChanged)) << seconds;
  }
  EXPECT_TRUE(posix::is_impossible_birth(kChanged, 1'000'000'000, kChanged));
}

}  // namespace
}  // namespace synod::testing
