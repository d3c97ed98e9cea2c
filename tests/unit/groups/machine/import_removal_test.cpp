// A group is removed while its import waits for the disk, or before its machine has noticed it.
#include "groups/backup/first_memory.hpp"
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

class ImportRemovalTest : public FleetTest {
 protected:
  void SetUp() override { found(3); }

  // Returns when machine 2 has just opened the storage of group 1.
  void begin_import() {
    GenesisMap genesis;
    genesis.members = {{{NodeId(1)}, Incarnation(1)}};
    genesis.version.format = site.format;
    protocol::Salvage salvage(ClusterId::of("old"));
    ASSERT_EQ(salvage.add({{GenesisRecord{genesis}}, nullptr}).refusal, "");
    ImportFile& file = at(2).imports()[GroupId(1)];
    file.memory = salvage.finish(NodeId(2), Incarnation(3)).memory;
    file.label = {ClusterId::of(simulated::kSiteName), "fixed", 3,
                  replace_founders(file.memory, {site.founders, {}})};
    at(2).kill();
    at(2).start();
    for (int step = 0; step < 100'000 && at(2).stored().empty(); ++step) site.scheduler.run_one();
    ASSERT_FALSE(at(2).stored().empty());
  }

  SimulatedDisk& disk() { return at(2).disk(JournalOf::kGroups); }

  void remove_and_wake_the_disk() {
    run(seconds(10));
    ASSERT_NE(record(1).import_attempt, 0u);
    ASSERT_EQ(remove(1), ok());
    run(seconds(10));
    std::string trace;
    site.trace = [&trace](std::string_view line) { trace += line; };
    disk().wake();
    run(seconds(30));
    site.trace = nullptr;
    EXPECT_THAT(trace, ::testing::HasSubstr("the import ends"));
    EXPECT_EQ(trace.find("the import fills a storage"), std::string::npos);
    EXPECT_TRUE(at(2).imports().empty());
    EXPECT_THAT(at(2).stored(), ::testing::IsEmpty());
    EXPECT_FALSE(at(2).has_failed_group());
  }
};

TEST_F(ImportRemovalTest, the_machine_waits_until_the_import_has_closed_the_storage) {
  ASSERT_NO_FATAL_FAILURE(begin_import());
  disk().faults().hung = true;
  remove_and_wake_the_disk();
}

TEST_F(ImportRemovalTest, an_import_that_still_erases_an_earlier_attempt_makes_no_storage) {
  ASSERT_NO_FATAL_FAILURE(begin_import());
  cut_off(2);
  run(seconds(1));
  at(2).kill();
  at(2).start();
  run(seconds(1));
  disk().faults().hung = true;
  cut_off(2, false);
  remove_and_wake_the_disk();
}

TEST_F(ImportRemovalTest, a_machine_that_reads_the_catalog_only_after_the_removal_erases_it) {
  at(2).refuse_reads(true);
  ASSERT_NO_FATAL_FAILURE(begin_import());
  ASSERT_TRUE(becomes([this] { return at(2).imports().empty(); }));
  ASSERT_EQ(remove(1), ok());
  run(seconds(10));
  ASSERT_THAT(at(2).stored(), ::testing::SizeIs(1));
  at(2).refuse_reads(false);
  run(seconds(10));
  EXPECT_THAT(at(2).stored(), ::testing::IsEmpty());
}

}  // namespace
}  // namespace synod::groups::test
