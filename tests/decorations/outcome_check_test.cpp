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

using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

// The entry 1 adds the process id. The outcome lists the digits of the sum in an order that depends
// on the process, as an unordered container may.
struct OddSum {
  using Entry = std::uint64_t;
  using Outcome = std::string;

  explicit OddSum(std::uint64_t own) : process(own) {}
  Outcome apply(const ApplyContext& /*context*/, const Entry& entry) {
    if (entry == 0) return "0";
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
      if (std::holds_alternative<Ejected>(event)) ++ejections.at(id.value() - 1);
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

  // Makes node 3 the only one that applies the entry 1 differently.
  void let_two_agree() {
    start(2, 8211);
    wait();
  }
  std::vector<bool> have_states() {
    std::vector<bool> all;
    for (std::uint64_t id = 1; id <= 3; ++id) {
      all.push_back(cluster->node(id).up() &&
                    cluster->node(id).view().standing != Standing::kNoState);
    }
    return all;
  }

  std::vector<int> ejections{0, 0, 0};
  std::map<std::uint64_t, std::uint32_t> versions;
  std::map<std::uint64_t, int> warnings;
  std::optional<simulation::ScriptedCluster> cluster;

 private:
  std::uint64_t process_ = 0;
};

TEST_F(OutcomeCheckTest, AnOutvotedNodeFetchesAStateOnceAndThenStaysSilent) {
  let_two_agree();
  const RoundNum round = append(1);
  wait();
  EXPECT_THAT(ejections, ElementsAre(0, 0, 1));
  EXPECT_THAT(have_states(), Each(true));
  EXPECT_EQ(divergence(1), nullptr);
  EXPECT_EQ(divergence(3), nullptr);
  EXPECT_EQ(cluster->node(1).applied(), round) << "It appends nothing.";

  append(1);
  wait();
  EXPECT_THAT(have_states(), ElementsAre(true, true, false));
  EXPECT_THAT(cluster->node(3).view().participation_detail, HasSubstr("`synod eject`"));
  ASSERT_NE(divergence(1), nullptr);
  EXPECT_THAT(divergence(1)->nodes, ElementsAre(NodeId(3)));
  cluster->isolate(2);
  EXPECT_NE(append(10), RoundNum(0)) << "It still votes.";
  cluster->node(3).eject();
  wait();
  EXPECT_TRUE(have_states()[2]);
}

TEST_F(OutcomeCheckTest, ADifferenceAnHourLaterIsRepairedAgain) {
  let_two_agree();
  append(1);
  cluster->run(std::chrono::minutes(61));
  append(1);
  wait();
  EXPECT_THAT(ejections, ElementsAre(0, 0, 2));
  EXPECT_THAT(have_states(), Each(true));
}

TEST_F(OutcomeCheckTest, IfAllDifferNoneServesUntilAnOperatorHasChosenAState) {
  append(10);
  const RoundNum round = append(1);
  append(10);
  wait();
  wait();
  EXPECT_THAT(have_states(), Each(false));
  ASSERT_NE(divergence(2), nullptr);
  EXPECT_EQ(divergence(2)->round, round);
  EXPECT_THAT(divergence(2)->nodes, ElementsAre(NodeId(1), NodeId(3)));
  start(2, 8212);
  cluster->node(1).eject();
  cluster->node(3).eject();
  wait();
  EXPECT_NE(append(10), RoundNum(0));
  wait();
  EXPECT_THAT(have_states(), Each(true));
  EXPECT_THAT(ejections, Each(1));
}

TEST_F(OutcomeCheckTest, TwoThatDifferStopAndTakeTheStateOfTheThirdWhenThatReturns) {
  let_two_agree();
  cluster->isolate(2);
  append(1);
  wait();
  EXPECT_THAT(have_states(), ElementsAre(false, true, false));
  cluster->isolate(2, false);
  wait();
  wait();
  EXPECT_THAT(have_states(), Each(true));
  EXPECT_THAT(ejections, ElementsAre(1, 0, 1));
}

TEST_F(OutcomeCheckTest, OneOddOutcomeAmongManyIsFoundAlthoughNotesAreLost) {
  let_two_agree();
  append(10);
  wait();
  cluster->lose([](NodeId, NodeId, const Message& message) {
    return std::holds_alternative<protocol::Note>(message);
  });
  append(1);
  // The entry 0 has one outcome everywhere.
  for (int count = 0; count < 300; ++count) append(0);
  wait();
  EXPECT_THAT(ejections, Each(0));
  cluster->lose(nullptr);
  append(0);
  wait();
  EXPECT_THAT(ejections, ElementsAre(0, 0, 1));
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

TEST_F(OutcomeCheckTest, ANodeThatLagsIsCompared) {
  let_two_agree();
  cluster->isolate(3);
  append(1);
  wait();
  cluster->isolate(3, false);
  wait();
  EXPECT_THAT(ejections, ElementsAre(0, 0, 1));
}

TEST_F(OutcomeCheckTest, ARestartThatReplaysEntriesDifferentlyIsFoundAtRest) {
  let_two_agree();
  start(3, 8211);
  wait();
  append(1);
  wait();
  start(3, 8213);
  wait();
  EXPECT_THAT(ejections, ElementsAre(0, 0, 1));
}

TEST_F(OutcomeCheckTest, AnotherReleaseIsNotCompared) {
  let_two_agree();
  versions[3] = 1;
  start(3, 8213);
  wait();
  append(1);
  wait();
  EXPECT_TRUE(warnings.empty());
  EXPECT_THAT(ejections, Each(0));
}

}  // namespace
}  // namespace synod
