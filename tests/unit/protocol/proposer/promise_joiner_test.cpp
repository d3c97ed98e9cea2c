#include "protocol/proposer/promise_joiner.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

using Added = PromiseJoiner::Added;

Promise promise(std::uint64_t speaks_from, std::vector<PlacedEntry> accepted = {}) {
  Promise promise;
  promise.coord = c(9);
  promise.round = r(1);
  promise.speaks_from = r(speaks_from);
  promise.accepted = std::move(accepted);
  return promise;
}

TEST(PromiseJoiner, TwoEntriesAtOneNumberAreAContradiction) {
  paxos::Phase1 phase1(c(9), r(1));
  PromiseJoiner joiner;
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), promise(1, {placed(1, c(3), entry(3))})),
            Added::kWhole);
  EXPECT_EQ(joiner.add(phase1, n(2), memory_of(2), promise(1, {placed(1, c(3), entry(4))})),
            Added::kContradiction);
}

// A missing page may report a chosen entry (H17).
TEST(PromiseJoiner, APromiseCountsOnceAllItsPagesHaveCome) {
  const ElectoratePtr electorate = electorate_of({1, 2, 3});
  paxos::Phase1 phase1(c(9), r(1));
  PromiseJoiner joiner;
  Promise first = promise(1, {placed(1, c(3), entry(1))});
  first.pages = 2;
  Promise second = promise(1, {placed(2, c(3), entry(2))});
  second.pages = 2;
  second.page = 1;
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), second), Added::kPart);
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), second), Added::kNothing);
  EXPECT_EQ(phase1.promises(*electorate, r(1)).all, 0u);
  EXPECT_FALSE(phase1.has_promise_of(n(1)));
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), first), Added::kWhole);
  EXPECT_EQ(phase1.promises(*electorate, r(1)).all, 1u);
  EXPECT_NE(phase1.bound_entry(r(1)), nullptr);
  EXPECT_NE(phase1.bound_entry(r(2)), nullptr);
}

TEST(PromiseJoiner, PagesOfTwoAnswersDoNotMakeOne) {
  paxos::Phase1 phase1(c(9), r(1));
  PromiseJoiner joiner;
  Promise before = promise(1);
  before.pages = 2;
  Promise after = promise(5);
  after.pages = 2;
  after.page = 1;
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), before), Added::kPart);
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), after), Added::kPart);
  Promise other_memory = promise(5);
  other_memory.pages = 2;
  EXPECT_EQ(joiner.add(phase1, n(1), Incarnation(5), other_memory), Added::kPart);
  EXPECT_FALSE(phase1.has_promise_of(n(1)));
}

// The same acceptor answers a repeated Prepare, and cuts what it accepted at another place: the
// first page of one answer and the second of the other would leave round 2 out.
TEST(PromiseJoiner, PagesCutAtOtherPlacesDoNotMakeOne) {
  const PlacedEntry one = placed(1, c(3), entry(1));
  const PlacedEntry two = placed(2, c(3), entry(2));
  const PlacedEntry three = placed(3, c(3), entry(3));
  const auto page = [](std::uint32_t number, std::uint32_t telling, std::vector<PlacedEntry> held) {
    Promise part = promise(1, std::move(held));
    part.page = number;
    part.pages = 2;
    part.telling = telling;
    return part;
  };
  paxos::Phase1 phase1(c(9), r(1));
  PromiseJoiner joiner;
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), page(0, 7, {one})), Added::kPart);
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), page(1, 8, {three})), Added::kPart);
  EXPECT_FALSE(phase1.has_promise_of(n(1)));
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), page(0, 8, {one, two})), Added::kWhole);
  EXPECT_NE(phase1.bound_entry(r(2)), nullptr);
}

// Entries of a mebibyte each fill a page each: a window full of them makes hundreds of pages.
TEST(PromiseJoiner, APromiseMayHaveHundredsOfPages) {
  const ElectoratePtr electorate = electorate_of({1, 2, 3});
  paxos::Phase1 phase1(c(9), r(1));
  PromiseJoiner joiner;
  constexpr std::uint32_t kPages = 300;
  for (std::uint32_t page = 0; page < kPages; ++page) {
    Promise each = promise(1, {placed(page + 1, c(3), entry(page + 1))});
    each.page = page;
    each.pages = kPages;
    const bool last = page + 1 == kPages;
    ASSERT_EQ(joiner.add(phase1, n(1), memory_of(1), each), last ? Added::kWhole : Added::kPart);
  }
  EXPECT_EQ(phase1.promises(*electorate, r(1)).all, 1u);
}

TEST(PromiseJoiner, SenselessPagesAreIgnored) {
  paxos::Phase1 phase1(c(9), r(1));
  PromiseJoiner joiner;
  Promise none = promise(1);
  none.pages = 0;
  Promise beyond = promise(1);
  beyond.page = 3;
  beyond.pages = 2;
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), none), Added::kNothing);
  EXPECT_EQ(joiner.add(phase1, n(1), memory_of(1), beyond), Added::kNothing);
  EXPECT_FALSE(phase1.has_promise_of(n(1)));
}

}  // namespace
}  // namespace synod::protocol::testing
