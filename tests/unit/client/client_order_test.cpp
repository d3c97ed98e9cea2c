// What an ordered client sends, and what its callers hear, without a connection.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

using ::testing::ElementsAre;

class ClientOrderTest : public ::testing::Test {
 protected:
  // Three appends are in flight. The outcome of an earlier one has shown that outcomes are small.
  ClientOrderTest() {
    append();
    open_session(RoundNum(12));
    for (int i = 0; i < 3; ++i) append();
    in_flight_ = send();
    answer(in_flight_.at(0));
    in_flight_.erase(in_flight_.begin());
    fates_.clear();
  }

  void append() {
    requests_.append(now_, Payload(), {}, [this](const absl::StatusOr<Payload>& result) {
      fates_.push_back(fate_in(result.status()));
    });
  }
  std::vector<Request> send() {
    std::vector<Request> all;
    while (const Request* request = requests_.next_to_send(now_)) all.push_back(*request);
    return all;
  }
  void open_session(RoundNum round) {
    const Request open = send().at(0);
    EXPECT_TRUE(std::holds_alternative<OpenOrderedRequest>(open.what));
    answer(open, encode(SessionId{ClusterId(5), {round, 0}}));
  }
  void answer(const Request& request, Payload value = {}) {
    requests_.on(now_, {request.number, ClusterId(5), std::nullopt, std::move(value)});
  }
  void refuse(const Request& request, AppendErrorKind kind, Fate fate) {
    requests_.on(now_, {request.number, ClusterId(5), AppendError{.kind = kind, .fate = fate}, {}});
  }

  ClientRequests requests_{{.nodes = {"a:1"}, .timeout = std::chrono::hours(1), .ordered = true},
                           7};
  Timestamp now_{1'000'000};
  std::vector<Request> in_flight_;
  std::vector<Fate> fates_;
};

TEST_F(ClientOrderTest, AFailureEndsTheLaterAppendsButNotTheEarlierOnes) {
  refuse(in_flight_[1], AppendErrorKind::kUnacceptable, Fate::kDidNotHappen);
  EXPECT_THAT(fates_, ElementsAre());
  answer(in_flight_[0]);
  append();
  EXPECT_THAT(fates_, ElementsAre(Fate::kHappened, Fate::kDidNotHappen, Fate::kDidNotHappen,
                                  Fate::kDidNotHappen));
  EXPECT_TRUE(send().empty());
}

TEST_F(ClientOrderTest, AnUnknownFateIsThatOfTheLaterAppendsThatHaveLeft) {
  append();
  refuse(in_flight_[0], AppendErrorKind::kSessionEnded, Fate::kUnknown);
  EXPECT_THAT(fates_,
              ElementsAre(Fate::kUnknown, Fate::kUnknown, Fate::kUnknown, Fate::kDidNotHappen));
}

TEST_F(ClientOrderTest, ASuccessProvesTheEarlierAppends) {
  answer(in_flight_[2]);
  refuse(in_flight_[0], AppendErrorKind::kSessionEnded, Fate::kUnknown);
  EXPECT_THAT(fates_, ElementsAre(Fate::kHappened, Fate::kHappened, Fate::kHappened));
}

TEST_F(ClientOrderTest, NoAppendOvertakesOneThatPauses) {
  refuse(in_flight_[2], AppendErrorKind::kOverloaded, Fate::kDidNotHappen);
  append();
  EXPECT_TRUE(send().empty());
  requests_.tick(now_ = now_.after(std::chrono::milliseconds(100)));
  const std::vector<Request> again = send();
  ASSERT_EQ(again.size(), 2u);
  EXPECT_EQ(again[0].number, in_flight_[2].number);
}

TEST_F(ClientOrderTest, ANewSessionDoesNotContinueOneWithOpenAppends) {
  now_ = now_.after(std::chrono::minutes(20));
  append();
  open_session(RoundNum(99));
  EXPECT_TRUE(send().empty());
  EXPECT_THAT(fates_,
              ElementsAre(Fate::kUnknown, Fate::kUnknown, Fate::kUnknown, Fate::kDidNotHappen));
}

TEST_F(ClientOrderTest, AnAppendThatWasRefusedAtOnceEndsTheOrderToo) {
  requests_.note_refused_append();
  append();
  EXPECT_THAT(fates_, ElementsAre(Fate::kDidNotHappen));
  EXPECT_TRUE(send().empty());
}

}  // namespace
}  // namespace synod::client_detail
