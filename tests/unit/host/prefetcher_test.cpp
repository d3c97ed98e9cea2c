#include "host/shared/prefetcher.hpp"

#include <sys/mman.h>
#include <unistd.h>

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
    footprint.add_range(lasting);
    // More than a list holds, and none of it can be read.
    footprint.add_range({0x1000, 0x100000});
  }
  void list_lasting_memory(Footprint& footprint) const override { footprint.add_range(lasting); }
  [[nodiscard]] bool awaits_only_votes() const override { return false; }
  void take_turn(Cause cause = Cause::kMessage) { const Prefetcher::Turn turn(&prefetcher, cause); }

  Prefetcher prefetcher;
  AddressRange lasting;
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
  constexpr std::uint32_t kTurns = 4 + 16 + 64 + 3 * Prefetcher::kTurnsPerListing;
  for (std::uint32_t turn = 0; turn < kTurns; ++turn) {
    serve_others();
    node.take_turn();
    serve_others();
    node.take_turn(Cause::kEndOfWrite);
  }
  EXPECT_EQ(node.asked[FootprintScope::kRecent], kTurns);
  EXPECT_EQ(node.asked[FootprintScope::kTurn], 6u);
  EXPECT_EQ(node.asked[FootprintScope::kVote], 6u);
}

// A page that nobody has read is not resident, and a hint does not change that.
class LastingPage : public ::testing::Test {
 public:
  ~LastingPage() override { munmap(page_, bytes_); }

 protected:
  LastingPage() {
    node_.lasting = AddressRange::of(page_, 1);
    for (int turn = 0; turn < Prefetcher::kTurnsToFirstListing; ++turn) take_cold_turn();
  }
  void take_cold_turn() {
    serve_others();
    node_.take_turn();
  }
  [[nodiscard]] bool was_read() const {
    unsigned char state = 0;
    EXPECT_EQ(mincore(page_, bytes_, &state), 0);
    return (state & 1U) != 0;
  }

  const std::size_t bytes_ = static_cast<std::size_t>(sysconf(_SC_PAGESIZE));
  void* const page_ = mmap(nullptr, bytes_, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  CountingNode node_;
};

TEST_F(LastingPage, IsLoadedBeforeAColdTurn) {
  EXPECT_FALSE(was_read());
  take_cold_turn();
  EXPECT_EQ(was_read(), kLoadsLines);
}

TEST_F(LastingPage, IsForgottenWithItsSource) {
  node_.prefetcher.set_source(nullptr);
  node_.lasting = {};
  node_.prefetcher.set_source(&node_);
  take_cold_turn();
  EXPECT_FALSE(was_read());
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
