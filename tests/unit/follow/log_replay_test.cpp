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
