// check<>() finds a state that forgets to notify.
#include <gmock/gmock.h>

#include <synod/simulation/check.hpp>

#include "support/counters.hpp"

namespace synod::simulation::notify_check_test {
namespace {

using test::Count;
using test::Counters;
using test::Reaches;
using testing::HasSubstr;

// The entries for the counter `forgotten` do not notify.
CheckOptions<Counters> counting(std::int64_t forgotten) {
  return {.seeds = 3, .entries = [forgotten](Prng& prng) {
            const auto counter = static_cast<std::int64_t>(prng.below(3));
            return Count{counter, counter != forgotten};
          }};
}

Reaches any_goal(Prng& prng) {
  return {static_cast<std::int64_t>(prng.below(3)), static_cast<std::int64_t>(prng.below(30))};
}

TEST(NotifyCheck, TheDefaultQueryIsAskedWithoutAnyOption) {
  EXPECT_THAT(check(counting(0)).text(), HasSubstr("has not notified the topic"));
}

TEST(NotifyCheck, TheGivenQueriesFindTheOtherTopics) {
  CheckOptions<Counters> wrong = counting(2);
  wrong.queries = any_goal;
  EXPECT_THAT(check(wrong).text(), HasSubstr("S6"));
  CheckOptions<Counters> right = counting(-1);
  right.queries = any_goal;
  const CheckResult result = check(right);
  EXPECT_TRUE(result) << result;
}

// Version 1 has added the field `is_urgent`, and a topic for it.
struct Bell {
  struct Query {
    bool is_urgent = false;
    void serialize(auto& archive) {
      added_fields(archive, *this, since(1, "is_urgent", &Query::is_urgent));
    }
  };
  using Entry = Count;
  using Outcome = void;
  static constexpr StateVersion kVersion = 1;
  static StateVersion version_of(const Count& /*count*/) { return 0; }

  void apply(const ApplyContext& context, const Count& /*count*/) {
    has_rung = true;
    context.notify("any");
  }
  [[nodiscard]] std::optional<QueryTopic> waits_for(const Query& query) const {
    if (has_rung) return std::nullopt;
    return query.is_urgent ? QueryTopic("urgent") : QueryTopic("any");
  }
  [[nodiscard]] bool answer(const Query& /*query*/) const { return has_rung; }
  void serialize(auto& archive) { archive(has_rung); }

  bool has_rung = false;
};

Complaint ring_for_urgent_query(StateVersion version) {
  const QuerySourceOf<Bell>::Type urgent = [](Prng& /*prng*/) { return Bell::Query{true}; };
  NotifyCheck<Bell> waiting(urgent);
  StateAdapter<Bell> bell(std::make_unique<Bell>());
  bell.set_version(version);
  bell.set_topic_listener(&waiting);
  EXPECT_FALSE(waiting.after_round(bell).has_value());
  Bytes bytes;
  EXPECT_TRUE(encode_value(Count(), bytes));
  Entry entry;
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(bytes);
  EXPECT_FALSE(bell.apply(RoundNum(1), entry).ejected);
  return waiting.after_round(bell);
}

TEST(NotifyCheck, AQueryWithAnAddedFieldWaitsOnlyFromItsVersionOn) {
  EXPECT_FALSE(ring_for_urgent_query(0).has_value());
  EXPECT_TRUE(ring_for_urgent_query(1).has_value());
}

}  // namespace
}  // namespace synod::simulation::notify_check_test
