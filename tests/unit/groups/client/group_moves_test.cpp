// A client while groups move and machines join.
#include "unit/groups/client/served_hosts.hpp"

namespace synod::groups::test {
namespace {

using GroupMovesTest = ServedHosts;

TEST_F(GroupMovesTest, AClientFollowsAGroupToAMachineThatJoinedLater) {
  constexpr std::int64_t kAppendsMax = 2000;
  founders_ = 2;
  start(1);
  start(2);
  create(7, plan({2}, "movable"));
  GroupClient& client = connect(client_options());
  ASSERT_EQ(deposit(client, 7, 1, "movable").get().value(), 1);

  start(3);
  ASSERT_EQ(add_machine(3), absl::OkStatus());
  auto moved = host(1).async_move(GroupId(7), NodeId(2), NodeId(3), asio::use_future);
  std::int64_t total = 1;
  while (total < kAppendsMax && moved.wait_for(Duration::zero()) != std::future_status::ready) {
    ASSERT_EQ(deposit(client, 7, 1, "movable").get().value(), ++total);
  }
  ASSERT_EQ(moved.get(), absl::OkStatus());
  EXPECT_EQ(deposit(client, 7, 1, "movable").get().value(), ++total);
  EXPECT_THAT(lines_->with("append entry").back(), HasSubstr(address(3)));
}

}  // namespace
}  // namespace synod::groups::test
