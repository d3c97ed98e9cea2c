// Many groups that are awake at once, on links too narrow for their usual beats (ADR 64).
#include <gtest/gtest.h>

#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

// With fixed time-outs, the groups keep each other from electing for ever.
TEST_F(FleetTest, a_restart_of_all_machines_on_narrow_links_ends_in_rest) {
  found(3);
  ASSERT_EQ(create(1, 60, on({1, 2, 3})), ok());
  ASSERT_TRUE(calms_down());
  site.network.set_conditions({.bytes_per_second = 26'000});
  for (const std::uint64_t id : {1, 2, 3}) at(id).crash();
  for (const std::uint64_t id : {1, 2, 3}) at(id).start();
  EXPECT_TRUE(becomes([this] { return is_calm(); }, seconds(120)));
}

// The reports of 20 foundings do not fit into one entry, nor do the new leaders of 30 groups.
TEST_F(FleetTest, changes_to_the_catalog_are_spread_over_entries_that_fit) {
  constexpr std::uint64_t kLongId = std::uint64_t{1} << 60;
  site.limits.entry_bytes_max = 256;
  found(3);
  for (std::uint64_t first = kLongId; first < kLongId + 100; first += 20) {
    ASSERT_EQ(create(first, first + 19, on({1, 2, 3})), ok());
  }
  const auto is_founded = [](const auto& each) { return each.second.identity != ClusterId(); };
  ASSERT_TRUE(becomes([&] { return std::ranges::all_of(catalog().groups(), is_founded); }));
  ASSERT_GE(catalog().loads().at(NodeId(3)).leads, 30);
  ASSERT_TRUE(drain(3, seconds(1)).ok());
  EXPECT_TRUE(becomes([this] { return catalog().loads().at(NodeId(3)).leads == 0; }));
}

TEST_F(FleetTest, a_new_group_needs_no_transfer_to_its_intended_leader) {
  site.placement.spreads_leaders = false;
  found(3);
  ASSERT_EQ(create(1, 6, on({1, 2, 3})), ok());
  EXPECT_TRUE(calms_down());
  EXPECT_EQ(leads(3), 2u);
}

}  // namespace
}  // namespace synod::groups::test
