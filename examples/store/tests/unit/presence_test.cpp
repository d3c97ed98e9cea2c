// Waiters and subscribers, as the state knows them.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr ProcessId kOther = 7;  // Of another node.

class StorePresence : public ::testing::Test {
 protected:
  void wait_elsewhere(std::uint64_t number, const std::string& request) {
    const Batch batch{.requests = request + '\n', .ticket = {kOther, number}};
    ASSERT_EQ(node.apply(BatchV1{batch}).stop, Stop::kWaits);
  }
  void let_silent_processes_end() { node.tick(Reporter::kSilentTicksMax); }

  LocalNode node;
  Caller ann{node}, bob{node}, carl{node};
};

TEST_F(StorePresence, AWaiterIsServedBeforeTheNextCommand) {
  struct Case {
    std::string waits, fills, reply, takes;
  };
  bob("XGROUP CREATE s g $ MKSTREAM");
  for (const Case& each : {Case{"BRPOP q 0", "RPUSH q a", "$1 a", "LPOP q"},
                           {"BLMPOP 0 1 q LEFT COUNT 5", "RPUSH q a b", "a $1 b", "LPOP q"},
                           {"BLMOVE q d LEFT LEFT 0", "RPUSH q a", "$1 a", "LPOP q"},
                           {"BZPOPMIN z 0", "ZADD z 1 a", "a $1 1", "ZSCORE z a"},
                           {"XREADGROUP GROUP g ann BLOCK 0 STREAMS s >", "XADD s 1 f v", "f $1 v",
                            "XREADGROUP GROUP g bob STREAMS s >"}}) {
    EXPECT_EQ(ann(each.waits), "");
    EXPECT_THAT(bob(each.fills + ";" + each.takes), EndsWith("-1")) << each.waits;
    EXPECT_THAT(ann(), EndsWith(each.reply));
  }
}

TEST_F(StorePresence, ATransactionEndsBeforeItsWaitersAreServed) {
  ann("BLPOP a b 0");
  EXPECT_THAT(bob("MULTI;RPUSH a 1;LPOP a;EXEC"), EndsWith("$1 1"));
  EXPECT_THAT(bob("MULTI;RPUSH b 2;RPUSH a 3;EXEC;LLEN b"), EndsWith(":0"));
  EXPECT_EQ(ann(), "*2 $1 b $1 2");
}

TEST_F(StorePresence, AScriptEndsBeforeItsWaitersAreServed) {
  ann("SELECT 1;BZPOPMIN z 0");
  const std::string script =
      "redis.call('select',1) redis.call('zadd','z',2,'a',1,'b') return redis.call('zcard','z')";
  EXPECT_EQ(bob("EVAL \"" + script + "\" 0;ZCARD z;SELECT 1;ZRANGE z 0 -1"), ":2 :0 +OK *1 $1 a");
  EXPECT_EQ(ann(), "*3 $1 z $1 b $1 1");
}

TEST_F(StorePresence, WaitersOfAllNodesShareOneQueue) {
  ann("BLPOP q 0");
  wait_elsewhere(1, "BLMOVE q d LEFT LEFT 0");
  bob("BLPOP d 0");
  carl("RPUSH q a b");
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
  EXPECT_EQ(bob(), "*2 $1 d $1 b");
  EXPECT_EQ(node.apply(Claim{{kOther, 1}}).replies, "$1\r\nb\r\n");
  let_silent_processes_end();
  EXPECT_EQ(carl("EXISTS q d"), ":0");
}

TEST_F(StorePresence, WhatADeadNodeHasNotClaimedReturnsToItsPlace) {
  wait_elsewhere(1, "BLPOP q 0");
  wait_elsewhere(2, "BLMPOP 0 1 q LEFT COUNT 2");
  wait_elsewhere(3, "BRPOPLPUSH q d 0");
  wait_elsewhere(4, "BZPOPMAX z 0");
  EXPECT_THAT(bob("RPUSH q a b c d e;MULTI;ZADD z 2.5 m;PEXPIRE z 70;EXEC;LPUSH d x;LRANGE q 0 -1"),
              EndsWith("*1 $1 d"));
  let_silent_processes_end();
  EXPECT_EQ(bob("LRANGE q 0 -1;LRANGE d 0 -1;ZSCORE z m;PTTL z"),
            "*5 $1 a $1 b $1 c $1 d $1 e *1 $1 x $3 2.5 :70");
  EXPECT_EQ(node.apply(Claim{{kOther, 1}}).stop, Stop::kLost);
  EXPECT_EQ(node.state.presence().waiters.held(), 0u);
}

TEST_F(StorePresence, AnElementThatReturnsGoesToTheNextWaiter) {
  wait_elsewhere(1, "BLPOP q 0");
  ann("BLPOP q 0");
  bob("RPUSH q a");
  EXPECT_EQ(ann(), "");
  let_silent_processes_end();
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
}

TEST_F(StorePresence, AnElementReturnsOnlyWhereItWouldStillBe) {
  wait_elsewhere(1, "BLPOP flushed 0");
  bob("RPUSH flushed a;FLUSHDB");
  wait_elsewhere(2, "BLPOP swapped 0");
  wait_elsewhere(3, "BLPOP replaced 0");
  wait_elsewhere(4, "BLMOVE moved done LEFT LEFT 0");
  bob("RPUSH swapped a;RPUSH replaced a;SET replaced v;RPUSH moved a;LPOP done;SWAPDB 0 1");
  let_silent_processes_end();
  EXPECT_EQ(bob("DBSIZE;SELECT 1;DBSIZE;LLEN swapped;GET replaced"), ":0 +OK :2 :1 $1 v");
}

TEST_F(StorePresence, AClientThatLeavesAtAnyStepEitherHasTheElementOrLeavesIt) {
  for (int steps = 0; steps < 8; ++steps) {
    Caller waiter(node);
    waiter("BLPOP q 0");
    node.apply(Batch{"RPUSH q a\n"});
    for (int i = 0; i < steps && !node.work.empty(); ++i) node.step();
    const bool has_it = !waiter.received.empty();
    waiter.conversation->on_input_ended();
    waiter.update();
    node.settle();
    EXPECT_EQ(bob("LPOP q"), has_it ? "$-1" : "$1 a") << steps;
  }
}

TEST_F(StorePresence, APopReturnsIfItsClientLeftDuringAnOutage) {
  for (const bool is_outage : {true, false}) {
    Caller worker(node);
    bob("DEL q;RPUSH q a b");
    node.is_leaderless = is_outage;
    worker.send("BRPOP q 1\n");
    worker.conversation->on_input_ended();
    EXPECT_EQ(worker(), is_outage ? "" : "*2 $1 q $1 b");
    node.tick(Reporter::kTicksPerReport);
    EXPECT_EQ(bob("LINDEX q -1"), is_outage ? "$1 b" : "$1 a");
    EXPECT_TRUE(node.state.presence().waiters.all().empty());
  }
}

TEST_F(StorePresence, AllPipelinedPopsOfAClientThatLeftDuringAnOutageAreUndone) {
  bob("RPUSH q a b c");
  node.is_leaderless = true;
  ann.send("BLPOP q 0\nBLPOP q 0\nBLPOP q 0\n");
  ann.conversation->on_input_ended();
  EXPECT_EQ(ann(), "");
  node.tick(Reporter::kTicksPerReport);
  EXPECT_EQ(bob("LRANGE q 0 -1"), "*3 $1 a $1 b $1 c");
}

TEST_F(StorePresence, AClientWhosePopIsUndoneGetsTheEarlierReplies) {
  bob("RPUSH q a b");
  node.is_leaderless = true;
  ann.send("LPOP q\nBLPOP q 0\nINCR n\n");
  ann.conversation->on_input_ended();
  EXPECT_EQ(ann(), "$1 a");
  EXPECT_FALSE(ann.is_open());
  node.tick(Reporter::kTicksPerReport);
  EXPECT_EQ(bob("LRANGE q 0 -1;EXISTS n"), "*1 $1 b :0");
}

TEST_F(StorePresence, APopBehindAStrandedWriteIsUndone) {
  bob("RPUSH q a");
  node.is_leaderless = true;
  ann.send("INCR n\n");
  ann.send("BLPOP q 0\n");
  ann.conversation->on_input_ended();
  ann.update();
  node.is_leaderless = false;
  EXPECT_EQ(ann(), ":1");
  node.tick(Reporter::kTicksPerReport);
  EXPECT_EQ(bob("LLEN q"), ":1");
}

TEST_F(StorePresence, ANodeThatStopsAnswersAStrandedPop) {
  bob("RPUSH q a b");
  node.is_leaderless = true;
  ann.send("LPOP q\nBLPOP q 0\n");
  node.server.begin_stop();
  ann.update();
  EXPECT_EQ(ann(), "$1 a *2 $1 q $1 b");
}

TEST_F(StorePresence, APopThatHasItsReplyStaysPoppedWhenALaterWaitEnds) {
  EXPECT_EQ(ann("RPUSH q a;BLPOP q 1;BLPOP q 1"), ":1 *2 $1 q $1 a");
  ann.ring();
  EXPECT_EQ(ann("LLEN q"), "*-1 :0");
}

TEST_F(StorePresence, AFailedClaimLosesNoElement) {
  ann("BLPOP q 0");
  node.apply(Batch{"RPUSH q a\n"});
  node.apply(Claim{{1, ann.conversation->client().ticket}});
  node.failure = synod::Fate::kUnknown;
  node.loses_report = true;
  EXPECT_THAT(ann(), StartsWith("-UNKNOWN"));
  node.tick();
  EXPECT_EQ(bob("LPOP q"), "$1 a");
}

TEST_F(StorePresence, AWaiterHasLeftTheQueueWhenItLearnsOfItsTimeOut) {
  ann("BLPOP q 1;RPUSH q a;LLEN q");
  ann.ring();
  EXPECT_EQ(ann.received, "");
  EXPECT_EQ(ann(), "*-1 :1 :1");
}

TEST_F(StorePresence, AWaiterWhoseEntryCameLateIsRemoved) {
  node.apply(BatchV1{{.requests = "BLPOP q 0\n", .ticket = {1, 99}}});
  bob("RPUSH q a");
  node.tick(Reporter::kTicksPerReport);
  EXPECT_EQ(bob("LPOP q"), "$1 a");
}

TEST_F(StorePresence, ALiveNodeKeepsItsClientsEvenIfItIsForgotten) {
  ann("BLPOP q 0");
  bob("SUBSCRIBE c");
  node.apply(Forget{1, node.state.presence().processes.at(1).pulse});
  node.tick(Reporter::kTicksPerReport);
  const std::uint64_t place = node.state.presence().waiters.all().begin()->second.place;
  node.tick(3 * Reporter::kSilentTicksMax);
  EXPECT_EQ(node.state.presence().waiters.all().begin()->second.place, place);
  EXPECT_EQ(carl("PUBLISH c m;RPUSH q a;LLEN q"), ":1 :1 :0");
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
}

TEST_F(StorePresence, AnIdleNodeWritesNothing) {
  ann("SUBSCRIBE c;UNSUBSCRIBE");
  let_silent_processes_end();
  const std::uint64_t entries = node.entries;
  node.tick(100);
  EXPECT_EQ(node.entries, entries);
  EXPECT_TRUE(node.state.presence().processes.empty());
}

TEST_F(StorePresence, ReadersOfAStreamWakeWithoutTheLog) {
  bob("XADD s 1 f old");
  for (Caller* reader : {&ann, &carl}) EXPECT_EQ((*reader)("XREAD BLOCK 0 STREAMS s $"), "");
  bob("XADD s 2 f new");
  for (Caller* reader : {&ann, &carl}) EXPECT_THAT((*reader)("PING"), EndsWith("new +PONG"));
  EXPECT_EQ(node.entries, 2u);
}

TEST_F(StorePresence, AGroupsWaiterLearnsThatItsStreamIsGone) {
  for (const std::string removal : {"DEL s", "SET s v", "FLUSHALL", "SWAPDB 0 1"}) {
    bob("DEL s;XGROUP CREATE s g $ MKSTREAM");
    EXPECT_EQ(ann("XREADGROUP GROUP g ann BLOCK 0 STREAMS s >"), "");
    bob(removal);
    EXPECT_THAT(ann(), StartsWith("-")) << removal;
  }
}

TEST_F(StorePresence, CountsCoverAllNodesUntilOneFallsSilent) {
  node.apply(
      Report{kOther, 1, 0, {{kChannel, "c", 2}, {kPattern, "c*", 1}, {kShardChannel, "c", 4}}});
  ann("SUBSCRIBE c;PSUBSCRIBE c*");
  const std::string counts =
      "PUBLISH c m;SPUBLISH c m;PUBSUB NUMSUB c;PUBSUB NUMPAT;PUBSUB SHARDCHANNELS";
  EXPECT_EQ(bob(counts), ":5 :4 *2 $1 c :3 :1 *1 $1 c");
  let_silent_processes_end();
  EXPECT_EQ(bob(counts), ":2 :0 *2 $1 c :1 :1 *0");
}

TEST_F(StorePresence, ASubscriptionIsConfirmedOnlyOnceItCounts) {
  ann.send("SUBSCRIBE a\nSUBSCRIBE b\nSUBSCRIBE c\n");
  while (!node.work.empty()) {
    node.step();
    const auto confirmed = static_cast<std::size_t>(std::ranges::count(ann.received, ':'));
    ASSERT_LE(confirmed, node.state.presence().audience.of(kChannel).size());
  }
  EXPECT_THAT(ann(), HasSubstr("c :3"));
  node.loses_report = true;
  EXPECT_EQ(bob("SUBSCRIBE d"), "");
  EXPECT_FALSE(bob.is_open());
}

TEST_F(StorePresence, ManySubscriptionsTakeSeveralReports) {
  std::vector<std::string> names{"SUBSCRIBE"};
  for (int i = 0; i < 600; ++i) names.push_back(std::to_string(i) + std::string(1000, 'c'));
  ann.send(encode_request(std::vector<Text>(names.begin(), names.end())));
  while (ann.received.empty()) node.step();
  EXPECT_EQ(node.state.presence().audience.of(kChannel).size(), 600u);
  EXPECT_EQ(node.entries, 3u);
}

TEST_F(StorePresence, LateEntriesChangeNoCount) {
  node.apply(Report{kOther, 1, 0, {{kChannel, "c", 1}}});
  node.apply(Report{kOther, 3, 0, {{kChannel, "c", 3}}});
  node.apply(Forget{kOther, 1});
  EXPECT_EQ(node.apply(Report{kOther, 2, 0, {{kChannel, "c", 2}}}).stop, Stop::kLost);
  EXPECT_EQ(node.apply(Report{kOther, 5, 4, {{kChannel, "c", 5}}}).stop, Stop::kLost);
  EXPECT_EQ(ann("PUBLISH c m"), ":3");
}

}  // namespace
}  // namespace store
