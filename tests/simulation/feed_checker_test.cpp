// Each check of the feed's answers can fail.
#include "simulation/feed/feed_checker.hpp"

#include <gmock/gmock.h>

#include <initializer_list>
#include <string>

#include <synod/status.hpp>

namespace synod::simulation {
namespace {

// Node 1 has applied rounds 1 to 5, and skipped round 3.
class FeedCheckerTest : public testing::Test {
 protected:
  FeedCheckerTest() {
    for (std::uint64_t round = 1; round <= 5; ++round) apply(1, round, round == 3);
  }

  void apply(std::uint64_t node, std::uint64_t round, bool is_skipped = false) {
    Entry entry;
    entry.kind = EntryKind::kState;
    entry.payload = Payload::copy_of(std::to_string(round));
    feeds_.on_applied(NodeId(node), RoundNum(round), entry, is_skipped);
  }
  [[nodiscard]] FeedPage<Payload> page(std::initializer_list<std::uint64_t> rounds,
                                       std::uint64_t through) const {
    FeedPage<Payload> made{{}, RoundNum(through), call_.cluster};
    for (const std::uint64_t round : rounds) {
      made.entries.push_back({RoundNum(round), {}, Payload::copy_of(std::to_string(round))});
    }
    return made;
  }
  static absl::Status gap_after(std::uint64_t round) {
    AppendError error{.kind = AppendErrorKind::kRangeFull};
    error.id.origin.round = RoundNum(round);
    return to_status(error);
  }
  // Empty if the checker takes the answer.
  std::string verdict(const PageOrError& answer) {
    const std::size_t before = checker_.violations().size();
    feeds_.on_answer(call_, answer);
    return checker_.violations().size() == before ? "" : checker_.violations().back();
  }
  void expect_refusal(const PageOrError& answer, const std::string& words) {
    EXPECT_THAT(verdict(answer), testing::HasSubstr(words));
  }

  Checker checker_{Cluster()};
  FeedChecker feeds_{checker_};
  FeedCall call_{.node = NodeId(1), .after = RoundNum(1), .cluster = ClusterId::of("own")};
};

TEST_F(FeedCheckerTest, APageHasExactlyTheAppliedEntriesInOrder) {
  EXPECT_EQ(verdict(page({2, 4, 5}, 5)), "");
  EXPECT_EQ(verdict(page({2}, 3)), "");
  expect_refusal(page({2, 5}, 5), "leaves out r4");
  expect_refusal(page({2, 3}, 3), "has an entry in r3");
  expect_refusal(page({2, 2}, 2), "has r2 out of order");
  expect_refusal(page({2, 4}, 3), "has r4 out of order");
  expect_refusal(page({}, 0), "ends its page at r0");
  expect_refusal(page({2, 4, 5}, 6), "ends its page at r6");
  FeedPage<Payload> changed = page({2}, 2);
  changed.entries.front().entry = Payload::copy_of("other");
  expect_refusal(changed, "has an entry in r2");
  call_.options.bytes_max = 1;
  expect_refusal(page({2, 4, 5}, 5), "after a full page");
}

TEST_F(FeedCheckerTest, AnEmptyPageCoversWhatWasAcknowledged) {
  EXPECT_EQ(verdict(page({}, 1)), "");
  call_.acknowledged = RoundNum(2);
  expect_refusal(page({}, 1), "has nothing new");
}

TEST_F(FeedCheckerTest, AStateMustAgreeWithAnEarlierPage) {
  feeds_.on_loaded(NodeId(1), RoundNum(6));
  EXPECT_EQ(verdict(page({2, 4, 5, 6}, 6)), "");
  apply(2, 6, true);
  EXPECT_THAT(checker_.violations(), testing::ElementsAre(testing::HasSubstr("a feed has shown")));
}

TEST_F(FeedCheckerTest, AGapNeedsACauseAndHidesNoEntry) {
  expect_refusal(gap_after(1), "without a cause");
  call_.node = NodeId(2);
  feeds_.on_loaded(NodeId(2), RoundNum(4));
  EXPECT_EQ(verdict(gap_after(1)), "");
  expect_refusal(gap_after(2), "sends the consumer on to r2");
  call_.after = RoundNum(2);
  EXPECT_EQ(verdict(gap_after(3)), "");
  call_.after = RoundNum(4);
  expect_refusal(gap_after(4), "without a cause");
}

TEST_F(FeedCheckerTest, OnlyAPositionOfAnotherClusterIsRefused) {
  EXPECT_EQ(verdict(absl::UnavailableError("later")), "");
  expect_refusal(absl::InvalidArgumentError("never"), "blames the consumer");
  expect_refusal(absl::FailedPreconditionError("never"), "blames the consumer");
  FeedPage<Payload> nameless = page({2}, 2);
  nameless.cluster = ClusterId();
  expect_refusal(nameless, "names the cluster");
  call_.options.cluster = ClusterId::of("other");
  EXPECT_EQ(verdict(absl::FailedPreconditionError("never")), "");
  expect_refusal(page({2}, 2), "another cluster");
}

}  // namespace
}  // namespace synod::simulation
