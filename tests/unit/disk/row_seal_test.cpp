#include "disk/row_seal.hpp"

#include <map>

#include <gtest/gtest.h>

#include "protocol/snapshots/head_rows.hpp"

namespace synod::disk {
namespace {

HeadRow head_at(std::uint64_t round) {
  protocol::SnapshotHead head;
  head.round = head.membership.known_to = RoundNum(round);
  head.membership.genesis.members = {{.member = {.id = NodeId(1)}, .incarnation = Incarnation(1)}};
  head.origins = protocol::Origins(head.membership.genesis.origins_max);
  return protocol::head_row(head.round, protocol::encode_head(head));
}

HeadRow text_row(std::uint64_t key, std::string_view text) {
  return {.key = key, .value = Payload::copy_of(std::as_bytes(std::span(text)))};
}

class RowSealTest : public ::testing::Test {
 protected:
  void SetUp() override {
    commit({head_at(5), protocol::name_row(ClusterId::of("name")), text_row(kFieldsRow, "fields")});
  }
  // As a release without seals commits.
  void write(const std::vector<HeadRow>& rows) {
    for (const HeadRow& row : rows) {
      table_[row.key] = row.value;
      if (row.value.size() == 0) table_.erase(row.key);
    }
  }
  void commit(const std::vector<HeadRow>& rows) {
    const RowSeal::Change change = seal_.prepare(rows);
    write(change.rows);
    seal_.commit(change);
  }
  [[nodiscard]] std::vector<HeadRow> rows() const {
    std::vector<HeadRow> all;
    all.reserve(table_.size());
    for (const auto& [key, value] : table_) all.push_back({.key = key, .value = value});
    return all;
  }

  std::map<std::uint64_t, Payload> table_;
  RowSeal seal_;
};

TEST_F(RowSealTest, EachFlippedBitOfAValueBreaksIt) {
  ASSERT_FALSE(has_broken_seal(rows()));
  for (std::size_t row = 0; row < table_.size(); ++row) {
    for (std::size_t bit = 0; bit < 8 * rows()[row].value.size(); ++bit) {
      std::vector<HeadRow> damaged = rows();
      Bytes bytes(damaged[row].value.bytes().begin(), damaged[row].value.bytes().end());
      bytes[bit / 8] ^= std::byte{1} << bit % 8;
      damaged[row].value = Payload::of(std::move(bytes));
      EXPECT_TRUE(has_broken_seal(damaged)) << "row " << row << ", bit " << bit;
    }
  }
}

TEST_F(RowSealTest, ARowThatIsMissingOrMovedBreaksIt) {
  commit({text_row(kOriginRows + 2, "origin")});
  std::vector<HeadRow> damaged = rows();
  damaged.back().key += 1;
  EXPECT_TRUE(has_broken_seal(damaged));
  damaged.pop_back();
  EXPECT_TRUE(has_broken_seal(damaged));
  damaged = rows();
  damaged.erase(damaged.begin());
  EXPECT_TRUE(has_broken_seal(damaged));
}

TEST_F(RowSealTest, FollowsChangesAndIgnoresACommitThatFailed) {
  commit({head_at(6), text_row(kOriginRows + 2, "one"), text_row(kOriginRows + 3, "two")});
  (void)seal_.prepare(std::vector{head_at(7), text_row(kOriginRows + 3, "never")});
  commit({text_row(kOriginRows + 2, "")});
  EXPECT_FALSE(has_broken_seal(rows()));
  seal_ = RowSeal(rows());
  commit({text_row(kOriginRows + 3, "three")});
  EXPECT_FALSE(has_broken_seal(rows()));
}

TEST_F(RowSealTest, AnOperatorMayDeleteTheMarkOfDistrust) {
  commit({text_row(kDistrustRow, "\1")});
  EXPECT_FALSE(has_broken_seal(rows()));
  write({text_row(kDistrustRow, "")});
  EXPECT_FALSE(has_broken_seal(rows()));
}

TEST_F(RowSealTest, AReleaseWithoutSealsMayRunInBetween) {
  ASSERT_EQ(protocol::decode_rows(rows()).value().name, ClusterId::of("name"));
  write({head_at(9), text_row(kFieldsRow, "later")});
  EXPECT_FALSE(has_broken_seal(rows()));
  seal_ = RowSeal(rows());
  commit({head_at(10)});
  EXPECT_FALSE(has_broken_seal(rows()));
  write({text_row(kFieldsRow, "other")});
  EXPECT_TRUE(has_broken_seal(rows()));
}

TEST_F(RowSealTest, RowsWithoutASealGetOneWithTheNextCommit) {
  write({protocol::name_row(ClusterId::of("name"))});
  EXPECT_FALSE(has_broken_seal(rows()));
  seal_ = RowSeal(rows());
  commit({head_at(6)});
  EXPECT_EQ(protocol::decode_rows(rows()).value().name, ClusterId::of("name"));
  write({text_row(kFieldsRow, "other")});
  EXPECT_TRUE(has_broken_seal(rows()));
}

TEST_F(RowSealTest, AnEarlierHeadBreaksIt) {
  write({head_at(4)});
  EXPECT_TRUE(has_broken_seal(rows()));
}

}  // namespace
}  // namespace synod::disk
