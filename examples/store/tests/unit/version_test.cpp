// A node of a cluster that still has version 0, and its upgrade.
#include <gmock/gmock.h>

#include "local_node.hpp"

namespace store {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::MatchesRegex;

class StoreVersion0 : public ::testing::Test {
 protected:
  LocalNode node{{.clients = {.busy_max = std::chrono::hours(1)}}, 0};
  Caller ann{node}, bob{node}, carl{node};
};

TEST_F(StoreVersion0, RefusesOnlyTheNewCommandsOfAPipeline) {
  EXPECT_THAT(ann("INCR k;MOVE k 1;INCR k"), MatchesRegex(":1 -ERR .*synod upgrade.* :2"));
  EXPECT_THAT(ann("MULTI;INCR k;XLEN s;EXEC;GET k"), MatchesRegex(".*synod upgrade.* 2"));
  EXPECT_THAT(ann("COPY k c DB 1"), HasSubstr("out of range"));
  ann.send(encode_request(std::array<Text, 3>{"SET", "k", std::string(kBatchBytesMax, 'x')}));
  EXPECT_THAT(ann(), HasSubstr("synod upgrade"));
  node.upgrade(1);
  EXPECT_EQ(ann("MOVE k 1"), ":1");
}

TEST_F(StoreVersion0, HasOnlyDatabase0) {
  EXPECT_EQ(ann("SELECT 0;MULTI;SELECT 0;INCR k;EXEC"), "+OK +OK +QUEUED +QUEUED *2 +OK :1");
  EXPECT_EQ(node.last_logged, "\nINCR k\n");
  EXPECT_THAT(ann("SELECT 1;INCR k"), MatchesRegex("-ERR .*synod upgrade.*send SELECT again"));
  EXPECT_EQ(bob("GET k"), "$1 1");
}

TEST_F(StoreVersion0, WakesItsWaitersInOrder) {
  ann("BLPOP q 0");
  bob("BLPOP other q 0");
  carl("RPUSH q a b");
  EXPECT_EQ(ann(), "*2 $1 q $1 a");
  EXPECT_EQ(bob(), "*2 $1 q $1 b");
  EXPECT_TRUE(node.state.presence().processes.empty());
}

TEST_F(StoreVersion0, SubscribersAndWaitersOutliveTheUpgrade) {
  ann("SUBSCRIBE c");
  bob("BLPOP q 0");
  EXPECT_EQ(carl("PUBLISH c m;PUBSUB NUMSUB c"), ":1 *2 $1 c :1");
  Caller later(node);
  node.tick();
  node.upgrade(1);
  node.tick();
  EXPECT_EQ(later("BLPOP q 0"), "");
  EXPECT_EQ(carl("PUBLISH c m;PUBSUB NUMSUB c;RPUSH q a"), ":1 *2 $1 c :1 :1");
  EXPECT_THAT(bob(), EndsWith("$1 a"));
}

TEST_F(StoreVersion0, AnEntryNeedsTheVersionOfItsKindAndCommands) {
  EXPECT_EQ(Store::version_of(Batch{"GET k\n\n"}), 0u);
  EXPECT_EQ(Store::version_of(Sweep{}), 0u);
  EXPECT_EQ(Store::version_of(Batch{"GET k\nMOVE k 1\n"}), 1u);
  EXPECT_EQ(Store::version_of(BatchV1{}), 1u);
  EXPECT_THROW(node.apply(Batch{"MOVE k 1\n"}), std::runtime_error);
}

}  // namespace
}  // namespace store
