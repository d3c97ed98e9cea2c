#include "protocol/shared/electorates.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class ElectoratesTest : public ::testing::Test {
 protected:
  ElectoratesTest() { electorates_.found(genesis_of({1, 2, 3})); }

  void extend(std::uint64_t known_to) { electorates_.extend(r(known_to), wanted_); }
  void want(const Cluster& cluster) {
    wanted_ = std::make_shared<const Cluster>(cluster);
    extend(electorates_.known_to().value());
  }
  // An entry of round 1.
  bool change(const Cluster& cluster, const std::vector<std::uint64_t>& newcomers = {}) {
    MembersChange change = change_to(cluster, newcomers);
    change.wish = electorates_.wishes();
    return electorates_.change(change, r(1));
  }

  std::shared_ptr<const Cluster> wanted_;
  Electorates electorates_;
};

TEST_F(ElectoratesTest, TheGenesisMapHoldsWhereTheStateNamesNoCluster) {
  extend(8);
  EXPECT_EQ(electorates_.known_to(), r(8));
  EXPECT_EQ(electorates_.at(r(1)), electorates_.at(r(8)));
  EXPECT_EQ(electorates_.at(r(9)), nullptr);
  EXPECT_EQ(electorates_.at(r(1))->members(), (std::vector{n(1), n(2), n(3)}));
}

TEST_F(ElectoratesTest, AWindowGrowsOnlyIfTheFoundersHaveDecidedThat) {
  EXPECT_EQ(electorates_.window_end(r(0), 100), r(100));
  GenesisMap map = genesis_of({1, 2, 3});
  map.window_grows = true;
  electorates_.found(map);
  EXPECT_EQ(electorates_.window_end(r(0), 100), r(4));
  EXPECT_EQ(electorates_.window_end(r(0), 2), r(2));
  EXPECT_EQ(electorates_.window_end(r(10), 100), r(24));
  EXPECT_EQ(electorates_.window_end(r(500), 100), r(600));
}

TEST_F(ElectoratesTest, AWindowGrowsAnewAfterAChangeAlsoFromASnapshot) {
  GenesisMap map = genesis_of({1, 2, 3});
  map.window_grows = true;
  electorates_.found(map);
  extend(50);
  want(cluster_of({1, 2}));
  ASSERT_TRUE(change(cluster_of({1, 2})));
  extend(electorates_.window_end(r(20), 100).value());
  EXPECT_EQ(electorates_.known_to(), r(51)) << "no round leaves the window";
  extend(electorates_.window_end(r(60), 100).value());
  EXPECT_EQ(electorates_.known_to(), r(73));
  electorates_.forget_below(r(60));
  Electorates loaded;
  loaded.restart(r(60), electorates_.content(r(60)));
  EXPECT_EQ(loaded.window_end(r(61), 100), electorates_.window_end(r(61), 100));
}

TEST_F(ElectoratesTest, AChangeBindsAboveEveryRoundThatIsSettled) {
  extend(4);
  want(cluster_of({1, 2}));
  extend(6);
  EXPECT_TRUE(electorates_.newest()->has_member(n(3))) << "no entry has changed the members yet";
  EXPECT_NE(electorates_.wanted(), nullptr);
  EXPECT_TRUE(change(cluster_of({1, 2})));
  extend(8);
  EXPECT_TRUE(electorates_.at(r(6))->has_member(n(3)));
  EXPECT_FALSE(electorates_.at(r(7))->has_member(n(3)));
  EXPECT_EQ(electorates_.newest(), electorates_.at(r(8)));
  EXPECT_EQ(electorates_.last_change(), r(7));
  EXPECT_EQ(electorates_.wanted(), nullptr);
  const std::vector<ClusterChanged> news = electorates_.take_news();
  ASSERT_EQ(news.size(), 1u);
  EXPECT_EQ(news[0].from, r(7));
  electorates_.forget_below(r(8));
  EXPECT_EQ(electorates_.at(r(6)), nullptr);
  EXPECT_NE(electorates_.at(r(8)), nullptr);
}

// It counts in quorums and cannot vote. A cluster of one that named a second member before it was
// admitted stood still for ever, and so could never admit it.
// Applies rounds as the replica does, and says which rounds ahead have how many members.
class WindowRules : public ElectoratesTest {
 protected:
  void begin(std::uint64_t window) { extend(window_ = window); }
  void apply_window(std::uint64_t window) { extend(++applied_ + (window_ = window)); }
  void apply() { apply_window(window_); }
  void apply_members(const std::vector<std::uint64_t>& ids) {
    want(genesis_of(ids).cluster());
    ASSERT_TRUE(change(*wanted_, ids));
    apply();
  }
  std::string ahead() {
    std::string sizes;
    for (RoundNum round = r(applied_ + 1); electorates_.at(round) != nullptr;
         round = round.next()) {
      sizes += std::to_string(electorates_.at(round)->members().size());
    }
    return sizes;
  }

 private:
  std::uint64_t applied_ = 0;
  std::uint64_t window_ = 1;
};

TEST_F(WindowRules, WithOneRoundAChangeBindsInTheNext) {
  begin(1);
  EXPECT_EQ(ahead(), "3");
  apply_members({1, 2, 3, 4});
  EXPECT_EQ(ahead(), "4");
  apply_members({1, 2});
  EXPECT_EQ(ahead(), "2");
}

TEST_F(WindowRules, AChangeBindsAtTheEndOfTheWindow) {
  begin(5);
  apply_members({1, 2, 3, 4});
  EXPECT_EQ(ahead(), "33334");
  apply_members({1, 2});
  EXPECT_EQ(ahead(), "33342");
  apply();
  EXPECT_EQ(ahead(), "33422");
}

TEST_F(WindowRules, TheWindowGrowsAtOnce) {
  begin(3);
  apply_members({1, 2, 3, 4});
  apply_window(5);
  EXPECT_EQ(ahead(), "34444");
  apply_members({2, 3});
  EXPECT_EQ(ahead(), "44442");
}

TEST_F(WindowRules, ItShrinksRoundByRoundAlsoInTwoSteps) {
  begin(5);
  apply_window(3);
  EXPECT_EQ(ahead(), "3333");
  apply_window(1);
  for (const char* expected : {"333", "33", "3", "3"}) {
    EXPECT_EQ(ahead(), expected);
    apply();
  }
}

TEST_F(WindowRules, NoChangeTouchesARoundThatALargerWindowHasSettled) {
  begin(5);
  apply_window(1);
  apply_members({1, 2, 3, 4});
  EXPECT_EQ(ahead(), "3334");
  apply_members({1, 2, 3, 4, 5});
  EXPECT_EQ(ahead(), "3345");
  apply_window(5);
  EXPECT_EQ(ahead(), "34555");
  apply_members({1, 2});
  EXPECT_EQ(ahead(), "45552");
}

TEST_F(ElectoratesTest, NewMembersAreAdmittedWithTheChange) {
  extend(8);
  want(cluster_of({1, 2, 3, 4, 5}));
  EXPECT_EQ(electorates_.missing(), (std::vector{n(4), n(5)}));
  EXPECT_FALSE(change(cluster_of({1, 2, 3, 4, 5}), {4})) << "node 5 is missing";
  EXPECT_EQ(electorates_.last_chosen(n(4)), Incarnation(0)) << "it may lose its memory until then";
  EXPECT_TRUE(change(cluster_of({1, 2, 3, 4, 5}), {4, 5}));
  EXPECT_FALSE(electorates_.at(r(8))->has_member(n(4)));
  EXPECT_NE(electorates_.at(r(9))->bit_of(n(4), memory_of(4)), 0u);
  EXPECT_TRUE(electorates_.missing().empty());
}

// A node may have lost its memory in between: nothing held the state to it.
TEST_F(ElectoratesTest, AnOldChangeAdmitsNoNode) {
  extend(8);
  want(cluster_of({1, 2, 3, 4}));
  MembersChange old = change_to(cluster_of({1, 2, 3, 4}), {4});
  old.wish = electorates_.wishes();
  want(cluster_of({1, 2, 3}));
  want(cluster_of({1, 2, 3, 4}));
  EXPECT_FALSE(electorates_.change(old, r(1)));
  Electorates installed;
  installed.restart(r(3), electorates_.content(r(3)));
  installed.extend(electorates_.known_to(), wanted_);
  EXPECT_EQ(installed.wishes(), electorates_.wishes());
  EXPECT_TRUE(change(cluster_of({1, 2, 3, 4}), {4}));
}

TEST_F(ElectoratesTest, AChangeThatTheStateNoLongerWantsHasNoEffect) {
  extend(8);
  want(cluster_of({1, 2, 3, 4}));
  want(cluster_of({1, 2}));
  EXPECT_FALSE(change(cluster_of({1, 2, 3, 4}), {4}));
  EXPECT_FALSE(electorates_.welcomes(n(4)));
  EXPECT_TRUE(change(cluster_of({1, 2})));
  EXPECT_FALSE(change(cluster_of({1, 2}))) << "once";
}

TEST_F(ElectoratesTest, AReadmissionBindsFromItsRoundOn) {
  extend(8);
  EXPECT_TRUE(electorates_.readmit({n(3), memory_of(3), Incarnation(7)}, r(1)));
  EXPECT_EQ(electorates_.last_chosen(n(3)), Incarnation(7));
  extend(12);
  EXPECT_NE(electorates_.at(r(8))->bit_of(n(3), memory_of(3)), 0u);
  EXPECT_EQ(electorates_.at(r(8))->bit_of(n(3), Incarnation(7)), 0u);
  EXPECT_EQ(electorates_.at(r(9))->bit_of(n(3), memory_of(3)), 0u);
  EXPECT_NE(electorates_.at(r(9))->bit_of(n(3), Incarnation(7)), 0u);
  EXPECT_EQ(electorates_.counts_from(n(3), Incarnation(7), r(1)), r(9));
  EXPECT_FALSE(electorates_.counts_from(n(3), memory_of(3), r(9)).has_value());
  EXPECT_EQ(electorates_.counts_from(n(1), memory_of(1), r(1)), r(1));
  EXPECT_FALSE(electorates_.counts_from(n(4), Incarnation(0), r(1)).has_value());
}

// Nothing happens unless the expected memory is the last one chosen.
TEST_F(ElectoratesTest, AReadmissionThatExpectsAnotherMemoryHasNoEffect) {
  extend(8);
  want(cluster_of({1, 2, 3, 4}));
  EXPECT_FALSE(electorates_.readmit({n(3), Incarnation(6), Incarnation(7)}, r(1)));
  EXPECT_TRUE(electorates_.readmit({n(3), memory_of(3), Incarnation(8)}, r(1)));
  EXPECT_FALSE(electorates_.readmit({n(3), memory_of(3), Incarnation(9)}, r(1)));
  EXPECT_EQ(electorates_.last_chosen(n(3)), Incarnation(8));
  EXPECT_FALSE(electorates_.readmit({n(4), Incarnation(0), Incarnation(8)}, r(1)))
      << "it is no member yet";
}

// A node that installs a snapshot in between must count the same memories as the others.
TEST_F(ElectoratesTest, AChangeThatStillBindsRoundsIsKept) {
  extend(8);
  EXPECT_TRUE(electorates_.readmit({n(3), memory_of(3), Incarnation(7)}, r(1)));
  extend(12);
  EXPECT_TRUE(electorates_.readmit({n(3), Incarnation(7), Incarnation(8)}, r(2)));
  extend(16);
  EXPECT_TRUE(electorates_.readmit({n(3), Incarnation(8), Incarnation(9)}, r(3)));
  extend(20);
  electorates_.restart(r(3), electorates_.content(r(3)));
  EXPECT_EQ(electorates_.at(r(8))->incarnation_of(n(3)), memory_of(3));
  EXPECT_EQ(electorates_.at(r(9))->incarnation_of(n(3)), Incarnation(7));
  EXPECT_EQ(electorates_.at(r(13))->incarnation_of(n(3)), Incarnation(8));
  EXPECT_EQ(electorates_.at(r(17))->incarnation_of(n(3)), Incarnation(9));
}

// Of a node that comes back again and again only what can still matter is kept.
TEST_F(ElectoratesTest, ChangesThatAnotherReplacedAreForgotten) {
  for (std::uint64_t i = 0; i < 20; ++i) {
    const RoundNum chosen = r(10 * i + 1);
    extend(10 * i + 8);
    const Incarnation last = electorates_.last_chosen(n(3));
    ASSERT_TRUE(electorates_.readmit({n(3), last, Incarnation(500 + i)}, chosen));
  }
  EXPECT_LE(electorates_.content(r(191)).changes.size(), 2u);
  EXPECT_FALSE(electorates_.readmit({n(3), Incarnation(519), Incarnation(0)}, r(200)));
}

// Its directory may have been deleted. A cluster of one that named such a node again stood still.
TEST_F(ElectoratesTest, AMemberThatLeftIsAdmittedAnew) {
  extend(4);
  want(cluster_of({1, 2}));
  EXPECT_TRUE(change(cluster_of({1, 2})));
  EXPECT_TRUE(electorates_.was_dismissed(n(3)));
  EXPECT_EQ(electorates_.last_chosen(n(3)), Incarnation(0));
  want(cluster_of({1, 2, 3}));
  EXPECT_TRUE(electorates_.welcomes(n(3)));
  EXPECT_FALSE(change(cluster_of({1, 2, 3})));
  extend(12);
  EXPECT_TRUE(electorates_.change(
      {cluster_of({1, 2, 3}), {{n(3), Incarnation(7)}}, electorates_.wishes()}, r(5)));
  EXPECT_FALSE(electorates_.was_dismissed(n(3)));
  Electorates installed;
  installed.restart(r(6), electorates_.content(r(6)));
  for (Electorates* const each : {&electorates_, &installed}) {
    each->extend(r(13), wanted_);
    EXPECT_EQ(each->at(r(13))->incarnation_of(n(3)), Incarnation(7));
  }
}

// One that only proposes does not vote, but the cluster may need it to go on.
TEST_F(ElectoratesTest, AProposerIsAdmittedBeforeItTakesPart) {
  extend(4);
  Cluster cluster = cluster_of({1, 2, 3, 4});
  cluster.members.back().roles = {.propose = true, .accept = false, .learn = true};
  want(cluster);
  EXPECT_FALSE(change(cluster));
  cluster.members.back().roles.propose = false;
  want(cluster);
  EXPECT_TRUE(change(cluster)) << "one that only learns need not be there";
}

// H22: what need not intersect is refused, wherever it comes from; the cluster before stays.
TEST_F(ElectoratesTest, AClusterThatCannotBeOneIsNotFollowed) {
  extend(4);
  Cluster bad = cluster_of({1, 2, 3});
  bad.policy = {1, 2};
  for (const Cluster& cluster : {bad, Cluster()}) {
    want(cluster);
    EXPECT_EQ(electorates_.wanted(), nullptr);
    EXPECT_FALSE(change(cluster));
    EXPECT_EQ(electorates_.newest(), electorates_.at(r(1)));
    EXPECT_NE(electorates_.refusal(), "");
  }
}

// A node that installs a snapshot knows the same electorates as one that applied every round, also
// if the state wants others by now.
TEST_F(ElectoratesTest, ASnapshotHoldsTheElectoratesOfTheWindow) {
  extend(9);
  want(cluster_of({1, 3}));
  EXPECT_TRUE(change(cluster_of({1, 3})));
  EXPECT_TRUE(electorates_.readmit({n(3), memory_of(3), Incarnation(7)}, r(5)));
  extend(12);
  want(cluster_of({1, 2, 3}));
  EXPECT_TRUE(electorates_.readmit({n(3), Incarnation(7), Incarnation(8)}, r(6)));
  extend(14);
  for (const std::uint64_t round : {6, 10, 11, 13}) {
    const MembershipContent content = electorates_.content(r(round));
    EXPECT_TRUE(content.is_sound(r(round)));
    Electorates installed;
    installed.restart(r(round), content);
    EXPECT_EQ(installed.known_to(), r(14));
    EXPECT_EQ(installed.content(r(round)), content);
    for (std::uint64_t at = round + 1; at <= 14; ++at) {
      EXPECT_EQ(*installed.at(r(at))->cluster(), *electorates_.at(r(at))->cluster()) << at;
      EXPECT_EQ(installed.at(r(at))->incarnation_of(n(3)),
                electorates_.at(r(at))->incarnation_of(n(3)))
          << at;
    }
  }
}

TEST_F(ElectoratesTest, ASnapshotThatMakesNoSenseIsNoticed) {
  extend(10);
  const MembershipContent good = electorates_.content(r(4));
  EXPECT_TRUE(good.is_sound(r(4)));
  EXPECT_FALSE(good.is_sound(r(3))) << "round 4 has no cluster";
  EXPECT_FALSE(good.is_sound(r(11)));
  MembershipContent bad = good;
  bad.clusters.push_back({r(11), cluster_of({1})});
  EXPECT_FALSE(bad.is_sound(r(4)));
  bad = good;
  bad.clusters[0].cluster.members.clear();
  EXPECT_FALSE(bad.is_sound(r(4)));
  bad = good;
  bad.known_to = r(1).plus(2 * Electorates::kWindowMax);
  EXPECT_FALSE(bad.is_sound(r(4)));
}

}  // namespace
}  // namespace synod::protocol::testing
