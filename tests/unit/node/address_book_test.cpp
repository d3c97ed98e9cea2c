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

}  // namespace
}  // namespace synod
