// Groups that hang or are suspended, and what the machines know of each other's copies.
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using TroubleTest = FleetTest;
using ::testing::HasSubstr;
using ::testing::StartsWith;

TEST_F(TroubleTest, a_hung_group_is_shown_as_failed_and_a_drain_goes_on_past_it) {
  found(4);
  populate(1, 3, on({1, 2, 3}));
  ASSERT_TRUE(calms_down());
  for (const std::uint64_t id : {1u, 2u, 3u}) at(id).hang(GroupId(2), "apply() hangs in round 7");
  const GroupStatus hung = status(1).groups.at(1);
  EXPECT_EQ(hung.phase, GroupPhase::kFailed);
  EXPECT_THAT(hung.failure, is_error(StatusCode::kUnavailable, "group 2 has failed on machine 1"));
  EXPECT_THAT(open(3, 2), is_error(StatusCode::kUnavailable, "hangs in round 7"));
  EXPECT_THAT(lack(), StartsWith("group 2 has failed on machine 1. "));

  const Remainder left = drain(2).value();
  EXPECT_EQ(left.copies, 1u);
  EXPECT_THAT(left.reason, HasSubstr("group 2 has failed"));
  EXPECT_EQ(members(3), Ids({1, 3, 4}));
  for (const std::uint64_t id : {1u, 2u, 3u}) at(id).resume();
  ASSERT_TRUE(becomes([this] { return members(2) == Ids({1, 3, 4}); }));
  EXPECT_EQ(add(2), 2u);
}

TEST_F(TroubleTest, a_group_that_throws_is_shown_as_failed_until_its_entry_is_skipped) {
  found(4);
  populate(1, 2, on({1, 2, 3}));
  begin_add(*at(1).node(GroupId(1)), [](const auto& /*receipt*/) {}, 0);
  EXPECT_THAT(lack(), StartsWith("group 1 has failed on machine 1. "));
  at(3).crash();
  start(3);
  EXPECT_EQ(drain(2).value().copies, 1u);
  EXPECT_EQ(add(2), 2u);
  EXPECT_THAT(status(3).groups.at(0).failure, is_error(StatusCode::kUnavailable, "nothing to add"));
  EXPECT_EQ(check_removal(3).code(), StatusCode::kFailedPrecondition);

  Runner& runner = at(1).node(GroupId(1))->runner();
  const RoundNum poisoned = runner.view().failure->round;
  EXPECT_THAT(await([&](auto reply) { runner.skip(poisoned, {}, reply); }),
              is_error(StatusCode::kFailedPrecondition, "node 3 cannot tell what it applied"));
  ASSERT_EQ(await([&](auto reply) { runner.skip(poisoned, {NodeId(3)}, reply); }), ok());
  ASSERT_TRUE(becomes([this] { return members(1) == Ids({1, 3, 4}); }));
  EXPECT_EQ(add(1), 2u);
  EXPECT_EQ(lack(), "");
}

TEST_F(TroubleTest, a_suspended_group_runs_nowhere_until_it_is_resumed) {
  found(4);
  populate(1, 2, on({1, 2, 3}));
  ASSERT_EQ(suspend(1), ok());
  at(3).crash();
  start(3);
  EXPECT_EQ(lack(), "group 1 is suspended");
  for (const std::uint64_t id : {1u, 2u, 3u}) {
    EXPECT_THAT(open(id, 1), is_error(StatusCode::kUnavailable, "`synod groups resume 1`"));
    EXPECT_EQ(status(id).groups.at(0).phase, GroupPhase::kSuspended);
    EXPECT_EQ(at(id).node(GroupId(1)), nullptr);
  }
  EXPECT_EQ(add(2), 2u);
  EXPECT_THAT(move(1, 3, 4), is_error(StatusCode::kFailedPrecondition, "suspended"));
  EXPECT_EQ(drain(3).value().reason, "group 1 is suspended");
  ASSERT_EQ(suspend(1, false), ok());
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(add(1), 2u);
  EXPECT_THAT(suspend(9), is_error(StatusCode::kNotFound, "never created"));
}

TEST_F(TroubleTest, the_status_says_when_a_machine_has_too_many_idle_copies_to_list_them) {
  found(1);
  ASSERT_EQ(create(1, 1026, on({1})), ok());
  ASSERT_TRUE(calms_down());
  for (std::uint64_t group = 2; group <= 1025; ++group) {
    at(1).machine().suspend(GroupId(group), true, [](const absl::Status& /*status*/) {});
  }
  run(seconds(2));
  EXPECT_EQ(lack(), "group 2 is suspended");
  ASSERT_EQ(suspend(1026), ok());
  EXPECT_THAT(lack(), HasSubstr("or has more than 1024 copies that do not vote"));
}

TEST_F(TroubleTest, a_resumed_group_starts_even_after_a_failure_that_does_not_pass) {
  found(3);
  troubles[1] = absl::InvalidArgumentError("wrong options");
  ASSERT_EQ(create(1, 1, on({1})), ok());
  EXPECT_THAT(open(1, 1), is_error(StatusCode::kInvalidArgument, "wrong options"));
  troubles.clear();
  ASSERT_EQ(suspend(1), ok());
  ASSERT_EQ(suspend(1, false), ok());
  run(seconds(1));
  EXPECT_EQ(add(1), 1u);
}

TEST_F(TroubleTest, a_copy_that_cannot_vote_counts_neither_for_health_nor_for_a_removal) {
  found(4);
  populate(1, 1, on({2, 3, 4}));
  EXPECT_EQ(lack(), "");
  EXPECT_EQ(check_removal(4), ok());
  at(2).crash();
  at(2).lose(JournalOf::kGroups);
  for (const std::uint64_t id : {3u, 4u}) at(id).stall(1);  // So nothing admits the empty copy.
  start(2);
  run(seconds(2));
  EXPECT_THAT(lack(), StartsWith("group 1 has a copy on machine 2 that does not vote. "));
  EXPECT_THAT(check_removal(4),
              is_error(StatusCode::kFailedPrecondition, "group 1 would keep no quorum"));
  for (const std::uint64_t id : {3u, 4u}) at(id).resume();
  EXPECT_TRUE(becomes([this] { return lack().empty(); }));
  EXPECT_EQ(check_removal(4), ok());
}

TEST_F(TroubleTest, a_removal_heeds_weights_roles_and_flexible_quorums) {
  found(4);
  GroupPlan heavy = on({2, 3, 4});
  heavy.members.at(0).weight = 3;
  GroupPlan flexible = on({2, 3, 4});
  flexible.policy = {3, 1};
  GroupPlan one_proposer = on({2, 3, 4});
  one_proposer.members.at(1).roles.propose = one_proposer.members.at(2).roles.propose = false;
  std::uint64_t group = 0;
  for (const auto& [plan, spares_4] :
       {std::pair(heavy, true), std::pair(flexible, false), std::pair(one_proposer, true)}) {
    ++group;
    populate(group, group, plan);
    ASSERT_EQ(lack(), "");
    EXPECT_EQ(check_removal(2).code(), StatusCode::kFailedPrecondition) << group;
    EXPECT_EQ(check_removal(4).ok(), spares_4) << group;
    ASSERT_EQ(remove(group), ok());
  }
}

TEST_F(TroubleTest, groups_on_disk_that_do_not_fit_are_refused) {
  site.disk_kinds = {"sum"};
  site.disk_groups_max = 2;
  found(3);
  const auto has_no_room = is_error(StatusCode::kResourceExhausted, "room for only 2 groups");
  EXPECT_THAT(create(1, 3, copies(3)), has_no_room);
  populate(1, 2, on({1, 2}));
  populate(3, 4, copies(1));
  EXPECT_EQ(members(4), Ids({3}));
  EXPECT_THAT(create(5, 5, copies(1)), has_no_room);
  EXPECT_THAT(move(1, 2, 3), has_no_room);
  EXPECT_EQ(drain(3).value().copies, 2u);
  populate(6, 9, on({1, 2, 3}, "fixed"));

  site.disk_groups_max = 1;
  at(3).crash();
  start(3);
  EXPECT_EQ(add(3), 2u);
  EXPECT_EQ(add(4), 2u);
}

TEST_F(TroubleTest, of_two_creations_at_once_only_the_one_that_fits_starts) {
  site.disk_kinds = {"sum"};
  site.disk_groups_max = 1;
  found(3);
  at(1).machine().create({GroupId(1)}, on({3}), [](const auto& /*status*/) {});
  ASSERT_EQ(create(2, 2, on({3})), ok());
  EXPECT_EQ(add(1), 1u);
  EXPECT_THAT(open(3, 2), is_error(StatusCode::kResourceExhausted, "room for only 1 groups"));
  ASSERT_EQ(remove(1), ok());
  run(seconds(10));
  EXPECT_EQ(add(2), 1u);
}

}  // namespace
}  // namespace synod::groups::test
