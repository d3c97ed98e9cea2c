#include "common/counters.hpp"

#include <gtest/gtest.h>

namespace examples {
namespace {

class CountersTest : public ::testing::Test {
 protected:
  void count(const synod::Message& message, bool is_sent = true, std::uint64_t node = 1) {
    const synod::NodeId peers[] = {synod::NodeId(8), synod::NodeId(9)};
    counters_.count({synod::NodeId(node), is_sent, peers, message});
  }
  static synod::protocol::Prepare prepare(std::uint64_t counter, std::uint64_t round) {
    return {synod::RoundNum(round), {counter, synod::NodeId(1), synod::Incarnation(1)}};
  }
  Counters::OfType of(const std::string& type) const { return counters_.types().at(type); }

  Counters counters_;
};

TEST_F(CountersTest, AMessageToSeveralNodesCountsOnce) {
  count(prepare(1, 1));
  count(prepare(1, 1), false);
  count(prepare(1, 1), false);
  EXPECT_EQ(of("prepare").sent, 1u);
  EXPECT_EQ(of("prepare").received, 2u);
  EXPECT_EQ(of("prepare").repeated, 0u);
}

TEST_F(CountersTest, ARepeatIsWhatTheSameNodeHasSentBefore) {
  count(prepare(1, 5));
  count(prepare(1, 6));
  count(prepare(2, 5));
  count(prepare(2, 5), true, 2);
  EXPECT_EQ(of("prepare").repeated, 0u);
  count(prepare(2, 5));
  EXPECT_EQ(of("prepare").repeated, 1u);
}

TEST_F(CountersTest, AFetchIsRepeatedOnlyIfItAsksForTheSameRoundAgain) {
  for (const std::uint64_t round : {1, 9, 9}) {
    count(synod::protocol::Fetch{round, synod::RoundNum(round), synod::RoundNum(20)});
  }
  EXPECT_EQ(of("fetch").repeated, 1u);
}

TEST_F(CountersTest, ALossCountsForItsTypeAndNotAsReceived) {
  counters_.count_loss(prepare(1, 1));
  count(synod::protocol::Fetch{}, false);
  EXPECT_EQ(of("prepare").lost, 1u);
  EXPECT_EQ(of("prepare").received, 0u);
  EXPECT_EQ(of("fetch").lost, 0u);
}

TEST_F(CountersTest, InventedNamesOfLostNotesTakeBoundedMemory) {
  for (int i = 0; i < 1000; ++i)
    counters_.count_loss(synod::protocol::Note{"name" + std::to_string(i), {}});
  EXPECT_EQ(counters_.types().size(), 129u);
  EXPECT_EQ(of("note").lost, 1000u - 128u);
}

TEST_F(CountersTest, InventedNamesTakeBoundedMemory) {
  for (int i = 0; i < 1000; ++i)
    count(synod::protocol::Note{"name" + std::to_string(i), {}}, false);
  EXPECT_EQ(counters_.types().size(), 129u);
  EXPECT_EQ(of("note").received, 1000u - 128u);
}

}  // namespace
}  // namespace examples
