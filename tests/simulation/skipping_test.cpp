// An entry that no node can apply: what callers hear, and how the cluster goes on (ADR 72).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include <synod/detail/state_adapter.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

// The faulty program changes the sum, and then throws, if the amount is negative.
struct Till {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;

  Till(bool corrected, const bool* passed) : is_corrected(corrected), has_passed(passed) {}
  Outcome apply(const ApplyContext& /*context*/, const Entry& amount) {
    sum += amount;
    if (amount < 0 && !is_corrected && !*has_passed) throw std::runtime_error("no such account");
    return sum;
  }
  [[nodiscard]] std::uint64_t concurrency() const { return 4; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum);
  }

  bool is_corrected;
  const bool* has_passed;
  std::int64_t sum = 0;
};

class Skipping : public ::testing::Test {
 protected:
  static constexpr Duration kLong = std::chrono::seconds(10);

  Skipping() { options.nodes = 3; }
  void TearDown() override {
    if (!expects_violations) {
      EXPECT_EQ(cluster->violations(), "");
    }
  }

  void found(std::uint8_t format = kNewestFormat) {
    options.snapshot_every_bytes = 0;
    options.state = [this] {
      auto state = std::make_unique<StateAdapter<Till>>(
          arguments(starts_corrected_, &has_passed).maker<Till>());
      states_[starting_] = state.get();
      state->on_applied(
          [this, id = starting_](const auto& effect) { observed[id].push_back(effect.entry); });
      return state;
    };
    cluster.emplace(options);
    cluster->world.program = [format](NodeId, VersionRange own) {
      return VersionRange{own.oldest, {format, 0}};
    };
    for (std::uint64_t id = 1; id <= options.nodes; ++id) start(id);
    cluster->run(kLong);
    ASSERT_TRUE(cluster->settle(*ask(1, 100)));
    cluster->run(std::chrono::seconds(1));
  }
  void start(std::uint64_t id, bool is_corrected = false) {
    if (node(id).up()) node(id).kill();
    starting_ = id;
    starts_corrected_ = is_corrected;
    node(id).start();
  }
  std::shared_ptr<ScriptedCluster::Asked> ask(std::uint64_t id, std::int64_t amount,
                                              Duration timeout = 6 * kLong) {
    Bytes bytes;
    EXPECT_TRUE(encode_value(amount, bytes));
    AppendRequest request;
    request.entry.payload = Payload::of(std::move(bytes));
    request.deadline = node(id).local_now().after(timeout);
    return cluster->ask(id, std::move(request));
  }
  // The round in which node 1 fails next.
  RoundNum failed_round() {
    cluster->run(std::chrono::seconds(4));
    const std::shared_ptr<const StateFailure> failure = node(1).view().failure;
    return failure != nullptr ? failure->round : RoundNum(0);
  }
  absl::Status skip(std::uint64_t id, RoundNum round, std::vector<NodeId> vouched = {}) {
    std::optional<absl::Status> result;
    node(id).skip(round, std::move(vouched),
                  [&result](absl::Status status) { result = std::move(status); });
    EXPECT_TRUE(cluster->run_until(kLong, [&result] { return result.has_value(); }));
    return result.value_or(absl::DeadlineExceededError("no answer"));
  }
  // Of the nodes that are up, after a while; -1 stands for no state.
  std::vector<std::int64_t> sums() {
    cluster->run(kLong);
    std::vector<std::int64_t> all;
    for (const auto& [id, state] : states_) {
      if (node(id).up()) all.push_back(node(id).has_state() ? state->state()->sum : -1);
    }
    return all;
  }
  SimulatedNode& node(std::uint64_t id) { return cluster->node(id); }

  SimulationOptions options;
  std::map<std::uint64_t, std::vector<std::int64_t>> observed;
  std::optional<ScriptedCluster> cluster;
  bool has_passed = false;  // The cause of the failures is gone, at all nodes.
  bool expects_violations = false;

 private:
  std::map<std::uint64_t, StateAdapter<Till>*> states_;
  std::uint64_t starting_ = 0;
  bool starts_corrected_ = false;
};

using Sums = std::vector<std::int64_t>;

TEST_F(Skipping, StatusAndEachCallerNameTheRoundTheCauseAndTheWayOut) {
  found();
  const auto own = ask(1, -1, std::chrono::seconds(2));
  const RoundNum round = failed_round();
  const auto names_it =
      AllOf(HasSubstr("round " + to_string(round)), HasSubstr("no such account"),
            HasSubstr("corrected program"), HasSubstr("`synod skip " + to_string(round) + "`"));
  const auto other = ask(2, 1, std::chrono::seconds(2));
  absl::Status read;
  node(3).read({.done = [&read](absl::Status status) { read = std::move(status); }});
  cluster->run(kLong);
  EXPECT_THAT(own->outcome.value().status().message(), names_it);
  EXPECT_EQ(append_error(own->outcome->status())->fate, Fate::kUnknown);
  EXPECT_THAT(other->outcome.value().status().message(), names_it);
  EXPECT_THAT(read.message(), names_it);
  const ReplicaView view = node(2).view();
  EXPECT_THAT(view.participation_detail, names_it);
  EXPECT_EQ(view.applied, round.previous());
  EXPECT_EQ(view.participation, Participation::kActive);
  EXPECT_EQ(view.failure->kind, FailureKind::kThrew);
  EXPECT_EQ(view.failure->entry.id, own->id);
}

TEST_F(Skipping, ACorrectedProgramAtOneNodeNeedsNoCommand) {
  found();
  ask(1, -1);
  const RoundNum round = failed_round();
  start(3, true);
  EXPECT_EQ(sums(), (Sums{99, 99, 99}));
  EXPECT_THAT(skip(1, round).message(), HasSubstr("this node has applied it"));
}

TEST_F(Skipping, TheStatesComeBackAndTheCallerHearsThatItsEntryHadNoEffect) {
  found();
  const auto poisonous = ask(1, -1);
  const auto next = ask(1, 5);
  const RoundNum round = failed_round();
  EXPECT_THAT(skip(1, round.next()).message(),
              HasSubstr("has failed at round " + to_string(round)));
  EXPECT_EQ(skip(2, round), absl::OkStatus());
  EXPECT_EQ(sums(), (Sums{105, 105, 105}));
  const AppendError error = append_error(poisonous->outcome.value().status()).value();
  EXPECT_EQ(error.fate, Fate::kDidNotHappen);
  EXPECT_THAT(error.detail, HasSubstr("skipped"));
  EXPECT_TRUE(next->outcome.value().ok());
  EXPECT_EQ(observed[3], (Sums{100, 5})) << "An observer hears each entry once.";
  EXPECT_EQ(skip(3, round), absl::OkStatus());
}

TEST_F(Skipping, AWindowFullOfPoisonTakesOneCommandForEachEntry) {
  found();
  for (int i = 0; i < 6; ++i) ask(1, -1, 20 * kLong);
  ask(1, 7, 20 * kLong);
  int commands = 0;
  for (RoundNum round = failed_round(); round != RoundNum(0) && commands < 9;
       round = failed_round()) {
    ASSERT_EQ(skip(1, round), absl::OkStatus());
    ++commands;
  }
  EXPECT_EQ(commands, 6);
  EXPECT_EQ(sums(), (Sums{107, 107, 107}));
}

TEST_F(Skipping, ANodeRebuildsFromItsSnapshotAndItsJournalAndTheDecisionLasts) {
  options.nodes = 1;
  options.replica.limits.retained_entries_max = 2;
  found();
  node(1).take_snapshot();
  for (int i = 0; i < 300; ++i) ASSERT_TRUE(cluster->settle(*ask(1, 1)));
  ask(1, -1);
  EXPECT_EQ(skip(1, failed_round()), absl::OkStatus());
  EXPECT_EQ(sums(), Sums{400});
  start(1, true);
  EXPECT_EQ(sums(), Sums{400});
  node(1).take_snapshot();
  cluster->run(kLong);
  start(1, true);
  EXPECT_EQ(sums(), Sums{400});
  EXPECT_EQ(node(1).view().void_rounds.size(), 1u);
}

TEST_F(Skipping, AFailedNodeGivesASnapshotOfTheRoundBefore) {
  found();
  ask(1, -1);
  const RoundNum round = failed_round();
  absl::StatusOr<SnapshotPtr> copy;
  node(2).copy_snapshot([&copy](absl::StatusOr<SnapshotPtr> result) { copy = std::move(result); });
  EXPECT_EQ(sums(), (Sums{-1, -1, -1}));
  ASSERT_EQ(copy.status(), absl::OkStatus());
  EXPECT_EQ((*copy)->round, round.previous());
  EXPECT_EQ(skip(1, round), absl::OkStatus());
  EXPECT_EQ(sums(), (Sums{100, 100, 100}));
}

TEST_F(Skipping, ANodeThatHoldsDoesNotTryTheEntryAndVotes) {
  found();
  const RoundNum round = node(1).applied().next();
  for (std::uint64_t id = 1; id <= 3; ++id) {
    node(id).hold_at_next_start(round.plus(4));
    start(id);
  }
  cluster->run(kLong);
  while (node(1).view().failure == nullptr) cluster->settle(*ask(1, 1));
  cluster->run(kLong);
  const std::int64_t before = 100 + static_cast<std::int64_t>(observed[2].size()) - 2;
  EXPECT_EQ(node(2).view().failure->kind, FailureKind::kDied);
  EXPECT_EQ(node(2).view().participation, Participation::kActive);
  EXPECT_EQ(skip(3, round.plus(4)), absl::OkStatus());
  EXPECT_EQ(sums(), (Sums{before, before, before}));
}

TEST_F(Skipping, AnAbsentOrWipedNodeNeedsTheOperatorsWord) {
  found();
  ask(1, -1);
  const RoundNum round = failed_round();
  const std::string command = "`synod skip " + to_string(round) + " without 3`";
  node(3).kill();
  EXPECT_THAT(skip(1, round).message(),
              AllOf(HasSubstr("node 3 does not answer"), HasSubstr(command)));
  node(3).expect_memory_loss();
  node(3).replace_disk({}, NodeId(3));
  start(3);
  cluster->run(kLong);
  EXPECT_THAT(skip(1, round).message(),
              AllOf(HasSubstr("node 3 has lost its journal"), HasSubstr(command)));
  node(2).kill();
  EXPECT_THAT(skip(1, round, {NodeId(2), NodeId(3)}).message(), HasSubstr("no quorum"));
  start(2);
  cluster->run(kLong);
  EXPECT_EQ(skip(1, round, {NodeId(3)}), absl::OkStatus());
  EXPECT_EQ(sums(), (Sums{100, 100, 100}));
}

TEST_F(Skipping, AnAbsentNodeThatAppliesTheEntryServesNoReadAndReplacesItsState) {
  found();
  start(3, true);
  cluster->run(kLong);
  cluster->lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::SnapshotChunk>(message);
  });
  ask(1, -1);
  const RoundNum round = failed_round();
  node(3).kill();
  ASSERT_EQ(cluster->violations(), "");
  expects_violations = true;
  ASSERT_EQ(skip(1, round, {NodeId(3)}), absl::OkStatus());
  cluster->run(kLong);
  cluster->lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::VoidNote>(message);
  });
  start(3, true);
  EXPECT_EQ(sums(), (Sums{100, 100, 99}));
  node(3).take_snapshot();
  absl::Status read;
  node(3).read({.done = [&read](absl::Status status) { read = std::move(status); }});
  cluster->run(2 * kLong);
  EXPECT_FALSE(read.ok());
  cluster->lose(nullptr);
  EXPECT_EQ(sums(), (Sums{100, 100, 100}));
  start(3, true);
  EXPECT_EQ(sums(), (Sums{100, 100, 100}));
}

TEST_F(Skipping, ItIsRefusedIfAnAbsentNodeHasGoneBeyondTheWindow) {
  found();
  start(3, true);
  cluster->run(kLong);
  cluster->lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::SnapshotChunk>(message);
  });
  ASSERT_TRUE(cluster->settle(*ask(3, -1)));
  for (int i = 0; i < 5; ++i) ASSERT_TRUE(cluster->settle(*ask(3, 1)));
  node(3).kill();
  EXPECT_THAT(skip(1, failed_round(), {NodeId(3)}).message(), HasSubstr("has applied it"));
}

TEST_F(Skipping, ItIsRefusedIfAnEarlierProgramAppliedTheEntryEvenAfterABackup) {
  options.nodes = 1;
  found();
  start(1, true);
  cluster->run(kLong);
  ASSERT_TRUE(cluster->settle(*ask(1, -1)));
  cluster->run(kLong);
  start(1);
  const RoundNum round = failed_round();
  EXPECT_THAT(node(1).view().participation_detail, ::testing::Not(HasSubstr("skip")));
  node(1).copy_snapshot([](const absl::StatusOr<SnapshotPtr>& copy) { EXPECT_TRUE(copy.ok()); });
  cluster->run(kLong);
  start(1);
  ASSERT_EQ(failed_round(), round);
  EXPECT_THAT(skip(1, round).message(), HasSubstr("has applied it"));
}

TEST_F(Skipping, AFailureThatPassesNeedsNobodyAndTakesEffectOnce) {
  found();
  const auto asked = ask(1, -1);
  const RoundNum round = failed_round();
  const Timestamp since = node(1).view().failure->since;
  EXPECT_EQ(sums(), (Sums{-1, -1, -1}));
  EXPECT_EQ(node(1).view().failure->since, since) << "Further attempts are the same failure.";
  has_passed = true;
  cluster->run(kLong);
  EXPECT_EQ(sums(), (Sums{99, 99, 99}));
  EXPECT_EQ(node(1).view().failure, nullptr);
  EXPECT_TRUE(asked->outcome.value().ok());
  EXPECT_EQ(observed[1], (Sums{100, -1}));
  EXPECT_THAT(skip(1, round).message(), HasSubstr("has applied it"));
}

TEST_F(Skipping, AnEntryThatWasAcknowledgedJustBeforeAKillStays) {
  options.nodes = 1;
  found();
  has_passed = true;
  ASSERT_TRUE(cluster->settle(*ask(1, -1)));
  ASSERT_LT(node(1).view().durably_applied, node(1).applied());
  has_passed = false;
  start(1);
  cluster->run(std::chrono::seconds(1));
  ask(1, 1);
  EXPECT_THAT(skip(1, failed_round(), {NodeId(1)}).message(), HasSubstr("has applied it"));
  EXPECT_THAT(node(1).view().participation_detail, ::testing::Not(HasSubstr("skip")));
}

TEST_F(Skipping, AfterAPowerCutANodeNeedsTheOperatorsWord) {
  found();
  ask(1, -1);
  const RoundNum round = failed_round();
  node(3).crash();
  start(3);
  cluster->run(kLong);
  EXPECT_THAT(skip(1, round).message(), HasSubstr("node 3 cannot tell what it applied"));
  EXPECT_EQ(skip(1, round, {NodeId(3)}), absl::OkStatus());
  EXPECT_EQ(sums(), (Sums{100, 100, 100}));
}

TEST_F(Skipping, ANodeThatHasNotReachedTheEntryNeedsNoWord) {
  found();
  cluster->lose([](NodeId, NodeId to, const Message& message) {
    return to == NodeId(3) && (std::holds_alternative<protocol::Propose>(message) ||
                               std::holds_alternative<protocol::Commit>(message) ||
                               std::holds_alternative<protocol::Entries>(message));
  });
  ask(1, -1);
  const RoundNum round = failed_round();
  ASSERT_EQ(node(3).view().failure, nullptr);
  EXPECT_EQ(skip(1, round), absl::OkStatus());
  cluster->lose(nullptr);
  EXPECT_EQ(sums(), (Sums{100, 100, 100}));
}

TEST_F(Skipping, ItNeedsItsFormat) {
  found(kSkipFormat - 1);
  ask(1, -1);
  EXPECT_THAT(skip(1, failed_round()).message(), HasSubstr("needs format 9"));
  EXPECT_THAT(node(1).view().participation_detail, ::testing::Not(HasSubstr("skip")));
}

TEST(SkippingOnDisk, TheDatabasesUndoTheEntryAndGoOnWithoutASnapshot) {
  SimulationOptions options;
  options.nodes = 3;
  options.on_disk = true;
  options.concurrency = 8;
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  ASSERT_TRUE(cluster.append_now(1));
  cluster.run(std::chrono::seconds(1));
  // Node 3 gets the poisonous entry in one batch with those before it.
  cluster.isolate(3);
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(cluster.append_now(1));
  cluster.world.poison.arm(1);
  const auto poisonous = cluster.ask(1);
  cluster.run(std::chrono::seconds(2));
  cluster.isolate(3, false);
  cluster.run(std::chrono::seconds(4));
  const std::shared_ptr<const StateFailure> failure = cluster.node(3).view().failure;
  ASSERT_NE(failure, nullptr);
  EXPECT_TRUE(failure->keeps_state);
  cluster.node(3).skip(failure->round, {});
  EXPECT_FALSE(cluster.settle(*poisonous));
  EXPECT_EQ(append_error(poisonous->outcome.value().status())->fate, Fate::kDidNotHappen);
  EXPECT_TRUE(cluster.append_now(3));
  EXPECT_FALSE(cluster.node(3).view().snapshots.saved.has_value());
  cluster.node(3).crash();
  cluster.node(3).start();
  cluster.run(std::chrono::seconds(4));
  EXPECT_TRUE(cluster.append_now(3));
  EXPECT_EQ(cluster.violations(), "");
}

}  // namespace
}  // namespace synod::simulation
