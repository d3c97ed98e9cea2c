// How requests become entries: transactions share them, and long requests take several.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::EndsWith;
using ::testing::MatchesRegex;
using ::testing::StartsWith;

std::string set_request(std::size_t bytes) {
  return encode_request(std::array<Text, 3>{"SET", "k", std::string(bytes, 'x')});
}

class StorePipeline : public ::testing::Test {
 protected:
  LocalNode node;
  Caller ann{node}, bob{node}, carl{node};
};

TEST_F(StorePipeline, TransactionsShareAnEntry) {
  EXPECT_EQ(ann("MULTI;INCR k;BLPOP q 0;EXEC;INCR k;MULTI;GET k;EXEC"),
            "+OK +QUEUED +QUEUED *2 :1 *-1 :2 +OK +QUEUED *1 $1 2");
  EXPECT_EQ(node.entries, 1u);
}

TEST_F(StorePipeline, ATransactionAfterAWatchKeepsItsGuard) {
  EXPECT_THAT(ann("WATCH k;INCR k;MULTI;INCR k;EXEC;MULTI;INCR k;EXEC"),
              EndsWith("*-1 +OK +QUEUED *1 :2"));
}

TEST_F(StorePipeline, ABatchEndsOnlyBetweenTransactions) {
  ann("SETRANGE big 2000000 x");
  const Answer answer = node.apply(BatchV1{{"MULTI\nGETEX big\nINCR k\nEXEC\nINCR k\n"}});
  EXPECT_EQ(answer.count, 4u);
  EXPECT_EQ(ann("GET k"), "$1 1");
}

TEST_F(StorePipeline, ACostlyTransactionOfReadsRunsOnlyAtItsOwnNode) {
  ann("SETRANGE a 999 x");
  const std::uint64_t work = node.local.work;
  EXPECT_EQ(ann("INCR k;MULTI;GET k;LCS a a LEN;EXEC;INCR k"),
            ":1 +OK +QUEUED +QUEUED *2 $1 1 :1000 :2");
  EXPECT_LT(node.local.work - work, 1000u);
}

TEST_F(StorePipeline, EachExecOfAFailedJobLearnsItsFate) {
  node.failure = synod::Fate::kUnknown;
  EXPECT_THAT(ann("MULTI;INCR k;EXEC;INCR k"),
              MatchesRegex(".OK .QUEUED -UNKNOWN[^-]*-UNKNOWN[^-]*"));
}

TEST_F(StorePipeline, ALongRequestEntersTheLogInPartsWhileOthersGoOn) {
  ann.send(set_request(kValueBytesMax));
  while (node.entries < 10) node.step();
  bob.send("STRLEN k\n");
  EXPECT_EQ(bob(), ":0");
  EXPECT_EQ(ann("STRLEN k"), "+OK :67108864");
  EXPECT_EQ(node.entries, 66u);
  EXPECT_TRUE(node.state.presence().uploads.empty());
}

TEST_F(StorePipeline, ALongRequestThatLosesAPartHasNoEffectAndLeavesNothing) {
  ann.send(set_request(5 * kPartBytes));
  while (node.entries < 2) node.step();
  node.failure = synod::Fate::kUnknown;
  EXPECT_THAT(ann(), StartsWith("-TRYAGAIN"));
  node.tick(Reporter::kTicksPerReport);
  EXPECT_TRUE(node.state.presence().uploads.empty());

  for (const std::uint64_t parts : {1, 6}) {
    ann.send(set_request(5 * kPartBytes));
    for (const std::uint64_t end = node.entries + parts; node.entries < end;) node.step();
    node.apply(Forget{1, node.state.presence().processes.at(1).pulse});
    EXPECT_THAT(ann("EXISTS k"), MatchesRegex("-TRYAGAIN.* :0"));
  }
}

TEST_F(StorePipeline, ARequestBeyondTheLimitGetsAnErrorAndTheNextOneRuns) {
  EXPECT_THAT(ann("INCR n;MULTI;*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$67108865\r"),
              EndsWith("-ERR a value may have at most 64 MiB, and a request 65 MiB"));
  for (int i = 0; i < 64; ++i) ann.send(std::string(1u << 20, '\n'));
  EXPECT_LT(ann.conversation->client().held(), 1000u);
  for (const char byte : Text("x\r\n$6\r\nINCR n\r\n")) ann.send({&byte, 1});
  EXPECT_THAT(ann("EXEC;INCR n"), MatchesRegex("-EXECABORT.* :2"));
}

TEST_F(StorePipeline, ATransactionHasTheLimitOfARequest) {
  ann("MULTI");
  for (int i = 0; i < 2; ++i) ann.send(set_request(33u << 20));
  EXPECT_THAT(ann("EXEC"), MatchesRegex(".QUEUED .*at most 65 MiB.*EXECABORT.*"));
  EXPECT_EQ(node.entries, 0u);
}

TEST_F(StorePipeline, TheRequestsOfAClientThatHasLeftEndWithItsFailedJob) {
  ann.send("INCR k\nPING\nINCR k\n");
  ann.conversation->on_input_ended();
  ann.update();
  node.failure = synod::Fate::kDidNotHappen;
  EXPECT_EQ(bob("EXISTS k"), ":0");
  EXPECT_EQ(node.entries, 0u);
}

TEST_F(StorePipeline, AStoppingNodeAnswersWhatItHasReceived) {
  bob("BLPOP q 0");
  carl("SUBSCRIBE c");
  ann.send("INCR k\nPING\nINCR k\n");
  node.server.begin_stop();
  EXPECT_FALSE(node.server.has_finished());
  EXPECT_EQ(ann("INCR k"), ":1 +PONG :2");
  EXPECT_TRUE(node.server.has_finished());
  EXPECT_TRUE(node.state.presence().waiters.all().empty());
  EXPECT_TRUE(node.state.presence().audience.of(kChannel).empty());
}

}  // namespace
}  // namespace store
