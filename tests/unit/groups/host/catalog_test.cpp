#include "groups/catalog.hpp"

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
    return std::get<Catalog::Outcome>(catalog_.apply({round_, {}}, entry_of(change), local_))
        .status();
  }
  absl::Status create(std::uint64_t group, std::uint64_t machine = 1, std::uint64_t max = 1000) {
    return apply(Creation{GroupId(group), {"kind", {{NodeId(machine)}}}, max});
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

TEST_F(CatalogTest, an_unknown_entry_is_not_skipped) {
  EXPECT_TRUE(std::holds_alternative<Eject>(catalog_.apply({}, Payload::copy_of("\x09"), local_)));
}

}  // namespace
}  // namespace synod::groups
