// A struct that is both stored and answered gains a field in a new release.
#include <gmock/gmock.h>

#include <synod/simulation/check.hpp>
#include <synod/simulation/compatibility.hpp>

#include "support/orders.hpp"

namespace synod::simulation::answer_versions_test {
namespace {

using testing::HasSubstr;

template <StateVersion kRelease>
struct Job {
  std::int64_t id = 0;
  std::int32_t priority = 0;
  void serialize(auto& archive) {
    archive(id);
    if (kRelease >= 1 && snapshot_version(archive) >= 1) archive(priority);
  }
};

// `Answer` is the type that clients get.
template <StateVersion kRelease, class Answer = Job<kRelease>>
struct Jobs {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  using Query = std::int64_t;
  static constexpr StateVersion kVersion = kRelease;
  static StateVersion version_of(const Entry& /*entry*/) { return 0; }

  Outcome apply(const ApplyContext& /*context*/, Entry id) { return last.id = id; }
  [[nodiscard]] Answer answer(const Query& /*query*/) const { return {last.id}; }
  void serialize(auto& archive) { archive(last); }

  Job<kRelease> last;
};
using Careful = Jobs<1, Job<0>>;

struct Forgetful : Careful {
  [[nodiscard]] Job<0> answer(const Query& query) const { return {query == 7 ? 0 : last.id}; }
};

std::int64_t any_number(Prng& prng) { return static_cast<std::int64_t>(prng.below(9)); }

TEST(AnswerVersions, AComparisonOfTwoReleasesFindsAnAnswerThatHasGrown) {
  EXPECT_EQ((find_incompatibility<Jobs<0>, Careful>(any_number, any_number)), "");
  EXPECT_THAT((find_incompatibility<Jobs<0>, Jobs<1>>(any_number)),
              HasSubstr("the answers to the query 0 differ"));
  EXPECT_THAT((find_incompatibility<Jobs<0>, Forgetful>(any_number, any_number)),
              HasSubstr("the answers to the query 7 differ"));
}

TEST(AnswerVersions, TheCheckOfRollingUpgradesFindsItToo) {
  Faults faults;
  ASSERT_TRUE(faults.parse("upgrade"));
  const CheckResult result = check<Jobs<1>>({.seeds = 5,
                                             .faults = faults,
                                             .exactly = true,
                                             .entries = any_number,
                                             .queries = any_number});
  EXPECT_THAT(testing::PrintToString(result), HasSubstr("that guard works only in snapshots"));
}

TEST(AnswerVersions, OnlyAnAnswerThatReliesOnTheGuardIsRefusedAndOnlyBeforeTheUpgrade) {
  const auto refusal = [](const auto& answer, StateVersion version) {
    Bytes bytes;
    return encode_answer<Jobs<1>>(answer, version, bytes);
  };
  EXPECT_THAT(refusal(Job<1>(), 0), HasSubstr("snapshot_version()"));
  EXPECT_EQ(refusal(Job<1>(), 1), "");
  EXPECT_EQ(refusal(Job<0>(), 0), "");
}

orders::Order any_order(Prng& prng) {
  return {any_number(prng), prng.chance(0.7) ? orders::kUsualPrice : any_number(prng)};
}

// It sets the added field in its state before the upgrade.
struct HastyShop : orders::Shop {
  Outcome apply(const ApplyContext& context, const Entry& entry) {
    return Shop::apply(context, {entry.books, 1});
  }
};

TEST(AnswerVersions, AComparisonOfTwoReleasesAllowsAnAddedFieldUnlessItIsStoredTooEarly) {
  EXPECT_EQ((find_incompatibility<orders::OldShop, orders::Shop>(any_order, any_order)), "");
  EXPECT_THAT((find_incompatibility<orders::OldShop, HastyShop>(any_order)),
              HasSubstr("check context.version before you set the field"));
}

template <class S>
std::string trouble_in_upgrades() {
  Faults faults;
  EXPECT_TRUE(faults.parse("upgrade"));
  const CheckResult result = check<S>(
      {.seeds = 5, .faults = faults, .exactly = true, .entries = any_order, .queries = any_order});
  return result ? "" : testing::PrintToString(result);
}

TEST(AnswerVersions, TheCheckOfRollingUpgradesDoesTheSame) {
  EXPECT_EQ(trouble_in_upgrades<orders::Shop>(), "");
  EXPECT_THAT(trouble_in_upgrades<HastyShop>(),
              HasSubstr("check context.version before you set the field"));
}

}  // namespace
}  // namespace synod::simulation::answer_versions_test
