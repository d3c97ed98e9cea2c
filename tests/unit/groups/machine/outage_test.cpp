// Whatever can be repaired is repaired, while other faults last (ADR 67).
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using ::testing::HasSubstr;

class OutageTest : public FleetTest {
 protected:
  OutageTest() { site.placement.replace_after = seconds(10); }

  // Machines 1 and 2 are in rack 1, and so on.
  void found_three_racks() {
    for (std::uint64_t id = 1; id <= 6; ++id) {
      site.domains[NodeId(id)] = {"", std::to_string((id + 1) / 2)};
    }
    found(6);
  }
  // The groups that have a member on each of these machines.
  Ids groups_on(const Ids& machines) {
    Ids groups;
    for (const auto& [group, each] : catalog().groups()) {
      if (std::ranges::includes(members(group.value()), machines)) groups.push_back(group.value());
    }
    return groups;
  }
  Ids voters() {
    Ids ids;
    for (const Member& member : at(1).runner_of_machines().view().cluster->members) {
      if (member.roles.accept) ids.push_back(member.id.value());
    }
    return ids;
  }
  void cut_link(std::uint64_t one, std::uint64_t other) {
    site.network.cut(NodeId(one), NodeId(other), true);
    site.network.cut(NodeId(other), NodeId(one), true);
  }
  // The machine restarts, and cannot start its copies until `troubles` is cleared.
  void fail_copies_on(std::uint64_t id) {
    troubles[id] = absl::DataLossError("the files are of no use");
    at(id).kill();
    start(id);
    run(seconds(2));
  }
  // As `synod members remove`. The answer comes later.
  void begin_removal(std::uint64_t id, std::uint64_t at_id) {
    at(at_id).member_control().on_command({{"member", "remove", std::to_string(id)},
                                           [this](const absl::StatusOr<std::string>& answer) {
                                             removals_.push_back(answer.status());
                                           }});
    at(at_id).runner_of_machines().run_turn();
  }

  std::vector<absl::Status> removals_;
};

TEST_F(OutageTest, groups_without_a_quorum_hold_up_no_other_and_are_named_first) {
  site.placement.replacements_max = 1;
  found_three_racks();
  populate(1, 18, copies(3));
  ASSERT_TRUE(calms_down());
  const Ids hopeless = groups_on({4, 6});
  ASSERT_GT(hopeless.size(), 1u);
  ASSERT_GT(groups_on({6}).size(), hopeless.size());
  for (const std::uint64_t id : {4u, 6u}) at(id).crash();
  at(4).lose(JournalOf::kGroups);
  start(4);
  run(seconds(5));
  EXPECT_THAT(lack(), ::testing::StartsWith("group " + std::to_string(hopeless.front()) + " "));
  EXPECT_TRUE(becomes([&] { return groups_on({6}) == hopeless; }));
  EXPECT_THAT(lack(), HasSubstr("It has too few copies that vote"));
  start(6);
  EXPECT_TRUE(becomes([this] { return lack().empty(); }));
}

TEST_F(OutageTest, a_drain_says_that_a_group_without_a_quorum_stays) {
  found(5);
  populate(1, 1, on({2, 3, 4}));
  for (const std::uint64_t id : {3u, 4u}) at(id).crash();
  at(4).lose(JournalOf::kGroups);
  start(4);
  run(seconds(2));
  EXPECT_THAT(drain(2).value().reason, HasSubstr("group 1 has too few copies that vote"));
}

TEST_F(OutageTest, a_machine_that_keeps_restarting_only_delays_the_repair_of_a_rack) {
  found_three_racks();
  populate(1, 6, copies(3));
  for (const std::uint64_t id : {5u, 6u}) at(id).crash();
  for (int restarts = 0; restarts < 5; ++restarts) {
    run(seconds(6));
    at(4).kill();
    run(seconds(2));
    start(4);
  }
  EXPECT_EQ(groups_on({5}).size() + groups_on({6}).size(), 0u);
}

TEST_F(OutageTest, a_copy_that_stays_failed_is_replaced_unless_its_plan_names_the_machine) {
  site.placement.spreads_copies = false;
  found(4);
  populate(1, 1, copies(3));
  const Ids before = members(1);
  const std::uint64_t sick = before.back();
  populate(2, 2, on(before));
  ASSERT_TRUE(calms_down());
  for (const std::uint64_t group : {1u, 2u}) at(sick).hang(GroupId(group), "apply() hangs");
  run(seconds(7));
  EXPECT_THAT(lack(), HasSubstr("If that lasts for placement.replace_after"));
  EXPECT_EQ(members(1), before);
  ASSERT_TRUE(becomes([&] { return groups_on({sick}) == Ids({2}); }));
  EXPECT_EQ(add(1), 2u);
  EXPECT_THAT(lack(), HasSubstr("it moves only on command"));
}

TEST_F(OutageTest, without_a_spare_machine_a_failed_copy_is_rebuilt_in_place) {
  found(3);
  populate(1, 1, copies(3));
  fail_copies_on(3);
  troubles.clear();
  ASSERT_EQ(add(1), 2u);
  ASSERT_TRUE(becomes([this] { return record(1).moves == 2 && lack().empty(); }));
  EXPECT_EQ(members(1), Ids({1, 2, 3}));
  at(2).crash();
  EXPECT_EQ(add(1), 3u);
}

TEST_F(OutageTest, a_rebuild_that_keeps_failing_leaves_the_group_working_and_ends_with_its_cause) {
  found(3);
  populate(1, 1, copies(3));
  fail_copies_on(3);
  run(seconds(40));
  EXPECT_EQ(members(1), Ids({1, 2}));
  EXPECT_THAT(lack(), HasSubstr("has 2 of its 3 copies"));
  EXPECT_EQ(add(1), 2u);
  troubles.clear();
  EXPECT_TRUE(becomes([this] { return members(1) == Ids({1, 2, 3}) && lack().empty(); }));
}

TEST_F(OutageTest, a_long_suspension_costs_no_copy_its_place) {
  found(4);
  populate(1, 1, copies(3));
  ASSERT_EQ(suspend(1), ok());
  run(seconds(30));
  const std::uint64_t slow = members(1).back();
  at(slow).disk(JournalOf::kGroups).faults().delay_max = seconds(1);
  ASSERT_EQ(suspend(1, false), ok());
  run(seconds(20));
  EXPECT_EQ(record(1).moves, 0u);
}

TEST_F(OutageTest, copies_leave_a_link_that_stays_dead_even_at_the_leader_of_the_machines) {
  found(5);
  populate(1, 10, copies(3));
  ASSERT_TRUE(calms_down());
  const std::uint64_t leader = status(1).machines.leader.id().value();
  const std::uint64_t other = leader == 5 ? 4 : 5;
  const Ids ends = {std::min(leader, other), std::max(leader, other)};
  ASSERT_FALSE(groups_on(ends).empty());
  cut_link(leader, other);
  EXPECT_TRUE(becomes([&] { return groups_on(ends).empty(); }));
  EXPECT_FALSE(status(leader).machines.leader.is_self());
  EXPECT_EQ(voters().size(), 5u);
}

TEST_F(OutageTest, a_disk_without_a_free_byte_is_reported_and_gets_no_copy) {
  found(5);
  populate(1, 4, on({1, 2, 3}));
  SimulatedDisk& disk = at(5).disk(JournalOf::kGroups);
  disk.faults().capacity = disk.used();
  run(seconds(1));
  EXPECT_TRUE(at(5).storage_status().is_nearly_full);
  EXPECT_EQ(drain(3).value().copies, 0u);
  EXPECT_TRUE(at(5).made().empty());
  disk.faults().capacity = disk.used() + 8 * site.segment_bytes;
  EXPECT_FALSE(at(5).storage_status().is_nearly_full);
}

TEST_F(OutageTest, a_cluster_that_has_healed_survives_a_further_loss_and_gives_the_votes_back) {
  found_three_racks();
  populate(1, 6, copies(3));
  for (const std::uint64_t id : {5u, 6u}) at(id).crash();
  ASSERT_TRUE(becomes([this] { return voters() == Ids({1, 2, 3, 4}) && lack().empty(); }));
  at(4).crash();
  ASSERT_TRUE(becomes([this] { return voters() == Ids({1, 2, 3}) && lack().empty(); }));
  at(3).crash();
  run(seconds(30));
  EXPECT_EQ(voters(), Ids({1, 2, 3}));
  populate(7, 7, on({1, 2}));

  at(6).lose(JournalOf::kMachines);
  at(6).lose(JournalOf::kGroups);
  for (const std::uint64_t id : {3u, 4u, 5u, 6u}) start(id);
  EXPECT_TRUE(becomes([this] { return voters().size() == 6 && lack().empty(); }));
  for (std::uint64_t group = 1; group <= 7; ++group) EXPECT_EQ(add(group), 2u);
}

TEST_F(OutageTest, the_number_of_copies_changes_while_machines_are_dead) {
  site.placement.replace_after = Duration::zero();
  found(7);
  populate(1, 1, on({1, 2, 3, 6, 7}));
  populate(2, 2, on({1, 2, 6}));
  ASSERT_EQ(move(2, 6, 3), ok());
  for (const std::uint64_t id : {6u, 7u}) at(id).crash();
  run(seconds(20));
  ASSERT_EQ(set_copies(1, 3), ok());
  ASSERT_EQ(set_copies(2, 5), ok());
  EXPECT_TRUE(becomes([this] { return members(1) == Ids({1, 2, 3}); }));
  EXPECT_TRUE(becomes([this] { return members(2) == Ids({1, 2, 3, 4, 5}); }));
  EXPECT_EQ(voters().size(), 7u);
}

TEST_F(OutageTest, of_two_removals_at_once_the_second_is_checked_against_the_first) {
  found(5);
  populate(1, 1, on({3, 4, 5}, "fixed"));
  ASSERT_EQ(lack(), "");
  begin_removal(4, 1);
  begin_removal(5, 2);
  ASSERT_TRUE(becomes([this] { return removals_.size() == 2; }));
  EXPECT_THAT(removals_, ::testing::UnorderedElementsAre(
                             ok(), is_error(StatusCode::kFailedPrecondition, "keep no quorum")));
  EXPECT_EQ(voters().size(), 4u);
}

TEST_F(OutageTest, a_removal_is_refused_if_the_copies_that_stay_do_not_reach_each_other) {
  found(5);
  populate(1, 1, on({3, 4, 5}));
  ASSERT_LE(status(1).machines.leader.id().value(), 2u);
  cut_link(3, 4);
  run(seconds(6));
  EXPECT_THAT(check_removal(5), is_error(StatusCode::kFailedPrecondition, "reach each other"));
  EXPECT_EQ(check_removal(4), ok());
}

}  // namespace
}  // namespace synod::groups::test
