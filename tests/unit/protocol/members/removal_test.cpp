#include "protocol/members/removal.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Node 1 has left; from round 3 on the members are 2, 3 and 4.
class RemovalTest : public ::testing::Test {
 protected:
  RemovalTest() {
    const auto successors = std::make_shared<Cluster>(cluster_of({2, 3, 4}));
    electorates_.found(genesis_of({1, 2, 3, 4}));
    electorates_.extend(r(2), successors);
    MembersChange change = change_to(*successors, {});
    change.wish = electorates_.wishes();
    EXPECT_TRUE(electorates_.change(change, r(2)));
    electorates_.extend(r(3), successors);
    parts_.apply_to(2);
    removal_.settle(false);
  }
  bool answer(std::uint64_t from, std::uint64_t applied, std::uint64_t durable) {
    const Entries entries{0, r(1), {}, r(applied), r(1), r(durable)};
    removal_.note_shut_out(entries);
    return removal_.on(n(from), memory_of(from), entries);
  }
  bool is_reported(bool is_behind = false) {
    removal_.settle(is_behind);
    return !all_of<RemovalComplete>(parts_.take().events).empty();
  }

  Parts parts_{{1, 2, 3, 4}};
  Electorates electorates_;
  Removal removal_{parts_.shared, electorates_, parts_.learner};
};

TEST_F(RemovalTest, IsReportedOnceWhenAQuorumHoldsEverythingDurably) {
  EXPECT_FALSE(answer(2, 2, 2));
  EXPECT_FALSE(answer(3, 2, 1));
  EXPECT_FALSE(is_reported());
  EXPECT_FALSE(answer(3, 2, 2));
  EXPECT_FALSE(is_reported(/*is_behind=*/true));
  EXPECT_TRUE(is_reported());
  EXPECT_FALSE(is_reported());
  EXPECT_EQ(removal_.deadline(), Timestamp::max());
}

TEST_F(RemovalTest, ANodeIsShutOutUntilANodeThatIsAsFarServesIt) {
  EXPECT_FALSE(answer(2, 2, 9));
  EXPECT_TRUE(removal_.is_shut_out());
  EXPECT_EQ(removal_.notice(), "") << "it has all rounds before its removal";
  EXPECT_FALSE(answer(3, 2, 2));
  EXPECT_TRUE(removal_.is_shut_out());
  EXPECT_FALSE(answer(3, 10, 10));
  EXPECT_FALSE(removal_.is_shut_out());
}

TEST_F(RemovalTest, ANodeThatWouldNeedALaterSnapshotSaysSoOnce) {
  const Entries dropped{0, r(3), {}, r(7), r(8), r(20)};
  for (int i = 0; i < 2; ++i) removal_.note_shut_out(dropped);
  EXPECT_TRUE(removal_.notice().starts_with("this node was removed after round 7"));
  EXPECT_EQ(all_of<Warning>(parts_.take().events).size(), 1u);
}

TEST_F(RemovalTest, AsksAgainOnlyThoseThatLackSomething) {
  EXPECT_FALSE(answer(2, 2, 2));
  EXPECT_TRUE(answer(3, 1, 1));
  parts_.take();
  parts_.shared.now = removal_.deadline();
  removal_.settle(false);
  EXPECT_EQ(parts_.take().messages.at(0).to, (std::vector{n(3), n(4)}));
}

}  // namespace
}  // namespace synod::protocol::testing
