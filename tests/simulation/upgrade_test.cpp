// Clusters whose nodes run different releases of an application.
#include <algorithm>
#include <optional>
#include <set>

#include <gmock/gmock.h>

#include <synod/simulation/check.hpp>
#include <synod/simulation/compatibility.hpp>
#include <synod/simulation/list_state.hpp>

#include "simulation/exactly.hpp"
#include "simulation/scripted_cluster.hpp"
#include "support/shelves.hpp"

namespace synod::simulation::upgrade_test {
namespace {

using namespace shelves;
using namespace std::chrono_literals;
using ::testing::HasSubstr;

template <class S>
std::unique_ptr<StateAdapter<S>> adapted() {
  return std::make_unique<StateAdapter<S>>(std::make_unique<S>());
}

Entry encoded(const Second::Entry& typed) {
  Bytes bytes;
  write_value(typed, bytes);
  return {.id = {},
          .kind = EntryKind::kState,
          .tag = Second::version_of(typed),
          .payload = Payload::of(bytes)};
}

TEST(FormatUpgrade, HappensByItselfOnceTheLastMemberHasTheNewProgram) {
  ScriptedCluster cluster{SimulationOptions()};
  std::set<NodeId> upgraded;
  cluster.world.program = [&upgraded](NodeId node, VersionRange own) {
    if (!upgraded.contains(node)) own.newest.format = kNewestFormat - 1;
    return own;
  };
  const auto restart = [&cluster](std::uint64_t id) {
    if (cluster.node(id).up()) cluster.node(id).kill();
    cluster.node(id).start();
  };
  for (const std::uint64_t id : {1, 2, 3}) restart(id);
  for (const std::uint64_t id : {1, 2, 3}) {
    cluster.run(10s);
    (void)cluster.ask(id, {});
    cluster.run(10s);
    ASSERT_EQ(cluster.node(id).view().version.format, kNewestFormat - 1) << id;
    upgraded.emplace(id);
    restart(id);
  }
  cluster.run(10s);
  for (const std::uint64_t id : {1, 2, 3})
    EXPECT_EQ(cluster.node(id).view().version, (Version{kNewestFormat, 0})) << id;
  EXPECT_EQ(cluster.violations(), "");
}

// A program of an old format has made the data, and all nodes have stopped.
class OldData : public ::testing::Test {
 protected:
  struct Refuser final : Voter {
    ProposalVote vote_on_proposal(const Proposal& proposal) override {
      return {.yea = proposal.entry.kind != EntryKind::kComponent, .sections = {}};
    }
  };

  void TearDown() override { EXPECT_EQ(cluster->violations(), ""); }

  void make(std::uint8_t format, std::uint64_t seed = 1) {
    options.seed = seed;
    cluster.emplace(options);
    cluster->world.program = [format](NodeId, VersionRange own) {
      return VersionRange{own.oldest, {format, 0}};
    };
    ASSERT_TRUE(cluster->found());
    ASSERT_TRUE(cluster->append_now(1));
    cluster->run(1s);
    for (const auto& node : cluster->nodes) node->kill();
    cluster->world.program = nullptr;
  }
  void start_all() {
    for (const auto& node : cluster->nodes) node->start();
  }
  std::uint8_t format_at(std::uint64_t id) { return cluster->node(id).view().version.format; }

  SimulationOptions options;
  std::optional<ScriptedCluster> cluster;
};

TEST_F(OldData, AQuorumRaisesItToTheLiveFormatAndAllMembersToTheNewest) {
  for (std::uint8_t format = kOldestFormat; format < kOldestLiveFormat; ++format) {
    ASSERT_NO_FATAL_FAILURE(make(format));
    for (const std::uint64_t id : {1, 2}) cluster->node(id).start();
    cluster->run(30s);
    for (const std::uint64_t id : {1, 2}) EXPECT_EQ(format_at(id), kOldestLiveFormat) << id;
    cluster->node(3).start();
    cluster->run(30s);
    for (const std::uint64_t id : {1, 2, 3}) EXPECT_EQ(format_at(id), kNewestFormat) << id;
    EXPECT_EQ(cluster->violations(), "");
  }
}

TEST_F(OldData, NoAppendIsProposedUntilTheRaiseIsApplied) {
  ASSERT_NO_FATAL_FAILURE(make(9));
  bool holds_raise = true;
  std::uint64_t held_at = 0;
  int appends_proposed = 0;
  cluster->lose([&](NodeId from, NodeId, const Message& message) {
    const auto* const propose = std::get_if<protocol::Propose>(&message);
    if (propose == nullptr || !holds_raise) return false;
    appends_proposed += std::ranges::contains(propose->entries, EntryKind::kState, &Entry::kind);
    const bool is_raise = std::ranges::any_of(propose->entries, &Entry::is_upgrade);
    if (is_raise) held_at = from.value();
    return is_raise;
  });
  start_all();
  ASSERT_TRUE(cluster->step_until([&] { return held_at != 0; }, 30s));
  const auto asked = cluster->ask(held_at);
  cluster->run(100ms);
  EXPECT_EQ(appends_proposed, 0);
  EXPECT_FALSE(asked->outcome.has_value());
  holds_raise = false;
  EXPECT_TRUE(cluster->settle(*asked, 30s));
  EXPECT_GE(format_at(held_at), kOldestLiveFormat);
  cluster->lose(nullptr);
}

TEST_F(OldData, ACrashOfTheLeaderAtAnyStepOfTheRaiseLosesNothing) {
  for (int steps = 0; steps < 40; steps += 2) {
    ASSERT_NO_FATAL_FAILURE(make(kOldestFormat, 1 + steps));
    start_all();
    ASSERT_TRUE(cluster->step_until([&] { return cluster->leader() != 0; }, 30s));
    SimulatedNode& leader = cluster->node(cluster->leader());
    cluster->step_until([left = steps]() mutable { return left-- <= 0; });
    leader.crash();
    leader.start();
    cluster->run(30s);
    EXPECT_TRUE(cluster->append_now(1));
    for (const std::uint64_t id : {1, 2, 3}) EXPECT_EQ(format_at(id), kNewestFormat) << id;
    EXPECT_EQ(cluster->violations(), "");
  }
}

// Otherwise no append would ever get a round.
TEST_F(OldData, NoVoterCanRefuseTheRaise) {
  options.voter = [](NodeId) { return std::make_unique<Refuser>(); };
  ASSERT_NO_FATAL_FAILURE(make(9));
  start_all();
  cluster->run(10s);
  EXPECT_TRUE(cluster->append_now(1));
  EXPECT_GE(format_at(1), kOldestLiveFormat);
}

class UpgradeTest : public ::testing::Test {
 protected:
  void TearDown() override { EXPECT_EQ(cluster.violations(), ""); }

  template <class S>
  void start(std::initializer_list<std::uint64_t> ids) {
    for (const std::uint64_t id : ids) {
      cluster.options.state = [this, id] {
        auto state = adapted<S>();
        state->watch([this, id](const S& now) { seen[id] = {now.books, available_in(now)}; });
        return state;
      };
      if (cluster.node(id).up()) cluster.node(id).kill();
      cluster.node(id).start();
      cluster.run(10s);
    }
  }
  static std::int64_t available_in(const First&) { return 0; }
  static std::int64_t available_in(const Second& state) { return state.available; }
  void found() {
    start<First>({1, 2, 3});
    ASSERT_TRUE(append(1, Buy{5}).ok());
  }
  void wipe(std::uint64_t id) {
    cluster.node(id).kill();
    cluster.node(id).expect_memory_loss();
    cluster.node(id).replace_disk({}, NodeId(id));
  }
  absl::Status append(std::uint64_t id, const Second::Entry& entry, EntryId entry_id = {}) {
    AppendRequest request;
    request.entry = encoded(entry);
    request.entry.id = entry_id;
    const auto asked = cluster.ask(id, std::move(request));
    cluster.run(15s);
    return asked->outcome.value().status();
  }
  absl::Status upgrade(std::uint64_t id) {
    std::optional<absl::Status> result;
    cluster.node(id).upgrades().upgrade([&](const auto& report) { result = report.status(); });
    cluster.run(15s);
    return result.value();
  }
  // The node answers the question, and misses the entry.
  void upgrade_without(std::uint64_t id) {
    cluster.lose([id](NodeId, NodeId to, const Message& message) {
      return to == NodeId(id) && kind_of(message) != "version-query";
    });
    ASSERT_TRUE(upgrade(1).ok());
    ASSERT_EQ(cluster.node(id).view().version.state, 0);
    cluster.lose(nullptr);
  }
  std::string stopped(std::uint64_t id) { return cluster.node(id).stopped().ToString(); }
  void expect_everywhere(std::int64_t books, std::int64_t available) {
    for (const std::uint64_t id : {1, 2, 3}) {
      EXPECT_EQ(stopped(id), "OK");
      EXPECT_TRUE(cluster.node(id).has_state()) << id;
      EXPECT_EQ(seen[id], std::pair(books, available)) << id;
    }
  }

  std::map<std::uint64_t, std::pair<std::int64_t, std::int64_t>> seen;
  ScriptedCluster cluster{SimulationOptions()};
};

TEST_F(UpgradeTest, TheOldProgramReadsWhatTheNewOneWroteBeforeTheUpgrade) {
  found();
  start<Second>({1, 2, 3});
  ASSERT_TRUE(append(1, Buy{1}).ok());
  cluster.node(1).take_snapshot();
  ASSERT_TRUE(append(1, Buy{1}).ok());
  start<First>({1, 2, 3});
  expect_everywhere(7, 0);
}

TEST_F(UpgradeTest, ANewEntryNeedsTheUpgradeWhichHappensOnce) {
  found();
  start<Second>({1, 2, 3});
  const absl::Status early = append(2, Lend{});
  EXPECT_THAT(early.ToString(), HasSubstr("needs version 1"));
  EXPECT_EQ(append_error(early).value().fate, Fate::kDidNotHappen);
  ASSERT_TRUE(upgrade(1).ok());
  ASSERT_TRUE(append(2, Lend{}).ok());
  ASSERT_TRUE(upgrade(3).ok());
  start<Second>({1, 2, 3});
  expect_everywhere(5, 4);
}

TEST_F(UpgradeTest, NamesTheMembersThatPreventIt) {
  found();
  start<Second>({1});
  cluster.isolate(3);
  EXPECT_THAT(upgrade(1).ToString(),
              HasSubstr("node 2 supports only 11/0; node 3 does not answer"));
  EXPECT_EQ(cluster.node(1).view().version.state, 0);
}

TEST_F(UpgradeTest, FailsIfOnlyASilentMemberHasTheNewProgram) {
  found();
  start<Second>({3});
  cluster.isolate(3);
  EXPECT_THAT(upgrade(1).ToString(), HasSubstr("node 3 does not answer"));
  EXPECT_THAT(upgrade(1).ToString(), HasSubstr("Try again when every member runs"));
}

TEST_F(UpgradeTest, AnInitialStateOfALaterVersionDecidesNoRound) {
  start<First>({1, 2, 3});
  start<Third>({3});
  EXPECT_FALSE(cluster.node(3).has_state());
  EXPECT_EQ(cluster.node(3).view().cluster, nullptr);
  absl::Status asked;
  cluster.node(3).upgrades().ask([&](const auto& report) { asked = report.status(); });
  EXPECT_FALSE(asked.ok());
}

TEST_F(UpgradeTest, ALaggingNodeCatchesUpBeforeItJudgesAnEntry) {
  found();
  start<Second>({1, 2, 3});
  upgrade_without(3);
  EXPECT_TRUE(append(3, Lend{}).ok());
  expect_everywhere(5, 4);
}

TEST_F(UpgradeTest, ANodeThatCannotCatchUpDoesNotKnowTheFateOfARetry) {
  found();
  start<Second>({3});
  cluster.isolate(3);
  EXPECT_EQ(append_error(append(3, Lend{}, {OriginId(RoundNum(9), 1), 1})).value().fate,
            Fate::kUnknown);
}

TEST_F(UpgradeTest, AnOldProgramStopsAtTheEntryAndANewOneContinues) {
  found();
  start<Second>({1, 2, 3});
  upgrade_without(3);
  start<First>({3});
  EXPECT_THAT(stopped(3), HasSubstr("version 11/1, but this program supports at most 11/0"));
  start<Second>({3});
  expect_everywhere(5, 5);
  start<First>({3});
  EXPECT_FALSE(cluster.node(3).ready());
  start<Second>({3});
  expect_everywhere(5, 5);
}

TEST_F(UpgradeTest, AProgramWithoutTheOldVersionStartsOnlyAfterTheUpgrade) {
  found();
  cluster.node(2).take_snapshot();
  for (const std::uint64_t id : {1, 2, 3}) {
    start<Third>({id});
    EXPECT_THAT(stopped(id), HasSubstr("previous program"));
    start<Second>({id});
  }
  ASSERT_TRUE(upgrade(1).ok());
  start<Third>({1, 2, 3});
  expect_everywhere(5, 5);
}

TEST_F(UpgradeTest, AnEmptyNodeWithoutTheFirstVersionFetchesASnapshot) {
  found();
  start<Second>({1, 2, 3});
  ASSERT_TRUE(upgrade(1).ok());
  wipe(3);
  start<Third>({3});
  EXPECT_TRUE(append(3, Lend{}).ok());
  expect_everywhere(5, 4);
}

TEST_F(UpgradeTest, ANewClusterHasTheNewestVersion) {
  start<Second>({1, 2, 3});
  EXPECT_TRUE(append(1, Lend{}).ok());
  wipe(3);
  start<First>({3});
  EXPECT_THAT(stopped(3), HasSubstr("newer program"));
}

TEST_F(UpgradeTest, FoundersWithDifferentProgramsChooseTheOlderVersion) {
  start<Second>({1, 2});
  start<First>({3});
  EXPECT_TRUE(append(1, Buy{2}).ok());
  expect_everywhere(2, 0);
}

// The old founder has the last turn to bid, and hears nothing of the others' numbers.
TEST(MixedFounders, NewOnesDoNotOutbidTheOldOneForEver) {
  SimulationOptions options;
  options.nodes = 5;
  ScriptedCluster cluster(options);
  const Version old = {kNewestFormat - 1, 0};
  cluster.world.program = [old](NodeId node, VersionRange own) {
    return node == NodeId(5) ? VersionRange{own.oldest, old} : own;
  };
  ASSERT_TRUE(cluster.found());
  EXPECT_EQ(cluster.node(1).view().version, old);
}

TEST(MixedFounders, TheCommandedFounderOfAGroupBidsWhatTheOthersSupport) {
  for (const Version old : {Version{kNewestFormat - 1, 1}, Version{kNewestFormat, 0}}) {
    SimulationOptions options;
    options.replica.rests = true;
    options.replica.found = Found::kOnCommand;
    ScriptedCluster cluster(options);
    cluster.world.program = [old](NodeId node, VersionRange own) {
      return VersionRange{own.oldest, node == NodeId(3) ? old : Version{kNewestFormat, 1}};
    };
    ASSERT_FALSE(cluster.found(1s));
    cluster.node(1).found();
    cluster.run(10s);
    EXPECT_EQ(cluster.node(3).view().participation, Participation::kActive);
    EXPECT_EQ(cluster.node(1).view().version, old);
  }
}

// Reads the new kind without an error, like an unknown enumerator, and does nothing.
struct Unaware : First {
  using Entry = Second::Entry;
  Outcome apply(const ApplyContext& /*context*/, const Entry& entry) {
    return std::holds_alternative<Buy>(entry) ? books += std::get<Buy>(entry).books : books;
  }
};

// The client or the port was built with Synod 0.2, so the entry lacks its version.
TEST_F(UpgradeTest, ANewProgramDoesNotApplyANewKindThatAnOldOneTook) {
  start<Unaware>({1});
  start<Second>({2, 3});
  AppendRequest request;
  request.entry = encoded(Lend{});
  request.entry.tag = 0;
  ASSERT_TRUE(cluster.settle(*cluster.ask(1, std::move(request))));
  cluster.run(15s);
  ASSERT_TRUE(append(2, Buy{5}).ok());
  expect_everywhere(5, 0);
  EXPECT_THAT(upgrade(1).ToString(), HasSubstr("node 2 could not read"));
}

// A quiet cluster applies no round of its new members.
TEST(RemovedMember, IsOnlyGreetedInAQuietCluster) {
  ScriptedCluster cluster{SimulationOptions()};
  ASSERT_TRUE(cluster.found());
  cluster.node(3).kill();
  ASSERT_TRUE(cluster.append_now(1, ListState::command(ScriptedCluster::founders(2))));
  cluster.run(15s);
  ASSERT_EQ(cluster.node(1).view().cluster->members.size(), 2U);
  std::set<std::string> sent;
  cluster.lose([&sent](NodeId, NodeId to, const Message& message) {
    if (to == NodeId(3)) sent.emplace(kind_of(message));
    return false;
  });
  absl::StatusOr<VersionReport> report;
  cluster.node(2).upgrades().upgrade([&report](const auto& result) { report = result; });
  cluster.run(15s);
  ASSERT_TRUE(report.ok()) << report.status();
  EXPECT_EQ(report->programs.size(), 2U);
  // A node greets whatever its own options list, in case that founds another cluster.
  EXPECT_THAT(sent, ::testing::ElementsAre("read-query"));
}

// A recovery may lose the entry of the upgrade, and keep later ones.
TEST(StateVersions, AnEntryBringsTheVersionThatItNeeds) {
  const auto state = adapted<Second>();
  (void)state->apply(RoundNum(1), encoded(Buy{5}));
  (void)state->apply(RoundNum(2), encoded(Lend{}));
  (void)state->apply(RoundNum(3), upgrade_to({.state = 1}));
  EXPECT_EQ(state->state()->available, 4);
}

struct ManySteps : Second {
  static constexpr StateVersion kOldestVersion = 1;
  static constexpr StateVersion kVersion = 5;
  void upgrade(StateVersion to) { books = 10 * books + to; }
};

TEST(StateVersions, TheFoundingAndAnUpgradeTakeEveryStep) {
  const auto state = adapted<ManySteps>();
  state->set_version(3);
  (void)state->apply(RoundNum(1), upgrade_to({.state = 5}));
  EXPECT_EQ(state->state()->books, 2345);
}

struct ShelfInPieces : Second {
  using Piece = Second;
  auto freeze() const {
    return [piece = std::optional<Piece>(*this)]() mutable {
      return std::exchange(piece, std::nullopt);
    };
  }
  void restore(Piece) {}
};

TEST(StateVersions, PiecesKeepTheVersionAtWhichTheyWereFrozen) {
  const auto state = adapted<ShelfInPieces>();
  const auto pieces = state->freeze();
  (void)state->apply(RoundNum(1), upgrade_to({.state = 1}));
  Bytes piece;
  ASSERT_EQ(pieces->save_piece(piece), FrozenState::Next::kPiece);
  First old;
  EXPECT_EQ(decode_value(piece, old), "");
}

Second::Entry any_entry(Prng& prng) {
  return prng.chance(0.5) ? Second::Entry(Lend{}) : Second::Entry(Buy{1});
}

enum class Mistake { kNone, kEntry, kBehaviour, kSnapshot, kWindow };
struct Hasty : Second {
  static inline Mistake mistake;
  static StateVersion version_of(const Entry& entry) {
    return mistake == Mistake::kEntry ? 0 : Second::version_of(entry);
  }
  Outcome apply(const ApplyContext& context, const Entry& entry) {
    return Second::apply(context, entry) + (mistake == Mistake::kBehaviour);
  }
  std::uint64_t concurrency() const { return kDefaultConcurrency + (mistake == Mistake::kWindow); }
  void serialize(auto& archive) {
    mistake == Mistake::kSnapshot ? void(archive(books, available)) : Second::serialize(archive);
  }
};

TEST(StateVersions, CheckFindsAFieldThatChangesTooEarly) {
  for (const Mistake mistake : {Mistake::kNone, Mistake::kEntry}) {
    Hasty::mistake = mistake;
    const auto result = check<Hasty>({.seeds = 5,
                                      .faults = exactly("upgrade,crash", 0, 0).faults,
                                      .exactly = true,
                                      .entries = any_entry});
    EXPECT_EQ(static_cast<bool>(result), mistake == Mistake::kNone) << result;
  }
}

TEST(StateVersions, AComparisonOfTwoReleasesNamesEachMistake) {
  const auto found = [](Mistake mistake) {
    Hasty::mistake = mistake;
    return find_incompatibility<First, Hasty>(any_entry);
  };
  EXPECT_EQ(found(Mistake::kNone), "");
  EXPECT_THAT(found(Mistake::kEntry), HasSubstr("the old release fails"));
  EXPECT_THAT(found(Mistake::kBehaviour), HasSubstr("outcomes differ"));
  EXPECT_THAT(found(Mistake::kSnapshot), HasSubstr("snapshots differ"));
  EXPECT_THAT(found(Mistake::kWindow), HasSubstr("concurrency()"));
}

TEST_F(UpgradeTest, AProgramThatCouldNotReadItsSnapshotPreventsIt) {
  found();
  cluster.node(3).take_snapshot();
  Hasty::mistake = Mistake::kSnapshot;
  start<Hasty>({1, 2, 3});
  ASSERT_TRUE(cluster.node(3).has_state());  // From another node.
  EXPECT_THAT(upgrade(1).ToString(), HasSubstr("node 3 could not read"));
}

}  // namespace
}  // namespace synod::simulation::upgrade_test
