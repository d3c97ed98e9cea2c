#include <synod/detail/outcomes/outcome_sums.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string_view>

namespace synod {
namespace {

// Returns the sum after each round.
std::map<RoundNum, std::uint32_t> add_rounds(OutcomeSums& sums, std::uint64_t first,
                                             std::uint64_t last) {
  std::map<RoundNum, std::uint32_t> all{{RoundNum(first - 1), 0}};
  for (std::uint64_t round = first; round <= last; ++round) {
    sums.add(RoundNum(round), round % 5);
    all[RoundNum(round)] = sums.last().value;
  }
  return all;
}

std::uint64_t hash_of_text(std::string_view text) {
  return hash_in_any_order(std::as_bytes(std::span(text)));
}

TEST(OutcomeSums, RemembersTrueSumsOfTheLastRoundsAndOfFewEarlierOnes) {
  OutcomeSums sums;
  const auto all = add_rounds(sums, 1003, 100'001);
  std::map<RoundNum, std::uint32_t> listed;
  const std::vector<OutcomeSums::Sum> since = sums.since(RoundNum(0));
  for (const auto& [round, value] : since) listed[round] = value;
  EXPECT_TRUE(std::ranges::is_sorted(since, {}, &OutcomeSums::Sum::round));
  EXPECT_EQ(listed.size(), since.size());
  EXPECT_LT(since.size(), 150u);
  for (const auto& [round, value] : all) {
    EXPECT_EQ(sums.at(round), listed.contains(round) ? std::optional(value) : std::nullopt);
  }
  EXPECT_EQ(since.front().round, RoundNum(1002));
  EXPECT_EQ(sums.since(RoundNum(99'992)).size(), 10u);
}

TEST(OutcomeSums, StatesThatBeganApartAndLagHaveRoundsInCommonWithOneLead) {
  OutcomeSums ahead;
  OutcomeSums behind;
  add_rounds(ahead, 1, 200'000);
  add_rounds(behind, 777, 150'001);
  std::vector<std::uint32_t> leads;
  for (const auto& [round, value] : behind.since(RoundNum(0))) {
    if (const auto other = ahead.at(round)) leads.push_back(*other - value);
  }
  ASSERT_GT(leads.size(), 10u);
  EXPECT_EQ(std::ranges::count(leads, leads[0]), std::ssize(leads));
}

TEST(OutcomeSums, AGapOrADropBeginsAnotherSeries) {
  OutcomeSums sums;
  add_rounds(sums, 1, 9);
  const std::uint64_t first = sums.series();
  add_rounds(sums, 20, 21);
  const std::uint64_t second = sums.series();
  EXPECT_NE(second, first);
  EXPECT_EQ(sums.at(RoundNum(8)), std::nullopt);
  sums.clear();
  EXPECT_NE(sums.series(), second);
  EXPECT_TRUE(sums.since(RoundNum(0)).empty());
}

TEST(OutcomeSums, TheHashDependsOnTheBytesButNotOnTheirOrder) {
  EXPECT_EQ(hash_of_text("abc"), hash_of_text("cab"));
  EXPECT_NE(hash_of_text("abc"), hash_of_text("abd"));
  EXPECT_NE(hash_of_text("ad"), hash_of_text("bc"));
}

}  // namespace
}  // namespace synod
