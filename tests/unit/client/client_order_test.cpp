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
  explicit ClientOrderTest(std::uint64_t earlier_requests = 0, StateVersion odd_ones_need = 0)
      : requests_({.nodes = {"a:1"}, .timeout = std::chrono::hours(1), .ordered = true}, 7,
                  earlier_requests),
        odd_ones_need_(odd_ones_need) {
    append();
    open_session(RoundNum(12));
    for (int i = 0; i < 3; ++i) append();
    in_flight_ = send();
    answer(in_flight_.at(0));
    in_flight_.erase(in_flight_.begin());
    fates_.clear();
  }

  // The entries are "1", "2", and so on.
  void append() {
    const auto note = [this](const absl::StatusOr<Payload>& result) {
      fates_.push_back(fate_in(result.status()));
    };
    ++appends_;
    requests_.append(now_, Payload::copy_of(std::to_string(appends_)), {}, note,
                     appends_ % 2 == 1 ? odd_ones_need_ : StateVersion(0));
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

  ClientRequests requests_;
  StateVersion odd_ones_need_;
  int appends_ = 0;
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

TEST_F(ClientOrderTest, TheAppendsAfterAReusedNumberMayTakeEffect) {
  refuse(in_flight_[0], AppendErrorKind::kReused, Fate::kDidNotHappen);
  EXPECT_THAT(fates_, ElementsAre(Fate::kUnknown, Fate::kUnknown, Fate::kUnknown));
}

TEST_F(ClientOrderTest, ASuccessDoesNotProveAnAppendWhoseNumberAnotherEntryHas) {
  answer(in_flight_[2]);
  refuse(in_flight_[0], AppendErrorKind::kReused, Fate::kDidNotHappen);
  EXPECT_THAT(fates_, ElementsAre(Fate::kUnknown, ::testing::_, Fate::kHappened));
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

// The number of a request that needs a version holds only 32 bits of the count, and these overflow
// at the third append. Each second append needs no version.
class OldClientOrderTest : public ClientOrderTest {
 protected:
  OldClientOrderTest() : ClientOrderTest((std::uint64_t{1} << 32) - 4, 1) {}
};

TEST_F(OldClientOrderTest, AppendsLeaveInTheOrderOfTheirCalls) {
  for (int i = 0; i < 3; ++i) append();
  requests_.left_node("it is gone");
  std::string order;
  for (const Request& request : send())
    order += std::get<AppendMessage>(request.what).payload.text();
  EXPECT_EQ(order, "234567");
}

TEST_F(OldClientOrderTest, AFailureEndsTheLaterAppends) {
  append();
  answer(in_flight_[0]);
  answer(in_flight_[1]);
  refuse(in_flight_[2], AppendErrorKind::kUnacceptable, Fate::kDidNotHappen);
  EXPECT_THAT(fates_, ElementsAre(Fate::kHappened, Fate::kHappened, Fate::kDidNotHappen,
                                  Fate::kDidNotHappen));
  EXPECT_TRUE(send().empty());
}

}  // namespace
}  // namespace synod::client_detail
