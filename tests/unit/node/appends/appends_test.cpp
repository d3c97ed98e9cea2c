#include "node/appends/appends.hpp"

#include <utility>

#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

class AppendsTest : public PartFixture {
 protected:
  AppendsTest() { appends.start(); }

  void hand_over(EntryId id, DiskLoad disk = DiskLoad::kKeepsUp) {
    appends.queue(request_for(id), 0);
    appends.hand_over(disk);
  }

  Hooks hooks;
  Appends appends{shared, hooks, state, stats};
};

TEST_F(AppendsTest, TellASlowDiskFromOneInTrouble) {
  hand_over({{}, 1}, DiskLoad::kBehind);
  hand_over({{}, 2}, DiskLoad::kBehindInTrouble);
  appends.run_completions();
  EXPECT_EQ(error_of(0).kind, AppendErrorKind::kOverloaded);
  EXPECT_EQ(error_of(1).kind, AppendErrorKind::kStorage);
  EXPECT_FALSE(stepped);
}

TEST_F(AppendsTest, TryAgainAtTheirDeadline) {
  hand_over({{}, 1});
  const Timestamp overdue = appends.deadline();
  appends.on(AppendFailed{{{}, 1}, {.kind = AppendErrorKind::kLost, .fate = Fate::kDidNotHappen}});
  EXPECT_EQ(script().count<protocol::Append>(), 1u);
  ASSERT_LT(appends.deadline(), overdue);
  now = appends.deadline();
  appends.run_timers();
  EXPECT_EQ(script().count<protocol::Append>(), 2u);
}

TEST_F(AppendsTest, OpenTheRowEvenIfTheyAreFull) {
  options.replica.limits.appends_max = 1;
  hand_over({});
  EXPECT_FALSE(stepped);
  appends.hand_over(DiskLoad::kKeepsUp);
  ASSERT_EQ(script().count<protocol::Append>(), 1u);
  EXPECT_EQ(script().last<protocol::Append>()->entry.kind, EntryKind::kOrigin);
}

TEST_F(AppendsTest, EndWhatIsUnderWayAsUnknownAndWhatIsQueuedAsNotHappened) {
  hand_over({{}, 1});
  appends.queue(request_for({{}, 2}), 0);
  appends.end_all({.kind = AppendErrorKind::kShutDown, .fate = Fate::kDidNotHappen});
  appends.run_completions();
  EXPECT_EQ(error_of(0).fate, Fate::kUnknown);
  EXPECT_EQ(error_of(1).fate, Fate::kDidNotHappen);
  EXPECT_FALSE(appends.has_queued());
}

}  // namespace
}  // namespace synod::testing
