#include "protocol/paxos/phase1.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// A campaign of node 1 at c(9) for all rounds.
class Phase1Test : public ::testing::Test {
 protected:
  static paxos::Promiser whole(std::uint64_t id, std::uint64_t speaks_from = 1) {
    return {n(id), memory_of(id), r(speaks_from), r(1), true};
  }
  // Returns false for a contradiction.
  bool take(const paxos::Promiser& from, std::vector<PlacedEntry> reports = {}) {
    return phase1_.take(from, {c(9), r(1), from.speaks_from, 0, 1, std::move(reports), {}});
  }
  [[nodiscard]] AcceptorSet promisers(std::uint64_t round) const {
    return phase1_.promises(*three_, r(round)).all;
  }
  [[nodiscard]] std::optional<Entry> bound(std::uint64_t round) const {
    const Entry* const found = phase1_.bound_entry(r(round));
    return found != nullptr ? std::optional(*found) : std::nullopt;
  }

  ElectoratePtr three_ = electorate_of({1, 2, 3});
  paxos::Phase1 phase1_{c(9), r(1)};
};

TEST_F(Phase1Test, AQuorumOfDifferentAcceptorsCoversARound) {
  take(whole(1));
  take(whole(1));
  EXPECT_FALSE(phase1_.covers(*three_, r(1), {}));
  take(whole(3));
  EXPECT_TRUE(phase1_.covers(*three_, r(1), {}));
}

// An acceptor that has accepted nothing adds no condition, and the order does not matter (H5).
TEST_F(Phase1Test, TheEntryAtTheHighestNumberBinds) {
  const std::vector<std::vector<PlacedEntry>> reports = {
      {placed(1, c(3), entry(3))}, {}, {placed(1, c(5, 2), entry(5)), placed(3, c(2), entry(2))}};
  std::vector<std::size_t> order = {0, 1, 2};
  do {
    phase1_ = paxos::Phase1(c(9), r(1));
    for (const std::size_t i : order) EXPECT_TRUE(take(whole(i + 1), reports[i]));
    EXPECT_EQ(promisers(1), 0b111U);
    EXPECT_EQ(bound(1), entry(5));
    EXPECT_EQ(bound(2), std::nullopt);
    EXPECT_EQ(bound(3), entry(2));
    EXPECT_EQ(phase1_.bound_end(), r(4));
  } while (std::next_permutation(order.begin(), order.end()));
}

TEST_F(Phase1Test, TwoEntriesAtOneNumberAreAContradiction) {
  EXPECT_TRUE(take(whole(1), {placed(1, c(3), entry(3))}));
  EXPECT_TRUE(take(whole(2), {placed(1, c(3), entry(3))}));
  EXPECT_FALSE(take(whole(3), {placed(1, c(3), entry(4))}));
}

// The acceptor may have forgotten what it accepted in the lower rounds (H17).
TEST_F(Phase1Test, APromiseCountsOnlyFromWhereItSpeaks) {
  take(whole(1));
  take(whole(2, 4));
  EXPECT_EQ(promisers(3), 0b01U);
  EXPECT_EQ(promisers(4), 0b11U);
  EXPECT_EQ(phase1_.spoken_for_from(), r(4));
  EXPECT_EQ(phase1_.furthest(), n(2));
  phase1_.win(*three_, {});
  EXPECT_EQ(phase1_.first(), r(4));
}

TEST_F(Phase1Test, APartialPromiseBindsButDoesNotCount) {
  paxos::Promiser partial = whole(2);
  partial.is_whole = false;
  take(partial, {placed(1, c(3), entry(3))});
  EXPECT_EQ(bound(1), entry(3));
  EXPECT_EQ(promisers(1), 0U);
  EXPECT_FALSE(phase1_.has_promise_of(n(2)));
}

// Each electorate decides for itself whether the nodes that have promised are a quorum (H2).
TEST_F(Phase1Test, EveryElectorateFindsItsOwnPromisers) {
  take(whole(1));
  take(whole(3));
  EXPECT_TRUE(phase1_.covers(*three_, r(5), {}));
  EXPECT_FALSE(phase1_.covers(*electorate_of({1, 2, 4}), r(5), {}));
}

// A promise from a journal that is lost counts nowhere that the new one is in force (H1).
TEST_F(Phase1Test, APromiseOfAnotherMemoryDoesNotCount) {
  paxos::Promiser lost = whole(2);
  lost.incarnation = Incarnation(7);
  take(lost);
  EXPECT_EQ(promisers(1), 0U);
}

TEST_F(Phase1Test, OnlyTheRoundsAboveAllReportsAreFree) {
  take(whole(1));
  take(whole(2), {placed(2, c(3), entry(3))});
  phase1_.win(*three_, {});
  phase1_.forget_below(r(3));
  EXPECT_FALSE(phase1_.finds_free(*three_, r(2), {})) << "even if the report is forgotten";
  EXPECT_TRUE(phase1_.finds_free(*three_, r(3), {}));
}

using Phase1DeathTest = Phase1Test;

TEST_F(Phase1DeathTest, ACallThatBreaksARuleStopsTheProcess) {
  take(whole(1));
  EXPECT_DEATH(phase1_.win(*three_, {}), "a quorum has promised");
  EXPECT_DEATH((void)phase1_.take(whole(2), {c(8), r(1), r(1), 0, 1, {}, {}}), "its own ballot");
  take(whole(2, 4));
  phase1_.win(*three_, {});
  EXPECT_DEATH(phase1_.win(*three_, {}), "won once");
  EXPECT_DEATH((void)bound(3), "reports are forgotten");
}

}  // namespace
}  // namespace synod::protocol::testing
