// How a client finds the groups, and what it leaves behind.
#include <set>

#include <asio/bind_cancellation_slot.hpp>
#include <asio/cancellation_signal.hpp>

#include "unit/groups/client/served_hosts.hpp"

namespace synod::groups::test {
namespace {

class GroupClientTest : public ServedHosts {
 protected:
  std::uint64_t sessions(std::uint64_t group) {
    return node(1, group)->async_status(asio::use_future).get().sessions;
  }
};

TEST_F(GroupClientTest, OneAddressLeadsToGroupsOfAllStatesOnAllMachines) {
  start_all();
  for (std::uint64_t group = 1; group <= 6; ++group) create(group, plan({1 + group % 3}));
  create(7, plan({2, 3}, "rope"));
  GroupClient& client = connect(client_options());
  std::vector<std::future<absl::StatusOr<std::int64_t>>> totals;
  for (std::uint64_t group = 1; group <= 6; ++group)
    totals.push_back(deposit(client, group, 10 * std::ssize(totals)));
  for (std::size_t place = 0; place < 6; ++place)
    EXPECT_EQ(totals[place].get().value(), static_cast<std::int64_t>(10 * place));
  EXPECT_TRUE(
      client.group<Account>(GroupId(2)).async_ask(AtLeast{10}, asio::use_future).get().value());
  EXPECT_FALSE(
      client.group<Account>(GroupId(2)).async_ask(AtLeast{11}, asio::use_future).get().value());
  Client<Rope> rope = client.group<Rope>(GroupId(7), "rope");
  EXPECT_EQ(rope.async_append(std::string("a"), asio::use_future).get().value(), "a");
  EXPECT_EQ(rope.async_append(std::string("b"), asio::use_future).get().value(), "ab");

  const std::size_t before = lines_->with("for shop/").size();
  for (std::uint64_t group = 1; group <= 6; ++group) ASSERT_TRUE(deposit(client, group).get().ok());
  EXPECT_EQ(lines_->with("for shop/").size(), before + 6) << "a later append takes one request";
  EXPECT_THAT(lines_->with("leaving"), ::testing::IsEmpty());
}

TEST_F(GroupClientTest, FollowsTheLead) {
  start_all();
  create(7, plan({1, 2, 3}));
  GroupClient& client = connect(client_options());
  std::int64_t total = 0;
  for (const std::uint64_t id : {3u, 1u, 2u}) {
    EXPECT_TRUE(comes_to_hold([&] {
      if (!node(id, 7)->async_transfer_leadership(NodeId(id), asio::use_future).get().ok())
        return false;
      EXPECT_EQ(deposit(client, 7).get().value(), ++total);
      return lines_->with("append entry").back().find(address(id) + " for shop/7/leader") !=
             std::string::npos;
    })) << "machine "
        << id;
  }
}

TEST_F(GroupClientTest, EachAppendTakesEffectOnceWhileTheOnlyGivenMachineStops) {
  constexpr std::int64_t kAppends = 200;
  start_all();
  for (std::uint64_t group = 1; group <= 3; ++group) create(group, plan({1, 2, 3}));
  create(4, plan({2, 3}));
  create(5, plan({2}));
  create(6, plan({3}));
  GroupClient& client = connect(client_options());
  for (std::uint64_t group = 1; group <= 6; ++group)
    ASSERT_TRUE(deposit(client, group, 0).get().ok());
  std::map<std::uint64_t, std::vector<std::future<absl::StatusOr<std::int64_t>>>> totals;
  for (std::int64_t count = 0; count < kAppends; ++count) {
    if (count == kAppends / 2) stop(1);
    for (std::uint64_t group = 1; group <= 4; ++group)
      totals[group].push_back(deposit(client, group));
  }
  for (auto& [group, futures] : totals) {
    std::set<std::int64_t> seen;
    for (auto& each : futures) seen.insert(each.get().value());
    EXPECT_EQ(std::ssize(seen), kAppends);
    EXPECT_EQ(deposit(client, group, 0).get().value(), kAppends);
  }
}

TEST_F(GroupClientTest, FindsAMachineThatReturnsAtAnotherAddress) {
  is_durable_ = true;
  start_all();
  create(7, plan({2}));
  GroupClient& client = connect(client_options());
  ASSERT_EQ(deposit(client, 7).get().value(), 1);
  stop(2);
  auto waiting = deposit(client, 7);
  address(2) = synod::test::members_on_free_ports(1).front().address;
  start(2);
  EXPECT_EQ(waiting.get().value(), 2);
}

TEST_F(GroupClientTest, PassesAMachineThatHangs) {
  start_all();
  create(7, plan({1}));
  asio::io_context unrun;
  const asio::ip::tcp::acceptor hanging(unrun, {asio::ip::address_v4::loopback(), 0});
  const std::string hangs_at = "127.0.0.1:" + std::to_string(hanging.local_endpoint().port());
  ClientOptions options = client_options();
  options.nodes.insert(options.nodes.begin(), hangs_at);
  options.patience = std::chrono::milliseconds(100);
  GroupClient& client = connect(options);
  EXPECT_EQ(deposit(client, 7).get().value(), 1);
  EXPECT_TRUE(comes_to_hold([&] {
    return deposit(client, 7).get().ok() && !lines_->with("leaving " + hangs_at).empty();
  }));
}

TEST_F(GroupClientTest, KeepsTheSessionsOfFewIdleGroupsAndEndsAllAtItsClose) {
  start_all();
  for (std::uint64_t group = 1; group <= 4; ++group) create(group, plan({1}));
  GroupClient& client = connect(client_options(), {.idle_groups_max = 2});
  for (std::uint64_t group = 1; group <= 4; ++group) ASSERT_TRUE(deposit(client, group).get().ok());
  EXPECT_TRUE(comes_to_hold([&] { return sessions(1) + sessions(2) == 0; }));
  EXPECT_EQ(sessions(3) + sessions(4), 2u);
  EXPECT_EQ(client.group<Account>(GroupId(4)).async_close(asio::use_future).get(),
            absl::OkStatus());
  EXPECT_EQ(sessions(4), 0u);
  EXPECT_EQ(deposit(client, 4).get().value(), 2);
  EXPECT_EQ(client.async_close(asio::use_future).get(), absl::OkStatus());
  EXPECT_EQ(sessions(3) + sessions(4), 0u);
  EXPECT_EQ(kind_of_error(deposit(client, 3).get().status()), AppendErrorKind::kShutDown);
}

TEST_F(GroupClientTest, AnIdleClientKeepsNoExecutorBusy) {
  start_all();
  create(7, plan({2}));
  asio::io_context io;
  GroupClient client(io.get_executor(), client_options());
  for (std::int64_t count = 1; count <= 2; ++count) {
    auto total = deposit(client, 7);
    io.run();
    io.restart();
    EXPECT_EQ(total.get().value(), count);
  }
}

TEST_F(GroupClientTest, AnOrderedClientKeepsTheOrderOfEachGroupAndItsFailure) {
  start_all();
  create(7, plan({1, 2, 3}));
  ClientOptions options = client_options();
  options.ordered = true;
  GroupClient& client = connect(options, {.idle_groups_max = 0});
  const std::vector<Deposit> deposits(100, Deposit{1});
  std::int64_t count = 0;
  for (const auto& total :
       client.group<Account>(GroupId(7)).async_append_all(deposits, asio::use_future).get()) {
    EXPECT_EQ(total.value(), ++count);
  }
  EXPECT_TRUE(absl::IsNotFound(deposit(client, 8).get().status()));
  create(8, plan({1}));
  EXPECT_EQ(kind_of_error(deposit(client, 8).get().status()), AppendErrorKind::kClosed);
  EXPECT_EQ(deposit(client, 7).get().value(), 101);
}

TEST_F(GroupClientTest, WaitingRequestsAreLimitedAndCanBeCancelled) {
  asio::io_context io;
  ClientOptions options = client_options();
  options.requests_max = 1;
  GroupClient client(io.get_executor(), options);
  asio::cancellation_signal signal;
  absl::Status first;
  client.group<Account>(GroupId(1))
      .async_append(Deposit{1}, asio::bind_cancellation_slot(
                                    signal.slot(), [&](const absl::StatusOr<std::int64_t>& total) {
                                      first = total.status();
                                    }));
  auto second = deposit(client, 2);
  while (lines_->with("leaving").empty()) io.run_one();
  signal.emit(asio::cancellation_type::total);
  while (first.ok()) io.run_one();
  EXPECT_THAT(message_of(first), HasSubstr("no effect: the caller cancelled it"));
  io.poll();
  EXPECT_EQ(kind_of_error(second.get().status()), AppendErrorKind::kOverloaded);
}

TEST_F(GroupClientTest, NamesWhatIsWrongWithItsOptions) {
  start(1);
  const auto failure = [&](const std::string& cluster, ClusterId identity, std::uint64_t group) {
    ClientOptions options = client_options();
    options.cluster = cluster;
    options.cluster_id = identity;
    options.patience = std::chrono::milliseconds(100);
    return message_of(deposit(GroupClient(executor(), options), group).get().status());
  };
  EXPECT_THAT(failure("", ClusterId(), 7), HasSubstr("needs ClientOptions::cluster"));
  EXPECT_THAT(failure("shop", ClusterId(1), 7), HasSubstr("cluster_id must be 0"));
  EXPECT_THAT(failure("shop", ClusterId(), 0), HasSubstr("group 0"));
  ClientOptions options = client_options();
  options.cluster = "bank";
  options.patience = std::chrono::milliseconds(100);
  const GroupClient stranger(executor(), options);
  EXPECT_THAT(message_of(deposit(stranger, 7).get().status()),
              HasSubstr("belongs to cluster \"shop\""));
}

}  // namespace
}  // namespace synod::groups::test
