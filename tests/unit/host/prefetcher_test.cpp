#include "host/shared/prefetcher.hpp"

#include <cstdint>
#include <map>

#include <gtest/gtest.h>

namespace synod {
namespace {

using Cause = Prefetcher::Cause;

struct CountingNode final : Prefetcher::Source {
  CountingNode() { prefetcher.set_source(this); }

  void list_memory(Footprint& footprint, FootprintScope scope) const override {
    ++asked[scope];
    // More than a list holds, and none of it can be read.
    footprint.add_range({0x1000, 0x100000});
  }
  [[nodiscard]] bool awaits_only_votes() const override { return false; }
  void take_turn(Cause cause = Cause::kMessage) { const Prefetcher::Turn turn(&prefetcher, cause); }

  Prefetcher prefetcher;
  mutable std::map<FootprintScope, std::uint32_t> asked;
};

void serve_others(std::uint32_t turns = Prefetcher::kTurnsToCool) {
  for (std::uint32_t turn = 0; turn < turns; ++turn) CountingNode().take_turn();
}

TEST(Prefetcher, ANodeThatStaysInTheCacheListsNothing) {
  CountingNode node;
  node.take_turn();
  node.asked.clear();
  for (int turn = 0; turn < 200; ++turn) {
    serve_others(Prefetcher::kTurnsToCool - 1);
    node.take_turn();
  }
  EXPECT_TRUE(node.asked.empty());
}

TEST(Prefetcher, AColdNodeListsWhatMovesAfterEachTurnAndTheRestRarely) {
  CountingNode node;
  for (std::uint32_t turn = 0; turn < 3 * Prefetcher::kTurnsPerListing; ++turn) {
    serve_others();
    node.take_turn();
    serve_others();
    node.take_turn(Cause::kEndOfWrite);
  }
  EXPECT_EQ(node.asked[FootprintScope::kRecent], 3 * Prefetcher::kTurnsPerListing);
  EXPECT_EQ(node.asked[FootprintScope::kTurn], 3u);
  EXPECT_EQ(node.asked[FootprintScope::kVote], 3u);
}

TEST(Prefetcher, ANodeThatEndsInItsTurnIsNotAsked) {
  CountingNode node;
  serve_others();
  {
    const Prefetcher::Turn turn(&node.prefetcher, Cause::kCall);
    node.prefetcher.set_source(nullptr);
  }
  EXPECT_TRUE(node.asked.empty());
}

}  // namespace
}  // namespace synod
