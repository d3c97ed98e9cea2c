#include <gmock/gmock.h>

#include <cereal/types/string.hpp>
#include <synod/detail/state_adapter.hpp>

#include "simulation/scripted_cluster.hpp"
#include "simulation/sum.hpp"
#include "simulation/timeline/recorded_cluster.hpp"

namespace synod::simulation::recording_test {
namespace {

using namespace std::chrono_literals;

protocol::ReplayResult replayed(const Bytes& file) {
  protocol::ReplayObserver none;
  return protocol::replay(file, none);
}

// The smallest ring takes the most images: in elections, transfers, foundings and changes of
// members.
TEST(Recording, EveryReplayGivesTheSameOutputAndChangesNoHistory) {
  std::uint64_t turns = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    SimulationOptions options;
    options.seed = seed;
    options.entries = 100;
    options.buggify = false;
    const std::uint64_t history = simulate(options).trace_hash;
    options.replica.recording_bytes = 1;
    const Report report = simulate(options);
    ASSERT_TRUE(report.ok()) << report.text();
    EXPECT_EQ(report.trace_hash, history);
    turns += report.turns_replayed;
  }
  EXPECT_GT(turns, 100'000u);
}

struct LargeSum : Sum {
  void serialize(auto& archive) { archive(ballast); }
  std::string ballast = std::string(17u << 20, 'x');
};

TEST(Recording, PausesForALargeSnapshotInsteadOfCopyingIt) {
  SimulationOptions options;
  options.nodes = 1;
  options.replica.recording_bytes = 1u << 20;
  options.state = [] {
    return std::make_unique<StateAdapter<LargeSum>>(std::make_unique<LargeSum>());
  };
  ScriptedCluster cluster(options);
  ASSERT_TRUE(cluster.found());
  SimulatedNode& node = cluster.node(1);
  const Timestamp asked = node.local_now();
  node.take_snapshot();
  EXPECT_TRUE(cluster.step_until([&] {
    const Bytes file = node.recording();
    EXPECT_LT(file.size(), 100'000u);
    EXPECT_TRUE(replayed(file).is_same);
    return replayed(file).from > asked;
  }));
}

class RecordingTest : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kBytes = 20'000;
  void SetUp() override {
    cluster.options.replica.recording_bytes = kBytes;
    ASSERT_TRUE(cluster.found());
    ASSERT_TRUE(cluster.append_now(1));
  }
  ScriptedCluster cluster{SimulationOptions()};
};

TEST_F(RecordingTest, TheRingKeepsBetweenOnceAndTwiceItsSize) {
  for (int i = 0; i < 10; ++i) {
    cluster.run(70s);
    EXPECT_GE(cluster.node(1).recording().size(), kBytes);
    EXPECT_LE(cluster.node(1).recording().size(), 2 * kBytes + 3000);
  }
  EXPECT_LT(cluster.node(1).local_now().since(replayed(cluster.node(1).recording()).to), 1s);
}

TEST_F(RecordingTest, DamageIsRefused) {
  const Bytes file = cluster.node(1).recording();
  ASSERT_EQ(replayed(file).refusal, "");
  for (std::size_t at = 0; at < file.size(); at += 1 + at / 8) {
    Bytes changed = file;
    changed[at] ^= std::byte{4};
    EXPECT_NE(replayed(changed).refusal, "") << at;
    changed.resize(at);
    EXPECT_NE(replayed(changed).refusal, "") << at;
  }
}

TEST_F(RecordingTest, AReplayNoticesOtherBehaviour) {
  cluster.run(10s);
  const Bytes file = cluster.node(1).recording();
  ASSERT_TRUE(replayed(file).is_same);
  std::uint64_t seed = 1;
  while (!Probes(seed).is_active(probe_internal::buggify("replica.beats-early"))) ++seed;
  Probes probes(seed);
  const ProbeScope scope(probes);
  EXPECT_FALSE(replayed(file).is_same);
}

// The nodes' clocks are a second apart.
TEST_F(RecordingTest, EachMessageArrivesSoonAfterItLeft) {
  cluster.run(3s);
  RecordedCluster joined{Timestamp()};
  for (auto& node : cluster.nodes) (void)protocol::replay(node->recording(), joined);
  std::map<std::uint64_t, Moment> under_way;
  std::set<std::string_view> kinds;
  for (const Moment& moment : joined.finish()) {
    if (moment.happening == Happening::kSent) under_way[moment.number] = moment;
    if (moment.happening != Happening::kDelivered) continue;
    ASSERT_TRUE(under_way.contains(moment.number)) << line_of(moment);
    const Moment sent = under_way.extract(moment.number).mapped();
    EXPECT_EQ(std::tie(sent.node, sent.text), std::tie(moment.peer, moment.text));
    EXPECT_LT(moment.at.since(sent.at), 50ms) << line_of(moment);
    if (moment.at.since(sent.at) > 1us) kinds.insert(sent.word);
  }
  EXPECT_THAT(kinds, ::testing::IsSupersetOf({"beat", "propose", "acceptance"}));
}

}  // namespace
}  // namespace synod::simulation::recording_test
