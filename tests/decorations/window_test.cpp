#include <synod/decorations/window.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "decorations/component_cluster.hpp"

namespace synod::simulation {
namespace {

using namespace std::chrono_literals;

struct Windowed : CountingBase {
  auto components() { return std::tie(window); }
  std::uint64_t concurrency() const { return 8; }

  Window window;
};

class WindowCluster : public ComponentCluster<Windowed> {
 public:
  WindowCluster() : ComponentCluster(3) {
    world.network.set_conditions({.delay_min = 10ms, .delay_mean = 100us});
  }

  absl::Status set(std::uint64_t id, WindowBounds bounds) {
    return wait(call<absl::Status>(id, &WindowControl::set, bounds));
  }
  std::uint64_t window_at(std::uint64_t id) { return node(id).view().concurrency; }

  // Keeps so many appends under way at node 1. Returns how many ended, and notes the most rounds
  // that were in flight.
  std::uint64_t load(std::uint64_t clients, Duration length) {
    const std::uint64_t before = ended_;
    most_in_flight = 0;
    run_until(length, [&] {
      for (; begun_ < ended_ + clients; ++begun_) count_later(1, [this](bool) { ++ended_; });
      most_in_flight = std::max(most_in_flight, node(1).view().rounds_in_flight);
      return false;
    });
    return ended_ - before;
  }

  std::uint64_t most_in_flight = 0;

 private:
  std::uint64_t begun_ = 0;
  std::uint64_t ended_ = 0;
};

TEST(Window, LimitsTheRoundsUnderWayAndChangesUnderLoad) {
  WindowCluster cluster;
  cluster.begin();
  cluster.load(50, 1s);
  EXPECT_EQ(cluster.most_in_flight, 8u) << "Until the first change, the state's own number.";
  for (const std::uint64_t rounds : {32, 2, 16}) {
    EXPECT_TRUE(cluster.set(1, rounds).ok());
    cluster.load(50, 200ms);
    cluster.load(50, 1s);
    EXPECT_EQ(cluster.most_in_flight, rounds);
    EXPECT_EQ(cluster.window_at(3), rounds);
  }
}

TEST(Window, SurvivesASnapshotAndARestart) {
  WindowCluster cluster;
  cluster.begin();
  EXPECT_TRUE(cluster.set(2, {4, 64}).ok());
  cluster.node(2).take_snapshot();
  cluster.run(1s);
  cluster.node(2).crash();
  cluster.node(2).start();
  cluster.run(1s);
  EXPECT_EQ(cluster.command<WindowControl>(2, "window"), "window=64 adapts=4..64");
}

TEST(Window, AdaptsToTheLoadWithinItsBounds) {
  WindowCluster cluster;
  cluster.begin();
  EXPECT_TRUE(cluster.set(1, {4, 256}).ok());
  cluster.load(1, 7s);
  EXPECT_EQ(cluster.window_at(2), 4u);

  cluster.load(50, 1s);
  EXPECT_EQ(cluster.window_at(2), 128u);
  const std::uint64_t version = cluster.node(1).applied().value() - cluster.state(1).entries;
  cluster.load(50, 7s);
  EXPECT_GE(cluster.most_in_flight, 50u);
  EXPECT_EQ(cluster.node(1).applied().value() - cluster.state(1).entries, version)
      << "A steady load changes nothing.";

  cluster.load(400, 1s);
  EXPECT_EQ(cluster.window_at(2), 256u);
}

TEST(Window, RestsWithTheCluster) {
  WindowCluster cluster;
  cluster.begin();
  EXPECT_TRUE(cluster.set(1, {4, 256}).ok());
  cluster.run(1s);
  const RoundNum applied = cluster.node(1).applied();
  cluster.run(20s);
  EXPECT_EQ(cluster.node(1).applied(), applied);
}

TEST(Window, AFixedSettingOverrulesAnAdaptationThatComesLater) {
  WindowCluster cluster;
  cluster.begin();
  EXPECT_TRUE(cluster.set(1, {4, 256}).ok());
  cluster.load(1, 7s);
  // The setting waits behind the load, and the leader's adaptation behind the setting.
  cluster.load(100, 10ms);
  EXPECT_TRUE(cluster.set(1, 3).ok());
  cluster.run(5s);
  EXPECT_EQ(cluster.window_at(1), 3u);
}

TEST(Window, AnInitialOneYieldsToAnOperator) {
  WindowCluster cluster;
  cluster.adjust = [](DecorationList& list) { set_options<WindowControl>(list, {.initial = 5}); };
  cluster.begin();
  EXPECT_EQ(cluster.window_at(3), 5u);
  EXPECT_EQ(cluster.command<WindowControl>(1, "window 7"), "window=7");
  cluster.node(1).crash();
  EXPECT_TRUE(cluster.count_at(2));
  cluster.run(1s);
  EXPECT_EQ(cluster.window_at(3), 7u);
}

// A new leader may propose it before it has applied the operator's entry.
TEST(Window, AnInitialOneThatComesLateHasNoEffect) {
  Window window;
  ASSERT_TRUE(window.apply(RoundNum(1), Payload::copy_of(std::string_view("\0\7\7", 3))));
  ASSERT_TRUE(window.apply(RoundNum(2), Payload::copy_of(std::string_view("\2\5\5", 3))));
  EXPECT_EQ(window.concurrency(), 7u);
}

TEST(Window, AnAdaptationStaysWithinTheBounds) {
  Window window;
  ASSERT_TRUE(window.apply(RoundNum(1), Payload::copy_of(std::string_view("\0\4\7", 3))));
  ASSERT_TRUE(window.apply(RoundNum(2), Payload::copy_of("\1\2")));
  EXPECT_EQ(window.concurrency(), 4u);
  ASSERT_TRUE(window.apply(RoundNum(3), Payload::copy_of("\1\100")));
  EXPECT_EQ(window.concurrency(), 7u);
}

TEST(Window, RefusesBoundsThatMakeNoSense) {
  WindowCluster cluster;
  cluster.begin();
  for (const char* bounds : {"0", "65537", "8..4", "0..4", "x", "4..", "-1", "4 4"}) {
    EXPECT_THAT(cluster.command<WindowControl>(1, std::string("window ") + bounds),
                ::testing::StartsWith("failed "));
  }
  EXPECT_EQ(cluster.window_at(1), 8u);
}

}  // namespace
}  // namespace synod::simulation
