// The calls of leases, the window and the members, as an application writes them.
#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/window.hpp>

#include "integration/accounts.hpp"
#include "integration/watched_call.hpp"

namespace synod::test {
namespace {

// The entry is a token; the outcome says whether it is the holder's.
struct Shop {
  using Entry = std::uint64_t;
  using Outcome = bool;
  struct Local {
    int refused = 0;
  };

  bool apply(const ApplyContext&, const Entry& token, Local& local) {
    local.refused += leases.is_held("till", token) ? 0 : 1;
    return leases.is_held("till", token);
  }
  auto components() { return std::tie(members, window, leases); }
  template <class Archive>
  void serialize(Archive& /*archive*/) {}

  Membership members;
  Window window;
  Leases leases;
};

std::unique_ptr<Node<Shop>> open_shop(asio::io_context& io, NodeOptions options,
                                      const Member& own) {
  auto node = std::make_unique<Node<Shop>>(io, std::move(options), tcp(own.address), memory());
  decorate_recommended(*node);
  EXPECT_TRUE(node->async_start(asio::use_future).get().ok());
  return node;
}

asio::awaitable<void> run_the_shop(Node<Shop>& node, Member second) {
  using namespace std::chrono_literals;
  const auto& token = asio::use_awaitable;
  absl::StatusOr<Lease> till = co_await async_take_lease(node, "till", 1min, token);
  EXPECT_TRUE(till.value().is_held());
  const std::uint64_t fence = till->token();
  const absl::StatusOr<bool> in_time = co_await node.async_append(fence, token);
  const absl::Status released = co_await async_release_lease(node, *till, token);
  const absl::StatusOr<bool> too_late = co_await node.async_append(fence, token);
  EXPECT_TRUE(in_time.value() && released.ok() && !too_late.value());

  const absl::Status narrowed = co_await async_set_window(node, 16, token);
  const absl::Status added = co_await async_add_member(node, second.id, second.address, token);
  const absl::Status weighed = co_await async_change_members(
      node, MemberChange().set_weight(second.id, 2).within(1min), token);
  EXPECT_TRUE(narrowed.ok() && added.ok() && weighed.ok()) << narrowed << added << weighed;
}

TEST(NodeComponents, CanBeCancelled) {
  using namespace std::chrono_literals;
  asio::io_context io;
  const auto work = asio::make_work_guard(io);
  const std::vector<Member> members = members_on_free_ports(2);
  Node<Shop> node(io, options_of(NodeId(1), {members[0]}), tcp(members[0].address), memory());
  decorate_recommended(node);
  WatchedCall<absl::Status> started;
  node.async_start(started.token());
  ASSERT_TRUE(started.await(io).ok());
  WatchedCall<absl::StatusOr<Lease>> holder;
  async_take_lease(node, "till", 24h, holder.token());
  ASSERT_TRUE(holder.await(io).ok());
  const auto claims = [&] {
    WatchedCall<absl::StatusOr<std::size_t>> read;
    node.async_read([](const Shop& shop) { return shop.leases.find("till")->claims.size(); },
                    read.token());
    return read.await(io).value();
  };

  WatchedCall<absl::StatusOr<Lease>> waiter;
  async_take_lease(node, "till", LeaseOptions(24h, Duration::max()), waiter.token());
  while (claims() < 2) io.poll();
  waiter.signal.emit(asio::cancellation_type::terminal);
  EXPECT_TRUE(absl::IsCancelled(waiter.await_status(io)));
  while (claims() > 1) io.poll();  // It leaves the line.
  EXPECT_TRUE(holder.await(io)->is_held());

  WatchedCall<absl::Status> added;  // The new member never runs.
  async_add_member(node, members[1].id, members[1].address, added.token());
  io.poll();
  added.signal.emit(asio::cancellation_type::terminal);
  EXPECT_EQ(append_error(added.await(io)).value().fate, Fate::kUnknown);
}

TEST(NodeComponents, WorkFromACoroutine) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(2);
  const auto first = open_shop(threads.io, options_of(NodeId(1), {members[0]}), members[0]);
  const auto second = open_shop(
      threads.io, {.id = NodeId(2), .cluster = "accounts", .peers = {members[0]}}, members[1]);
  const auto warnings = std::make_shared<std::string>();
  first->on_event([warnings](const Event& event) {
    if (const auto* const warning = std::get_if<Warning>(&event)) *warnings += warning->text;
  });
  asio::co_spawn(threads.io, run_the_shop(*first, members[1]), asio::use_future).get();
  for (const char* wrong : {"banana", "127.0.0.1", "127.0.0.1:99999", ":7101"}) {
    const absl::Status added = async_add_member(*first, NodeId(3), wrong, asio::use_future).get();
    EXPECT_TRUE(absl::IsInvalidArgument(added)) << wrong << ": " << added;
  }
  auto warned = first->async_read([&](const Shop&) { return *warnings; }, asio::use_future);
  EXPECT_NE(warned.get().value().find("still has the option found_alone"), std::string::npos);

  const NodeStatus status = first->async_status(asio::use_future).get();
  EXPECT_EQ(status.concurrency, 16u);
  EXPECT_EQ(status.cluster->find(NodeId(2))->weight, 2u);
  auto refused =
      first->async_read([&](const Shop&) { return first->local().refused; }, asio::use_future);
  EXPECT_EQ(refused.get().value(), 1);
}

TEST(NodeComponents, ALeaseEndsWithItsNodeAndMayOutliveIt) {
  Lease lease;
  {
    Threads threads;
    const std::vector<Member> members = members_on_free_ports(1);
    const auto node = open_shop(threads.io, options_of(NodeId(1), members), members[0]);
    const std::chrono::minutes minute(1);
    lease = async_take_lease(*node, "till", minute, asio::use_future).get().value();
    auto waiter = async_take_lease(*node, "till", {minute, Duration::max()}, asio::use_future);
    EXPECT_TRUE(lease.is_held());
    EXPECT_TRUE(node->async_shut_down(asio::use_future).get().ok());
    EXPECT_FALSE(waiter.get().ok());
    EXPECT_FALSE(async_set_window(*node, 4, asio::use_future).get().ok());
  }
  EXPECT_TRUE(lease.has_ended());
}

TEST(NodeSettings, FollowEntriesAndSnapshots) {
  TemporaryDirectory directory;
  const std::vector<Member> members = members_on_free_ports(1);
  const auto settings_of_a_life = [&](const std::vector<std::int64_t>& deposits) {
    std::vector<std::int64_t> told;
    Threads threads;
    auto node = make_node(threads.io, NodeId(1), members, journal(directory.part(NodeId(1))));
    node->follow_setting(&Account::total, [&told](std::int64_t total) { told.push_back(total); });
    EXPECT_TRUE(node->async_start(asio::use_future).get().ok());
    for (const std::int64_t amount : deposits) {
      EXPECT_TRUE(node->async_append(Deposit{amount}, asio::use_future).get().ok());
    }
    EXPECT_TRUE(node->async_take_snapshot(asio::use_future).get().ok());
    EXPECT_TRUE(node->async_shut_down(asio::use_future).get().ok());
    return told;
  };
  EXPECT_EQ(settings_of_a_life({5, 0, 2}), (std::vector<std::int64_t>{0, 5, 7}));
  EXPECT_EQ(settings_of_a_life({}), (std::vector<std::int64_t>{0, 7}));
}

TEST(NodeSettings, AnExceptionLeavesRun) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  {
    auto node = make_node(io, NodeId(1), members, memory());
    node->follow_setting(&Account::total,
                         [](std::int64_t) { throw std::range_error("too small"); });
    node->async_start([](const absl::Status&) {});
    EXPECT_THROW(io.run_for(std::chrono::seconds(30)), std::range_error);
  }
  io.run();
}

TEST(NodeComponents, ACallSaysWhichDecorationIsMissing) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  Node<Shop> node(threads.io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  ASSERT_TRUE(node.async_start(asio::use_future).get().ok());
  const NodeId id(2);
  std::future<absl::Status> calls[] = {
      async_remove_member(node, id, asio::use_future),
      async_replace_member(node, id, NodeId(3), "there", asio::use_future),
      async_promote_member(node, id, asio::use_future),
      async_set_address(node, id, "there", asio::use_future),
      async_set_weights(node, {{id, 2}}, asio::use_future)};
  for (auto& call : calls) {
    EXPECT_NE(call.get().message().find("lacks the decoration membership"), std::string::npos);
  }
}

}  // namespace
}  // namespace synod::test
