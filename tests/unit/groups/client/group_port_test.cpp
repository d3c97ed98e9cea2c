// What the port of a host serves, and what it refuses.
#include "groups/client/group_dispatcher.hpp"
#include "unit/groups/client/served_hosts.hpp"

namespace synod::groups::test {
namespace {

using GroupPortTest = ServedHosts;

TEST_F(GroupPortTest, AnUnknownOrRemovedGroupIsNotFound) {
  start_all();
  GroupClient& client = connect(client_options());
  const absl::Status unknown = deposit(client, 7).get().status();
  EXPECT_TRUE(absl::IsNotFound(unknown)) << unknown;
  EXPECT_EQ(append_error(unknown)->fate, Fate::kDidNotHappen);
  create(7, plan({1}));
  EXPECT_EQ(deposit(client, 7).get().value(), 1);
  ASSERT_TRUE(host(1).async_remove(GroupId(7), asio::use_future).get().ok());
  const absl::Status removed = deposit(client, 7).get().status();
  EXPECT_TRUE(absl::IsNotFound(removed)) << removed;
  EXPECT_THAT(message_of(removed), HasSubstr("removed"));
  EXPECT_EQ(client.async_close(asio::use_future).get(), absl::OkStatus());
}

TEST_F(GroupPortTest, RequestsForUnknownGroupsAppendNothingToTheCatalog) {
  start_all();
  create(1, plan({1}));
  GroupClient& client = connect(client_options());
  ASSERT_TRUE(deposit(client, 1).get().ok());
  const auto applied = [&] {
    return host(1).async_status(asio::use_future).get().machines.applied.value();
  };
  const std::uint64_t before = applied();
  std::vector<std::future<absl::StatusOr<std::int64_t>>> totals;
  for (std::uint64_t group = 2; group < 2000; ++group) totals.push_back(deposit(client, group));
  for (auto& total : totals) ASSERT_TRUE(absl::IsNotFound(total.get().status()));
  EXPECT_LT(applied(), before + 100);
}

// Its executor never runs, so all calls wait.
class FloodedDispatcherTest : public ::testing::Test {
 protected:
  void send(std::uint64_t group) {
    client_detail::Request request;
    request.name = "shop/" + std::to_string(group);
    dispatcher_->route(
        request, [] { return std::string(); },
        [this, group](const auto&... /*answer*/) { ++refused_[group]; });
  }

  std::map<std::uint64_t, int> refused_;

 private:
  asio::io_context io_;
  Host host_{io_.get_executor(), {.machines = {.cluster = "shop"}}, tcp("127.0.0.1:0"), memories()};
  std::shared_ptr<GroupDispatcher> dispatcher_ =
      std::make_shared<GroupDispatcher>(host_, GroupPortOptions());
};

TEST_F(FloodedDispatcherTest, SparesTheGroupsWhoseCallsAreRecent) {
  for (int count = 0; count < 16'000; ++count) send(7);
  for (int count = 0; count < 1'000; ++count) send(1);
  EXPECT_EQ(refused_[7], 16'000);
  EXPECT_EQ(refused_[1], 0);
}

TEST_F(FloodedDispatcherTest, LooksUpALimitedNumberOfUnknownGroups) {
  for (std::uint64_t group = 1; group <= 16'385; ++group) send(group);
  EXPECT_THAT(refused_, ::testing::ElementsAre(::testing::Pair(16'385u, 1)));
}

TEST_F(GroupPortTest, WaitsForAGroupThatStarts) {
  is_durable_ = true;
  start_all();
  create(1, plan({1}));
  GroupClient& client = connect(client_options());
  stop(3);
  create(7, plan({1, 3}));
  auto waiting = deposit(client, 7);
  EXPECT_EQ(deposit(client, 1).get().value(), 1);
  start(3);
  EXPECT_EQ(waiting.get().value(), 1);
}

TEST_F(GroupPortTest, AStuckGroupLeavesRoomOnItsConnection) {
  adjust_ = [](std::uint64_t /*id*/, GroupPortOptions& options) { options.port.requests_max = 16; };
  start_all();
  create(1, plan({1}));
  create(7, plan({1, 3}));
  ClientOptions options = client_options();
  options.patience = kLong;
  options.timeout = kLong / 2;
  GroupClient& client = connect(options);
  for (const std::uint64_t group : {1u, 7u}) ASSERT_TRUE(deposit(client, group).get().ok());
  stop(3);
  Client<Account> stuck = client.group<Account>(GroupId(7));
  for (int count = 0; count < 100; ++count)
    stuck.async_ask(AtLeast{1}, [](const absl::StatusOr<bool>& /*answer*/) {});
  EXPECT_TRUE(comes_to_hold([&] {
    return deposit(client, 1).get().value() > 0 && !lines_->with("share of the port").empty();
  }));
  EXPECT_TRUE(deposit(client, 1).get().ok());
  // Otherwise the client would try for long to end that session.
  ASSERT_TRUE(host(1).async_remove(GroupId(7), asio::use_future).get().ok());
}

TEST_F(GroupPortTest, ServesOnlyTheKindsThatItOffers) {
  start_all();
  create(1, plan({1}, "private"));
  create(2, plan({1}, "mistaken"));
  GroupClient& client = connect(client_options());
  EXPECT_THAT(message_of(deposit(client, 1).get().status()),
              HasSubstr("no GroupPort::offer() for the kind \"private\""));
  EXPECT_THAT(message_of(deposit(client, 2, 1, "mistaken").get().status()),
              HasSubstr("different states"));
}

TEST_F(GroupPortTest, AGroupTakesNoEntryOfAnotherKind) {
  start_all();
  create(1, plan({1}));
  create(2, plan({1}, "movable"));
  GroupClient& client = connect(client_options());
  EXPECT_THAT(message_of(deposit(client, 2).get().status()),
              HasSubstr("is of the kind \"movable\", not \"account\""));
  EXPECT_THAT(message_of(deposit(client, 1, 1, "movable").get().status()),
              HasSubstr("is of the kind \"account\", not \"movable\""));
  EXPECT_EQ(deposit(client, 1).get().value(), 1);
  EXPECT_EQ(deposit(client, 2, 1, "movable").get().value(), 1);
  EXPECT_EQ(deposit(client, 2, 1, "*").get().value(), 2);
}

TEST_F(GroupPortTest, AnOrdinaryClientReachesOneGroupByItsName) {
  start_all();
  create(7, plan({2, 3}));
  const auto append_to = [&](const std::string& name) {
    ClientOptions options = client_options();
    options.nodes.push_back(address(3));
    options.cluster = name;
    const asio::any_io_executor pool = executor();
    Client<Account> client(pool, options);
    absl::StatusOr<std::int64_t> total = client.async_append(Deposit{5}, asio::use_future).get();
    client.async_close(asio::use_future).wait();
    return total;
  };
  EXPECT_EQ(append_to("shop/7").value(), 5);
  for (const char* const name : {"shop", "shop/0", "shop/07"}) {
    EXPECT_THAT(message_of(append_to(name).status()), HasSubstr("serves many groups")) << name;
  }
  EXPECT_THAT(message_of(append_to("shop/8").status()), HasSubstr("group 8"));
  EXPECT_THAT(message_of(append_to("shop/groups").status()), HasSubstr("no valid request"));
}

TEST_F(GroupPortTest, ClientsChangeGroupsOnlyWhereThatIsAllowed) {
  adjust_ = [](std::uint64_t id, GroupPortOptions& options) {
    options.clients_change_groups = id == 1;
  };
  start_all();
  GroupClient& client = connect(client_options());
  EXPECT_EQ(client.async_create(GroupId(7), plan({2}), asio::use_future).get(), absl::OkStatus());
  EXPECT_EQ(deposit(client, 7).get().value(), 1);
  EXPECT_TRUE(absl::IsAlreadyExists(
      client.async_create(GroupId(7), plan({2}, "rope"), asio::use_future).get()));
  EXPECT_TRUE(absl::IsInvalidArgument(
      client.async_create(GroupId(8), plan({2}, "?"), asio::use_future).get()));

  ClientOptions options = client_options();
  options.nodes = {address(2)};
  GroupClient other(executor(), options);
  const absl::Status refused = other.async_remove(GroupId(7), asio::use_future).get();
  EXPECT_TRUE(absl::IsPermissionDenied(refused)) << refused;
  EXPECT_THAT(message_of(refused), HasSubstr("clients_change_groups"));
  EXPECT_EQ(client.async_remove(GroupId(7), asio::use_future).get(), absl::OkStatus());
  EXPECT_TRUE(absl::IsNotFound(client.async_remove(GroupId(8), asio::use_future).get()));
}

TEST_F(GroupPortTest, AdvertisesTheHostOfItsMachineForAllInterfaces) {
  adjust_ = [this](std::uint64_t id, GroupPortOptions& options) {
    options.advertise = "0.0.0.0" + address(id).substr(address(id).find(':'));
  };
  start_all();
  create(7, plan({2}));
  GroupClient& client = connect(client_options());
  EXPECT_EQ(deposit(client, 7).get().value(), 1);
  EXPECT_THAT(lines_->with("append entry").back(), HasSubstr(address(2)));

  Host other(executor(), {}, tcp("127.0.0.1:0"), memories());
  GroupPort port(other, {.advertise = "nowhere"});
  EXPECT_THAT(message_of(port.listen("127.0.0.1:0")), HasSubstr("advertise: nowhere"));
}

}  // namespace
}  // namespace synod::groups::test
