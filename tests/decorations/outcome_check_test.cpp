#include <synod/decorations/outcome_check.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/detail/state_adapter.hpp>

#include "simulation/scripted_cluster.hpp"

namespace synod {
namespace {

// The entry 1 adds the process id. The outcome lists the digits of the sum in an order that depends
// on the process, as an unordered container may.
struct OddSum {
  using Entry = std::uint64_t;
  using Outcome = std::string;

  explicit OddSum(std::uint64_t own) : process(own) {}
  Outcome apply(const ApplyContext& /*context*/, const Entry& entry) {
    sum += entry == 1 ? process : entry;
    std::string digits = std::to_string(sum);
    if (process % 2 == 0) std::ranges::reverse(digits);
    return digits;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum);
  }

  std::uint64_t process;
  std::uint64_t sum = 0;
};

class OutcomeCheckTest : public ::testing::Test {
 protected:
  OutcomeCheckTest() {
    simulation::SimulationOptions options;
    options.nodes = 3;
    options.state = [this] {
      return std::make_unique<StateAdapter<OddSum>>(arguments(process_).maker<OddSum>());
    };
    options.decorations = [this](NodeId id) {
      std::vector<std::unique_ptr<Decoration>> list;
      list.push_back(std::make_unique<OutcomeCheck>(
          OutcomeCheck::Options{.outcome_version = versions[id.value()]}));
      return list;
    };
    cluster.emplace(options);
    cluster->world.watcher = [this](NodeId id, const Event& event) {
      const auto* const warning = std::get_if<Warning>(&event);
      if (warning != nullptr && warning->text.starts_with("the outcomes differ"))
        ++warnings[id.value()];
    };
    for (std::uint64_t id = 1; id <= 3; ++id) start(id, 8210 + id);
    wait();
  }

  void start(std::uint64_t id, std::uint64_t process) {
    if (cluster->node(id).up()) cluster->node(id).kill();
    process_ = process;
    cluster->node(id).start();
  }
  void wait() { cluster->run(std::chrono::seconds(10)); }
  RoundNum append(std::uint64_t entry) {
    Bytes bytes;
    EXPECT_TRUE(encode_value(entry, bytes));
    AppendRequest request;
    request.entry.payload = Payload::of(std::move(bytes));
    const auto asked = cluster->ask(1, std::move(request));
    return cluster->settle(*asked) ? (*asked->outcome)->round : RoundNum(0);
  }
  std::shared_ptr<const Divergence> divergence(std::uint64_t id) {
    return cluster->node(id).view().divergence;
  }

  std::map<std::uint64_t, std::uint32_t> versions;
  std::map<std::uint64_t, int> warnings;
  std::optional<simulation::ScriptedCluster> cluster;

 private:
  std::uint64_t process_ = 0;
};

TEST_F(OutcomeCheckTest, EachNodeReportsTheFirstRoundThatDiffersOnceForEachOtherNode) {
  append(10);
  const RoundNum round = append(1);
  append(10);
  wait();
  append(10);
  wait();
  ASSERT_NE(divergence(2), nullptr);
  EXPECT_EQ(divergence(2)->round, round);
  EXPECT_THAT(divergence(2)->nodes, ::testing::ElementsAre(NodeId(1), NodeId(3)));
  EXPECT_EQ(warnings, (std::map<std::uint64_t, int>{{1, 2}, {2, 2}, {3, 2}}));
  EXPECT_EQ(cluster->node(1).applied(), round.plus(2)) << "It appends nothing.";
}

TEST_F(OutcomeCheckTest, OrderRestartsAndSnapshotsRaiseNoAlarm) {
  append(123);
  start(2, 9000);
  wait();
  append(456);
  cluster->node(3).eject();
  wait();
  append(789);
  wait();
  EXPECT_EQ(cluster->node(3).applied(), cluster->node(1).applied());
  EXPECT_TRUE(warnings.empty());
  EXPECT_EQ(cluster->violations(), "");
}

TEST_F(OutcomeCheckTest, ANodeThatLagsIsComparedAndANewStateEndsTheReport) {
  start(2, 8211);
  wait();
  cluster->isolate(3);
  const RoundNum round = append(1);
  wait();
  cluster->isolate(3, false);
  wait();
  ASSERT_NE(divergence(1), nullptr);
  ASSERT_NE(divergence(3), nullptr);
  EXPECT_EQ(divergence(3)->round, round);
  cluster->node(3).eject();
  wait();
  append(10);
  wait();
  EXPECT_EQ(divergence(1), nullptr);
  EXPECT_EQ(divergence(3), nullptr);
}

TEST_F(OutcomeCheckTest, AnotherReleaseIsNotCompared) {
  versions[3] = 1;
  start(3, 8213);
  wait();
  append(1);
  wait();
  ASSERT_NE(divergence(1), nullptr);
  EXPECT_THAT(divergence(1)->nodes, ::testing::ElementsAre(NodeId(2)));
  EXPECT_EQ(divergence(3), nullptr);
}

}  // namespace
}  // namespace synod
