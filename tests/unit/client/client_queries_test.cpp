// Which queries a client takes to another node, without a connection.
#include <gmock/gmock.h>
#include <synod/status.hpp>

#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

class ClientQueriesTest : public ::testing::Test {
 protected:
  using Numbers = std::vector<std::uint64_t>;

  // Node a:1 has the queries 1 and 2, and is inside answer() for the first.
  ClientQueriesTest() {
    for (const int number : {1, 2}) {
      requests_.ask(now_, Payload(), {}, [this, number](const absl::StatusOr<Payload>& result) {
        results_[number] = result.status();
      });
    }
    EXPECT_EQ(sent(), (Numbers{1, 2}));
    tell(QueryNews::kAnnounced);
  }

  Numbers sent() {
    Numbers all;
    while (const Request* request = requests_.next_to_send(now_)) all.push_back(request->number);
    return all;
  }
  Numbers sent_to_next_node() {
    requests_.left_node("a:1: no answer");
    return sent();
  }
  void tell(QueryNews news) { requests_.on(now_, 1, news, "a:1"); }
  void answer(std::uint64_t number, std::optional<AppendError> error = {}) {
    requests_.on(now_, {number, ClusterId(5), std::move(error), {}});
  }
  void wait_seconds(int count) {
    now_ = now_.after(std::chrono::seconds(count));
    requests_.tick(now_);
  }
  void expect_blame(AppendErrorKind kind) {
    const AppendError error = append_error(results_.at(1)).value_or(AppendError());
    EXPECT_EQ(error.kind, kind);
    EXPECT_THAT(error.detail, ::testing::ContainsRegex("^a:1: .*the state's answer"));
  }

  ClientRequests requests_{{.nodes = {"a:1", "b:1"}}, 7};
  Timestamp now_{1'000'000};
  std::map<int, absl::Status> results_;
};

TEST_F(ClientQueriesTest, ASuspectWaitsForItsNodeAndEndsWithItsSecondDeath) {
  tell(QueryNews::kCutOff);
  EXPECT_EQ(sent_to_next_node(), Numbers{2});
  wait_seconds(2);
  EXPECT_TRUE(requests_.repeat_of(1).has_value());
  tell(QueryNews::kAnnouncedElsewhere);
  wait_seconds(2);
  EXPECT_EQ(sent(), Numbers{});
  tell(QueryNews::kCutOff);
  expect_blame(AppendErrorKind::kInvalid);
}

TEST_F(ClientQueriesTest, SuspectsGoToAnotherNodeOneAtATime) {
  requests_.on(now_, 2, QueryNews::kAnnounced, "a:1");
  for (const int number : {1, 2}) requests_.on(now_, number, QueryNews::kCutOff, "a:1");
  EXPECT_EQ(sent_to_next_node(), Numbers{});
  wait_seconds(3);
  EXPECT_FALSE(requests_.repeat_of(1).has_value());
  EXPECT_EQ(sent(), Numbers{1});
  answer(1);
  EXPECT_EQ(sent(), Numbers{2});
}

TEST_F(ClientQueriesTest, ASuspectKeepsHalfOfItsTimeForAnotherNode) {
  wait_seconds(8);
  tell(QueryNews::kCutOff);
  EXPECT_EQ(sent_to_next_node(), Numbers{2});
  wait_seconds(1);
  EXPECT_EQ(sent(), Numbers{1});
}

TEST_F(ClientQueriesTest, AQueryThatIsAnnouncedAgainStaysBehind) {
  EXPECT_EQ(sent_to_next_node(), Numbers{2});
  tell(QueryNews::kWithdrawn);
  tell(QueryNews::kAnnouncedElsewhere);
  wait_seconds(1);
  EXPECT_EQ(sent(), Numbers{});
}

TEST_F(ClientQueriesTest, AQueryThatHasReturnedIsRepeated) {
  tell(QueryNews::kWithdrawn);
  EXPECT_EQ(requests_.in_flight(), 2u);
  tell(QueryNews::kCutOff);
  EXPECT_EQ(sent_to_next_node(), (Numbers{1, 2}));
}

TEST_F(ClientQueriesTest, WaitsForASlowQueryUntilItsTimeOut) {
  answer(2);
  wait_seconds(9);
  EXPECT_EQ(requests_.complaint(), "");
  wait_seconds(1);
  expect_blame(AppendErrorKind::kDeadline);
  EXPECT_EQ(requests_.in_flight(), 0u);
}

TEST_F(ClientQueriesTest, TakesTheAnswerOfANodeThatItHasLeft) {
  EXPECT_EQ(sent_to_next_node(), Numbers{2});
  EXPECT_FALSE(requests_.takes_late_answer(2));
  tell(QueryNews::kWithdrawn);
  EXPECT_EQ(sent(), Numbers{});
  EXPECT_TRUE(requests_.takes_late_answer(1));
  answer(1);
  EXPECT_EQ(results_.at(1), absl::OkStatus());
  EXPECT_FALSE(requests_.takes_late_answer(1));
  EXPECT_EQ(requests_.in_flight(), 1u);
}

TEST_F(ClientQueriesTest, RepeatsAQueryWhoseLateAnswerIsLost) {
  EXPECT_EQ(sent_to_next_node(), Numbers{2});
  tell(QueryNews::kWithdrawn);
  wait_seconds(1);
  EXPECT_EQ(sent(), Numbers{1});
}

TEST_F(ClientQueriesTest, TheLossOfAnotherNodeBlamesNothing) {
  requests_.on(now_, 1, QueryNews::kCutOff, "b:1");
  EXPECT_FALSE(requests_.repeat_of(1).has_value());
}

TEST_F(ClientQueriesTest, AShutdownInsideAnswerCountsAsADeath) {
  answer(1, AppendError{.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen});
  EXPECT_TRUE(requests_.repeat_of(1).has_value());
}

}  // namespace
}  // namespace synod::client_detail
