// Every asynchronous call from a coroutine, with arguments that own memory.
#include <chrono>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <gtest/gtest.h>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/io_context.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/use_future.hpp>
#include <asio/version.hpp>
#if ASIO_VERSION >= 102400
#include <asio/as_tuple.hpp>
#include <asio/deferred.hpp>
namespace newer_tokens = asio;
#else
#include <asio/experimental/as_tuple.hpp>
#include <asio/experimental/deferred.hpp>
namespace newer_tokens = asio::experimental;
#endif

#include <synod/in_process_communicator.hpp>

#include "integration/items.hpp"

namespace synod::test {
namespace {

const std::string kLong(100, 'x');  // Has to be allocated.

NodeOptions alone() {
  NodeOptions options;
  options.id = NodeId(1);
  options.cluster = "items";
  options.members = {Member{.id = NodeId(1)}};
  options.found_alone = true;
  options.founding_delay = Duration(0);
  options.found = Found::kAutomatically;
  return options;
}

class NodeInACoroutine : public testing::Test {
 protected:
  // Runs a coroutine to its end, and the node's with it.
  void run(asio::awaitable<void> coroutine) {
    std::future<void> done = asio::co_spawn(io_, std::move(coroutine), asio::use_future);
    io_.run();
    done.get();
  }

  asio::io_context io_;
  InProcessNetwork network_;
  Node<Items> node_{
      io_, alone(),
      [this](const HostContext& context) -> absl::StatusOr<std::unique_ptr<Communicator>> {
        return network_.connect(context.strand);
      },
      memory()};
};

asio::awaitable<void> make_every_call(Node<Items>& node) {
  const absl::Status started = co_await node.async_start(asio::use_awaitable);
  EXPECT_TRUE(started.ok()) << started;

  const Put put{"k", kLong};
  const auto first = co_await node.async_append(put, asio::use_awaitable);
  EXPECT_EQ(first.value_or("?"), "");
  const auto second = co_await node.async_append(put, AppendOptions(), asio::use_awaitable);
  EXPECT_EQ(second.value_or("?"), kLong);
  const auto later = co_await node.async_append(put, newer_tokens::deferred)(asio::use_awaitable);
  EXPECT_EQ(later.value_or("?"), kLong);

  const auto find = [key = std::string("k")](const Items& all) { return all.items.at(key); };
  const auto found = co_await node.async_read(kLinearizable, find, asio::use_awaitable);
  EXPECT_EQ(found.value_or("?"), kLong);
  const auto count = co_await node.async_read(
      kStale, [](const Items& all) { return all.items.size(); }, asio::use_awaitable);
  EXPECT_EQ(count.value_or(0), 1u);

  const Erase erase("k");
  const auto erased = co_await node.async_append(erase, asio::use_awaitable);
  EXPECT_EQ(erased.value_or(0), kLong.size());
  const auto again = co_await node.async_append(erase, AppendOptions(), asio::use_awaitable);
  EXPECT_EQ(again.value_or(1), 0u);

  const auto session = co_await node.async_open_session(asio::use_awaitable);
  EXPECT_TRUE(session.ok()) << session.status();
  const absl::Status ended =
      co_await node.async_end_session(session.value_or(SessionId()), asio::use_awaitable);
  EXPECT_TRUE(ended.ok()) << ended;

  const NodeStatus status = co_await node.async_status(asio::use_awaitable);
  EXPECT_TRUE(status.running);
  const auto snapshot = co_await node.async_take_snapshot(asio::use_awaitable);
  EXPECT_TRUE(snapshot.ok()) << snapshot.status();
  const absl::Status shut_down = co_await node.async_shut_down(asio::use_awaitable);
  EXPECT_TRUE(shut_down.ok()) << shut_down;
  const absl::Status stopped = co_await node.async_wait_stopped(asio::use_awaitable);
  EXPECT_TRUE(stopped.ok()) << stopped;
}

TEST_F(NodeInACoroutine, MakesEveryCall) { run(make_every_call(node_)); }

asio::awaitable<void> make_everything_in_place(Node<Items>& node) {
  (void)co_await node.async_start(asio::use_awaitable);
  const auto put = co_await node.async_append(Put{"k", kLong}, asio::use_awaitable);
  EXPECT_EQ(put.value_or("?"), "");
  const auto found = co_await node.async_read(
      kLinearizable, [key = std::string("k")](const Items& all) { return all.items.at(key); },
      asio::use_awaitable);
  EXPECT_EQ(found.value_or("?"), kLong);
  const auto erased = co_await node.async_append(Erase("k"), asio::use_awaitable);
  EXPECT_EQ(erased.value_or(0), kLong.size());
  (void)co_await node.async_shut_down(asio::use_awaitable);
}

TEST_F(NodeInACoroutine, TakesWhatIsMadeInPlace) { run(make_everything_in_place(node_)); }

// --- Its end -------------------------------------------------------------------------------------

TEST(DeferredAppend, FailsIfItBeginsAfterItsNodeIsGone) {
  asio::io_context io;
  auto node = std::make_unique<Node<Items>>(io, alone(), tcp("127.0.0.1:0"), memory());
  const Put put{"k", kLong};
  auto append = node->async_append(put, newer_tokens::deferred);
  node.reset();
  io.run();
  io.restart();

  std::optional<absl::StatusOr<std::string>> result;
  std::move(append)([&](absl::StatusOr<std::string> ended) { result = std::move(ended); });
  io.run();
  ASSERT_TRUE(result.has_value());
  EXPECT_EQ(append_error(result->status()).value().fate, Fate::kDidNotHappen);
}

asio::awaitable<void> run_a_node(asio::io_context& io, bool in_append,
                                 std::shared_ptr<int> /*held*/) {
  NodeOptions options = alone();
  if (in_append) options.members.push_back({.id = NodeId(2), .address = "127.0.0.1:1"});
  Node<Items> node(io, std::move(options), tcp("127.0.0.1:0"), memory());
  if (in_append) {
    node.async_start([](absl::Status) {});
    const Put put{"k", kLong};
    (void)co_await node.async_append(put, asio::use_awaitable);
  }
  (void)co_await node.async_start(asio::use_awaitable);
  (void)co_await node.async_wait_stopped(asio::use_awaitable);
}

// The coroutine owns the node, and the node has the handler that owns the coroutine.
TEST(NodeCoroutine, ThatWaitsInACallEndsWithItsContext) {
  for (const bool in_append : {false, true}) {
    const auto held = std::make_shared<int>();
    {
      asio::io_context io;
      asio::co_spawn(io, run_a_node(io, in_append, held), asio::detached);
      io.run_for(std::chrono::milliseconds(20));
      EXPECT_GT(held.use_count(), 1);
    }
    EXPECT_EQ(held.use_count(), 1) << in_append;
  }
}

}  // namespace
}  // namespace synod::test
