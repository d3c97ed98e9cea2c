// Numbered databases.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::StartsWith;

class StoreDatabases : public ::testing::Test {
 protected:
  LocalNode node;
  Caller ann{node}, bob{node}, carl{node};
};

TEST_F(StoreDatabases, SelectHoldsInPipelinesTransactionsAndSessions) {
  EXPECT_EQ(ann("SET k 0;SELECT 1;SET k 1;SELECT 2;SET k 2"), "+OK +OK +OK +OK +OK");
  EXPECT_EQ(node.entries, 1u);
  EXPECT_EQ(ann("GET k;MULTI;SELECT 1;GET k;EXEC;GET k"),
            "$1 2 +OK +QUEUED +QUEUED *2 +OK $1 1 $1 1");
  EXPECT_EQ(ann("SYNOD ONCE 0000000000000001-1-00000001 1 SELECT 2;GET k;RESET;GET k"),
            "+OK $1 2 +RESET $1 0");
  EXPECT_EQ(node.local.databases[2].keys, 1u);
  EXPECT_EQ(node.local.totals.keys, 3u);
}

TEST_F(StoreDatabases, NoCommandReachesAKeyAfterARefusedSelect) {
  for (const std::string refused :
       {"SELECT 16", "SELECT one", "SELECT 1 1", "GET k;SELECT -1", "SYNOD ONCE none 1 SELECT 1"}) {
    EXPECT_THAT(ann(refused + ";SET k v"), EndsWith("send SELECT again")) << refused;
    EXPECT_THAT(ann("MULTI;SET k v;EXEC"), HasSubstr("EXECABORT"));
    EXPECT_THAT(ann("SYNOD ONCE 0000000000000001-1-00000001 1 SET k v"),
                EndsWith("send SELECT again"));
    EXPECT_EQ(ann("SELECT 0;EXISTS k"), "+OK :0");
  }
  EXPECT_THAT(ann("MULTI;SELECT 16;SET k v;EXEC"), HasSubstr("EXECABORT"));
  EXPECT_EQ(node.local.totals.keys, 0u);
}

TEST_F(StoreDatabases, NoCommandReachesAKeyAfterASelectWhoseJobFailed) {
  for (const std::string failed : {"INCR n;SELECT 1", "MULTI;SELECT 1;EXEC"}) {
    ann("SELECT 0");
    node.failure = synod::Fate::kUnknown;
    ann(failed);
    EXPECT_THAT(ann("SET k v"), EndsWith("send SELECT again")) << failed;
  }
}

TEST_F(StoreDatabases, KeysMoveAndAreCopiedWithTheirExpiry) {
  EXPECT_EQ(ann("SET k v PX 100;COPY k k DB 1;MOVE k 1;MOVE k 2;EXISTS k"), "+OK :1 :0 :1 :0");
  EXPECT_EQ(ann("SWAPDB 0 2;PTTL k;FLUSHDB;SELECT 1;PTTL k"), "+OK :100 +OK +OK :100");
  EXPECT_TRUE(node.local.totals.has_expired(node.now + 101));
  node.apply(Sweep{node.now + 101});
  EXPECT_EQ(node.local.totals.weight, 0u);
  EXPECT_EQ(ann("SET k v;SELECT 5;FLUSHALL;SELECT 1;DBSIZE"), "+OK +OK +OK +OK :0");
}

TEST_F(StoreDatabases, TheMemoryLimitCoversAll) {
  node.server.settings.memory_max = 1000;
  EXPECT_THAT(ann("SETRANGE big 2000 x;SELECT 1;SET k v"), StartsWith(":2001 +OK -OOM"));
}

TEST_F(StoreDatabases, AWatchStaysWithItsDatabase) {
  const auto runs_after = [&](const std::string& change) {
    ann("FLUSHALL;SELECT 1;WATCH k;SELECT 0");
    bob("SELECT 0;" + change);
    return ann("MULTI;EXEC") == "+OK *0";
  };
  EXPECT_TRUE(runs_after("SET k v"));
  EXPECT_TRUE(runs_after("SET other v;SWAPDB 0 1"));
  EXPECT_FALSE(runs_after("SET k v;MOVE k 1"));
  EXPECT_FALSE(runs_after("SET k v;SWAPDB 0 1"));
  EXPECT_FALSE(runs_after("SET k v;SWAPDB 0 1;SWAPDB 0 1"));
  EXPECT_FALSE(runs_after("SET k v;SWAPDB 0 1;SELECT 1;DEL k"));
}

TEST_F(StoreDatabases, AWaiterStaysWithItsDatabase) {
  ann("SELECT 3;BLPOP q 0");
  EXPECT_EQ(bob("RPUSH q a;LLEN q;SWAPDB 0 3"), ":1 :1 +OK");
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
}

TEST_F(StoreDatabases, ASnapshotShowsEachAsItWasAtTheFreeze) {
  ann("SET k 0;SELECT 7;SET k 7;SELECT 15;SET k 15");
  const auto frozen = node.state.freeze();
  ann("SWAPDB 7 15;SET k new;SELECT 1;SET k new;FLUSHALL");
  LocalNode copy;
  for (const Piece& piece : rest_of(frozen)) copy.state.restore(piece);
  EXPECT_EQ(Caller(copy)("GET k;SELECT 1;GET k;SELECT 7;GET k;SELECT 15;GET k"),
            "$1 0 +OK $-1 +OK $1 7 +OK $2 15");
}

}  // namespace
}  // namespace store
