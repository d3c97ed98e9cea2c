#include <synod/reflection.hpp>

#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <cereal/types/vector.hpp>

#include "support/orders.hpp"

namespace synod::reflection_test {
namespace {

// clang-format off
struct [[=kGrowing]] OldOrder {
  std::int64_t books = 0;
};
struct [[=kGrowing]] Order {
  std::int64_t books = 0;
  [[=Since{1}]] std::int64_t price = orders::kUsualPrice;
};
struct [[=kSerialized]] Parcel : OldOrder {
  std::vector<Order> orders;
};
// clang-format on
struct Unmarked : OldOrder {};
static_assert(Serializable<Parcel> && !Serializable<Unmarked>);

struct NameList {
  void operator()(const auto& field) { names.emplace_back(field.name); }
  std::vector<std::string> names;
};

Bytes bytes_of(const auto&... values) {
  Bytes bytes;
  (write_value(values, bytes), ...);
  return bytes;
}

TEST(Reflection, TheBytesAreThoseOfAHandWrittenFunction) {
  EXPECT_EQ(bytes_of(OldOrder{3}), bytes_of(orders::OldOrder{3}));
  EXPECT_EQ(bytes_of(Order{3}), bytes_of(orders::Order{3}));
  EXPECT_EQ(bytes_of(Parcel{{1}, {{3, 7}}}),
            bytes_of(orders::OldOrder{1}, std::vector<orders::Order>{{3, 7}}));
}

TEST(Reflection, AValueIsReadBackAndNeedsTheVersionOfItsFields) {
  Bytes bytes;
  EXPECT_EQ(write_value(Parcel{{1}, {{3, 7}}}, bytes), 1);
  Parcel read;
  ASSERT_EQ(decode_value(bytes, read), "");
  EXPECT_EQ(read.books, 1);
  EXPECT_EQ(read.orders.at(0).price, 7);
}

TEST(Reflection, TheFieldsHaveTheirNames) {
  NameList archive;
  Parcel parcel;
  Order order;
  cereal::serialize(archive, parcel);
  cereal::serialize(archive, order);
  EXPECT_EQ(archive.names, (std::vector<std::string>{"books", "orders", "books", "price"}));
}

}  // namespace
}  // namespace synod::reflection_test
