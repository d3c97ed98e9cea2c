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
