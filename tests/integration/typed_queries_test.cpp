// Each kind of query has its own type of answer, at a node and at a client.
#include <expected>
#include <optional>
#include <variant>

#include <gtest/gtest.h>
#include <cereal/types/variant.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/in_process_cluster.hpp>

namespace synod::typed_queries_test {
namespace {

enum class Failure : std::uint8_t { kEmpty, kTooMany };

struct Count {
  void serialize(auto& /*archive*/) {}
};
struct Last {
  void serialize(auto& /*archive*/) {}
};
struct Reaches {
  std::int64_t count = 0;
  void serialize(auto& archive) { archive(count); }
};

struct Pile {
  using Entry = std::int32_t;
  using Outcome = std::expected<void, Failure>;
  using Query = std::variant<Count, Last, Reaches>;

  Outcome apply(const ApplyContext& context, Entry entry) {
    if (entry > 9) return std::unexpected(Failure::kTooMany);
    last = entry;
    ++count;
    context.notify("count");
    return {};
  }
  [[nodiscard]] std::int64_t answer(const Count& /*query*/) const { return count; }
  [[nodiscard]] std::expected<std::int32_t, Failure> answer(const Last& /*query*/) const {
    if (count == 0) return std::unexpected(Failure::kEmpty);
    return last;
  }
  void answer(const Reaches& /*query*/) const {}
  [[nodiscard]] std::optional<QueryTopic> waits_for(const Reaches& query) const {
    return count < query.count ? std::optional<QueryTopic>("count") : std::nullopt;
  }
  void serialize(auto& archive) { archive(count, last); }

  std::int64_t count = 0;
  std::int32_t last = 0;
};

// The client of a release that had one type of answer for all queries.
struct OldPile {
  using Entry = std::int32_t;
  using Outcome = Pile::Outcome;
  using Query = std::variant<Count>;
  [[nodiscard]] static std::int64_t answer(const Query& /*query*/) { return 0; }
};

TEST(TypedQueries, AClusterInTheProcessGivesEachAnswerAsItIs) {
  InProcessCluster<Pile> cluster;
  EXPECT_EQ(cluster.ask(Last()).value(), std::unexpected(Failure::kEmpty));
  EXPECT_EQ(cluster.append(10).value(), std::unexpected(Failure::kTooMany));
  EXPECT_TRUE(cluster.append(7).value().has_value());
  EXPECT_EQ(cluster.ask(Last()).value(), 7);
  EXPECT_EQ(cluster.ask(Count()).value(), 1);
  EXPECT_EQ(cluster.ask(Reaches{1}), absl::OkStatus());
}

TEST(TypedQueries, SoDoesAClient) {
  std::optional<ClientPort> port;
  InProcessCluster<Pile> cluster(
      {.nodes = 1, .before_start = [&port](Node<Pile>& node) { port.emplace(node); }});
  const absl::Cleanup close_port = [&port] { port.reset(); };
  ASSERT_EQ(port->listen("127.0.0.1:0"), absl::OkStatus());
  asio::thread_pool pool(1);
  const ClientOptions options{
      .nodes = {port->address()}, .cluster = "test", .timeout = std::chrono::minutes(1)};
  Client<Pile> client(pool, options);
  const auto& future = asio::use_future;

  auto reached = client.async_ask(Reaches{1}, future);
  EXPECT_EQ(client.async_ask(Last(), future).get().value(), std::unexpected(Failure::kEmpty));
  EXPECT_EQ(client.async_append(10, future).get().value(), std::unexpected(Failure::kTooMany));
  EXPECT_EQ(reached.wait_for(std::chrono::seconds(0)), std::future_status::timeout);
  EXPECT_TRUE(client.async_append(7, future).get().value().has_value());
  EXPECT_EQ(reached.get(), absl::OkStatus());
  EXPECT_EQ(client.async_ask_with_round(Last(), {}, future).get().value().value, 7);

  Client<OldPile> old_client(pool, options);
  EXPECT_EQ(old_client.async_ask(Count(), future).get().value(), 1);
  EXPECT_EQ(old_client.async_close(future).get(), absl::OkStatus());
  EXPECT_EQ(client.async_close(future).get(), absl::OkStatus());
}

}  // namespace
}  // namespace synod::typed_queries_test
