#include "protocol/learning/fetch_server.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The node has applied three rounds.
class FetchServerTest : public ::testing::Test {
 protected:
  FetchServerTest() { node_.apply_to(3); }
  Entries serve(std::uint64_t first, std::uint64_t last, RoundNum end = RoundNum::max()) {
    bytes_ = server_.serve(n(2), Fetch{7, r(first), r(last)}, end);
    return all_of<Entries>(node_.take().messages).at(0);
  }

  FounderParts node_;
  FetchServer server_{node_.shared, node_.learner};
  std::uint64_t bytes_ = 0;
};

TEST_F(FetchServerTest, ServesTheRequestedRoundsAndSaysHowFarItIs) {
  const Entries answer = serve(2, 2);
  EXPECT_EQ(answer.nonce, 7u);
  EXPECT_EQ(answer.settled_to, r(3));
  ASSERT_EQ(answer.entries.size(), 1u);
  EXPECT_EQ(answer.entries[0].round, r(2));
  EXPECT_EQ(bytes_, room_of(answer.entries[0].entry));
}

TEST_F(FetchServerTest, ShowsTheLogOnlyAsFarAsTheAskerMayLearnIt) {
  const Entries answer = serve(1, 9, r(2));
  EXPECT_EQ(answer.entries.size(), 2u);
  EXPECT_EQ(answer.settled_to, r(2));
  EXPECT_TRUE(serve(3, 9, r(2)).entries.empty());
  EXPECT_TRUE(serve(1, 9, r(0)).entries.empty());
}

TEST_F(FetchServerTest, StopsAtARoundThatIsOnlyAccepted) {
  (void)node_.acceptor.accept(c(5, 2), r(4), {entry(4)});
  (void)node_.learner.learn(placed(5, c(5, 2), entry(5)), 0);
  EXPECT_EQ(serve(1, 9).entries.size(), 3u);
  EXPECT_TRUE(serve(4, 9).entries.empty());
  EXPECT_EQ(serve(5, 9).entries.size(), 1u);
}

TEST_F(FetchServerTest, KeepsToTheLimitsButAlwaysSendsOneEntry) {
  node_.shared.options.limits.fetch_entries_max = 2;
  EXPECT_EQ(serve(1, 3).entries.size(), 2u);
  node_.shared.options.limits.fetch_bytes_max = 1;
  EXPECT_EQ(serve(1, 3).entries.size(), 1u);
}

}  // namespace
}  // namespace synod::protocol::testing
