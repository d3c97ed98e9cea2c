// How many appends a client keeps in flight, in front of a model of a link and a window.
#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

class ClientWindowTest : public ::testing::Test {
 protected:
  static constexpr Duration kRoundTrip = std::chrono::milliseconds(70);
  static constexpr std::size_t kKept = kOutcomeBytesMax / (8 + kOutcomeOverhead);

  // The cluster answers at most `window` requests in each round trip. The application keeps
  // `waiting` appends open. Returns the appends that were in flight in the last round trip.
  std::size_t run(std::size_t window, std::size_t waiting, int round_trips) {
    std::size_t in_flight = 0;
    for (int trip = 0; trip < round_trips; ++trip) {
      while (open < waiting) append();
      while (const Request* request = requests.next_to_send(now)) sent.push_back(*request);
      in_flight = sent.size();
      now = now.after(kRoundTrip);
      for (std::size_t count = std::min(window, sent.size()); count > 0; --count) {
        requests.on(now, {sent.front().number, ClusterId(5), std::nullopt, serve(sent.front())});
        sent.pop_front();
      }
      requests.tick(now);
    }
    return in_flight;
  }

  void append() {
    ++open;
    requests.append(now, {}, {}, [this](const absl::StatusOr<Payload>& result) {
      EXPECT_TRUE(result.ok()) << result.status();
      --open;
    });
  }

  Payload serve(const Request& request) {
    if (const OpenRequest* const opening = request.opening()) {
      const auto row = rows.emplace(opening->nonce, RoundNum(rows.size() + 1)).first;
      return encode(SessionId{ClusterId(5), {row->second, 0}});
    }
    if (const auto* const end = std::get_if<EndRequest>(&request.what)) {
      ended.insert(end->session.origin.round);
      return {};
    }
    const SessionEntry& entry = std::get<AppendMessage>(request.what).entry;
    EXPECT_EQ(entry.number, ++numbers[entry.session.origin.round]);
    EXPECT_LE((entry.number - entry.released_below + 1) * (outcome.size() + kOutcomeOverhead),
              kOutcomeBytesMax);
    return outcome;
  }

  ClientOptions options{.nodes = {"a:1"}, .timeout = std::chrono::hours(1)};
  ClientRequests requests{options, 7};
  Timestamp now{1'000'000};
  Payload outcome = Payload::copy_of("8 bytes.");
  std::size_t open = 0;
  std::deque<Request> sent;
  std::map<std::uint64_t, RoundNum> rows;     // By nonce.
  std::map<RoundNum, std::uint64_t> numbers;  // The last one of each row.
  std::set<RoundNum> ended;
};

TEST_F(ClientWindowTest, OneSessionFillsTheDefaultWindow) {
  EXPECT_EQ(run(1024, 20'000, 20), kKept);
  EXPECT_EQ(rows.size(), 1U);
}

TEST_F(ClientWindowTest, FurtherSessionsFillALargerWindowButMakeNoLongQueue) {
  const std::size_t in_flight = run(10'000, 30'000, 16);
  EXPECT_GE(in_flight, 10'000U);
  EXPECT_LE(in_flight, 25'000U);
}

TEST_F(ClientWindowTest, AWindowThatShrinksTakesTheFurtherSessionsOutOfUse) {
  ASSERT_GT(run(8000, 12'000, 10), 2 * kKept);
  EXPECT_EQ(run(1024, 12'000, 40), kKept);
}

TEST_F(ClientWindowTest, LargeOutcomesGetNoFurtherSession) {
  outcome = Payload::copy_of(std::string(1000, 'o'));
  (void)run(10'000, 2000, 10);
  EXPECT_EQ(rows.size(), 1U);
}

// The answers come one by one, and each makes the application append again.
TEST_F(ClientWindowTest, ABusyClientKeepsItsRateAfterOneLargeOutcome) {
  ASSERT_EQ(run(1024, 512, 5), 512U);
  while (open < 512) append();
  for (int answers = 0; answers < 5000; ++answers) {
    while (const Request* request = requests.next_to_send(now)) sent.push_back(*request);
    ASSERT_EQ(sent.size(), 512U) << "after " << answers << " answers";
    Payload value = serve(sent.front());
    if (answers == 100) value = Payload::of(Bytes(64U << 10));
    requests.on(now, {sent.front().number, ClusterId(5), std::nullopt, value});
    sent.pop_front();
    append();
  }
}

TEST(OutcomeSizes, AnyRecentOutcomesFitTogether) {
  for (const std::size_t one_in : {1, 2, 10, 100, 400}) {
    OutcomeSizes sizes;
    for (std::size_t count = 0; count < 20'000; ++count) {
      sizes.add(count % one_in == 0 ? 64U << 10 : 8);
      if (count < 4 * one_in) continue;
      ASSERT_EQ(sizes.room(), 3U) << one_in << ", " << count;
    }
  }
}

TEST(OutcomeSizes, OneHugeOutcomeLeavesRoomAndManyAreForgotten) {
  OutcomeSizes sizes;
  for (std::size_t count = 0; count < 2000; ++count) sizes.add(count == 1000 ? 1U << 20 : 8);
  EXPECT_GT(sizes.room(), 1000U);
  sizes.add(1U << 20);
  EXPECT_EQ(sizes.room(), 1U);
  for (std::size_t count = 0; count < 2 * OutcomeSizes::kPeriod; ++count) sizes.add(8);
  EXPECT_EQ(sizes.room(), kOutcomeBytesMax / (8 + kOutcomeOverhead));
}

// Each copy of a process gets other bits.
std::uint64_t next_bits() {
  static std::uint64_t bits = 0;
  return bits += 1001;
}

class ClonedSessionsTest : public ::testing::Test {
 protected:
  static constexpr SessionId kShared{ClusterId(5), {RoundNum(12), 0}};

  static std::uint64_t open(ClientSessions& sessions) {
    const std::uint64_t nonce = sessions.begin_opening(0).value();
    sessions.end_opening(0);
    sessions.opened(0, kShared, Timestamp(1));
    return nonce;
  }

  ClientSessions original{0, next_bits, std::chrono::minutes(10), false};
};

TEST_F(ClonedSessionsTest, CopiesOfANewClientOpenDifferentSessions) {
  ClientSessions copy = original;
  EXPECT_NE(open(original), open(copy));
}

TEST_F(ClonedSessionsTest, CopiesOfAnIdleClientGiveDifferentNumbers) {
  open(original);
  original.release(original.name());
  ClientSessions copy = original;
  const SessionEntry first = original.name();
  EXPECT_NE(first.number, copy.name().number);
  EXPECT_EQ(first.released_below, first.number);
  const SessionEntry second = original.name();
  EXPECT_EQ(second.number, first.number + 1);
  EXPECT_EQ(second.released_below, first.number);
  original.release(first);
  original.release(second);
  EXPECT_FALSE(original.has_unreleased());
}

TEST_F(ClonedSessionsTest, ASessionThatTurnsOutToBeSharedIsLeft) {
  const std::uint64_t nonce = open(original);
  EXPECT_EQ(open(original), nonce);
  original.disown(kShared);
  EXPECT_FALSE(original.review(Timestamp(2)));
  EXPECT_NE(open(original), nonce);
}

TEST_F(ClientWindowTest, AFurtherSessionThatWasLongUnusedGetsNoEntryWithoutARenewal) {
  ASSERT_EQ(run(10'000, 5000, 8), 5000U);
  for (int minutes = 0; minutes < 5; ++minutes) {
    now = now.after(std::chrono::minutes(1));
    (void)run(10'000, 1, 1);
  }
  EXPECT_EQ(run(10'000, 5000, 1), kKept);
}

TEST_F(ClientWindowTest, CloseEndsAllSessions) {
  (void)run(10'000, 9000, 10);
  std::optional<absl::Status> closed;
  requests.close(now, [&closed](absl::Status status) { closed = std::move(status); });
  (void)run(10'000, 0, 1);
  EXPECT_EQ(closed, absl::OkStatus());
  EXPECT_GE(rows.size(), 3U);
  EXPECT_EQ(ended.size(), rows.size());
}

}  // namespace
}  // namespace synod::client_detail
