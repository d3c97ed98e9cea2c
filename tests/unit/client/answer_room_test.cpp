// When a port lets its nodes compute answers.
#include "client/waiting/answer_room.hpp"

#include <gtest/gtest.h>

#include "unit/host/tcp/tcp_test_support.hpp"

namespace synod::client_detail {
namespace {

class AnswerRoomTest : public ::testing::Test {
 protected:
  using AccountPtr = AnswerRoom::AccountPtr;
  static constexpr std::size_t kShare = 1000;

  AccountPtr connect(std::size_t unsent = 0) {
    auto account = std::make_shared<AnswerRoom::Account>(*room_);
    account->change(0, unsent);
    return account;
  }
  // The answer reaches the port later, as that of a group does.
  void ask(const AccountPtr& account, Duration within = std::chrono::minutes(1),
           std::size_t bytes = kShare) {
    auto pass = [this, bytes](const Request& /*request*/, ClientRouter::Reply reply,
                              const QueryObserverPtr& observer) {
      absl::StatusOr<Payload> result = absl::CancelledError();
      if (observer->on_enter()) {
        ++computed_;
        if (observer->on_answered(bytes)) result = Payload();
        observer->on_return();
      }
      asio::post(strand_, [reply = std::move(reply), result]() mutable { reply(result, nullptr); });
    };
    auto reply = [this, account, bytes](const absl::StatusOr<Payload>& result,
                                        const auto* /*postscript*/) {
      results_.push_back(result.status());
      if (result.ok()) account->change(0, bytes);
    };
    Request request;
    request.within = within;
    room_->read(account, request, nullptr, pass, reply);
  }
  [[nodiscard]] bool has_results(std::size_t count) {
    return test::run_until(io_, [&] { return results_.size() == count; });
  }
  bool close_stalled() {
    if (stalled_.empty()) return false;
    stalled_.back()->change(kShare, 0);
    stalled_.pop_back();
    return true;
  }

  asio::io_context io_;
  Strand strand_{io_.get_executor()};
  std::size_t computed_ = 0;
  std::vector<absl::Status> results_;
  std::vector<AccountPtr> stalled_;
  std::shared_ptr<AnswerRoom> room_ = std::make_shared<AnswerRoom>(
      strand_, 4 * kShare,
      AnswerRoom::Port{[this] { return close_stalled(); },
                       [] { return absl::ResourceExhaustedError("no room"); }});
};

TEST_F(AnswerRoomTest, ComputesEachAnswerOfABurstOnceAndOnlyWhenThereIsRoom) {
  const AccountPtr client = connect();
  for (int count = 0; count < 300; ++count) ask(client);
  for (std::size_t count = 1; count <= 300; ++count) {
    ASSERT_TRUE(has_results(count));
    ASSERT_TRUE(results_.back().ok());
    ASSERT_EQ(computed_, count);
    client->change(kShare, 0);
    room_->go_on();
  }
}

TEST_F(AnswerRoomTest, ASlowReaderOfAHugeAnswerHoldsUpOnlyItself) {
  ask(connect(1000 * kShare), std::chrono::milliseconds(1));
  ask(connect());
  ASSERT_TRUE(has_results(2));
  EXPECT_TRUE(results_[0].ok());
  EXPECT_TRUE(absl::IsResourceExhausted(results_[1]));
  EXPECT_EQ(computed_, 1u);
}

TEST_F(AnswerRoomTest, ClosesNoMoreStalledConnectionsThanItMust) {
  for (int count = 0; count < 6; ++count) stalled_.push_back(connect(kShare));
  ask(connect());
  ASSERT_TRUE(has_results(1));
  EXPECT_TRUE(results_[0].ok());
  EXPECT_EQ(stalled_.size(), 3u);
}

TEST_F(AnswerRoomTest, SmallAnswersPassWhileSlowReadersFillTheRoom) {
  std::vector<AccountPtr> slow;
  slow.reserve(4);
  for (int count = 0; count < 4; ++count) slow.push_back(connect(kShare));
  const AccountPtr heavy = connect();
  ask(heavy);
  ask(heavy);
  ask(connect(), std::chrono::minutes(1), 10);
  ASSERT_TRUE(has_results(1));
  EXPECT_TRUE(results_[0].ok());
  EXPECT_EQ(computed_, 2u);  // The small answer, and one large one in vain.

  slow[0]->change(kShare, 0);
  slow[1]->change(kShare, 0);
  ASSERT_TRUE(has_results(2));
  EXPECT_TRUE(results_[1].ok());
  EXPECT_EQ(computed_, 3u);
}

TEST_F(AnswerRoomTest, ComputesNothingForAClientThatHasLeft) {
  const AccountPtr client = connect(kShare);
  ask(client);
  client->is_open = false;
  client->change(kShare, 0);
  ASSERT_TRUE(has_results(1));
  EXPECT_TRUE(absl::IsCancelled(results_[0]));
  EXPECT_EQ(computed_, 0u);
}

}  // namespace
}  // namespace synod::client_detail
