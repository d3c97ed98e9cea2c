#include "protocol/log/outcome_sampler.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string_view>

namespace synod::protocol {
namespace {

std::set<RoundNum> sampled_rounds(OutcomeSampler& sampler, std::uint64_t first, std::uint64_t last,
                                  Timestamp now) {
  std::set<RoundNum> rounds;
  for (std::uint64_t round = first; round <= last; ++round) {
    if (!sampler.share(now).has(RoundNum(round))) continue;
    (void)sampler.hash({});
    rounds.emplace(round);
  }
  return rounds;
}

TEST(OutcomeSampler, TakesAllAtFirstFewUnderLoadAndAllAgainInTheNextPeriod) {
  OutcomeSampler sampler;
  const Timestamp now(1);
  EXPECT_EQ(sampled_rounds(sampler, 1, 1000, now).size(), 1000u);
  EXPECT_LT(sampled_rounds(sampler, 1001, 1'000'000, now).size(), 10'000u);
  EXPECT_EQ(
      sampled_rounds(sampler, 1'000'001, 1'001'000, now.after(OutcomeSampler::kPeriod)).size(),
      1000u);
}

TEST(OutcomeSampler, ANodeUnderLoadTakesOnlyRoundsThatAFresherOneTakesToo) {
  OutcomeSampler busy;
  OutcomeSampler fresh;
  (void)sampled_rounds(busy, 1, 50'000, Timestamp(1));
  const std::set<RoundNum> few = sampled_rounds(busy, 50'001, 60'000, Timestamp(1));
  EXPECT_FALSE(few.empty());
  EXPECT_TRUE(std::ranges::includes(sampled_rounds(fresh, 50'001, 60'000, Timestamp(1)), few));
}

TEST(OutcomeSampler, TheHashDependsOnTheBytesButNotOnTheirOrder) {
  OutcomeSampler sampler;
  const auto hash = [&sampler](std::string_view text) {
    return sampler.hash(std::as_bytes(std::span(text)));
  };
  EXPECT_EQ(hash("ann,bob"), hash("bob,ann"));
  EXPECT_NE(hash("8213"), hash("8222"));
  EXPECT_NE(hash(""), hash({"\0", 1}));
}

}  // namespace
}  // namespace synod::protocol
