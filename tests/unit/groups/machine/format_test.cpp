// A group follows the format of group 0 (ADR 45).
#include "groups/backup/first_memory.hpp"
#include "unit/groups/machine/fleet.hpp"

namespace synod::groups::test {
namespace {

class FormatTest : public FleetTest {
 protected:
  // Only an import gives the simulated machines a group of an older format.
  void import_group_1(std::uint8_t format) {
    GenesisMap genesis;
    genesis.members = {{{NodeId(1)}, Incarnation(1)}};
    genesis.version.format = format;
    protocol::Salvage salvage(ClusterId::of("old"));
    ASSERT_EQ(salvage.add({{GenesisRecord{genesis}}, nullptr}).refusal, "");
    ImportFile& file = at(2).imports()[GroupId(1)];
    file.memory = salvage.finish(NodeId(2), Incarnation(0x3'0000'0003)).memory;
    file.label = {ClusterId::of(simulated::kSiteName), "fixed", 3,
                  replace_founders(file.memory, {site.founders, {}})};
    at(2).kill();
    start(2);
    ASSERT_TRUE(becomes([this] { return at(2).imports().empty(); }));
    run(seconds(30));
    ASSERT_EQ(add(1), 1u);
    run(seconds(30));
  }
  Version version() { return at(2).node(GroupId(1))->runner().view().version; }
};

TEST_F(FormatTest, a_group_follows_group_0_with_its_next_entry_and_does_not_wake_for_that) {
  site.format = kOldestLiveFormat;
  found(3);
  ASSERT_NO_FATAL_FAILURE(import_group_1(kOldestLiveFormat));
  EXPECT_EQ(version(), (Version{kOldestLiveFormat, 0}));
  site.format = kNewestFormat;
  run(seconds(10));
  EXPECT_EQ(version(), (Version{kOldestLiveFormat, 0}));
  EXPECT_EQ(add(1), 2u);
  run(seconds(1));
  EXPECT_EQ(version(), (Version{kNewestFormat, 0}));
}

TEST_F(FormatTest, old_data_gets_no_later_format_than_group_0_has) {
  site.format = kOldestLiveFormat;
  found(3);
  ASSERT_NO_FATAL_FAILURE(import_group_1(8));
  EXPECT_EQ(version(), (Version{kOldestLiveFormat, 0}));
}

}  // namespace
}  // namespace synod::groups::test
