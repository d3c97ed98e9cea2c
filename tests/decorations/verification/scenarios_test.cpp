// Each promise of verification, and its worst enemy, in whole clusters.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "decorations/verification/verified_cluster.hpp"

namespace synod::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using Verdict = Verification::Verdict;

using VerificationTest = VerifiedCluster<DigestedTally>;

bool is_note(const Message& message) { return std::holds_alternative<protocol::Note>(message); }
bool is_wish(const Message& message) {
  return is_note(message) &&
         std::get<protocol::Note>(message).bytes.bytes().front() == std::byte{1};
}
bool asks_right_node_for_snapshot(NodeId to, const Message& message) {
  return to <= NodeId(3) && std::holds_alternative<protocol::SnapshotRequest>(message);
}

// --- Markers.

TEST_F(VerificationTest, AMarkerFollowsAChangeAndThenTheClusterRests) {
  found(3, {.interval = 10s});
  run(8s);
  EXPECT_TRUE(machines[2].markers.empty());
  run(3s);
  ASSERT_EQ(machines[2].markers.size(), 1u);
  EXPECT_EQ(result(2).round, machines[2].markers[0]);
  EXPECT_EQ(result(2).verdict, Verdict::kAgreed);
  EXPECT_EQ(result(2).agreed, 3u);

  const std::uint64_t before = syncs();
  cluster->lose([](NodeId, NodeId, const Message& message) {
    EXPECT_FALSE(is_note(message));
    return false;
  });
  run(2min);
  EXPECT_EQ(syncs(), before);
}

TEST_F(VerificationTest, ASlowComparisonMakesMarkersRare) {
  found(3, {.interval = 2s});
  cluster->world.network.set_conditions({.delay_min = 50ms, .delay_mean = 0ms});
  for (int i = 0; i < 30; ++i) {
    append(1, {1});
    run(1s);
  }
  // Each takes at least a round trip, so ten seconds lie between two.
  EXPECT_THAT(machines[1].markers.size(), AllOf(::testing::Ge(2), ::testing::Le(3)));
}

TEST_F(VerificationTest, AMarkerFollowsSoManyEntries) {
  found(3, {.interval = 0s, .entries = 5});
  for (int i = 0; i < 13; ++i) {
    append(1, {1});
    run(1s);
  }
  EXPECT_EQ(machines[1].markers.size(), 2u);
}

TEST_F(VerificationTest, ALowerCountHoldsFromTheNextEntryOn) {
  found(3, {.interval = 0s, .entries = 100, .digest_version = 7});
  for (int i = 0; i < 5; ++i) append(1, {1});
  verification(1).set_options({.interval = 0s, .entries = 2});
  append(1, {1});
  run(1s);
  EXPECT_EQ(result(1).agreed, 3u) << "It keeps the version of its digests.";
}

TEST_F(VerificationTest, ANewLeaderVerifiesWhatTheOldOneAppended) {
  found(3, {.interval = 10s});
  node(1).crash();
  run(15s);
  EXPECT_EQ(result(2).verdict, Verdict::kAgreed);
  EXPECT_EQ(result(2).agreed, 2u);
}

TEST_F(VerificationTest, AFollowerThatDoesNotReachTheLeaderGetsOneMarkerWhenItAsks) {
  found(3, {.interval = 0s});
  cluster->lose(
      [](NodeId from, NodeId to, const Message&) { return from.value() + to.value() == 4; });
  cluster->world.network.set_conditions({.duplication = 1});
  run(5s);
  verify(3);
  EXPECT_EQ(machines[1].markers.size(), 1u);
  EXPECT_EQ(result(3).verdict, Verdict::kAgreed);
  EXPECT_EQ(result(3).agreed, 2u);
}

// --- The odd one out.

TEST_F(VerificationTest, AnOddFollowerSaysWhyAndIsRestoredForGood) {
  found(3);
  corrupt(3, 7);
  save_snapshot(3);
  verify(2);
  EXPECT_THAT(machines[3].ejections,
              ElementsAre("the digests of round " + to_string(machines[3].markers.at(0)) +
                          " differ: this node has 1007; of 3 acceptors, nodes 1 2 have 1000, "
                          "node 3 has 1007"));
  EXPECT_THAT(sums(), Each(1000));
  EXPECT_EQ(result(1).agreed, 3u);
  start(3);
  run(10s);
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 1));
  EXPECT_THAT(sums(), Each(1000));
}

TEST_F(VerificationTest, AnOddLeaderIsRestored) {
  found(3);
  corrupt(1, 7);
  verify(1);
  append(2, {1});
  run(1s);
  EXPECT_THAT(ejections(), ElementsAre(1, 0, 0));
  EXPECT_THAT(sums(), Each(1001));
}

TEST_F(VerificationTest, TheVerdictComesAlthoughTheFirstNotesAreLost) {
  found(3, {.interval = 0s});
  corrupt(3, 7);
  cluster->lose([](NodeId, NodeId, const Message& message) { return is_note(message); });
  verify(1, 30s);
  EXPECT_EQ(result(3).verdict, Verdict::kUndecided);
  cluster->lose(nullptr);
  run(20s);
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 1));
  EXPECT_THAT(sums(), Each(1000));
}

TEST_F(VerificationTest, AnOddNodeIsNotRestoredByAnotherThatHasNoVerdictYet) {
  found(5);
  corrupt(4, 7);
  corrupt(5, 7);
  cluster->lose([](NodeId, NodeId to, const Message& message) {
    return (to == NodeId(5) && is_note(message)) || asks_right_node_for_snapshot(to, message);
  });
  verify(1, 1min);
  EXPECT_THAT(sums(), ElementsAre(1000, 1000, 1000, 0, 1007));
  EXPECT_EQ(machines[4].installs, 0);
  cluster->lose(nullptr);
  run(1min);
  EXPECT_THAT(sums(), Each(1000));
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 0, 1, 1));
}

TEST_F(VerificationTest, AnOddNodeServesItsSnapshotToNoOtherNode) {
  found(5, {.interval = 0s});
  corrupt(4, 7);
  cluster->lose([](NodeId, NodeId, const Message& message) { return is_note(message); });
  verify(1, 1s);
  save_snapshot(4);
  cluster->lose([](NodeId, NodeId to, const Message& message) {
    return to != NodeId(4) && std::holds_alternative<protocol::SnapshotRequest>(message);
  });
  run(10s);
  node(5).eject();
  run(1min);
  EXPECT_THAT(sums(), ElementsAre(1000, 1000, 1000, 0, 0));
  EXPECT_EQ(machines[5].installs, 0);
}

TEST_F(VerificationTest, AnOddNodeThatRestartsFromItsOwnSnapshotIsFoundAgainAtRest) {
  found(3, {.interval = 0s});
  corrupt(3, 7);
  save_snapshot(3);
  cluster->lose([](NodeId, NodeId to, const Message& message) {
    return asks_right_node_for_snapshot(to, message);
  });
  verify(1);
  ASSERT_THAT(sums(), ElementsAre(1000, 1000, 0));
  cluster->lose(nullptr);
  start(3);
  run(10s);
  EXPECT_THAT(sums(), Each(1000));
}

TEST_F(VerificationTest, ANodeThatNoSnapshotCuresStaysWithoutAStateUntilAnOperatorActs) {
  found(3, {.interval = 0s});
  machines[3].on_install = [this] { corrupt(3, 7); };
  corrupt(3, 7);
  verify(1, 2min);
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 3));
  EXPECT_THAT(sums(), ElementsAre(1000, 1000, 0));
  EXPECT_THAT(node(3).view().participation_detail, HasSubstr("`synod eject`"));

  machines[3].on_install = nullptr;
  node(3).eject();
  run(1min);
  corrupt(3, 9);
  verify(1, 1min);
  EXPECT_THAT(sums(), Each(1000)) << "It has agreed in between, so it fetches again.";
}

TEST_F(VerificationTest, ALearnerIsVerifiedAndHasNoSay) {
  plan(3);
  founders.members[1].roles = founders.members[2].roles = {.propose = false, .accept = false};
  found();
  corrupt(2, 7);
  corrupt(3, 7);
  verify(1);
  EXPECT_THAT(ejections(), ElementsAre(0, 1, 1));
  EXPECT_THAT(sums(), Each(1000));
}

TEST_F(VerificationTest, MembersThatHaveLeftHaveNoSay) {
  found(5);
  append(1, {.members = 3});
  run(10s);
  for (const std::uint64_t id : {3, 4, 5}) corrupt(id, 7);
  verify(1);
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 1, ::testing::_, ::testing::_));
  EXPECT_EQ(result(3).acceptors, 3u);
  EXPECT_EQ(result(3).agreed, 3u);
}

// --- No false alarm.

TEST_F(VerificationTest, LoadLossRestartsAndALostMemoryRaiseNoAlarm) {
  found(3, {.entries = 3, .repeat_after = 50ms});
  Prng prng(5);
  cluster->world.network.set_conditions({.loss = 0.1, .replays = 0.2, .replay_delay = 600ms});
  for (int i = 1; i <= 2000; ++i) {
    append(1, {1});
    run(Duration(prng.below(4000)));
    if (i == 1500) {
      node(3).crash();
      node(3).replace_disk({}, NodeId(3));
      node(3).expect_memory_loss();
    }
    if (i % 500 == 0) start(2 + i / 500 % 2);
  }
  cluster->world.network.set_conditions({});
  run(20s);
  verify(3);
  EXPECT_GT(machines[1].markers.size(), 20u);
  EXPECT_THAT(ejections(), Each(0));
  EXPECT_THAT(warnings(), Each(0));
  EXPECT_EQ(result(3).agreed, 3u);
}

TEST_F(VerificationTest, HalfOfTheNodesAreNoMajority) {
  found(2);
  corrupt(2, 7);
  verify(1);
  EXPECT_THAT(sums(), Each(0));
  EXPECT_EQ(result(1).verdict, Verdict::kUndecided);
  EXPECT_THAT(result(1).differing, ElementsAre(NodeId(2)));
}

TEST_F(VerificationTest, IfAllDifferNoneServesUntilAnOperatorHasChosenAState) {
  found(3);
  corrupt(2, 1);
  corrupt(3, 2);
  save_snapshot(2);
  verify(1, 1min);
  EXPECT_THAT(sums(), Each(0));
  for (const auto& [id, machine] : machines) {
    EXPECT_THAT(machine.ejections,
                ElementsAre(HasSubstr("node 1 has 1000, node 2 has 1001, node 3 has 1002")));
  }
  start(2);
  node(1).eject();
  node(3).eject();
  run(1min);
  EXPECT_THAT(sums(), Each(1001));
}

TEST_F(VerificationTest, WithoutEjectionsANodeOnlyWarns) {
  found(3, {.ejections_max = 0});
  corrupt(3, 7);
  verify(1);
  verify(1);
  EXPECT_THAT(sums(), ElementsAre(1000, 1000, 1007));
  EXPECT_THAT(warnings(), ElementsAre(0, 0, 1));
}

TEST_F(VerificationTest, TwoThatDifferWaitForTheThirdAlthoughMarkersComeQuickly) {
  found(3, {.entries = 1});
  node(3).kill();
  corrupt(2, 7);
  for (int i = 0; i < 150; ++i) {
    append(1, {1});
    run(20ms);
  }
  EXPECT_THAT(ejections(), ElementsAre(1, 1, 0));
}

TEST_F(VerificationTest, ACopyOfAWrongStateIsNoSecondWitness) {
  found(3, {.interval = 0s});
  cluster->lose(
      [](NodeId from, NodeId to, const Message&) { return from == NodeId(2) || to == NodeId(2); });
  corrupt(1, 7);
  append(1, {1});
  run(100ms);
  node(1).copy_snapshot([this](const auto& copy) { node(2).install_snapshot(copy.value()); });
  run(100ms);
  cluster->lose(nullptr);
  verify(1);
  start(2);
  verify(1);
  EXPECT_THAT(sums(), ElementsAre(1008, 1008, 0));
  EXPECT_THAT(machines[3].ejections, ElementsAre(HasSubstr("may still be the right one")));
  EXPECT_EQ(machines[3].installs, 0);
}

TEST_F(VerificationTest, CopiesDoNotVouchForEachOther) {
  found(5, {.interval = 0s});
  cluster->lose(
      [](NodeId from, NodeId to, const Message&) { return from > NodeId(3) || to > NodeId(3); });
  corrupt(1, 7);
  append(1, {1});
  run(100ms);
  node(1).copy_snapshot([this](const auto& copy) {
    node(3).eject();
    for (const std::uint64_t id : {3, 4, 5}) node(id).install_snapshot(copy.value());
  });
  run(100ms);
  cluster->lose(nullptr);
  verify(1);
  verify(1);
  EXPECT_THAT(sums(), ElementsAre(1008, 0, 1008, 1008, 1008));
}

TEST_F(VerificationTest, AnAgreementOfAReplacedStateDoesNotVouchForItsCopy) {
  found(3, {.interval = 0s});
  verify(1);
  corrupt(1, 7);
  node(1).copy_snapshot([this](const auto& copy) {
    node(2).eject();
    node(2).install_snapshot(copy.value());
  });
  run(10s);
  EXPECT_THAT(sums(), ElementsAre(1007, 1007, 0));
  EXPECT_EQ(machines[3].installs, 0);
}

TEST_F(VerificationTest, ANodeThatRestartsWithoutASnapshotIsStillAWitness) {
  found(3, {.interval = 0s});
  corrupt(3, 7);
  start(2);
  run(10s);
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 1));
  EXPECT_THAT(sums(), Each(1000));
}

TEST_F(VerificationTest, AStateFromASnapshotBecomesAWitnessAlsoWhileANodeIsDown) {
  found(5, {.interval = 0s});
  node(5).crash();
  save_snapshot(2);
  start(2);
  run(10s);
  corrupt(4, 7);
  verify(1);
  EXPECT_THAT(ejections(), ElementsAre(0, 0, 0, 1, 0));
}

TEST_F(VerificationTest, ARestoredNodeIsAWitnessAgainOnceItHasAgreed) {
  found(3, {.interval = 0s});
  corrupt(3, 7);
  verify(1);
  corrupt(2, 7);
  verify(1);
  EXPECT_THAT(ejections(), ElementsAre(0, 1, 1));
  EXPECT_THAT(sums(), Each(1000));
}

TEST_F(VerificationTest, RepeatedNotesMakeNoMajority) {
  found(3);
  corrupt(3, 7);
  cluster->lose([](NodeId from, NodeId, const Message& message) {
    return from == NodeId(2) && is_note(message);
  });
  cluster->world.network.set_conditions({.duplication = 1});
  verify(1);
  ASSERT_FALSE(machines[3].ejections.empty());
  EXPECT_THAT(machines[3].ejections, Each(HasSubstr("No majority agrees")));
}

TEST_F(VerificationTest, ALateVerdictSparesAStateThatASnapshotHasReplaced) {
  found(3, {.interval = 0s});
  corrupt(3, 7);
  cluster->lose([](NodeId, NodeId, const Message& message) { return is_note(message); });
  verify(1, 1s);
  cluster->lose(
      [](NodeId from, NodeId to, const Message&) { return from == NodeId(3) || to == NodeId(3); });
  append(1, {1});
  run(100ms);
  node(1).copy_snapshot([this](const auto& copy) { node(3).install_snapshot(copy.value()); });
  run(100ms);
  ASSERT_EQ(machines[3].installs, 1);
  // Without a newer marker, only the old one could give a verdict.
  cluster->lose([](NodeId, NodeId, const Message& message) { return is_wish(message); });
  run(30s);
  EXPECT_THAT(ejections(), Each(0));
  EXPECT_THAT(sums(), Each(1001));
}

TEST_F(VerificationTest, DigestsOfAnotherVersionAreNotCompared) {
  plan(3);
  machines[3].options->digest_version = 1;
  found();
  corrupt(3, 7);
  verify(1);
  EXPECT_THAT(ejections(), Each(0));
  EXPECT_THAT(warnings(), Each(0));
  EXPECT_EQ(result(1).agreed, 2u);
  EXPECT_EQ(result(3).verdict, Verdict::kUndecided);
}

TEST_F(VerificationTest, NodesWithoutTheDecorationCountAsSilent) {
  plan(5);
  machines[4].options = machines[5].options = std::nullopt;
  found();
  corrupt(3, 7);
  verify(1);
  EXPECT_THAT(ejections(), ElementsAre(1, 1, 1, 0, 0));
  EXPECT_THAT(sums(), Each(1000));
}

template <class S>
using VerificationWithoutDigestTest = VerifiedCluster<S>;
using StatesWithoutDigest = ::testing::Types<Tally, ThrowingTally>;
TYPED_TEST_SUITE(VerificationWithoutDigestTest, StatesWithoutDigest);

using StateWithoutDigestTest = VerifiedCluster<Tally>;

TEST_F(StateWithoutDigestTest, GetsNoMarkerAndNoWarning) {
  found(3, {.interval = 1s});
  start(2);
  run(10s);
  EXPECT_TRUE(machines[1].markers.empty());
  EXPECT_THAT(warnings(), Each(0));
}

TYPED_TEST(VerificationWithoutDigestTest, EachNodeSaysSoOnceAndKeepsItsState) {
  this->found(3);
  this->verify(1);
  this->verify(2);
  EXPECT_THAT(this->sums(), Each(1000));
  for (const auto& [id, machine] : this->machines) {
    EXPECT_THAT(machine.warnings,
                ElementsAre(AllOf(HasSubstr("cannot be verified"), HasSubstr("digest() const"))));
  }
  EXPECT_EQ(this->result(1).verdict, Verdict::kUndecided);
}

}  // namespace
}  // namespace synod::testing
