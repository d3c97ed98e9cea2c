#include "protocol/members/salvage.hpp"

#include <gtest/gtest.h>

#include <set>

#include "protocol/log/leap.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using namespace std::chrono_literals;

class SalvageTest : public ::testing::Test {
 protected:
  std::string add(std::vector<Record> records, RoundNum needed = {}) {
    records.insert(records.begin(), GenesisRecord{genesis_of({1, 2, 3})});
    return salvage_.add({std::move(records), nullptr}, needed).refusal;
  }
  static Record accepted(std::uint64_t round, std::uint64_t counter, char text) {
    return AcceptedRecord{placed(round, c(counter), entry(text, std::string(1, text)))};
  }
  Salvage::Result result() { return salvage_.finish(n(3), Incarnation(777)); }
  // One letter for each round, a dot for a no-op.
  std::string log() {
    std::string letters;
    for (const auto& [each] : all_of<CommittedRecord>(result().memory.records)) {
      letters += each.entry.kind == EntryKind::kNoop ? "." : each.entry.payload.text();
    }
    return letters;
  }

  Salvage salvage_{ClusterId::of("test")};
};

TEST_F(SalvageTest, ACommittedEntryWinsAndOtherwiseTheHighestNumber) {
  add({accepted(1, 1, 'a'), CommitMarkRecord{r(1)}, accepted(2, 1, 'b'), accepted(3, 3, 'c')});
  add({accepted(1, 2, 'x'), accepted(2, 2, 'y'), accepted(3, 2, 'z')});
  EXPECT_EQ(log(), "ayc");
  EXPECT_EQ(result().unconfirmed, (std::vector<RoundRange>{{r(2), r(3)}}));
  EXPECT_NE(result().new_cluster, result().old_cluster);
}

TEST_F(SalvageTest, ASnapshotThatNoEntryFollowsLeapsAtOnceAndALogEndsWithItsLeap) {
  const SnapshotHead head{r(9), 0, {genesis_of({1, 2, 3}), {}, r(9), {}, 0}, {}, Origins(8)};
  const auto snapshot =
      std::make_shared<const Snapshot>(Snapshot{r(9), sealed(begin_snapshot(head))});
  ASSERT_EQ(salvage_.add(Salvage::Memory{{}, snapshot}).refusal, "");
  const auto leap = [this](std::uint64_t to) {
    return salvage_.finish(n(3), Incarnation(7), r(to));
  };
  EXPECT_EQ(result().next, r(10));
  EXPECT_EQ(leap(500).last, r(9));
  EXPECT_EQ(leap(500).next, r(501));
  EXPECT_EQ(head_of(*leap(500).memory.snapshot).value().round, r(500));
  EXPECT_EQ(all_of<CommitMarkRecord>(leap(500).memory.records).at(0).round, r(500));
  EXPECT_GT(leap(9).next, r(1'000'000'000'000)) << "the clock is behind";
  EXPECT_NE(leap(9).next, salvage_.finish(n(3), Incarnation(9), r(9)).next);
  add({accepted(10, 1, 'a')}, r(9));
  EXPECT_EQ(leap(500).last, r(10));
  EXPECT_EQ(leap(500).next, r(501));
  EXPECT_EQ(leap(500).memory.snapshot->round, r(9));
  const PlacedEntry last = all_of<CommittedRecord>(leap(500).memory.records).at(1).placed;
  EXPECT_EQ(last.round, r(11));
  EXPECT_EQ(leap_in(last.entry).value().to, r(500));
}

TEST_F(SalvageTest, ALeapThatWasNotMadeDoesNotOutliveTheNextRecovery) {
  add({accepted(1, 1, 'a')});
  Salvage again(ClusterId::of("test"));
  ASSERT_EQ(again.add(salvage_.finish(n(3), Incarnation(7), r(500)).memory).refusal, "");
  const auto log = all_of<CommittedRecord>(again.finish(n(3), Incarnation(9)).memory.records);
  ASSERT_EQ(log.size(), 2u);
  EXPECT_FALSE(leap_in(log[1].placed.entry).has_value());
}

TEST_F(SalvageTest, NamesTheRoundsThatNoMemoryHolds) {
  add({accepted(1, 1, 'a'), accepted(4, 1, 'd')});
  EXPECT_EQ(log(), "a..d");
  EXPECT_EQ(result().holes, (std::vector<RoundRange>{{r(2), r(3)}}));
}

TEST_F(SalvageTest, NoOldMemoryIsAdmittedToTheNewCluster) {
  Entry change = entry(1);
  change.kind = EntryKind::kMembers;
  add({CommittedRecord{placed(1, c(1), change)}});
  EXPECT_EQ(log(), ".");
}

TEST_F(SalvageTest, RefusesTwoHistoriesAndTwoClusters) {
  EXPECT_EQ(add({accepted(1, 1, 'a'), CommitMarkRecord{r(1)}}), "");
  EXPECT_NE(add({accepted(1, 2, 'b'), CommitMarkRecord{r(1)}}), "");
  EXPECT_NE(salvage_.add({{GenesisRecord{genesis_of({1, 2})}}, nullptr}).refusal, "");
}

TEST_F(SalvageTest, ADamagedMemoryMustStillShowItsCluster) {
  const auto with = [&](std::optional<GenesisMap> map) {
    const GenesisVoteRecord vote{c(1), c(1), std::move(map)};
    return salvage_.add({{vote, accepted(1, 1, 'a')}, nullptr}).refusal;
  };
  EXPECT_EQ(with(genesis_of({1, 2, 3})), "");
  EXPECT_EQ(log(), "a");
  EXPECT_NE(with(genesis_of({1, 2})), "");
  EXPECT_NE(with(std::nullopt), "");
}

TEST_F(SalvageTest, EntriesWithoutTheirSnapshotNeedTheEarlierOnesFromAnotherMemory) {
  add({accepted(2, 1, 'b')}, r(1));
  EXPECT_NE(result().refusal, "");
  add({accepted(1, 1, 'x')});
  EXPECT_NE(result().refusal, "") << "it may not have been chosen";
  add({accepted(1, 2, 'a'), CommitMarkRecord{r(1)}});
  EXPECT_EQ(log(), "ab");
}

TEST_F(SalvageTest, ARoundStaysVoidIfAnyMemoryKnowsIt) {
  add({CommittedRecord{placed(1, c(1), entry(1, "a"))},
       CommittedRecord{placed(2, c(1), entry(2, "b"))}});
  add({SkipRecord{{r(1), r(9)}, {}}});
  EXPECT_EQ(all_of<SkipRecord>(result().memory.records).at(0).voids, std::vector{r(1)});
  EXPECT_EQ(result().without_effect.size(), 0u);
  LogState state;
  SwitchedVoter voter;
  const Replica replica(options_of(3, {}), state, voter, {result().memory.records, {}},
                        Timestamp());
  ASSERT_EQ(state.applied.size(), 1u);
  EXPECT_EQ(state.applied.begin()->second, "b");
}

TEST_F(SalvageTest, DoesNotMarkARoundThatNoNodeHasApplied) {
  add({accepted(1, 1, 'a'), CommitMarkRecord{r(1)}, accepted(2, 1, 'b')});
  EXPECT_EQ(log(), "ab");
  EXPECT_EQ(all_of<CommitMarkRecord>(result().memory.records).back().round, r(1));
}

TEST_F(SalvageTest, RefusesToFillMillionsOfRounds) {
  add({accepted(1'000'000'000, 1, 'a')});
  EXPECT_NE(result().refusal, "");
}

TEST_F(SalvageTest, AnEntryTakesEffectAlthoughTheRoundThatOpenedItsOriginIsMissing) {
  Entry later = entry(1, "later");
  later.id.origin = {r(2), 77};
  add({CommittedRecord{placed(3, c(1), later)}});
  LogState state;
  SwitchedVoter voter;
  const Replica replica(options_of(3, {}), state, voter, {result().memory.records, {}},
                        Timestamp());
  EXPECT_EQ(state.applied.size(), 1u);
}

TEST_F(SalvageTest, AStaleAcceptanceDoesNotHideThatAnOpeningIsMissing) {
  Entry later = entry(1, "later");
  later.id.origin = {r(1), 77};
  add({AcceptedRecord{placed(2, c(2), later)}});
  add({accepted(1, 1, 'x')});
  EXPECT_EQ(result().holes, (std::vector<RoundRange>{{r(1), r(1)}}));
  LogState state;
  SwitchedVoter voter;
  const Replica replica(options_of(3, {}), state, voter, {result().memory.records, {}},
                        Timestamp());
  ASSERT_EQ(state.applied.size(), 1u);
  EXPECT_EQ(state.applied.begin()->second, "later");
}

TEST_F(SalvageTest, AnAttemptToOpenAnOriginThatWasNotChosenIsDropped) {
  Entry opening = entry_of(OpenOrigin{77});
  opening.id = entry(9).id;
  Entry later = entry(1, "later");
  later.id.origin = {r(2), 77};
  add({AcceptedRecord{placed(1, c(1), opening)}, AcceptedRecord{placed(2, c(2), opening)},
       AcceptedRecord{placed(3, c(2), later)}});
  EXPECT_EQ(result().without_effect.size(), 0u);
  add({CommittedRecord{placed(1, c(1), opening)}});
  EXPECT_EQ(result().without_effect.size(), 1u)
      << "a committed entry stays, and the loss is reported";
}

TEST_F(SalvageTest, NamesAnEntryThatAnUnconfirmedCloseCancels) {
  Entry retried = entry(1, "retried");
  retried.id.origin = {r(1), 77};
  add({AcceptedRecord{placed(2, c(1), entry_of(CloseEntries{{retried.id}}))},
       AcceptedRecord{placed(3, c(2), retried)}});
  EXPECT_EQ(result().without_effect, (std::vector<RoundRange>{{r(3), r(3)}}));
}

Record of_stream(std::uint64_t round, std::uint64_t opened_in, std::uint64_t number) {
  Entry ordered = entry(number, std::to_string(number));
  ordered.id = {{r(opened_in), key_of_row(77, true)}, number};
  return AcceptedRecord{placed(round, c(2), ordered)};
}

Record opening_of_stream(std::uint64_t round) {
  Entry opening = entry_of(OpenOrdered{{77}});
  opening.id = entry(9).id;
  return AcceptedRecord{placed(round, c(1), opening)};
}

TEST_F(SalvageTest, AStreamKeepsItsOrderAndOnlyEntriesThatStayEarlyAreNamed) {
  add({opening_of_stream(1), of_stream(2, 1, 2), of_stream(3, 1, 1), of_stream(4, 1, 2),
       of_stream(5, 1, 4)});
  EXPECT_EQ(result().holes.size(), 0u);
  EXPECT_EQ(result().without_effect, (std::vector<RoundRange>{{r(5), r(5)}}));
}

TEST_F(SalvageTest, AnAttemptToOpenAStreamThatWasNotChosenIsDropped) {
  add({opening_of_stream(1), opening_of_stream(2), of_stream(3, 2, 1)});
  EXPECT_EQ(result().holes, (std::vector<RoundRange>{{r(1), r(1)}}));
  EXPECT_EQ(result().without_effect.size(), 0u);
}

// Leaders change, messages get lost, and nodes take and install snapshots. Then all nodes stop.
// Returns what any of them had applied.
std::set<std::string> run_and_crash(Nodes& nodes, Prng& prng) {
  nodes.lost = [&prng](const Envelope&) { return prng.chance(0.2); };
  for (std::uint64_t number = 1 + prng.below(60); number > 0; --number) {
    const std::uint64_t id = 1 + prng.below(nodes.count());
    nodes.run(1ms * prng.below(100));
    if (prng.chance(0.1)) nodes.step(id, TakeSnapshot{});
    nodes.append(id, number, std::to_string(number));
    nodes.drain();
  }
  std::set<std::string> applied;
  for (std::uint64_t id = 1; id <= nodes.count(); ++id) {
    for (const auto& [round, text] : nodes.at(id).state.applied) applied.insert(text);
    nodes.crash(id);
  }
  nodes.reconnect();
  return applied;
}

// Gives node 5 what a recovery makes of three memories, and starts the others empty.
void recover_at_5(Nodes& nodes, bool changes_members, std::optional<RoundNum> leap_to = {}) {
  Salvage salvage(nodes.at(1).options.cluster);
  for (const std::uint64_t id : {3, 4, 5}) {
    ASSERT_EQ(salvage.add({nodes.at(id).disk, nodes.at(id).snapshots.newest()}).refusal, "");
  }
  const Salvage::Result result = salvage.finish(n(5), Incarnation(777), leap_to);
  for (std::uint64_t id = 1; id <= 5; ++id) {
    nodes.at(id).options.cluster_id = result.new_cluster;
    nodes.at(id).state.changes_members = changes_members;
    nodes.at(id).checkpoint = {};
    if (id < 5) nodes.wipe(id);
  }
  nodes.at(5).disk = result.memory.records;
  nodes.at(5).snapshots = {};
  if (result.memory.snapshot) nodes.at(5).snapshots.save(as_part(result.memory.snapshot));
  nodes.at(5).options.incarnation = Incarnation(777);
}

TEST(SalvagedCluster, AMajorityOfMemoriesLosesNothingAndTheOthersJoin) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    Prng prng(seed);
    Nodes nodes(5, [](ReplicaOptions& options) { options.limits.retained_entries_max = 4; });
    const std::set<std::string> applied = run_and_crash(nodes, prng);
    recover_at_5(nodes, seed % 2 == 0);
    nodes.start(5);
    nodes.run(5s);

    nodes.crash(5);
    nodes.wipe(4);  // It must find its way without the survivor.
    nodes.run(8s);
    nodes.append(4, 1000, "later");
    ASSERT_TRUE(nodes.run_until([&] { return nodes.has(1, "later"); }));
    for (const std::string& text : applied) EXPECT_TRUE(nodes.has(4, text)) << text;
    EXPECT_TRUE(nodes.agree());
  }
}

TEST(SalvagedCluster, ItLeapsBehindTheRecoveredEntriesAlsoIfItsFirstNodeCrashes) {
  const RoundNum far = r(std::uint64_t{1} << 42);
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    SCOPED_TRACE(seed);
    Prng prng(seed);
    Nodes nodes(5, [](ReplicaOptions& options) { options.limits.retained_entries_max = 4; });
    const std::set<std::string> applied = run_and_crash(nodes, prng);
    recover_at_5(nodes, seed % 2 == 0, far);
    nodes.at(5).disk_held = seed % 3 == 0;
    nodes.start(5);
    nodes.run(1ms * prng.below(20));
    nodes.crash(5);
    nodes.at(5).disk_held = false;
    nodes.start(5);
    nodes.run(8s);

    nodes.append(4, 1000, "later");
    ASSERT_TRUE(nodes.run_until([&] { return nodes.has(1, "later"); }));
    for (const std::string& text : applied) EXPECT_TRUE(nodes.has(1, text)) << text;
    for (const auto& [round, text] : nodes.at(1).state.applied) {
      EXPECT_EQ(RoundNum(round) > far, text == "later") << text;
    }
    EXPECT_TRUE(nodes.agree());
  }
}

TEST(SalvagedCluster, ItTakesNoWriteUntilItsLastMemberHasJoined) {
  Nodes nodes(5);
  Prng prng(1);
  (void)run_and_crash(nodes, prng);
  recover_at_5(nodes, false);
  nodes.cut_off(2);
  nodes.start(5);
  nodes.run(5s);
  nodes.append(5, 1000, "early");
  nodes.run(5s);
  EXPECT_TRUE(nodes.view(5).awaits_members);

  nodes.reconnect();
  nodes.run(8s);
  nodes.append(5, 1001, "later");
  ASSERT_TRUE(nodes.run_until([&] { return nodes.has(2, "later"); }));
  EXPECT_FALSE(nodes.has(5, "early"));
}

}  // namespace
}  // namespace synod::protocol::testing
