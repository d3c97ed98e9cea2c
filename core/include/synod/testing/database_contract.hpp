// File: database_contract.hpp
//
// What every Database must do, as a GoogleTest suite for your own:
//
//   INSTANTIATE_TEST_SUITE_P(Mine, DatabaseContract, ::testing::Values(DatabaseFactory{
//       "mine", [] { return std::make_unique<MyDatabaseUnderTest>(); }}));
//
// inside namespace synod::testing, in one source file. It cuts no power, so it cannot tell whether
// sync() reaches the disk. See docs/how-to/databases.md.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include <synod/testing/database_fixture.hpp>

namespace synod::testing {

// The suite. Its parameter makes the databases.
class DatabaseContract : public DatabaseFixture {};

// Each name states a rule.
TEST_P(DatabaseContract, ANewDatabaseIsEmptyAndStaysSoWithoutACommit) {
  DatabaseDriver own = make();
  EXPECT_TRUE(own.open().empty());
  EXPECT_TRUE(own.reopen().empty());
  EXPECT_EQ(own.committed("key"), std::nullopt);
  EXPECT_EQ(DatabaseDriver::row(*own.view(), 1), "");
}

TEST_P(DatabaseContract, OpenFindsTheDataAndTheRowsInTheirOrder) {
  constexpr std::uint64_t kLargest = (std::uint64_t(1) << 63) - 1;
  const std::string binary("\0\xff\0", 3);
  DatabaseDriver own = opened();
  own.write("key", "value", {head(256, "b"), head(kLargest, binary), head(0, "old"), head(7, "x")});
  own.write("other", "more", {head(0, "new"), head(1, "a"), head(7, ""), head(8, "")});
  EXPECT_EQ(own.reopen(),
            (Rows{head(0, "new"), head(1, "a"), head(256, "b"), head(kLargest, binary)}));
  EXPECT_EQ(own.committed("key"), "value");
  EXPECT_EQ(DatabaseDriver::row(*own.view(), kLargest), binary);
  EXPECT_EQ(DatabaseDriver::row(*own.view(), 7), "");
}

TEST_P(DatabaseContract, OnlyATransactionSeesItsWritesBeforeTheCommit) {
  DatabaseDriver own = opened();
  own.write("erased", "value");
  own.begin();
  own.put("key", "value");
  own.erase("erased");
  EXPECT_EQ(own.get("key"), "value");
  EXPECT_EQ(own.get("erased"), std::nullopt);
  EXPECT_EQ(own.committed("key"), std::nullopt);
  EXPECT_EQ(own.committed("erased"), "value");
  EXPECT_TRUE(own->trouble().ok());
  own.commit();
  EXPECT_EQ(own.committed("key"), "value");
  EXPECT_EQ(own.committed("erased"), std::nullopt);
}

TEST_P(DatabaseContract, RollingBackDiscardsTheTransactionAndNothingElse) {
  DatabaseDriver own = opened();
  own.write("key", "old");
  own->roll_back();
  own.begin();
  own.put("key", "new");
  own->roll_back();
  own.write("other", "value");
  EXPECT_EQ(own.committed("key"), "old");
}

TEST_P(DatabaseContract, TheDestructorDiscardsTheTransaction) {
  DatabaseDriver own = opened();
  own.write("key", "old", {head(1, "row")});
  own.begin();
  own.put("key", "new");
  EXPECT_EQ(own.reopen(), Rows{head(1, "row")});
  EXPECT_EQ(own.committed("key"), "old");
}

TEST_P(DatabaseContract, ASecondNodeCannotOpenIt) {
  DatabaseDriver own = opened();
  EXPECT_FALSE(own.place().database()->open().ok());
  EXPECT_FALSE(own.place().database()->open().ok()) << "the refused node released the lock";
  own.write("key", "value");
  EXPECT_EQ(own.committed("key"), "value");
}

TEST_P(DatabaseContract, DataWithoutRowsIsRefusedEachTime) {
  DatabaseDriver own = opened();
  own.write("key", "value", {});
  own.close();
  EXPECT_FALSE(own.place().database()->open().ok());
  EXPECT_FALSE(own.place().database()->open().ok()) << "the refusal changed the database";
}

TEST_P(DatabaseContract, AViewKeepsItsCommitEvenIfItHasNotReadYet) {
  DatabaseDriver own = opened();
  own.write("key", "old", {head(1, "old")});
  const std::uint64_t digest = own.digest();
  const auto view = own.view();
  own.write("key", "new", {head(1, "new")});
  EXPECT_EQ(own.get(*view, "key"), "old");
  EXPECT_EQ(DatabaseDriver::row(*view, 1), "old");
  EXPECT_EQ(DatabaseDriver::digest(*view), digest);
  EXPECT_TRUE(view->trouble().ok());
}

TEST_P(DatabaseContract, TheDigestDependsOnTheDataAlone) {
  DatabaseDriver own = opened();
  DatabaseDriver other = opened();
  own.write("a", "1", {head(1, "own")});
  own.write("b", "2", {});
  other.write("b", "1", {head(2, "other")});
  other.write("a", "2", {});
  EXPECT_NE(own.digest(), other.digest());
  other.write("b", "2", {});
  other.write("a", "1", {});
  EXPECT_EQ(own.digest(), other.digest());
  other.write("c", "", {});
  EXPECT_NE(own.digest(), other.digest());
}

TEST_P(DatabaseContract, ClearErasesDataAndRowsOnlyWithTheCommit) {
  DatabaseDriver own = opened();
  own.write("key", "value", {head(1, "old")});
  own.begin();
  DatabaseDriver::expect(own->clear());
  EXPECT_EQ(own.committed("key"), "value");
  own->roll_back();
  EXPECT_EQ(own.reopen(), Rows{head(1, "old")});
  EXPECT_EQ(own.committed("key"), "value");
  own.begin();
  DatabaseDriver::expect(own->clear());
  EXPECT_EQ(own.get("key"), std::nullopt);
  own.put("later", "value");
  own.commit({head(2, "new")});
  EXPECT_EQ(own.reopen(), Rows{head(2, "new")});
  EXPECT_EQ(own.committed("key"), std::nullopt);
  EXPECT_EQ(own.committed("later"), "value");
}

TEST_P(DatabaseContract, ThePiecesAreThoseOfTheViewsCommit) {
  DatabaseDriver source = filled();
  const std::uint64_t digest = source.digest();
  const auto view = source.view();
  Pieces pieces;
  do {
    source.begin();
    source.put("new " + std::to_string(pieces.size()), "value");
    source.put(std::to_string(2 * pieces.size()), "changed");
    source.erase(std::to_string(2 * pieces.size() + 1));
    source.commit();
  } while (DatabaseDriver::add_piece(*view, pieces));
  DatabaseDriver target = opened();
  target.write("stale", "value");
  target.load(pieces, {head(1, "loaded")});
  EXPECT_EQ(target.digest(), digest);
  EXPECT_EQ(target.reopen(), Rows{head(1, "loaded")});
  EXPECT_EQ(target.digest(), digest);
}

TEST_P(DatabaseContract, StagedPiecesReplaceDataAndRowsOnlyWithTheCommitOfTheSwitch) {
  DatabaseDriver own = opened();
  if (!own->can_stage()) return;
  DatabaseDriver source = filled();
  const Pieces pieces = source.pieces();
  DatabaseDriver::expect(own->stage(pieces.front()));
  own->drop_staged();
  for (const Bytes& piece : pieces) {
    own.write("stale", "value", {head(2, "old")});
    own.begin();
    DatabaseDriver::expect(own->stage(piece));
    own->roll_back();
  }
  own.begin();
  DatabaseDriver::expect(own->switch_to_staged());
  own->roll_back();
  EXPECT_EQ(own.committed("stale"), "value");
  own.begin();
  DatabaseDriver::expect(own->switch_to_staged());
  own.commit({head(3, "new")});
  EXPECT_EQ(own.digest(), source.digest());
  EXPECT_EQ(own.reopen(), Rows{head(3, "new")});
  EXPECT_EQ(own.digest(), source.digest());
}

TEST_P(DatabaseContract, AnEmptyDatabaseCanBeSent) {
  DatabaseDriver source = opened();
  DatabaseDriver target = opened();
  target.write("stale", "value");
  target.load(source.pieces());
  EXPECT_EQ(target.digest(), source.digest());
  target.write("key", "value");
  EXPECT_EQ(target.committed("key"), "value");
}

TEST_P(DatabaseContract, AViewOutlivesALoad) {
  DatabaseDriver source = opened();
  DatabaseDriver own = opened();
  source.write("key", "loaded");
  own.write("key", "old");
  auto view = own.view();
  own.load(source.pieces());
  own.write("later", "value");
  EXPECT_EQ(own.get(*view, "key"), "old");
  source.load(DatabaseDriver::pieces(*view));
  EXPECT_EQ(source.committed("key"), "old");
  view.reset();
  own.write("last", "value");
  own.reopen();
  EXPECT_EQ(own.committed("key"), "loaded");
  EXPECT_EQ(own.committed("later"), "value");
}

TEST_P(DatabaseContract, EachTransactionOfALoadCanBeRepeated) {
  DatabaseDriver source = filled();
  DatabaseDriver target = opened();
  const Pieces pieces = source.pieces();
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    const auto step = [&] {
      target.begin();
      if (i == 0) DatabaseDriver::expect(target->clear());
      DatabaseDriver::expect(target->restore(pieces[i]));
      if (i + 1 == pieces.size()) DatabaseDriver::expect(target->end_restore());
    };
    step();
    target->roll_back();
    step();
    target.commit();
  }
  EXPECT_EQ(target.digest(), source.digest());
}

TEST_P(DatabaseContract, AnInterruptedLoadLeavesNothingInTheNext) {
  const Pieces abandoned = filled().pieces();
  DatabaseDriver source = opened();
  source.write("key", "value");
  DatabaseDriver target = opened();
  for (const bool restarts : {false, true}) {
    target.begin();
    DatabaseDriver::expect(target->clear());
    DatabaseDriver::expect(target->restore(abandoned.at(0)));
    target.commit({head(1, "loading")});
    if (restarts) {
      EXPECT_EQ(target.reopen(), Rows{head(1, "loading")});
    }
    target.load(source.pieces());
    EXPECT_EQ(target.digest(), source.digest());
  }
}

TEST_P(DatabaseContract, AMalformedPieceIsRefusedForGood) {
  DatabaseDriver source = opened();
  source.write("key", "value");
  const Pieces pieces = source.pieces();
  Pieces cut = pieces;
  cut.at(0).pop_back();
  DatabaseDriver target = opened();
  for (const Pieces& wrong : {cut, Pieces{Bytes(100, std::byte(0xff))}}) {
    target.begin();
    absl::Status status = target->clear();
    for (const Bytes& piece : wrong) status.Update(target->restore(piece));
    if (status.ok()) status = target->end_restore();
    EXPECT_FALSE(status.ok() || absl::IsUnavailable(status) || absl::IsResourceExhausted(status))
        << status;
    target->roll_back();
  }
  target.load(pieces);
  EXPECT_EQ(target.digest(), source.digest());
}

TEST_P(DatabaseContract, AnotherThreadSyncsAndSeesWholeCommits) {
  DatabaseDriver own = opened();
  own.write("key", "0", {head(1, "0")});
  std::atomic<bool> is_done = false;
  std::thread reader([&] {
    do {
      const auto view = own.view();
      EXPECT_EQ(own.get(*view, "key").value_or("loading"), DatabaseDriver::row(*view, 1));
      DatabaseDriver::expect(own->sync());
    } while (!is_done);
  });
  for (int i = 1; i <= 100; ++i) {
    own.write("key", std::to_string(i), {head(1, std::to_string(i))});
    if (i != 50) continue;
    own.begin();
    DatabaseDriver::expect(own->clear());
    own.commit({head(1, "loading")});
  }
  is_done = true;
  reader.join();
}

}  // namespace synod::testing
