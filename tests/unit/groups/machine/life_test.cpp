// Founding, starting, failing and removing groups (ADR 66).
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using LifeTest = FleetTest;

TEST_F(LifeTest, a_wrong_creation_is_refused_with_its_cause) {
  site.groups_max = 2;
  found(3);
  const auto is_invalid = std::bind_front(is_error, StatusCode::kInvalidArgument);
  EXPECT_THAT(create(0, 0, copies(1)), is_invalid("group 0"));
  EXPECT_THAT(create(2, 1, copies(1)), is_invalid("from 1 to 65536"));
  EXPECT_THAT(create(1, 1, on({1}, "ledger")), is_invalid("ledger"));
  EXPECT_THAT(create(1, 1, on({1}, std::string(65, 'k'))), is_invalid("at most 64 bytes"));
  EXPECT_THAT(create(1, 1, on({})), is_invalid("either members or copies"));
  EXPECT_THAT(create(1, 1, on({1, 1})), is_invalid("cannot create group 1"));
  EXPECT_THAT(create(1, 1, on({1, 4})), is_invalid("node 4"));
  EXPECT_THAT(create(1, 1, copies(65)), is_invalid("members_max"));
  EXPECT_THAT(create(1, 1, copies(4)), is_error(StatusCode::kFailedPrecondition, "there are 3"));
  EXPECT_THAT(create(1, 3, copies(3)), is_error(StatusCode::kResourceExhausted, "groups_max is 2"));
  EXPECT_TRUE(catalog().groups().empty());
  ASSERT_EQ(create(1, 1, on({1, 2, 3})), ok());
  EXPECT_EQ(create(1, 1, on({3, 1, 2})), ok());
  EXPECT_THAT(create(1, 1, copies(3)), is_error(StatusCode::kAlreadyExists, "group 1"));
}

TEST_F(LifeTest, a_group_waits_for_a_majority_of_its_members_and_holds_up_no_other) {
  site.placement.starts_max = 1;
  found(5);
  for (const std::uint64_t id : {4u, 5u}) at(id).crash();
  ASSERT_EQ(create(1, 2, on({1, 4, 5})), ok());
  populate(3, 3, on({1, 2}));
  // The first command to found it expires meanwhile.
  EXPECT_THAT(open(1, 1), is_error(StatusCode::kDeadlineExceeded, "a majority of its members"));
  for (const std::uint64_t id : {4u, 5u}) start(id);
  EXPECT_EQ(add(1), 1u);
}

TEST_F(LifeTest, a_group_is_founded_after_an_outage_that_only_its_creation_has_seen) {
  found(3);
  populate(1, 1, on({1, 2}));
  ASSERT_TRUE(calms_down());
  const auto hears_all = [this] {
    return std::ranges::all_of(at(1).runner_of_machines().peers(),
                               [](const PeerStatus& peer) { return peer.link == PeerLink::kUp; });
  };
  for (std::uint64_t group = 2; group <= 4; ++group) {
    site.network.report_gone(NodeId(1), NodeId(2));
    for (int step = 0; step < 1000 && hears_all(); ++step) site.scheduler.run_one();
    ASSERT_FALSE(hears_all());
    ASSERT_EQ(create(group, group, on({1, 2})), ok());
    ASSERT_EQ(add(group), 1u);
  }
}

// Each look of the leader of the machines reads the whole catalog.
TEST_F(LifeTest, foundings_cause_no_further_looks) {
  site.placement.starts_max = 1;
  for (const std::uint64_t id : {1u, 2u, 3u}) {
    at(id).disk(JournalOf::kGroups).faults().delay_max = milliseconds(10);
  }
  found(3);
  ASSERT_EQ(create(1, 30, on({1, 2, 3})), ok());
  const std::uint64_t before = at(1).looks_at_machines();
  run(seconds(2));
  EXPECT_NE(record(5).identity, ClusterId());
  EXPECT_EQ(at(1).looks_at_machines() - before, 4u);
}

TEST_F(LifeTest, a_group_rests_although_a_member_is_on_a_machine_that_was_removed) {
  found(3);
  join(4);
  populate(1, 1, on({1, 2, 4}, "fixed"));
  at(4).crash();
  ASSERT_EQ(change_machines(MemberChange().remove(NodeId(4))), ok());
  run(seconds(10));
  for (const std::uint64_t id : {1u, 2u}) at(id).kill();
  for (const std::uint64_t id : {1u, 2u}) start(id);
  EXPECT_TRUE(calms_down());
}

// Only machine 2 knows that the founding is complete. It tells the catalog, but not its disk.
void found_in_memory_only(Fleet& fleet) {
  fleet.found(4);
  fleet.at(1).machine().create({GroupId(1)}, on({2, 3, 4}), [](const auto& /*status*/) {});
  const auto knows = [&fleet](std::uint64_t id) {
    RunnerNode* const node = fleet.at(id).node(GroupId(1));
    return node != nullptr && node->runner().view().cluster_id != ClusterId();
  };
  for (int step = 0; step < 100'000 && !knows(2); ++step) fleet.site.scheduler.run_one();
  fleet.at(2).disk(JournalOf::kGroups).faults().hung = true;
  fleet.run(milliseconds(200));
  ASSERT_NE(fleet.record(1).identity, ClusterId());
  ASSERT_FALSE(knows(3) || knows(4));
  fleet.at(2).crash();
  fleet.at(2).disk(JournalOf::kGroups).wake();
}

TEST_F(LifeTest, a_recorded_founding_survives_a_power_cut_of_all_founders) {
  found_in_memory_only(*this);
  for (const std::uint64_t id : {3u, 4u}) at(id).crash();
  for (const std::uint64_t id : {2u, 3u, 4u}) start(id);
  EXPECT_EQ(add(1), 1u);
}

TEST_F(LifeTest, a_recorded_founding_survives_the_only_founder_that_knew_of_it) {
  found_in_memory_only(*this);
  EXPECT_EQ(add(1), 1u);
}

TEST_F(LifeTest, a_machine_founds_only_some_groups_at_once_in_the_order_of_their_creation) {
  site.placement.starts_max = 2;
  found(3);
  troubles[3] = absl::InvalidArgumentError("no such kind");
  ASSERT_EQ(create(11, 20, on({1, 2, 3})), ok());
  ASSERT_EQ(create(1, 10, on({1, 2, 3})), ok());
  run(seconds(2));
  EXPECT_EQ(at(1).made().size(), 2u);
  run(seconds(2));
  ASSERT_EQ(at(1).made().size(), 4u);
  EXPECT_EQ(at(1).made().at(2).group, GroupId(13));
}

TEST_F(LifeTest, after_a_restart_a_group_that_a_caller_waits_for_starts_first) {
  found(3);
  populate(1, 4, copies(3));
  ASSERT_TRUE(calms_down());
  at(3).crash();
  cut_off(3);
  start(3);
  at(3).machine().open(GroupId(3), [](const auto& /*node*/) {});
  cut_off(3, false);
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(at(3).made().at(4).group, GroupId(3));
}

TEST_F(LifeTest, a_machine_that_has_missed_a_removal_never_starts_the_group) {
  found(3);
  populate(1, 2, copies(3));
  ASSERT_TRUE(calms_down());
  at(3).crash();
  ASSERT_EQ(remove(1), ok());
  cut_off(3);
  start(3);
  run(seconds(15));
  ASSERT_EQ(status(3).groups.at(0).phase, GroupPhase::kWaiting);
  cut_off(3, false);
  ASSERT_TRUE(calms_down());
  EXPECT_THAT(open(3, 1), is_error(StatusCode::kNotFound, "is removed"));
  EXPECT_EQ(std::ranges::count(at(3).made(), GroupId(1), &NodeRecipe::group), 1);
  EXPECT_THAT(create(1, 1, copies(3)), is_error(StatusCode::kFailedPrecondition, "was removed"));
}

TEST_F(LifeTest, members_that_have_lost_their_storage_join_the_group_or_wait_and_found_none) {
  found(3);
  populate(1, 1, copies(3));
  const auto empty = [this](std::uint64_t id) {
    at(id).crash();
    at(id).lose(JournalOf::kGroups);
    start(id);
  };
  empty(2);
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(sum_in(at(2).node(GroupId(1))->state()), 1u);
  for (const std::uint64_t id : {1u, 2u, 3u}) at(id).crash();
  for (const std::uint64_t id : {1u, 2u, 3u}) empty(id);
  EXPECT_THAT(open(1, 1), is_error(StatusCode::kDeadlineExceeded, "does not serve"));
  EXPECT_EQ(at(1).node(GroupId(1))->runner().view().cluster_id, ClusterId());
}

TEST_F(LifeTest, a_group_starts_again_only_after_a_failure_that_may_pass) {
  found(3);
  troubles[1] = absl::ResourceExhaustedError("the disk is full");
  troubles[2] = absl::InvalidArgumentError("wrong options");
  ASSERT_EQ(create(1, 1, on({1})), ok());
  ASSERT_EQ(create(2, 2, on({2})), ok());
  run(seconds(20));
  EXPECT_THAT(open(1, 1), is_error(StatusCode::kResourceExhausted, "the disk is full"));
  EXPECT_LT(at(1).made().size(), 8u);
  troubles.clear();
  run(seconds(33));
  EXPECT_EQ(add(1), 1u);
  EXPECT_EQ(status(2).groups.at(0).phase, GroupPhase::kFailed);
  EXPECT_EQ(at(2).made().size(), 1u);
}

TEST_F(LifeTest, groups_rest_without_a_turn_and_the_status_does_not_wake_them) {
  found(3);
  populate(1, 3, copies(3));
  ASSERT_TRUE(calms_down());
  run(std::chrono::minutes(11));  // The last timers, also that of the decoration heartbeats.
  const Runner& runner = at(1).node(GroupId(2))->runner();
  const std::uint64_t sent = runner.stats().messages_sent;
  const HostStatus first = status(1);
  const std::uint64_t turns = runner.stats().turns;
  run(seconds(30));
  EXPECT_EQ(status(1).groups.size(), 3u);
  EXPECT_EQ(runner.stats().turns, turns);
  EXPECT_EQ(runner.stats().messages_sent, sent);

  const GroupStatus& group = first.groups.at(1);
  EXPECT_TRUE(group.node.is_resting && group.node.votes && group.can_move);
  EXPECT_EQ(group.node.leader, group.intended_leader);
  EXPECT_EQ(group.members.size(), 3u);
  ASSERT_EQ(first.placement.machines.size(), 3u);
  const MachineStatus& other = first.placement.machines.at(2);
  EXPECT_TRUE(other.is_member && other.is_heard && other.copies == 3 && other.intended_leads == 1);
  ASSERT_EQ(add(2), 2u);
  EXPECT_GT(status(1).groups.at(1).node.applied, group.node.applied);
}

TEST_F(LifeTest, an_adopted_group_keeps_its_entries_and_grows) {
  found(3);
  RunnerNode& stray = at(2).make_stray({GroupId(7), "sum", "old", {}, {{{NodeId(2)}}, {}}, {}});
  ASSERT_EQ(await([&](auto reply) { stray.start(reply); }), ok());
  const auto identity = await<absl::StatusOr<ClusterId>>([&](auto reply) { stray.found(reply); });
  ASSERT_TRUE(
      await<absl::StatusOr<AppendReceipt>>([&](auto reply) { begin_add(stray, reply); }).ok());
  at(2).crash();
  start(2);
  run(seconds(3));  // The catalog does not know the storage yet, so it stays.
  const auto adopt = [&](std::uint64_t id) {
    return await([&](auto reply) {
      at(id).machine().adopt(GroupId(7), {"sum", "old", identity.value(), 3}, reply);
    });
  };
  EXPECT_THAT(adopt(1), is_error(StatusCode::kFailedPrecondition, "no storage"));
  ASSERT_EQ(adopt(2), ok());
  EXPECT_EQ(adopt(2), ok());
  run(seconds(1));
  ASSERT_TRUE(becomes([this] { return members(7).size() == 3; }));
  ASSERT_TRUE(calms_down());
  at(2).crash();
  EXPECT_EQ(add(7), 2u);
}

}  // namespace
}  // namespace synod::groups::test
