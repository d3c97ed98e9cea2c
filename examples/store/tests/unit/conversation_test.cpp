// What the comparison with Redis cannot show: routes, time, failures, races and limits.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::MatchesRegex;
using ::testing::StartsWith;

std::string times(int count, const std::string& text) {
  std::string all;
  while (count-- > 0) all += text;
  return all;
}

class Talk : public ::testing::Test {
 protected:
  LocalNode node;
  Caller ann{node}, bob{node}, carl{node};
};

TEST_F(Talk, APipelineIsOneEntryAndReadsAreNone) {
  EXPECT_EQ(ann("SET k 1;INCR k;GET k"), "+OK :2 $1 2");
  EXPECT_EQ(ann("GET k;READONLY;GET k;READWRITE;MULTI;GET k;EXEC"),
            "$1 2 +OK $1 2 +OK +OK +QUEUED *1 $1 2");
  EXPECT_THAT(node.routes, ElementsAre(Route::kLog, Route::kRead, Route::kStaleRead, Route::kRead));
}

TEST_F(Talk, RequestsMayArriveByteByByte) {
  for (const char byte : times(3, "*2\r\n$4\r\nINCR\r\n$1\r\nk\r\nPING\r\n")) ann.send({&byte, 1});
  EXPECT_EQ(ann(), ":1 +PONG :2 +PONG :3 +PONG");
}

TEST_F(Talk, ABatchThatStopsEarlyRunsEachCommandOnce) {
  EXPECT_THAT(ann("SETRANGE big 600000 x;" + times(10, "GETEX big;INCR k;")), EndsWith(":10"));
  EXPECT_GT(node.entries, 4u);
}

TEST_F(Talk, AClientThatHasSentAllStillGetsItsReplies) {
  ann.send("INCR k\nPING\nINCR k\n");
  ann.conversation->on_input_ended();
  EXPECT_EQ(ann(), ":1 +PONG :2");
  EXPECT_FALSE(ann.is_open());
}

TEST_F(Talk, EachCommandOfAFailedJobLearnsItsFate) {
  using enum synod::Fate;
  for (const auto& [fate, word] :
       {std::pair(kDidNotHappen, "-TRYAGAIN"), {kUnknown, "-UNKNOWN"}, {kHappened, "-UNKNOWN"}}) {
    node.failure = fate;
    EXPECT_THAT(ann("INCR a;INCR b;PING"),
                MatchesRegex(times(2, word + std::string("[^-]*")) + ".PONG"));
  }
}

TEST_F(Talk, CommandsOfTheNodeKeepTheirPlaceInATransactionButStayOutOfTheLog) {
  bob("SUBSCRIBE c");
  EXPECT_THAT(ann("MULTI;INCR k;ECHO secret;PUBLISH c m;INCR k;EXEC"),
              EndsWith("*4 :1 $6 secret :1 :2"));
  EXPECT_EQ(node.last_logged, "INCR k\n\nPUBLISH c m\nINCR k\n");
}

TEST_F(Talk, AddsDecimalsAsPeopleDo) {
  EXPECT_EQ(ann("INCRBYFLOAT k 0.1;INCRBYFLOAT k 0.2;INCRBYFLOAT k -0.3"), "$3 0.1 $3 0.3 $1 0");
}

TEST_F(Talk, SaysWhatItLeavesOut) { EXPECT_THAT(ann("GEOADD k"), HasSubstr("no geospatial")); }

TEST_F(Talk, ClosesAnHttpRequestBeforeItsBodyRuns) {
  ann("POST / HTTP/1.1;;SET k 1");
  EXPECT_EQ(bob("EXISTS k"), ":0");
}

// --- Expiry ---

TEST_F(Talk, AKeyThatOneReaderSawExpiredIsGoneForASlowerClock) {
  for (const std::string read : {"EXISTS k", "MULTI;EXISTS k;EXEC"}) {
    ann("SET k v PX 100");
    node.now += 100;
    EXPECT_THAT(ann(read), EndsWith(":1"));
    ++node.now;
    EXPECT_THAT(ann(read), EndsWith(":0"));
    EXPECT_EQ(node.last_logged, "SET k v PX 100\n");  // A reader must not write the log.
    node.now -= 50;
    EXPECT_EQ(bob("EXISTS k"), ":0");
    node.now += 50;
  }
}

TEST_F(Talk, AStaleReadHidesAnExpiredKeyWithoutTheLog) {
  ann("SET k v PX 100;READONLY");
  node.now += 101;
  EXPECT_EQ(ann("EXISTS k"), ":0");
  EXPECT_EQ(node.entries, 1u);
}

TEST_F(Talk, TheTimeGoesBackOnlyWhenNoExpiredKeyIsLeft) {
  for (int i = 0; i < 5000; ++i) ann("PSETEX " + std::to_string(i) + " 10 v");
  node.apply(Sweep{node.now + 1'000'000});
  node.apply(Sweep{node.now, true});
  EXPECT_EQ(ann("KEYS *"), "*0");
  node.apply(Sweep{node.now, true});
  EXPECT_EQ(node.local.time, node.now);
}

TEST_F(Talk, TellsTheRemainingTimeExactly) {
  EXPECT_EQ(ann("SET k v PX 2500;TTL k;PTTL k"), "+OK :3 :2500");
  ++node.now;
  EXPECT_EQ(ann("TTL k;PTTL k;EXPIRE k 7;PTTL k"), ":2 :2499 :1 :7000");
}

TEST_F(Talk, AKeyDoesNotExpireEarlyWhileTheClocksDisagree) {
  node.apply(Batch{.requests = "SET k v EX 5\n", .time = 1, .time_max = node.now});
  EXPECT_EQ(ann("TTL k"), ":5");
}

// --- WATCH ---

TEST_F(Talk, WatchSeesAKeyThatCameAndWentHoweverLongAgo) {
  for (const int others : {0, 5000}) {
    ann("WATCH k");
    bob("SET k 1;DEL k;" + times(others, "SET other 1;DEL other;"));
    EXPECT_EQ(ann("MULTI;EXEC"), "+OK *-1");
  }
}

TEST_F(Talk, WatchSeesAnExpiryButNotAnEarlierOne) {
  ann("SET k v PX 100;WATCH k");
  node.now += 101;
  EXPECT_EQ(ann("MULTI;EXEC"), "+OK *-1");
  node.now -= 50;
  EXPECT_EQ(bob("EXISTS k"), ":0");
  EXPECT_EQ(ann("WATCH k;MULTI;INCR k;EXEC"), "+OK +OK +QUEUED *1 :1");
}

TEST_F(Talk, ATransactionDoesNotRunAfterItsWatchFailed) {
  node.failure = synod::Fate::kDidNotHappen;
  EXPECT_THAT(ann("WATCH k;MULTI;INCR k;EXEC;EXISTS k"), EndsWith("*-1 :0"));
}

TEST_F(Talk, AWatchThatFailedCanBeRepeated) {
  node.failure = synod::Fate::kDidNotHappen;
  EXPECT_THAT(ann("WATCH k"), StartsWith("-TRYAGAIN"));
  EXPECT_THAT(ann("WATCH k;MULTI;INCR k;EXEC"), EndsWith("*1 :1"));
}

TEST_F(Talk, ATransactionThatFailedKeepsItsWatchesForTheRepeat) {
  ann("WATCH k");
  bob("INCR k");
  node.failure = synod::Fate::kUnknown;
  EXPECT_THAT(ann("MULTI;SET k 1;EXEC"), HasSubstr("-UNKNOWN"));
  EXPECT_THAT(ann("MULTI;SET k 1;EXEC"), EndsWith("*-1"));
}

// --- Blocking commands ---

TEST_F(Talk, WaitersAreServedInOrderWithOneEntryEach) {
  EXPECT_EQ(ann("BLPOP q 0;PING"), "");
  bob("BLPOP other q 0");
  carl("RPUSH q a");
  EXPECT_EQ(node.entries, 4u);
  EXPECT_EQ(ann("BLPOP q 0"), "*2 $1 q $1 a +PONG");
  carl("RPUSH q b c");
  EXPECT_EQ(bob(), "*2 $1 q $1 b");
  EXPECT_EQ(ann(), "*2 $1 q $1 c");
}

TEST_F(Talk, APushBetweenTheAttemptAndItsAnswerWakesTheWaiter) {
  ann.send("BLPOP q 0\n");
  node.step();
  node.apply(Batch{"RPUSH q a\n"});
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
}

TEST_F(Talk, ATimeOutDuringTheAttemptLosesNoElement) {
  ann("BLPOP q 1.5");
  EXPECT_EQ(ann.alarm, 1500);
  node.apply(Batch{"RPUSH q a\n"});
  while (node.entries < 3) node.step();
  ann.ring();
  EXPECT_EQ(ann("BLPOP q 1"), "*2 $1 q $1 a");
  ann.ring();
  EXPECT_EQ(ann(), "*-1");
}

TEST_F(Talk, AWaiterThatLeavesOrWantsAnotherTypeTakesNothing) {
  ann("BLPOP q 0");
  bob("BZPOPMIN q 0");
  carl("BLPOP q 0");
  node.apply(Batch{"RPUSH q a\n"});
  ann.conversation->on_input_ended();
  EXPECT_EQ(carl(), "*2 $1 q $1 a");
  EXPECT_EQ(bob(), "");
}

TEST_F(Talk, ASnapshotWakesWaitersAndClosesSubscribers) {
  ann("BLPOP q 0");
  bob("SUBSCRIBE c");
  Store::Local elsewhere;
  node.state.apply({.round = {}, .id = {}, .version = 1}, Batch{"RPUSH q a\n"}, elsewhere);
  node.state.on_loaded(node.local);
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
  EXPECT_FALSE(bob.is_open());
}

TEST_F(Talk, AKeyOfAnotherTypeDoesNotEndAWait) {
  ann("BLPOP a b 0");
  bob("SET a 1;RPUSH b 1");
  EXPECT_EQ(ann(), "*2 $1 b $1 1");
}

// --- Limits ---

TEST_F(Talk, ACostlyReadAmongWritesRunsOnlyAtItsOwnNode) {
  ann("SETRANGE a 999 x;SETRANGE big 100000 x");
  const std::uint64_t work = node.local.work;
  EXPECT_EQ(ann("INCR k;LCS a a LEN;INCR k"), ":1 :1000 :2");
  EXPECT_THAT(ann("INCR k;GET big;INCR k"), EndsWith("x :4"));
  EXPECT_LT(node.local.work - work, 1000u);
}

TEST_F(Talk, ACostlyReadEndsAlthoughKeysKeepExpiring) {
  for (int i = 1; i <= 5000; ++i) ann("SET " + std::to_string(i) + " v PX " + std::to_string(i));
  ann.send("KEYS *\nINCR k\n");
  for (int i = 0; i < 50 && !node.work.empty(); ++i, ++node.now) node.step();
  EXPECT_TRUE(ann.received.ends_with(":1\r\n"));
}

TEST_F(Talk, APipelineThatKeepsStoppingDoesNotEnterTheLogWholeEachTime) {
  ann.send("SETRANGE big 70000 x\n" + times(200, "INCR k\nGET big\n"));
  while (node.entries < 3) node.step();
  EXPECT_LT(node.last_logged.size(), 600u);
}

TEST_F(Talk, ABurstOfMessagesTakesSeveralEntries) {
  ann(times(1000, "PUBLISH c m;"));
  EXPECT_EQ(node.entries, 8u);
}

TEST_F(Talk, ALongChannelGetsOneError) {
  EXPECT_THAT(ann("SUBSCRIBE " + std::string(1025, 'c')), StartsWith("-ERR a channel"));
  EXPECT_THAT(ann("MULTI;PUBLISH " + std::string(1025, 'c') + " m;PING;EXEC"),
              EndsWith("*2 -ERR a channel may have at most 1024 bytes +PONG"));
}

TEST(StoreLimits, SubscribersThatTakeTooLongAreClosed) {
  LocalNode node({.clients = {.busy_max = {}}});
  Caller ann(node), bob(node), carl(node);
  ann("PSUBSCRIBE a* b*");
  bob("SUBSCRIBE c");
  carl("PUBLISH c m");
  EXPECT_EQ(carl("PUBLISH c m;PUBSUB NUMPAT"), ":0 :0");
  EXPECT_FALSE(ann.is_open());
  EXPECT_FALSE(bob.is_open());
}

TEST(StoreLimits, CommandsOfTheNodeDoNotHoldItUp) {
  LocalNode node({.clients = {.busy_max = {}}});
  Caller ann(node);
  ann.send("PING\nPING\n");
  EXPECT_EQ(ann.received, "+PONG\r\n");
  EXPECT_THAT(ann("MULTI;PING;PING;PUBLISH c m;EXEC"),
              MatchesRegex(".*3 .PONG -ERR.*much work.* :0"));
}

TEST_F(Talk, TheWorkOfAnEntryIsBounded) {
  ann("SETRANGE b 30000000 x");
  EXPECT_THAT(ann("BITOP OR d" + times(20'000, " b")), HasSubstr("too much work"));
  const std::string copies = times(200, "COPY b c REPLACE\n");
  EXPECT_EQ(node.apply(Batch{copies}).count, 1u);
  EXPECT_THAT(ann("MULTI;" + copies + "EXEC"), HasSubstr(":1 -ERR this command or transaction"));
}

TEST_F(Talk, APostponedReadIsSentAgain) {
  for (const char* read : {"EXISTS k", "MULTI;EXISTS k;EXEC"}) {
    node.postpones = true;
    EXPECT_THAT(ann(read), EndsWith(":0"));
  }
}

TEST_F(Talk, LargeRepliesToWritesDoNotPileUp) {
  ann("SETRANGE big 1000000 x");
  node.local.reply_room = 1000;
  for (Caller* caller : {&ann, &bob}) caller->send("GETEX big\n");
  EXPECT_EQ(carl("INCR k"), ":1");
  EXPECT_TRUE(ann().ends_with("x"));
  EXPECT_FALSE(bob.is_open());
}

TEST(StoreLimits, TheJobsOfClientsThatHaveLeftStillCount) {
  LocalNode node({.clients = {.bytes_max = 10'000}});
  std::deque<Caller> callers;
  for (int i = 0; i < 4; ++i) {
    callers.emplace_back(node).send("GET " + std::string(4000, 'k') + "\n");
    callers.back().conversation->close();
  }
  EXPECT_THAT(callers.back().received, StartsWith("-TRYAGAIN"));
  node.settle();
  EXPECT_EQ(node.server.job_bytes, 0u);
}

TEST_F(Talk, RefusesToMultiplyAValue) {
  ann("SETRANGE k 30000000 x;SADD s a");
  EXPECT_THAT(ann("MGET" + times(1000, " k")), HasSubstr("exceed 128 MiB"));
  EXPECT_THAT(ann("SRANDMEMBER s -99999999999"), StartsWith("-ERR count"));
  EXPECT_THAT(ann("LCS k k"), StartsWith("-ERR Insufficient"));
}

TEST_F(Talk, StopsRunningTheRequestsOfAClientThatDoesNotRead) {
  ann.reads = false;
  ann("SETRANGE big 1000000 x;" + times(30, "GET big;") + "INCR k");
  EXPECT_EQ(bob("EXISTS k"), ":0");
  EXPECT_TRUE(ann.conversation->wants_input());
  ann.reads = true;
  EXPECT_TRUE(ann().ends_with(":1"));
}

TEST_F(Talk, ClosesASubscriberThatDoesNotRead) {
  ann("SUBSCRIBE c");
  ann.reads = false;
  const Batch batch{
      encode_request(std::array<Text, 3>{"PUBLISH", "c", std::string(1u << 20, 'x')})};
  for (int i = 0; i < 34; ++i) node.apply(batch);
  EXPECT_FALSE(ann.is_open());
}

TEST(StoreLimits, AFullStoreRefusesGrowthUntilKeysAreRemoved) {
  LocalNode node({.memory_max = 1000});
  Caller ann(node);
  EXPECT_THAT(ann("SETRANGE big 2000 x;SET k v"), StartsWith(":2001 -OOM"));
  EXPECT_THAT(ann("MULTI;DEL big;SET k v;EXEC"), HasSubstr("EXECABORT"));
  EXPECT_THAT(ann("RENAME big longer"), StartsWith("-OOM"));
  EXPECT_EQ(ann("DEL big;SET k v"), ":1 +OK");
}

TEST(StoreLimits, TheClientWithTheLargestBuffersGoesFirst) {
  LocalNode node({.clients = {.bytes_max = 10'000}});
  Caller ann(node), bob(node);
  ann.send(std::string(8000, 'x'));
  bob.send(std::string(3000, 'x'));
  EXPECT_FALSE(ann.is_open());
  EXPECT_TRUE(bob.is_open());
}

// --- Users ---

class StoreUsers : public ::testing::Test {
 protected:
  static constexpr auto kWriter = synod::Access::kReadWrite;
  LocalNode node{
      {.accounts = {.needs_login = true,
                    .users = synod::Users{{"reader", {}}, {"default", kWriter}, {"boss", kWriter}},
                    .admins = {"boss"},
                    .has_password = [](Text, Text password) { return password == "right"; }},
       .clients = {.count_max = 2}}};
  Caller ann{node};
};

TEST_F(StoreUsers, AStrangerCanOnlyLogIn) {
  EXPECT_THAT(ann("AUTH wrong"), StartsWith("-WRONGPASS"));
  for (const char* line : {"GET k", "INFO", "HELLO 3", "MULTI", "SUBSCRIBE c", "SYNOD STATUS"}) {
    EXPECT_THAT(ann(line), StartsWith("-NOAUTH")) << line;
  }
  EXPECT_THAT(ann("AUTH right;INCR k;RESET;INCR k"), StartsWith("+OK :1 +RESET -NOAUTH"));
  EXPECT_THAT(Caller(node)("QUIT" + times(10'000, " a")), HasSubstr("too big inline"));
  EXPECT_THAT(ann("*1\r\n$20000\r"), HasSubstr("at most 16384 bytes"));
}

TEST_F(StoreUsers, AStrangerHasFewTries) {
  EXPECT_THAT(ann(times(33, "AUTH wrong;")), EndsWith("too many requests without a login"));
  EXPECT_FALSE(ann.is_open());
}

TEST_F(StoreUsers, AReaderCannotWrite) {
  EXPECT_EQ(ann("AUTH reader right;GET k"), "+OK $-1");
  for (const char* line :
       {"GET k;INCR k", "PUBLISH c m", "MULTI;INCR k;EXEC", "SYNOD ONCE s 1 INCR k"}) {
    EXPECT_THAT(ann(line), HasSubstr("-NOPERM")) << line;
  }
  EXPECT_EQ(node.entries, 0u);
}

TEST_F(StoreUsers, OnlyAnAdminChangesTheClusterAndNoUserWritesFiles) {
  for (const std::string line :
       {"SYNOD MEMBER REMOVE 1", "SYNOD LEADER TRANSFER 2", "SYNOD UPGRADE"}) {
    EXPECT_THAT(ann("AUTH right;" + line), StartsWith("+OK -NOPERM"));
    EXPECT_THAT(ann("AUTH boss right;" + line), EndsWith(lower(line.substr(6))));
  }
  EXPECT_THAT(ann("SYNOD BACKUP /"), HasSubstr("unknown subcommand"));
}

TEST_F(StoreUsers, StrangersCannotTakeAllConnections) {
  Caller stranger(node);
  ann("AUTH right");
  EXPECT_TRUE(node.server.clients.make_room());
  EXPECT_FALSE(stranger.is_open());
  Caller bob(node);
  bob("AUTH right");
  EXPECT_FALSE(node.server.clients.make_room());
}

}  // namespace
}  // namespace store
