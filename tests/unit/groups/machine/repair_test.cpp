// Zones and racks, dead machines, numbers of copies, and bytes (ADR 67).
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using ::testing::Each;

class RepairTest : public FleetTest {
 protected:
  // Machines 1 and 2 are in rack 1, and so on.
  void fill_racks(std::uint64_t machines) {
    for (std::uint64_t id = 1; id <= machines; ++id) {
      site.domains[NodeId(id)] = {"", std::to_string((id + 1) / 2)};
    }
  }
  std::uint64_t crowded() { return status(1).placement.crowded_groups; }
  bool has_copies(std::uint64_t id) { return catalog().loads().contains(NodeId(id)); }
  void cut(std::uint64_t one, std::uint64_t other, bool is_cut = true) {
    site.network.cut(NodeId(one), NodeId(other), is_cut);
    site.network.cut(NodeId(other), NodeId(one), is_cut);
  }
};

TEST_F(RepairTest, the_loss_of_a_rack_stops_no_group_and_all_get_their_copies_again) {
  fill_racks(7);
  site.placement.replace_after = seconds(20);
  site.placement.replacements_max = 2;
  found(6);
  populate(1, 6, copies(3));
  EXPECT_EQ(crowded(), 0u);
  EXPECT_EQ(loads(&Load::copies), Ids(6, 3));
  for (const std::uint64_t id : {5u, 6u}) at(id).crash();
  for (std::uint64_t group = 1; group <= 6; ++group) ASSERT_EQ(add(group), 2u);
  EXPECT_TRUE(catalog().moving().empty());
  std::size_t most = 0;
  ASSERT_TRUE(becomes([&] {
    most = std::max(most, catalog().moving().size());
    return !has_copies(5) && !has_copies(6);
  }));
  EXPECT_EQ(most, 2u);
  EXPECT_EQ(lack(), "");
  EXPECT_EQ(crowded(), 6u);
  EXPECT_THAT(status(1).placement.first_crowded,
              ::testing::HasSubstr("group 1 has 2 copies in rack"));
  EXPECT_TRUE(status(1).placement.machines.at(4).is_dead);
  start(5);
  EXPECT_TRUE(becomes([this] { return crowded() == 0; }));
}

TEST_F(RepairTest, a_dead_link_holds_up_only_the_groups_that_need_it) {
  fill_racks(6);
  site.placement.replace_after = seconds(20);
  site.placement.replacements_max = 1;
  found(6);
  populate(1, 18, copies(3));
  const std::uint64_t leader = status(1).machines.leader.id().value();
  ASSERT_LE(leader, 4u);
  const std::uint64_t one = leader == 2 ? 1 : 2;
  const std::uint64_t other = leader == 4 ? 3 : 4;
  const auto groups_with = [this](std::uint64_t first, std::uint64_t second) {
    return std::ranges::count_if(catalog().groups(), [&](const auto& each) {
      return each.second.has_member(NodeId(first)) && each.second.has_member(NodeId(second));
    });
  };
  const auto without_quorum = groups_with(one, other);
  ASSERT_GT(without_quorum, 0);
  ASSERT_LT(without_quorum, 18);
  cut(one, other);
  for (const std::uint64_t id : {5u, 6u}) at(id).crash();
  EXPECT_TRUE(becomes([&] { return groups_with(5, 5) + groups_with(6, 6) == without_quorum; }));
  EXPECT_EQ(groups_with(one, other), without_quorum);
  cut(one, other, false);
  EXPECT_TRUE(becomes([this] { return lack().empty(); }));
}

TEST_F(RepairTest, a_machine_names_a_dead_link_between_two_others) {
  found(3);
  populate(1, 1, copies(3));
  const auto lack_at_2 = [this] { return status(2).placement.first_incomplete; };
  cut(1, 3);
  run(seconds(10));
  EXPECT_THAT(lack_at_2(), ::testing::HasSubstr("machines 1, 3, which do not reach each other"));
  cut(1, 3, false);
  run(seconds(3));
  EXPECT_EQ(lack_at_2(), "");
}

TEST_F(RepairTest, a_dead_copy_does_not_hide_a_dead_link_between_the_others) {
  found(5);
  populate(1, 1, on({3, 4, 5}));
  cut(3, 5);
  at(4).crash();
  run(seconds(10));
  EXPECT_THAT(lack(), ::testing::HasSubstr("4, which is unheard. It has copies on machines 3, 5,"));
}

TEST_F(RepairTest, a_machine_that_only_the_leader_misses_is_not_dead) {
  site.placement.replace_after = seconds(40);
  found(5);
  populate(1, 5, copies(3));
  ASSERT_TRUE(calms_down());
  const std::uint64_t leader = status(1).machines.leader.id().value();
  const std::uint64_t missed = leader == 5 ? 4 : 5;
  const Ids before = loads(&Load::copies);
  cut(leader, missed);
  run(seconds(30));
  ASSERT_TRUE(status(leader).machines.leader.is_self());
  EXPECT_EQ(loads(&Load::copies), before);
  EXPECT_THAT(status(leader).placement.first_incomplete,
              ::testing::HasSubstr("unheard here. Other machines hear it: check the network"));
  at(missed).crash();
  run(seconds(30));
  EXPECT_EQ(loads(&Load::copies), before);
  EXPECT_TRUE(becomes([&] { return !has_copies(missed); }));
}

TEST_F(RepairTest, a_move_across_a_dead_link_is_given_up) {
  found(6);
  populate(1, 1, on({4, 5, 6}));
  ASSERT_TRUE(calms_down());
  ASSERT_LE(status(1).machines.leader.id().value(), 3u);  // So it is one of the targets.
  const std::uint64_t from = catalog().find(GroupId(1))->leader.value();
  for (const std::uint64_t to : {1u, 2u, 3u}) {
    cut(from, to);
    EXPECT_THAT(move(1, from, to, seconds(25)), is_error(StatusCode::kAborted, "cut off")) << to;
    cut(from, to, false);
    run(seconds(5));
  }
  EXPECT_EQ(members(1), Ids({4, 5, 6}));
  EXPECT_EQ(add(1), 2u);
}

TEST_F(RepairTest, a_drain_blames_a_dead_link_only_if_that_is_in_its_way) {
  found(4);
  populate(1, 1, on({1, 2, 3}));
  Machines view{.members = {NodeId(1), NodeId(2), NodeId(3), NodeId(4)}};
  view.heard = view.members;
  for (const NodeId machine : view.heard) view.bulletins[machine] = {};
  view.cuts = {{NodeId(3), NodeId(4)}, {NodeId(4), NodeId(3)}};
  const auto reason = [&] {
    return Balancer(catalog(), view, site.placement, 9).progress_of(NodeId(3)).remainder.reason;
  };
  EXPECT_THAT(reason(), ::testing::EndsWith("check the network"));
  view.bulletins[NodeId(4)].is_nearly_full = true;
  EXPECT_THAT(reason(), ::testing::EndsWith("has room and lacks a copy"));
}

TEST_F(RepairTest, the_status_says_why_a_copy_is_not_replaced) {
  site.placement.replace_after = seconds(20);
  found(5);
  populate(1, 1, copies(5));
  for (const std::uint64_t id : {4u, 5u}) at(id).crash();
  run(seconds(30));
  EXPECT_THAT(lack(), ::testing::EndsWith("so many machines are unheard: start or remove them"));
  start(4);
  run(seconds(30));
  EXPECT_THAT(lack(),
              ::testing::EndsWith("no other machine that answers, has room and lacks a copy"));
}

TEST_F(RepairTest, the_status_promises_no_move_to_a_group_without_a_quorum) {
  found(3);
  populate(1, 1, on({3}));
  at(3).crash();
  run(seconds(30));
  EXPECT_THAT(lack(), ::testing::EndsWith("start its machines, or check the network"));
}

TEST_F(RepairTest, the_status_advises_a_recovery_only_once_the_machines_are_removed) {
  found(5);
  populate(1, 1, on({1, 4, 5}));
  cut_off(4);
  cut_off(5);
  run(seconds(30));
  EXPECT_THAT(lack(), ::testing::EndsWith("start its machines, or check the network"));
  EXPECT_EQ(change_machines(MemberChange().remove(NodeId(4)).remove(NodeId(5))), ok());
  EXPECT_THAT(lack(), ::testing::EndsWith("removed for a quorum: recover or restore it"));
}

TEST_F(RepairTest, drains_moves_and_new_machines_keep_the_racks_apart) {
  fill_racks(6);
  found(5);
  populate(1, 8, copies(3));
  const auto stays_apart_until = [this](const std::function<bool()>& holds) {
    return becomes([&] { return holds() || crowded() > 0; }) && crowded() == 0;
  };
  join(6);
  EXPECT_TRUE(stays_apart_until([this] { return loads(&Load::copies) == Ids(6, 4) && is_calm(); }));
  const Ids first = members(1);
  EXPECT_THAT(move(1, first.at(2), 3 - first.at(0)),
              is_error(StatusCode::kFailedPrecondition, "shares a zone or a rack"));
  EXPECT_EQ(drain(4).value().copies, 0u);
  EXPECT_EQ(crowded(), 0u);
  EXPECT_EQ(catalog().loads().at(NodeId(3)).copies, 8);
}

TEST_F(RepairTest, a_zone_counts_before_the_racks) {
  site.domains = {{NodeId(1), {"a", "1"}},
                  {NodeId(2), {"a", "2"}},
                  {NodeId(3), {"a", "3"}},
                  {NodeId(4), {"b", "1"}}};
  found(4);
  populate(1, 6, copies(2));
  EXPECT_EQ(loads(&Load::copies), Ids({2, 2, 2, 6}));
  EXPECT_EQ(crowded(), 0u);
  populate(7, 7, copies(3));
  EXPECT_EQ(status(1).placement.first_crowded, "group 7 has 2 copies in zone a");
}

TEST_F(RepairTest, nothing_is_replaced_while_many_machines_are_gone_nor_right_afterwards) {
  site.placement.replace_after = seconds(10);
  found(5);
  populate(1, 5, copies(3));
  populate(6, 6, on({1, 2, 5}));
  ASSERT_TRUE(calms_down());
  const Ids before = loads(&Load::copies);
  for (const std::uint64_t id : {4u, 5u}) at(id).kill();
  run(seconds(30));
  EXPECT_EQ(loads(&Load::copies), before);
  start(4);
  run(seconds(8));
  EXPECT_EQ(loads(&Load::copies), before);
  run(seconds(20));
  EXPECT_EQ(catalog().loads().at(NodeId(5)).copies, 1);
  EXPECT_EQ(members(6), Ids({1, 2, 5}));
}

TEST_F(RepairTest, a_group_grows_and_shrinks_and_gives_up_its_dead_copy_first) {
  found(5);
  populate(1, 1, on({1, 2, 3}));
  ASSERT_EQ(set_copies(1, 5), ok());
  ASSERT_TRUE(becomes([this] { return members(1).size() == 5 && is_calm(); }));
  EXPECT_EQ(create(1, 1, on({1, 2, 3})), ok());
  at(2).crash();
  run(seconds(4));
  ASSERT_EQ(set_copies(1, 4), ok());
  ASSERT_TRUE(becomes([this] { return members(1) == Ids({1, 3, 4, 5}); }));
  ASSERT_EQ(set_copies(1, 1), ok());
  start(2);
  ASSERT_TRUE(becomes([this] { return members(1).size() == 1 && is_calm(); }));
  EXPECT_EQ(add(1), 2u);
}

TEST_F(RepairTest, a_wrong_number_of_copies_is_refused_with_its_cause) {
  found(3);
  populate(1, 1, on({1, 2}, "fixed"));
  GroupPlan flexible = copies(3);
  flexible.policy = {3, 1};
  populate(2, 2, flexible);
  const auto is_refused = std::bind_front(is_error, StatusCode::kFailedPrecondition);
  EXPECT_THAT(set_copies(1, 3), is_refused("lacks a synod::Membership"));
  EXPECT_THAT(set_copies(2, 2), is_refused("the quorums of its plan"));
  EXPECT_THAT(set_copies(2, 4), is_refused("there are 3"));
  EXPECT_THAT(set_copies(2, 0), is_error(StatusCode::kInvalidArgument, "from 1 to 64"));
  EXPECT_THAT(set_copies(3, 2), is_error(StatusCode::kNotFound, "never created"));
}

TEST_F(RepairTest, a_large_group_counts_as_several) {
  site.placement.copy_bytes = 1000;
  found(2);
  populate(1, 1, {.kind = "wide", .copies = 1});
  populate(2, 6, copies(1));
  ASSERT_TRUE(calms_down());
  ASSERT_THAT(loads(&Load::copies), Each(3u));
  for (std::uint64_t sum = 2; sum <= 41; ++sum) ASSERT_EQ(add(1), sum);
  const std::uint64_t home = members(1).at(0);
  at(home)
      .node(GroupId(1))
      ->runner()
      .take_snapshot([](const absl::StatusOr<SavedSnapshot>& /*saved*/) {});
  run(seconds(2));
  ASSERT_TRUE(calms_down());
  EXPECT_EQ(catalog().loads().at(NodeId(home)).copies, 1);
  EXPECT_EQ(members(1), Ids({home}));
}

TEST_F(RepairTest, no_copy_goes_to_a_machine_without_space_for_it) {
  found(4);
  populate(1, 1, on({1, 2}));
  Machines view{.members = {NodeId(1), NodeId(3), NodeId(4)}};
  view.heard = {NodeId(1), NodeId(2), NodeId(3), NodeId(4)};
  for (const NodeId machine : view.heard) view.bulletins[machine] = {};
  const auto target = [&] {
    for (const CatalogChange& change :
         Balancer(catalog(), view, site.placement, 9).next_changes()) {
      if (const auto* const departure = std::get_if<Departure>(&change)) return departure->to;
    }
    return NodeId();
  };
  EXPECT_EQ(target(), NodeId(3));
  view.bulletins[NodeId(3)].is_nearly_full = true;
  view.bulletins[NodeId(4)].free_units = 9;
  EXPECT_EQ(target(), NodeId(4));
  view.bulletins[NodeId(1)].largest = {{GroupId(1), 5}};
  EXPECT_EQ(target(), NodeId());
}

TEST_F(RepairTest, a_group_at_rest_holds_nothing_of_its_move) {
  found(4);
  populate(1, 1, on({1, 2, 3}, "wide"));
  // The window grows with the log.
  for (std::uint64_t entry = 1; entry < kDefaultConcurrency; ++entry) {
    begin_add(*at(1).node(GroupId(1)), [](const absl::StatusOr<AppendReceipt>& /*result*/) {});
  }
  ASSERT_TRUE(calms_down());
  ASSERT_EQ(move(1, 3, 4), ok());
  ASSERT_TRUE(calms_down());
  run(seconds(1));
  for (const std::uint64_t id : {1u, 2u, 4u}) {
    const NodeSummary node = status(id).groups.at(0).node;
    EXPECT_GT(node.applied.value(), 2 * kDefaultConcurrency);
    EXPECT_LT(node.held_bytes, 1024u);
  }
  EXPECT_EQ(add(1), kDefaultConcurrency + 1);
}

}  // namespace
}  // namespace synod::groups::test
