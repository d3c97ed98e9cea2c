// The recovery of a group on disk, after damage has taken the checkpoint of its log.
#include "groups/tools/journal/group_salvage.hpp"

#include <gmock/gmock.h>

#include "unit/tools/recovery_sources.hpp"

namespace synod::testing {
namespace {

// One letter for each entry of the recovered group, or else the error.
std::string recovered_group(const std::vector<SnapshotPtr>& snapshots) {
  const groups::GroupId group(7);
  groups::Catalog catalog;
  EXPECT_EQ(catalog.change(groups::Creation{{group}, {"kind", {{NodeId(1)}}}, 1}),
            absl::OkStatus());
  tools::MachineSource source{"data"};
  tools::GroupRemains& remains = source.groups[group];
  remains.logs.push_back({{acceptance(6, 1, 'f')}, RoundNum()});
  for (const SnapshotPtr& each : snapshots) {
    remains.snapshots.push_back(
        {each->round, [each] { return absl::StatusOr<SnapshotPtr>(each); }});
  }
  const auto salvaged = tools::salvage_group(group, catalog, "name", NodeId(1), {&source});
  return salvaged.ok() ? letters_in(salvaged->log.memory.records) : salvaged.status().ToString();
}

TEST(GroupSalvageTest, AStubSaysWhichBackupIsNeeded) {
  const auto asks = ::testing::HasSubstr("add a new backup");
  EXPECT_THAT(recovered_group({stub_of(5)}), asks);
  EXPECT_THAT(recovered_group({stub_of(5), whole_snapshot_of(4)}), asks);
  EXPECT_EQ(recovered_group({stub_of(5), whole_snapshot_of(5)}), "f");
  EXPECT_EQ(recovered_group({stub_of(6), whole_snapshot_of(5)}), "f");
  EXPECT_THAT(recovered_group({stub_of(6, {RoundNum(3)}), whole_snapshot_of(5)}), asks)
      << "the backup has applied a void round";
}

}  // namespace
}  // namespace synod::testing
