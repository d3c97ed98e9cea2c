// Nodes as applications use them: appending, reading, remembering, and telling.
#include <future>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>
#include <asio/bind_executor.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_awaitable.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

TEST(Node, ThreeAgreeAndEachAppends) {
  Threads threads;
  Cluster3 cluster(threads.io);
  std::int64_t expected = 0;
  for (std::uint64_t i = 0; i < 9; ++i) {
    expected += 10;
    const absl::StatusOr<std::int64_t> total =
        cluster.nodes[i % 3]->async_append(Deposit{10}, asio::use_future).get();
    ASSERT_TRUE(total.ok()) << total.status();
    EXPECT_EQ(*total, expected);
  }
  for (auto& node : cluster.nodes) {
    const absl::StatusOr<std::int64_t> total =
        node->async_read(kLinearizable, total_of, asio::use_future).get();
    ASSERT_TRUE(total.ok()) << total.status();
    EXPECT_EQ(*total, 90);
    const NodeStatus status = node->async_status(asio::use_future).get();
    EXPECT_TRUE(status.running);
    EXPECT_EQ(status.state_digest, 90u);
    EXPECT_EQ(status.participation, Participation::kActive);
  }
  cluster.shut_down();
}

// Node 4 knows where the others are and nothing else: it learns what they agreed on. The members do
// not know it, so it must not change their state (H29).
TEST(Node, ANodeThatIsNoMemberLearnsNothingAndCannotAppend) {
  Threads threads;
  Cluster3 cluster(threads.io);
  ASSERT_EQ(cluster.nodes[0]->async_append(Deposit{10}, asio::use_future).get().value_or(-1), 10);

  NodeOptions options = options_of(NodeId(4), {});
  options.peers = cluster.members;
  auto joining =
      std::make_unique<AccountNode>(threads.io, std::move(options), tcp("127.0.0.1:0"), memory());
  joining->decorate<Delegation>();
  ASSERT_TRUE(joining->async_start(asio::use_future).get().ok());
  const std::optional<AppendError> refused =
      append_error(joining->async_append(Deposit{7}, asio::use_future).get().status());
  ASSERT_TRUE(refused.has_value());
  EXPECT_EQ(refused->kind, AppendErrorKind::kWrongNode);
  EXPECT_EQ(refused->fate, Fate::kDidNotHappen);
  EXPECT_EQ(cluster.nodes[0]->async_append(Deposit{5}, asio::use_future).get().value_or(-1), 15);
  const absl::Status read =
      joining->async_read(kLinearizable, total_of, asio::use_future).get().status();
  EXPECT_EQ(append_error(read).value().kind, AppendErrorKind::kWrongNode) << read;
  const NodeStatus status = joining->async_status(asio::use_future).get();
  EXPECT_EQ(status.state_digest, 0u);
  ASSERT_NE(status.cluster, nullptr);
  EXPECT_EQ(status.cluster->members.size(), 3u);
  EXPECT_TRUE(joining->async_shut_down(asio::use_future).get().ok());
  cluster.shut_down();
}

asio::awaitable<void> use_as_a_coroutine(AccountNode& node, std::promise<std::string>& done) {
  const Save save{5};
  const absl::StatusOr<std::string> saved = co_await node.async_append(save, asio::use_awaitable);
  const absl::StatusOr<std::int64_t> added =
      co_await node.async_append(Deposit{10}, AppendOptions(), asio::use_awaitable);
  const absl::StatusOr<std::int64_t> read =
      co_await node.async_read(kStale, total_of, asio::use_awaitable);
  done.set_value((saved.ok() ? *saved : saved.status().ToString()) + ", " +
                 std::to_string(added.value_or(-1)) + ", " + std::to_string(read.value_or(-1)));
}

TEST(Node, CallbackFutureAndCoroutineAllWork) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  auto node = make_node(threads.io, NodeId(1), members, memory());
  ASSERT_TRUE(node->async_start(asio::use_future).get().ok());

  std::promise<std::string> coroutine;
  asio::co_spawn(threads.io, use_as_a_coroutine(*node, coroutine), asio::detached);
  EXPECT_EQ(coroutine.get_future().get(), "now 5, 15, 15");

  std::promise<std::int64_t> callback;
  node->async_append(Deposit{10}, [&](absl::StatusOr<std::int64_t> total) {
    callback.set_value(total.value_or(-1));
  });
  EXPECT_EQ(callback.get_future().get(), 25);

  EXPECT_EQ(node->async_append(Deposit{10}, asio::use_future).get().value_or(-1), 35);
}

TEST(Node, AHandlerRunsOnItsOwnExecutor) {
  asio::thread_pool pool(1);  // Outlives the node's threads, which post to it.
  Threads threads;
  std::promise<std::thread::id> pool_thread;
  asio::post(pool, [&] { pool_thread.set_value(std::this_thread::get_id()); });
  const std::vector<Member> members = members_on_free_ports(1);
  auto node = make_node(threads.io, NodeId(1), members, memory());

  std::promise<std::thread::id> handler_thread;
  node->async_start(asio::bind_executor(
      pool, [&](absl::Status) { handler_thread.set_value(std::this_thread::get_id()); }));
  EXPECT_EQ(handler_thread.get_future().get(), pool_thread.get_future().get());
}

TEST(Node, AJournalBringsEverythingBack) {
  const TemporaryDirectory directory;
  const auto storage = [&](NodeId id) { return journal(directory.part(id)); };
  std::vector<Member> members;
  {
    Threads threads;
    Cluster3 cluster(threads.io, storage);
    members = cluster.members;
    for (std::uint64_t i = 0; i < 3; ++i) {
      const auto total = cluster.nodes[i]->async_append(Deposit{10}, asio::use_future).get();
      ASSERT_TRUE(total.ok()) << total.status();
    }
    cluster.shut_down();
  }
  Threads threads;
  Cluster3 cluster(threads.io, storage);
  for (auto& node : cluster.nodes) {
    const auto total = node->async_read(kLinearizable, total_of, asio::use_future).get();
    ASSERT_TRUE(total.ok()) << total.status();
    EXPECT_EQ(*total, 30);
  }
  cluster.shut_down();
}

// A repeat may be of an entry that another answer has already called done.
TEST(Node, AStoppedNodeDoesNotKnowTheFateOfARepeat) {
  Threads threads;
  Cluster3 cluster(threads.io);
  const absl::StatusOr<SessionId> session =
      cluster.nodes[0]->async_open_session(asio::use_future).get();
  ASSERT_TRUE(session.ok()) << session.status();
  AppendOptions options;
  options.session = SessionEntry{*session, 1, 1, true};
  EXPECT_TRUE(cluster.nodes[0]->async_append(Deposit{10}, options, asio::use_future).get().ok());
  cluster.shut_down();

  options.session->is_first = false;
  const absl::Status repeated =
      cluster.nodes[0]->async_append(Deposit{10}, options, asio::use_future).get().status();
  ASSERT_TRUE(append_error(repeated).has_value()) << repeated;
  EXPECT_EQ(append_error(repeated)->fate, Fate::kUnknown);

  options.session = SessionEntry{*session, 2, 2, true};
  const absl::Status refused =
      cluster.nodes[0]->async_append(Deposit{10}, options, asio::use_future).get().status();
  ASSERT_TRUE(append_error(refused).has_value()) << refused;
  EXPECT_EQ(append_error(refused)->fate, Fate::kDidNotHappen);
}

// Takes the entries of the state, and never knows what becomes of them.
class Loser final : public Decoration {
 public:
  std::string_view name() const override { return "loser"; }
  AppendVerdict on_append(DecorationContext& context, const AppendRequest& request) override {
    if (request.entry.kind != EntryKind::kState) return AppendVerdict::kProceed;
    context.fail(request.entry.id, {.kind = AppendErrorKind::kUnacceptable});
    return AppendVerdict::kTaken;
  }
};

// AppendOptions::certain_within begins when the time-out ends, here the node's usual one. So a
// microsecond does not end before the entry is lost, and the node asks the log.
TEST(Node, TheLimitOfCertaintyBeginsWhenTheUsualTimeOutEnds) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(threads.io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  node.decorate<Loser>();
  ASSERT_TRUE(node.async_start(asio::use_future).get().ok());
  // The first append opens the node's row. So the second one needs no leader.
  ASSERT_FALSE(node.async_append(Deposit{10}, asio::use_future).get().ok());
  AppendOptions options;
  options.importance = Importance::kMaintainLeadership;
  options.until_certain = true;
  options.certain_within = Duration(1);
  const absl::Status lost =
      node.async_append(Deposit{10}, options, asio::use_future).get().status();
  ASSERT_TRUE(append_error(lost).has_value()) << lost;
  EXPECT_EQ(append_error(lost)->fate, Fate::kDidNotHappen);
}

TEST(Node, ObserversSeeWhatHappens) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  auto node = make_node(io, NodeId(1), members, memory());
  std::vector<std::int64_t> effects;
  int applied = 0;
  node->on_applied(
      [&](const AppliedEffect<Account>& effect) { effects.push_back(effect.outcome); });
  node->on_event([&](const Event& event) { applied += std::holds_alternative<Applied>(event); });
  node->async_start([&](absl::Status) {
    node->async_append(Deposit{10}, [&](absl::StatusOr<std::int64_t>) {
      node->async_shut_down([](absl::Status) {});
    });
  });
  io.run();
  EXPECT_EQ(effects, std::vector<std::int64_t>{10});
  EXPECT_GE(applied, 1);
}

TEST(Node, ASnapshotTravels) {
  Threads threads;
  const std::vector<Member> members = members_on_free_ports(1);
  auto node = make_node(threads.io, NodeId(1), members, memory());
  std::promise<void> installed;
  node->on_event([&installed](const Event& event) {
    if (std::holds_alternative<Installed>(event)) installed.set_value();
  });
  ASSERT_TRUE(node->async_start(asio::use_future).get().ok());
  ASSERT_TRUE(node->async_append(Deposit{10}, asio::use_future).get().ok());
  const absl::StatusOr<SnapshotPtr> snapshot = node->async_copy_snapshot(asio::use_future).get();
  ASSERT_TRUE(snapshot.ok()) << snapshot.status();
  node->eject("on purpose");
  const auto lost = node->async_read(kStale, total_of, asio::use_future).get();
  EXPECT_FALSE(lost.ok());
  node->install_snapshot(*snapshot);
  installed.get_future().wait();
  EXPECT_EQ(node->async_read(kStale, total_of, asio::use_future).get().value_or(-1), 10);
}

TEST(NodeDeathTest, DecoratingARunningNodeIsABrokenInvariant) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_DEATH(
      {
        asio::io_context io;
        const std::vector<Member> members = members_on_free_ports(1);
        AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
        node.async_start([](absl::Status) {});
        node.decorate<Delegation>();
      },
      "before the node starts");
}

TEST(Node, TheLeadGoesToTheNamedMemberAndToNoStranger) {
  Threads threads;
  Cluster3 cluster(threads.io);
  for (auto& node : cluster.nodes) {
    ASSERT_TRUE(node->async_append(Deposit{10}, asio::use_future).get().ok());
  }
  AccountNode& asked = *cluster.nodes[0];
  const auto leader = [&] { return asked.async_status(asio::use_future).get().leader.id(); };
  const NodeId successor(leader() == NodeId(2) ? 3 : 2);
  const absl::Status moved = asked.async_transfer_leadership(successor, asio::use_future).get();
  EXPECT_TRUE(moved.ok()) << moved;
  EXPECT_EQ(leader(), successor);
  EXPECT_FALSE(asked.async_transfer_leadership(NodeId(9), asio::use_future).get().ok());
  cluster.shut_down();
}

}  // namespace
}  // namespace synod::test
