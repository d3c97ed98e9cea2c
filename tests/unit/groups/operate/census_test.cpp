// The conditions of groups, and their lines, for a host with 10,000.
#include "groups/admin/census_lines.hpp"
#include "unit/groups/operate/operated_hosts.hpp"

namespace synod::groups::test {
namespace {

TEST(CensusTest, TheWorstComeFirst) {
  HostStatus status = imagined_host(10'000);
  EXPECT_EQ(Census(status).trouble(), "");
  status.groups[10].node.is_resting = false;
  status.groups[20].move = {GroupId(21), NodeId(2), NodeId(1)};
  status.groups[20].phase = GroupPhase::kStarting;
  for (const std::size_t place : {30u, 40u}) {
    status.groups[place].node.is_behind = true;
    status.groups[place].node.lag = 1000 * place;
  }
  status.groups[50].node.leader = {};
  status.groups[60].node.votes = false;
  status.groups[70].phase = GroupPhase::kWaiting;
  status.groups[80].hears_quorums = false;
  status.groups[90].phase = GroupPhase::kFailed;
  status.groups[100].node.storage_bytes = 1;
  const Census census(status);
  EXPECT_THAT(census.worst(11), ::testing::ElementsAre(90, 80, 70, 60, 50, 40, 30, 20, 10, 100, 0));
  EXPECT_EQ(census.trouble(),
            "7 of the 10000 groups here cannot work: 1 failed, 1 no-quorum, 1 starting, 1 passive, "
            "1 no-leader, 2 lagging");
  EXPECT_LT(overview_line(census).size(), 4096u);
}

TEST(CensusTest, AnUnheardMemberIsNoTroubleButAMissingGroupOrAHangingJournalIs) {
  HostStatus status = imagined_host(5);
  status.placement.machines[2].is_heard = false;
  EXPECT_EQ(Census(status).conditions[0], GroupCondition::kDegraded);
  EXPECT_EQ(Census(status).trouble(), "");
  status.groups.pop_back();
  status.storage.hangs = true;
  EXPECT_EQ(Census(status).trouble(),
            "the shared journal hangs; 1 of the 5 groups here cannot work: 1 starting");
}

TEST(CensusTest, AGroupWithFewerCopiesThanItsPlanIsDegraded) {
  HostStatus status = imagined_host(2);
  status.groups[1].lacks_copies = true;
  EXPECT_THAT(Census(status).conditions,
              ::testing::ElementsAre(GroupCondition::kResting, GroupCondition::kDegraded));
}

TEST(CensusTest, ASourceThatWaitsForADeadTargetIsInTrouble) {
  HostStatus status = imagined_host(1);
  GroupStatus& group = status.groups[0];
  group.members = {NodeId(1)};
  group.move = {group.id, NodeId(1), NodeId(3)};
  status.placement.machines[2].is_heard = false;
  EXPECT_EQ(Census(status).conditions[0], GroupCondition::kMoving) << "it still serves";
  group.node.votes = false;
  group.node.leader = {};
  EXPECT_EQ(Census(status).trouble(), "1 of the 1 groups here cannot work: 1 passive");
  status.placement.machines[2].is_heard = true;
  EXPECT_EQ(Census(status).conditions[0], GroupCondition::kMoving) << "the target takes over";
  status.placement.machines.pop_back();
  EXPECT_EQ(Census(status).conditions[0], GroupCondition::kPassive) << "the target is removed";
}

TEST(CensusTest, TheTroubleNamesTheCauseOfTheFirstFailure) {
  HostStatus status = imagined_host(3);
  status.groups[0].node.has_diverged = true;
  status.groups[2].phase = GroupPhase::kFailed;
  status.groups[2].failure = absl::UnavailableError("group 3 has failed");
  EXPECT_EQ(Census(status).trouble(),
            "2 of the 3 groups here cannot work: 1 failed, 1 diverged; group 3 has failed");
}

TEST(CensusTest, PagesAreBoundedAndHaveEachGroupOnce) {
  const Census census(imagined_host(10'000));
  std::size_t rows = 0;
  std::string page = " more_after=0";
  for (int turn = 0; turn < 10 && page.find("more_after=") != page.npos; ++turn) {
    const GroupId after(std::stoull(page.substr(page.rfind('=') + 1)));
    page = page_of_machine(census, std::nullopt, after);
    EXPECT_TRUE(page.starts_with("id=1 group" + std::to_string(rows + 1) + '='));
    EXPECT_LT(page.size(), 300'000u);
    for (auto at = page.find(" group"); at != page.npos; at = page.find(" group", at + 1)) ++rows;
  }
  EXPECT_EQ(rows, 10'000u);
}

}  // namespace
}  // namespace synod::groups::test
