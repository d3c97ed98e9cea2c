#include <synod/added_fields.hpp>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <cereal/types/vector.hpp>

#include <synod/detail/state_adapter.hpp>

#include "support/orders.hpp"

namespace synod::added_fields_test {
namespace {

using orders::OldOrder;
using orders::Order;
using ::testing::HasSubstr;

Bytes bytes_of(const auto& value) {
  Bytes bytes;
  write_value(value, bytes);
  return bytes;
}

struct Parcel {
  std::vector<Order> orders;
  std::int32_t weight = 0;
  void serialize(auto& archive) {
    added_fields(archive, *this, since(0, "orders", &Parcel::orders),
                 since(2, "weight", &Parcel::weight));
  }
};

struct Tree {
  std::vector<Tree> children;
  void serialize(auto& archive) {
    added_fields(archive, *this, since(1, "children", &Tree::children));
  }
};

struct NameList {
  void operator()(const auto& field) { names.emplace_back(field.name); }
  std::vector<std::string> names;
};

TEST(AddedFields, TheBytesNeverChange) {
  Bytes expected;
  ByteWriter out(expected);
  out.u64(3);
  out.u8(1);
  out.u8(0);
  out.u64(8);
  out.u64(7);
  EXPECT_EQ(bytes_of(Order{3, 7}), expected);
}

TEST(AddedFields, AFieldAtItsDefaultLeavesTheOldBytes) {
  EXPECT_EQ(bytes_of(Order{3}), bytes_of(OldOrder{3}));
  Order read{1, 1};
  EXPECT_EQ(decode_value(bytes_of(OldOrder{3}), read), "");
  EXPECT_EQ(read, (Order{3, orders::kUsualPrice}));
  EXPECT_EQ(decode_value(bytes_of(Order{3, 0}), read), "");
  EXPECT_EQ(read, (Order{3, 0}));
}

TEST(AddedFields, OnlyAReplyMayHaveAnUnknownField) {
  const Bytes bytes = bytes_of(std::vector<Order>{{1, 7}, {2, 8}});
  std::vector<OldOrder> read;
  EXPECT_THAT(decode_value(bytes, read), HasSubstr("does not know"));
  ASSERT_EQ(decode_reply(bytes, read), "");
  EXPECT_EQ(read.at(1).books, 2);
}

TEST(AddedFields, WriterAndReaderFindTheVersionAtAnyDepth) {
  const std::vector<std::pair<Parcel, int>> cases = {
      {{{{1}}, 0}, 0}, {{{{1}, {1, 7}}, 0}, 1}, {{{{1, 7}}, 9}, 2}, {{{}, 9}, 2}};
  for (const auto& [parcel, version] : cases) {
    Bytes bytes;
    EXPECT_EQ(write_value(parcel, bytes), version);
    Parcel read;
    guarded::Growth growth;
    EXPECT_EQ(guarded::read(bytes, read, growth), "");
    EXPECT_EQ(growth.needed, version);
    EXPECT_EQ(read.orders, parcel.orders);
    EXPECT_EQ(read.weight, parcel.weight);
  }
}

// An older node could not read such an entry, although its value says nothing new.
TEST(AddedFields, AFieldThatSpellsOutItsDefaultNeedsItsVersion) {
  Bytes bytes = bytes_of(Order{3, 7});
  bytes[bytes.size() - 8] = std::byte{orders::kUsualPrice};
  Order read;
  guarded::Growth growth;
  EXPECT_EQ(guarded::read(bytes, read, growth), "");
  EXPECT_EQ(read, Order{3});
  EXPECT_EQ(growth.needed, 1);
}

TEST(AddedFields, DamagedBytesAreRefused) {
  const Bytes whole = bytes_of(Parcel{{{1, 7}}, 9});
  Parcel read;
  for (std::size_t size = 0; size < whole.size(); ++size)
    EXPECT_NE(decode_reply(std::span(whole).first(size), read), "") << size;
  Bytes twice = whole;
  twice[whole.size() - 13] = std::byte{0};
  EXPECT_THAT(decode_reply(twice, read), HasSubstr("out of order"));
}

TEST(AddedFields, TheLimitOnNestingHoldsAcrossThem) {
  Tree tree;
  Bytes bytes = bytes_of(tree);
  for (std::size_t level = 0; level < guarded::kDepthMax; ++level) {
    Tree parent;
    parent.children.push_back(std::move(tree));
    tree = std::move(parent);
    Bytes outer;
    ByteWriter out(outer);
    out.u8(1);
    out.u8(0);
    out.u64(8 + bytes.size());
    out.u64(1);
    out.raw(bytes);
    bytes = std::move(outer);
  }
  EXPECT_THROW(bytes_of(tree), cereal::Exception);
  EXPECT_THAT(decode_value(bytes, tree), HasSubstr("nested too deeply"));
}

TEST(AddedFields, AnotherArchiveSeesOrdinaryFields) {
  NameList archive;
  Order().serialize(archive);
  EXPECT_THAT(archive.names, ::testing::ElementsAre("books", "price"));
}

TEST(AddedFields, ASnapshotRefusesAFieldOfALaterVersion) {
  Bytes bytes;
  EXPECT_NO_THROW(write_value(Order{3}, bytes, 0));
  EXPECT_NO_THROW(write_value(Order{3, 7}, bytes, 1));
  EXPECT_THROW(write_value(Order{3, 7}, bytes, 0), cereal::Exception);
}

TEST(AddedFields, AnOutcomeIsKeptAndHashedLikeAnOldOneUntilTheUpgrade) {
  StateAdapter<orders::OldShop> older(std::make_unique<orders::OldShop>());
  StateAdapter<orders::Shop> newer(std::make_unique<orders::Shop>());
  const Entry entry{
      .id = {}, .kind = EntryKind::kState, .payload = Payload::of(bytes_of(Order{3}))};
  const auto kept_by = [&entry](StateMachine& state, std::uint64_t round) {
    Bytes bytes;
    EXPECT_FALSE(state.apply(RoundNum(round), entry).ejected);
    EXPECT_TRUE(state.save_outcome(bytes));
    return bytes;
  };
  EXPECT_EQ(kept_by(newer, 1), kept_by(older, 1));
  EXPECT_EQ(newer.hash_outcome(), older.hash_outcome());
  newer.set_version(1);
  EXPECT_EQ(kept_by(newer, 2), bytes_of(Order{6, 2 * orders::kUsualPrice}));
  EXPECT_EQ(kept_by(older, 2), bytes_of(OldOrder{6}));
  EXPECT_NE(newer.hash_outcome(), older.hash_outcome());
}

}  // namespace
}  // namespace synod::added_fields_test
