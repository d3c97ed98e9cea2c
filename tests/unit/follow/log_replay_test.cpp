#include "journal/follow/log_replay.hpp"

#include <string>

#include <gtest/gtest.h>

#include <synod/hash.hpp>

namespace synod::follow {
namespace {

class LogReplayTest : public ::testing::Test {
 protected:
  LogReplayTest() { replay_.add(GenesisRecord{}); }

  static PlacedEntry placed(std::uint64_t round, char letter) {
    Entry entry;
    entry.id.number = static_cast<unsigned char>(letter);
    entry.kind = EntryKind::kState;
    entry.payload = Payload::copy_of(std::string(1, letter));
    return {RoundNum(round), {}, entry};
  }
  void accept(std::uint64_t round, char letter) {
    replay_.add(AcceptedRecord{placed(round, letter)});
  }
  void mark(std::uint64_t round) { replay_.add(CommitMarkRecord{RoundNum(round)}); }
  // The journal has had a snapshot of this log.
  void snapshot_of(const std::string& log) {
    std::uint64_t digest = 0;
    for (std::uint64_t round = 1; round <= log.size(); ++round) {
      digest = mix(digest ^ mix(round ^ hash_of(placed(round, log[round - 1]).entry.id)));
    }
    digests_[RoundNum(log.size())] = digest;
  }
  [[nodiscard]] std::string letters() const {
    std::string all;
    for (const auto& each : replay_.window().page({}, 4096).entries) all += each.entry.text();
    return all;
  }

  Digests digests_;
  LogReplay replay_{{}, digests_};
};

TEST_F(LogReplayTest, AnAcceptanceCountsOnlyBelowAMarkAndOnlyTheLastOne) {
  accept(1, 'x');
  accept(1, 'a');
  accept(2, 'b');
  EXPECT_EQ(letters(), "");
  mark(1);
  EXPECT_EQ(letters(), "a");
}

TEST_F(LogReplayTest, ACommittedEntryReplacesTheAcceptance) {
  accept(1, 'a');
  accept(2, 'x');
  replay_.add(CommittedRecord{placed(2, 'b')});
  accept(2, 'x');  // A checkpoint writes it again.
  mark(2);
  EXPECT_EQ(letters(), "ab");
}

TEST_F(LogReplayTest, AMarkOverAMissingRoundIsAGap) {
  accept(1, 'a');
  accept(3, 'c');
  mark(3);
  EXPECT_TRUE(replay_.has_gap());
  EXPECT_EQ(letters(), "a");
}

TEST_F(LogReplayTest, AMarkDoesNotProveTheAcceptancesThatASnapshotHasReplaced) {
  snapshot_of("ab");
  accept(1, 'a');
  mark(1);
  accept(2, 'x');
  accept(3, 'c');
  mark(3);
  EXPECT_TRUE(replay_.has_gap());
  EXPECT_EQ(letters(), "a");
}

TEST_F(LogReplayTest, TheDigestOfASnapshotProvesAcceptancesWithoutAMark) {
  snapshot_of("ab");
  accept(1, 'a');
  accept(2, 'b');
  accept(3, 'x');
  replay_.add_checkpoint(RoundNum(2));
  EXPECT_FALSE(replay_.has_gap());
  EXPECT_EQ(letters(), "ab");
}

TEST_F(LogReplayTest, AReplayFromABookmarkGetsWhatWasHeldAndStopsWhereTheVerdictsEnd) {
  replay_.add(AcceptedRecord{placed(1, 'a')}, {.number = 1});
  replay_.add(AcceptedRecord{placed(2, 'b')}, {.number = 2});
  replay_.add(CommitMarkRecord{RoundNum(1)}, {.number = 3});
  const Bookmark from = replay_.bookmark({.number = 4});
  EXPECT_EQ(from.place.number, 2u);
  Stretches known;
  known.add({from, {true, false}});
  LogReplay replay(from, known, digests_, Selection::kEffects);
  for (const std::uint64_t round : {2, 3, 4}) replay.add(AcceptedRecord{placed(round, 'b')});
  replay.add(CommitMarkRecord{RoundNum(4)});
  EXPECT_TRUE(replay.lacks_verdict());
  const FeedPage<Payload> page = replay.window().page(RoundNum(1), 4096);
  ASSERT_EQ(page.entries.size(), 1u);
  EXPECT_EQ(page.entries[0].round, RoundNum(3));
  EXPECT_EQ(page.through, RoundNum(3));
}

TEST(StretchesTest, NoStretchHidesAnotherAndSmallOnesJoin) {
  Stretches known;
  const auto add = [&known](std::uint64_t after, std::size_t count, std::uint64_t segment) {
    known.add({{RoundNum(after), 0, {.segment = segment}}, std::vector<bool>(count)});
  };
  add(2, 2, 1);
  add(0, 10, 2);
  add(5, 1, 3);
  add(10, 5, 2);
  for (std::uint64_t after = 0; after < 15; ++after)
    EXPECT_EQ(known.find(RoundNum(after)), known.find(RoundNum(14))) << after;
  EXPECT_NE(known.find(RoundNum(14)), nullptr);
  EXPECT_EQ(known.find(RoundNum(15)), nullptr);
  known.forget_before_segment(3);
  EXPECT_EQ(known.find(RoundNum(0)), nullptr);
}

TEST_F(LogReplayTest, ANodeThatLagsGetsEveryChosenRoundWithItsNumber) {
  LogReplay replay({}, digests_, LogReplay::kAllApplied, Selection::kAllRounds);
  PlacedEntry noop = placed(1, 'a');
  noop.entry.kind = EntryKind::kNoop;
  noop.coord.proposer = NodeId(2);
  const std::vector<Record> records = {GenesisRecord{},
                                       AcceptedRecord{placed(1, 'x')},
                                       AcceptedRecord{noop},
                                       AcceptedRecord{placed(2, 'x')},
                                       CommittedRecord{placed(2, 'b')},
                                       AcceptedRecord{placed(3, 'x')},
                                       CommitMarkRecord{RoundNum(2)}};
  for (const Record& record : records) replay.add(record);
  EXPECT_EQ(replay.window().rounds(), (std::deque{noop, placed(2, 'b')}));
}

// The chosen copy of the entry may have released other outcomes, which the digest does not show.
TEST_F(LogReplayTest, ASnapshotProvesNoAcceptanceToANodeThatLags) {
  snapshot_of("a");
  for (const bool is_marked : {false, true}) {
    LogReplay replay({}, digests_, LogReplay::kAllApplied, Selection::kAllRounds);
    replay.add(GenesisRecord{});
    replay.add(AcceptedRecord{placed(1, 'a')});
    if (is_marked) replay.add(CommitMarkRecord{RoundNum(1)});
    replay.add_checkpoint(RoundNum(1));
    replay.add(CommitMarkRecord{RoundNum(1)});
    EXPECT_NE(replay.has_gap(), is_marked);
    EXPECT_NE(replay.window().rounds().empty(), is_marked);
  }
}

}  // namespace
}  // namespace synod::follow
