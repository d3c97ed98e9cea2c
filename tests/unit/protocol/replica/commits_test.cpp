#include "protocol/replica/commits.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The node has accepted entry 1 in round 1 at c(5, 2).
class CommitsTest : public ::testing::Test {
 protected:
  CommitsTest() { (void)node_.acceptor.accept(c(5, 2), r(1), {entry(1)}); }
  // Whether the node reports a commit.
  bool commit_by_id(CoordNum coord, std::uint64_t id) {
    commits_.on(n(2), Commit{{}, {{r(1), coord, {entry(id).id}}}});
    return !all_of<Committed>(node_.take().events).empty();
  }

  FounderParts node_;
  Strangers strangers_{node_.shared, node_.electorates, node_.learner};
  Commits commits_{node_.shared,   node_.voter,   node_.acceptor, node_.learner,
                   node_.proposer, node_.fetcher, strangers_,     node_.violations};
};

TEST_F(CommitsTest, ARepeatedCommitHasNoEffect) {
  EXPECT_TRUE(commit_by_id(c(5, 2), 1));
  EXPECT_EQ(node_.learner.highest_seen(), r(1));
  EXPECT_FALSE(commit_by_id(c(5, 2), 1));
  EXPECT_FALSE(node_.violations.any());
}

TEST_F(CommitsTest, H6AnIdAtALaterNumberCommitsNothing) {
  EXPECT_FALSE(commit_by_id(c(6, 2), 1));
  EXPECT_FALSE(node_.violations.any());
}

TEST_F(CommitsTest, AnotherIdAtTheSameNumberIsAViolation) {
  EXPECT_FALSE(commit_by_id(c(5, 2), 2));
  EXPECT_TRUE(node_.violations.any());
}

TEST_F(CommitsTest, ASecondEntryForASettledRoundIsAViolation) {
  commits_.commit(placed(2, c(5, 2), entry(2)), n(2));
  EXPECT_FALSE(node_.violations.any());
  commits_.commit(placed(2, c(6, 3), entry(3)), n(3));
  EXPECT_TRUE(node_.violations.any());
}

TEST_F(CommitsTest, H18RecordsExactlyTheEntriesOfARunThatNoAcceptanceHolds) {
  (void)node_.acceptor.accept(c(5, 2), r(2), {entry(2), entry(3), entry(4)});
  commits_.commit({r(1), c(6, 3), {entry(1), entry(2), entry(9), entry(4), entry(5)}}, n(3));
  EXPECT_EQ(all_of<CommittedRecord>(node_.take().lazy_records),
            (std::vector<CommittedRecord>{{placed(3, c(6, 3), entry(9))},
                                          {placed(5, c(6, 3), entry(5))}}));
}

TEST_F(CommitsTest, H6IdsCommitOnlyTheRoundsOfARunThatWereAcceptedAtTheirNumber) {
  (void)node_.acceptor.accept(c(5, 2), r(2), {entry(2), entry(3), entry(4)});
  (void)node_.acceptor.accept(c(6, 3), r(3), {entry(3)});
  commits_.commit_by_id({r(2), c(6, 3), {entry(2).id, entry(3).id, entry(4).id}}, n(3));
  const auto committed = all_of<Committed>(node_.take().events);
  ASSERT_EQ(committed.size(), 1u);
  EXPECT_EQ(committed[0].run, PlacedRun(r(3), c(6, 3), entry(3)));
}

TEST_F(CommitsTest, ACommittedPartOfARunDoesNotKeepTheRestInMemory) {
  const auto owner = std::make_shared<Bytes>(1);
  Entry lost{.id = {}, .kind = EntryKind::kState, .payload = {owner, *owner}};
  (void)node_.acceptor.accept(c(5, 2), r(2), {entry(2), lost});
  commits_.commit_by_id({r(2), c(5, 2), {entry(2).id}}, n(2));
  ASSERT_NE(node_.learner.settled(r(2)), nullptr);
  node_.acceptor.drop_applied(r(3));
  node_.take().clear();
  lost = {};
  EXPECT_EQ(owner.use_count(), 1);
}

}  // namespace
}  // namespace synod::protocol::testing
