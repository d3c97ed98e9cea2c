// How a client waits for the state, without a connection.
#include <gmock/gmock.h>
#include <synod/status.hpp>

#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

class ClientWaitingTest : public ::testing::Test {
 protected:
  // The node has said that its state is not ready, and has got the request to wait.
  void SetUp() override {
    requests_.ask(now_, Payload(), {},
                  [this](const absl::StatusOr<Payload>& result) { result_ = result.status(); });
    ASSERT_EQ(sent(), "query");
    say_not_ready();
    ASSERT_EQ(sent(), "wait");
  }

  std::string sent() {
    std::string kinds;
    while (const Request* request = requests_.next_to_send(now_))
      kinds += request->waits() ? "wait" : "query";
    return kinds;
  }
  void say_not_ready() {
    requests_.on(now_, {1, ClusterId(5), append_error(not_ready_status()), {}});
  }
  void pass(int count) { requests_.tick(now_ = now_.after(std::chrono::seconds(count))); }

  Timestamp now_{1};
  ClientRequests requests_{{.nodes = {"a:1", "b:1"}}, 7};
  std::optional<absl::Status> result_;
};

TEST_F(ClientWaitingTest, ItStaysWithItsNodeAndAlternatesUntilItsTimeOut) {
  EXPECT_EQ(requests_.in_flight(), 0u);
  pass(5);
  say_not_ready();
  EXPECT_EQ(sent(), "query");
  say_not_ready();
  EXPECT_EQ(sent(), "wait");
  EXPECT_EQ(requests_.complaint(), "");
  pass(5);
  ASSERT_TRUE(result_.has_value());
  EXPECT_TRUE(absl::IsDeadlineExceeded(*result_));
  EXPECT_THAT(std::string(result_->message()), ::testing::HasSubstr("the state is not ready"));
}

// The next node may be of a release that knows no such request.
TEST_F(ClientWaitingTest, ItLeavesASilentNodeAndBeginsWithTheQueryAtTheNext) {
  pass(6);
  EXPECT_EQ(requests_.complaint(), "no answer");
  requests_.left_node("a:1: no answer");
  EXPECT_EQ(sent(), "query");
  EXPECT_EQ(requests_.in_flight(), 1u);
}

// The node makes no linearizable read for a request to wait.
TEST_F(ClientWaitingTest, ItTakesNoValueFromTheAnswerToAWait) {
  requests_.on(now_, {1, ClusterId(5), std::nullopt, {}});
  EXPECT_FALSE(result_.has_value());
  EXPECT_EQ(sent(), "query");
  requests_.on(now_, {1, ClusterId(5), std::nullopt, {}});
  ASSERT_TRUE(result_.has_value());
  EXPECT_TRUE(result_->ok());
}

}  // namespace
}  // namespace synod::client_detail
