#include "groups/catalog/catalog.hpp"

#include <sstream>

#include <gmock/gmock.h>
#include <cereal/archives/binary.hpp>

#include <synod/prng.hpp>

namespace synod::groups {
namespace {

using absl::StatusCode;

class CatalogTest : public ::testing::Test {
 protected:
  absl::Status apply(const CatalogChange& change) {
    round_ = round_.next();
    return std::get<Catalog::Outcome>(catalog_.apply({round_, {}}, entry_of({change}), local_))
        .status();
  }
  absl::Status create(std::uint64_t group, std::uint64_t machine = 1, std::uint64_t max = 1000) {
    return apply(Creation{{GroupId(group)}, {"kind", {{NodeId(machine)}}}, max});
  }
  void reload() {
    std::stringstream bytes;
    cereal::BinaryOutputArchive{bytes}(catalog_);
    catalog_ = {};
    cereal::BinaryInputArchive{bytes}(catalog_);
  }

  Catalog catalog_;
  Catalog::Local local_;
  RoundNum round_;
};

TEST_F(CatalogTest, a_creation_may_be_repeated_only_with_the_same_plan) {
  ASSERT_TRUE(create(7).ok());
  EXPECT_TRUE(create(7).ok());
  EXPECT_EQ(create(7, 2).code(), StatusCode::kAlreadyExists);
  EXPECT_EQ(catalog_.changed_in(), RoundNum(1));
}

TEST_F(CatalogTest, the_first_founding_counts) {
  ASSERT_TRUE(create(7).ok());
  ASSERT_TRUE(apply(Foundation{GroupId(7), ClusterId(1)}).ok());
  ASSERT_TRUE(apply(Foundation{GroupId(7), ClusterId(2)}).ok());
  ASSERT_TRUE(create(7).ok());
  reload();
  EXPECT_EQ(catalog_.find(GroupId(7))->identity, ClusterId(1));
}

TEST_F(CatalogTest, a_late_entry_does_not_bring_a_removed_group_back) {
  ASSERT_TRUE(create(7).ok());
  ASSERT_TRUE(apply(Removal{GroupId(7)}).ok());
  reload();
  EXPECT_EQ(create(7).code(), StatusCode::kFailedPrecondition);
  EXPECT_TRUE(apply(Foundation{GroupId(7), ClusterId(1)}).ok());
  EXPECT_TRUE(apply(Removal{GroupId(7)}).ok());
  EXPECT_EQ(catalog_.find(GroupId(7)), nullptr);
  EXPECT_EQ(apply(Removal{GroupId(8)}).code(), StatusCode::kNotFound);
}

TEST_F(CatalogTest, exactly_the_removed_ids_count_as_removed) {
  const std::uint64_t first = GroupId::max().value() - 39;
  Prng prng(1);
  std::set<std::uint64_t> removed;
  for (int step = 0; step < 200; ++step) {
    const std::uint64_t group = first + prng.next() % 40;
    ASSERT_EQ(create(group).ok(), removed.insert(group).second);
    ASSERT_TRUE(apply(Removal{GroupId(group)}).ok());
    for (std::uint64_t each = first - 1; each != 0; ++each) {
      ASSERT_EQ(catalog_.is_removed(GroupId(each)), removed.contains(each));
    }
  }
}

TEST_F(CatalogTest, consecutive_removed_ids_take_no_space) {
  for (const std::uint64_t parity : {0u, 1u}) {
    for (std::uint64_t group = 1 + parity; group <= 1000; group += 2) {
      ASSERT_TRUE(create(group).ok());
      ASSERT_TRUE(apply(Removal{GroupId(group)}).ok());
    }
  }
  std::stringstream bytes;
  cereal::BinaryOutputArchive{bytes}(catalog_);
  EXPECT_LT(bytes.str().size(), 32u);
}

TEST_F(CatalogTest, the_limit_counts_the_groups_of_each_machine) {
  ASSERT_TRUE(create(1, 1, 2).ok());
  ASSERT_TRUE(create(2, 1, 2).ok());
  reload();
  EXPECT_EQ(create(3, 1, 2),
            absl::ResourceExhaustedError(
                "cannot create group 3: machine 1 has 2 groups, and HostOptions::groups_max is 2"));
  EXPECT_TRUE(create(4, 2, 2).ok());
  ASSERT_TRUE(apply(Removal{GroupId(1)}).ok());
  EXPECT_TRUE(create(3, 1, 2).ok());
}

TEST_F(CatalogTest, a_move_ends_when_quorums_of_its_members_report_it_and_not_an_earlier_one) {
  const GroupId group(7);
  const GroupPlan plan{"kind", {{NodeId(1)}, {NodeId(2)}, {NodeId(3)}}};
  ASSERT_TRUE(apply(Creation{{group}, plan, 9}).ok());
  ASSERT_TRUE(apply(Foundation{group, ClusterId(1), NodeId(1), true}).ok());
  ASSERT_TRUE(apply(Departure{group, NodeId(1), NodeId(4), 9}).ok());
  for (const auto& [move, machine] : {std::pair(1u, 1u), {1u, 2u}, {1u, 2u}, {0u, 3u}}) {
    ASSERT_TRUE(apply(Arrival{group, move, NodeId(machine), true}).ok());
  }
  reload();
  ASSERT_TRUE(catalog_.moving().contains(group));
  ASSERT_TRUE(apply(Arrival{group, 1, NodeId(4), true}).ok());
  EXPECT_FALSE(catalog_.find(group)->has_copy_on(NodeId(1)));
  EXPECT_EQ(catalog_.loads().at(NodeId(4)).leads, 1);
}

TEST_F(CatalogTest, a_group_that_gains_the_component_moves_only_when_all_members_have_it) {
  const GroupId group(7);
  ASSERT_TRUE(apply(Creation{{group}, {"kind", {{NodeId(1)}, {NodeId(2)}}}, 9}).ok());
  ASSERT_TRUE(apply(Foundation{group, ClusterId(1), NodeId(1), false}).ok());
  ASSERT_TRUE(apply(Foundation{group, ClusterId(1), NodeId(1), true}).ok());
  EXPECT_FALSE(catalog_.find(group)->can_move);
  ASSERT_TRUE(apply(Foundation{group, ClusterId(1), NodeId(2), true}).ok());
  EXPECT_TRUE(catalog_.find(group)->can_move);
}

TEST_F(CatalogTest, a_restored_group_has_only_the_survivor_unless_it_cannot_move) {
  const GroupPlan plan{"kind", {{NodeId(1)}, {NodeId(2)}}};
  ASSERT_TRUE(apply(Creation{{GroupId(7), GroupId(8)}, plan, 9}).ok());
  for (const std::uint64_t group : {7u, 8u}) {
    ASSERT_TRUE(apply(Foundation{GroupId(group), ClusterId(1), NodeId(1), group == 7}).ok());
    ASSERT_TRUE(catalog_.change(Restoration{GroupId(group), NodeId(2), ClusterId(5)}).ok());
  }
  reload();
  const GroupRecord& restored = *catalog_.find(GroupId(7));
  EXPECT_EQ(restored.identity, ClusterId(5));
  EXPECT_EQ(restored.members, std::vector<Member>{{NodeId(2)}});
  EXPECT_EQ(restored.copies_wanted(), 2u);
  EXPECT_EQ(catalog_.find(GroupId(8))->members, plan.members);
}

TEST_F(CatalogTest, only_the_present_attempt_at_a_founding_counts) {
  const GroupId group(7);
  const std::vector<Member> two = {{NodeId(1)}, {NodeId(2)}};
  ASSERT_TRUE(apply(Creation{{group}, {"kind", {{NodeId(1)}, {NodeId(2)}, {NodeId(3)}}}, 9}).ok());
  ASSERT_TRUE(apply(Refounding{group, 1, two, "first"}).ok());
  ASSERT_TRUE(apply(Clearance{group, 1, NodeId(1)}).ok());
  ASSERT_TRUE(apply(Refounding{group, 2, two, "second"}).ok());
  reload();
  const Foundation old{group, ClusterId(1), NodeId(3), true};
  for (const CatalogChange& late :
       CatalogChanges{old, LaterFoundation{old, 1}, Refounding{group, 1, two, "first"},
                      Clearance{group, 1, NodeId(1)}, Clearance{group, 2, NodeId(2)}}) {
    ASSERT_TRUE(apply(late).ok());
  }
  EXPECT_EQ(catalog_.find(group)->identity, ClusterId());
  EXPECT_THAT(catalog_.find(group)->annex.uncleared,
              ::testing::UnorderedElementsAre(NodeId(1), NodeId(3)));
  ASSERT_TRUE(apply(LaterFoundation{{group, ClusterId(2), NodeId(2), true}, 2}).ok());
  ASSERT_TRUE(apply(Refounding{group, 3, two, "third"}).ok());
  EXPECT_EQ(catalog_.find(group)->identity, ClusterId(2));
  EXPECT_EQ(catalog_.find(group)->cluster, "second");
  ASSERT_TRUE(catalog_.change(Restoration{group, NodeId(3), ClusterId(5)}).ok());
  EXPECT_FALSE(catalog_.find(group)->is_uncleared(NodeId(3)));
}

TEST_F(CatalogTest, a_snapshot_has_more_than_older_programs_read_only_after_a_change_of_format_9) {
  const auto bytes = [this] {
    std::stringstream saved;
    cereal::BinaryOutputArchive{saved}(catalog_);
    return saved.str().size();
  };
  ASSERT_TRUE(create(7).ok());
  const std::size_t plain = bytes();
  ASSERT_TRUE(apply(Siting{NodeId(1), {"east", "4"}}).ok());
  ASSERT_TRUE(apply(Suspension{GroupId(7), true}).ok());
  reload();
  EXPECT_EQ(catalog_.domains().at(NodeId(1)).rack, "4");
  EXPECT_TRUE(catalog_.find(GroupId(7))->annex.is_suspended);
  ASSERT_TRUE(apply(Siting{NodeId(1), {}}).ok());
  ASSERT_TRUE(apply(Suspension{GroupId(7), false}).ok());
  EXPECT_EQ(bytes(), plain);
}

TEST_F(CatalogTest, an_unknown_entry_is_not_skipped) {
  EXPECT_TRUE(
      std::holds_alternative<Eject>(catalog_.apply({}, Payload::copy_of("\x01\x63\x01"), local_)));
}

}  // namespace
}  // namespace synod::groups
