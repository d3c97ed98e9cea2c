#include "node/address_book.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

Member member_at(std::uint64_t id, std::string address) {
  return {.id = NodeId(id), .address = std::move(address)};
}

std::string entries_of(const AddressBook& book) {
  std::string text;
  for (const Member& member : book.members()) text += to_string(member.id) + member.address + " ";
  return text;
}

TEST(AddressBook, HasTheStatesAddressBeforeTheListedOneAndKeepsThoseThatLeft) {
  AddressBook book({member_at(1, "a"), member_at(2, "b")}, {member_at(3, "c")});
  EXPECT_FALSE(book.follow(nullptr, nullptr));
  EXPECT_EQ(entries_of(book), "1a 2b 3c ");
  const auto cluster = std::make_shared<const Cluster>(Cluster{{member_at(2, "moved")}, {}});
  EXPECT_TRUE(book.follow(cluster, nullptr));
  EXPECT_EQ(entries_of(book), "1a 3c 2moved 2b ");
  EXPECT_FALSE(book.follow(cluster, nullptr));

  const Cluster wanted{{member_at(4, "d")}, {}};
  EXPECT_TRUE(book.follow(cluster, &wanted));
  EXPECT_EQ(entries_of(book), "1a 3c 4d 2moved 2b ");
}

TEST(AddressBook, KeepsTheListedNodesAndTheLast128ThatLeft) {
  AddressBook book({member_at(1, "a")}, {member_at(2, "b")});
  for (std::uint64_t id = 3; id <= 1000; ++id) {
    const auto cluster = std::make_shared<const Cluster>(Cluster{{member_at(id, "x")}, {}});
    ASSERT_TRUE(book.follow(cluster, nullptr));
  }
  std::string expected = "1a 2b ";
  for (int id = 1000 - 128; id <= 1000; ++id) expected += std::to_string(id) + "x ";
  EXPECT_EQ(entries_of(book), expected);
}

}  // namespace
}  // namespace synod
