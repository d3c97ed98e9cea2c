// The order of a machine's start, failure and stop.
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

using MachineLifeTest = FleetTest;

TEST_F(MachineLifeTest, a_stop_waits_for_the_start_and_runs_no_group) {
  found(3);
  populate(1, 1, copies(3));
  at(2).kill();
  const std::size_t made = at(2).made().size();
  at(2).disk(JournalOf::kGroups).faults().hung = true;
  at(2).start();
  at(2).stop();
  run(seconds(1));
  EXPECT_TRUE(at(2).is_up());
  EXPECT_FALSE(at(2).is_ready());
  at(2).disk(JournalOf::kGroups).wake();
  EXPECT_TRUE(becomes([&] { return !at(2).is_up(); }));
  EXPECT_EQ(at(2).made().size(), made);
}

TEST_F(MachineLifeTest, a_journal_that_does_not_load_ends_the_start) {
  found(3);
  populate(1, 1, copies(3));
  const std::size_t made = at(2).made().size();
  for (const JournalOf journal : {JournalOf::kMachines, JournalOf::kGroups}) {
    at(2).crash();
    at(2).disk(journal).faults().read_errors = kForGood;
    at(2).start();
    EXPECT_TRUE(becomes([&] { return !at(2).is_up(); }));
    at(2).disk(journal).faults().read_errors = 0;
  }
  EXPECT_EQ(at(2).made().size(), made);
}

TEST_F(MachineLifeTest, a_journal_that_fails_later_stops_the_machine) {
  found(3);
  std::uint64_t group = 0;
  for (const JournalOf journal : {JournalOf::kMachines, JournalOf::kGroups}) {
    at(2).disk(journal).faults().write_errors = 1;
    ++group;
    ASSERT_EQ(create(group, group, copies(3)), ok());
    ASSERT_TRUE(becomes([&] { return !at(2).is_up(); }));
    start(2);
    EXPECT_TRUE(calms_down());
  }
}

}  // namespace
}  // namespace synod::groups::test
