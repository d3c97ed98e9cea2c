// The typed calls of ordered appends. tests/unit/node/streams_test.cpp has the faults.
#include <future>
#include <vector>

#include <gtest/gtest.h>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

using Totals = std::vector<std::future<absl::StatusOr<std::int64_t>>>;

// Each deposit is 1, so the outcome tells its place.
void expect_in_order(Totals& totals) {
  std::int64_t place = 0;
  for (auto& total : totals) ASSERT_EQ(total.get().value_or(-1), ++place);
}

TEST(OrderedAppendsTest, AStreamOfANodeGetsItsOutcomesAndEndsAtAFailure) {
  Threads threads;
  Cluster3 cluster(threads.io);
  AccountNode& node = *cluster.nodes[1];
  AppendOptions ordered;
  ordered.stream = make_ordered_stream();
  Totals totals;
  for (int i = 0; i < 1000; ++i) {
    totals.push_back(node.async_append(Deposit{1}, ordered, asio::use_future));
  }
  AppendOptions too_late = ordered;
  too_late.rounds.last = RoundNum(1);
  auto failed = node.async_append(Deposit{1}, too_late, asio::use_future);
  auto later = node.async_append(Deposit{1}, ordered, asio::use_future);
  expect_in_order(totals);
  EXPECT_EQ(kind_of_error(failed.get().status()), AppendErrorKind::kRangeFull);
  EXPECT_EQ(kind_of_error(later.get().status()), AppendErrorKind::kClosed);
  const auto elsewhere =
      cluster.nodes[0]->async_append(Deposit{1}, ordered, asio::use_future).get();
  EXPECT_EQ(kind_of_error(elsewhere.status()), AppendErrorKind::kInvalid);
  EXPECT_EQ(node.async_append(Deposit{1}, asio::use_future).get().value_or(-1), 1001);
  cluster.shut_down();
}

TEST(OrderedAppendsTest, AClientGoesOnInOrderAtTheNextNode) {
  Threads threads;
  Cluster3 cluster(threads.io);
  auto first = std::make_unique<ClientPort>(*cluster.nodes[0]);
  ClientPort second(*cluster.nodes[1]);
  ASSERT_TRUE(first->listen("127.0.0.1:0").ok() && second.listen("127.0.0.1:0").ok());
  Client<Account> client(
      threads.io,
      {.nodes = {first->address(), second.address()}, .cluster = "accounts", .ordered = true});
  Totals totals;
  for (int i = 0; i < 2000; ++i)
    totals.push_back(client.async_append(Deposit{1}, asio::use_future));
  totals[100].wait();
  first.reset();
  expect_in_order(totals);
  EXPECT_TRUE(client.async_close(asio::use_future).get().ok());
  cluster.shut_down();
}

}  // namespace
}  // namespace synod::test
