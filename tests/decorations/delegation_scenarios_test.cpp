// What delegation promises, in simulated clusters.
#include <algorithm>

#include <gtest/gtest.h>
#include <synod/decorations/delegation.hpp>
#include <synod/status.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

// Refuses an entry whose text contains its node's number, and says so.
class PickyVoter final : public Voter {
 public:
  explicit PickyVoter(NodeId node) : number_(to_string(node)) {}
  ProposalVote vote_on_proposal(const Proposal& proposal) override {
    if (proposal.entry.kind != EntryKind::kState) return {};
    if (proposal.entry.payload.text().find(number_) == std::string_view::npos) return {};
    return {false, {{"why", Payload::copy_of("not at " + number_)}}};
  }

 private:
  std::string number_;
};

// Node 1 leads. Each message takes kHop.
class DelegationScenarioTest : public ::testing::Test {
 protected:
  static constexpr Duration kHop = 1ms;
  using Links = std::vector<std::pair<std::uint64_t, std::uint64_t>>;

  void found(std::uint64_t nodes, Delegation::Options delegation = {}, Duration hop = kHop) {
    SimulationOptions options;
    options.nodes = nodes;
    options.replica.limits.reads_max = 200;
    options.voter = [](NodeId node) { return std::make_unique<PickyVoter>(node); };
    options.decorations = [delegation](NodeId) {
      std::vector<std::unique_ptr<Decoration>> decorations;
      decorations.push_back(std::make_unique<Delegation>(delegation));
      return decorations;
    };
    cluster_.emplace(options);
    cluster_->world.network.set_conditions({.delay_min = hop, .delay_mean = 0ms});
    set_disk_delay(100us);
    ASSERT_TRUE(cluster_->found());
    for (std::uint64_t id = 1; id <= nodes; ++id) ASSERT_TRUE(cluster_->append_now(id));
    cluster_->run(2s);
    ASSERT_EQ(cluster_->leader(), 1u);
  }
  void set_disk_delay(Duration delay) {
    for (auto& node : cluster_->nodes) {
      node->disk_faults().delay_min = node->disk_faults().delay_max = delay;
    }
  }
  void keep_only(const Links& links) {
    for (auto& node : cluster_->nodes) cluster_->isolate(node->id().value());
    for (const auto& [a, b] : links) {
      cluster_->world.network.cut(NodeId(a), NodeId(b), false);
      cluster_->world.network.cut(NodeId(b), NodeId(a), false);
    }
  }
  Timestamp now() { return cluster_->world.scheduler.now(); }
  RoundNum rounds() { return cluster_->node(1).applied(); }

  // The checker compares the state with what was acknowledged before the read began.
  void read(std::uint64_t id) {
    SimulatedNode& node = cluster_->node(id);
    ReadRequest request;
    request.done = [this, &node, began = now(),
                    bound = cluster_->world.checker.read_begins()](const absl::Status& status) {
      ASSERT_TRUE(status.ok()) << status;
      cluster_->world.checker.on_read(node.id(), bound, node.applied());
      longest_read_ = std::max(longest_read_, now().since(began));
      --reads_;
    };
    ++reads_;
    node.read(std::move(request));
  }
  // One read in each millisecond. With `writes`, the leader appends as often.
  void read_for(Duration length, std::uint64_t id, bool writes = false) {
    for (const Timestamp end = now().after(length); now() < end; cluster_->run(1ms)) {
      if (writes) cluster_->append(cluster_->node(1), "x", 1s, [](bool ok) { EXPECT_TRUE(ok); });
      read(id);
    }
    ASSERT_TRUE(cluster_->run_until(3s, [this] { return reads_ == 0; }));
  }

  Duration median_append(std::uint64_t id) {
    std::vector<Duration> times;
    for (int i = 0; i < 51; ++i) {
      cluster_->append(cluster_->node(id), "x", 1s, [&, began = now()](bool ok) {
        EXPECT_TRUE(ok);
        times.push_back(now().since(began));
      });
      cluster_->run(20ms);
    }
    std::ranges::sort(times);
    return times.at(25);
  }

  AppendError error_of(std::uint64_t id, const std::string& text, RoundRange range = {}) {
    std::optional<absl::Status> status;
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of(text);
    request.rounds = range;
    request.retry = do_not_retry();
    request.done = [&](const absl::StatusOr<AppendReceipt>& result) { status = result.status(); };
    cluster_->node(id).append(std::move(request));
    cluster_->run_until(20s, [&] { return status.has_value(); });
    return append_error(status.value()).value();
  }
  static std::string reasons(const AppendError& error) {
    std::string text;
    for (const Refusal& refusal : error.rejections) {
      text += to_string(refusal.node) + ": " + std::string(refusal.sections.at(0).bytes.text());
      text += "; ";
    }
    return text;
  }
  void TearDown() override { EXPECT_EQ(cluster_->violations(), ""); }

  const Links chain_ = {{1, 2}, {1, 3}, {2, 3}, {3, 4}, {4, 5}};
  std::optional<ScriptedCluster> cluster_;
  int reads_ = 0;
  Duration longest_read_ = 0ms;
};

// --- Appends ---

// The leader's acceptance follows its proposal, and makes a quorum with the follower's own.
TEST_F(DelegationScenarioTest, AmongThreeAnAppendTakesNoLongerThanAtTheLeader) {
  found(3);
  const Duration at_leader = median_append(1);
  EXPECT_LT(at_leader, 3 * kHop);
  EXPECT_EQ(median_append(2).count(), at_leader.count());
}

TEST_F(DelegationScenarioTest, AmongFiveAnAppendTakesOneHopMoreThanAtTheLeader) {
  found(5);
  const Duration at_leader = median_append(1);
  EXPECT_EQ((median_append(2) - at_leader).count(), kHop.count());
}

// The appends overlap each other, and those of the leader.
TEST_F(DelegationScenarioTest, SeveralAppendsAtADistantFollowerTakeOneRoundTrip) {
  constexpr Duration kFarHop = 35ms;
  found(3, {}, kFarHop);
  std::vector<Duration> times;
  for (int i = 0; i < 200; ++i) {
    cluster_->append(cluster_->node(1), "x", 1s, [](bool ok) { EXPECT_TRUE(ok); });
    cluster_->append(cluster_->node(2), "x", 1s, [&, began = now()](bool ok) {
      EXPECT_TRUE(ok);
      times.push_back(now().since(began));
    });
    cluster_->run(25ms);  // About six rounds are open, and the window has eight.
  }
  ASSERT_TRUE(cluster_->run_until(1s, [&] { return times.size() == 200; }));
  // The first ones wait for rounds that the leader had proposed before they arrived.
  EXPECT_LT(*std::max_element(times.begin() + 5, times.end()), 2 * kFarHop + 5ms);
  cluster_->run(1s);
}

TEST_F(DelegationScenarioTest, ErrorsArriveAsAtTheLeaderAlsoThroughARoute) {
  found(5);
  keep_only(chain_);
  cluster_->run(3s);
  ASSERT_EQ(cluster_->node(5).view().leader.hops, 3u);
  for (const std::uint64_t id : {1, 2, 5}) {
    SCOPED_TRACE(id);
    const AppendError refused = error_of(id, "1");
    EXPECT_EQ(refused.kind, AppendErrorKind::kUnacceptable);
    EXPECT_EQ(refused.fate, Fate::kDidNotHappen);
    EXPECT_EQ(reasons(refused), "1: not at 1; ");
    const AppendError late = error_of(id, "x", {RoundNum(1), RoundNum(2)});
    EXPECT_EQ(late.kind, AppendErrorKind::kRangeFull);
    EXPECT_EQ(late.fate, Fate::kDidNotHappen);
  }
}

TEST_F(DelegationScenarioTest, AFollowerWhoseVoterDissentsTakesTheLead) {
  found(3, {.dissents = true});
  EXPECT_EQ(error_of(2, "1").kind, AppendErrorKind::kUnacceptable);
  cluster_->run(100ms);
  EXPECT_EQ(cluster_->leader(), 2u);
  EXPECT_TRUE(cluster_->append_now(2, "1"));
}

TEST_F(DelegationScenarioTest, VotersThatAgreeOnARefusalKeepTheLeader) {
  found(3, {.dissents = true});
  EXPECT_EQ(error_of(2, "12").kind, AppendErrorKind::kUnacceptable);
  cluster_->run(100ms);
  EXPECT_EQ(cluster_->leader(), 1u);
}

TEST_F(DelegationScenarioTest, AFollowerTakesTheLeadOnlyOnceInTenSeconds) {
  found(3, {.dissents = true});
  for (const auto& [origin, text, leader] :
       {std::tuple(2u, "1", 2u), {1u, "2", 1u}, {2u, "1", 1u}}) {
    EXPECT_EQ(error_of(origin, text).kind, AppendErrorKind::kUnacceptable);
    cluster_->run(100ms);
    EXPECT_EQ(cluster_->leader(), leader);
  }
}

// The leader has accepted the entry, so the next election finds it and it takes effect. Only the
// retry policy sees the error.
TEST_F(DelegationScenarioTest, TheReasonsOfTheOtherVotersArrive) {
  struct Listener final : RetryPolicy {
    Duration pause(const AppendError& error, std::uint32_t, Prng&) override {
      errors.push_back(error);
      return 1s;
    }
    std::vector<AppendError> errors;
  };
  for (const std::uint64_t id : {1, 2}) {
    SCOPED_TRACE(id);
    found(3);
    const auto listener = std::make_shared<Listener>();
    AppendRequest request;
    request.entry.kind = EntryKind::kState;
    request.entry.payload = Payload::copy_of("23");
    request.retry = listener;
    cluster_->node(id).append(std::move(request));
    cluster_->run(100ms);
    ASSERT_EQ(listener->errors.size(), 1u);
    EXPECT_EQ(listener->errors[0].kind, AppendErrorKind::kNoQuorum);
    EXPECT_EQ(reasons(listener->errors[0]), "2: not at 2; 3: not at 3; ");
  }
}

// --- Reads ---

TEST_F(DelegationScenarioTest, ANodeThatReachesAQuorumReadsWithoutTheLeaderOrTheLog) {
  found(3);
  keep_only({{1, 2}, {2, 3}});
  const RoundNum before = rounds();
  read_for(3s, 3);
  EXPECT_EQ(rounds(), before);
  EXPECT_LE(longest_read_, 4 * kHop);
}

TEST_F(DelegationScenarioTest, TheEndOfAChainReadsWhatWasAcknowledged) {
  found(5);
  keep_only(chain_);
  cluster_->run(3s);
  read_for(3s, 5, /*writes=*/true);
}

TEST_F(DelegationScenarioTest, ANodeThatReachesOnlyTheLeaderReadsByTheLogUntilTheLinksAreBack) {
  found(5);
  keep_only({{1, 2}, {1, 3}, {1, 4}, {1, 5}});
  const RoundNum before = rounds();
  read_for(1s, 5);
  EXPECT_LT(longest_read_, 110ms);
  EXPECT_LE(rounds().above(before), 250u) << "reads share a barrier";
  longest_read_ = 0ms;
  read_for(1s, 5);
  EXPECT_LT(longest_read_, 10ms) << "only the first reads wait for a quorum";
  cluster_->isolate(5, false);
  read_for(2s, 5);
  const RoundNum healed = rounds();
  read_for(1s, 5);
  EXPECT_EQ(rounds(), healed);
}

TEST_F(DelegationScenarioTest, AReadByTheLogSurvivesItsLeader) {
  found(5);
  keep_only({{1, 2}, {1, 3}, {1, 4}, {2, 3}, {2, 4}, {3, 4}, {4, 5}});
  cluster_->run(3s);
  read_for(200ms, 5);
  read(5);
  cluster_->node(1).crash();
  EXPECT_TRUE(cluster_->run_until(3s, [this] { return reads_ == 0; }));
}

// Otherwise each barrier would delay the next reads, and these would need the next barrier.
TEST_F(DelegationScenarioTest, AReadThatWaitsForSlowDisksAppendsNothing) {
  found(3);
  cluster_->node(3).crash();
  set_disk_delay(150ms);
  const RoundNum before = rounds();
  cluster_->append(cluster_->node(1), "x", 5s, [](bool) {});
  read_for(20ms, 2);
  cluster_->run(3s);
  EXPECT_GT(longest_read_, 100ms);
  EXPECT_EQ(rounds(), before.next());
}

}  // namespace
}  // namespace synod::simulation
