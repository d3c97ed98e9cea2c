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

TEST_F(FleetTest, a_new_group_needs_no_transfer_to_its_intended_leader) {
  site.placement.spreads_leaders = false;
  found(3);
  ASSERT_EQ(create(1, 6, on({1, 2, 3})), ok());
  EXPECT_TRUE(calms_down());
  EXPECT_EQ(leads(3), 2u);
}

}  // namespace
}  // namespace synod::groups::test
