// Consumers of nodes with real journals, in the nodes' process and through a client.
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/feed.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

class FeedOfNodesTest : public ::testing::Test {
 protected:
  static inline const FollowOptions kNoWait{.wait = Duration::zero()};

  FeedOfNodesTest() {
    for (const Member& member : members_) {
      nodes_.push_back(
          make_node(threads_.io, member.id, members_, journal(directory_.part(member.id))));
      // Only the last node keeps what its snapshots replace.
      const std::uint64_t keep_bytes = nodes_.size() == members_.size() ? 1u << 30 : 0;
      nodes_.back()->decorate<Feed>({.keep_bytes = keep_bytes, .memory_bytes = 0});
      EXPECT_TRUE(nodes_.back()->async_start(asio::use_future).get().ok());
      ports_.push_back(std::make_unique<ClientPort>(*nodes_.back()));
      EXPECT_TRUE(ports_.back()->listen("127.0.0.1:0").ok());
      addresses_.push_back(ports_.back()->address());
    }
  }
  void TearDown() override {
    ports_.clear();
    for (const auto& node : nodes_) EXPECT_TRUE(node->async_shut_down(asio::use_future).get().ok());
  }

  // Each node replaces the entry by a snapshot.
  void deposit_and_compact(std::int64_t amount) {
    ASSERT_TRUE(nodes_[0]->async_append(Deposit{amount}, asio::use_future).get().ok());
    for (const auto& node : nodes_) {
      ASSERT_TRUE(node->async_read(kLinearizable, total_of, asio::use_future).get().ok());
      ASSERT_TRUE(node->async_take_snapshot(asio::use_future).get().ok());
    }
  }
  template <class Follow>
  static absl::StatusOr<std::vector<std::int64_t>> amounts_after(RoundNum after, Follow follow) {
    std::vector<std::int64_t> amounts;
    for (;;) {
      const absl::StatusOr<FeedPage<Deposit>> page = follow(after).get();
      if (!page.ok()) return page.status();
      if (page->entries.empty()) return amounts;
      for (const Followed<Deposit>& each : page->entries) amounts.push_back(each.entry.amount);
      after = page->through;
    }
  }
  static auto amounts_at(AccountNode& node, RoundNum after) {
    return amounts_after(after, [&](RoundNum round) {
      return async_follow(node, round, kNoWait, asio::use_future);
    });
  }
  static auto amounts_at(Client<Account>& client, RoundNum after) {
    return amounts_after(after, [&](RoundNum round) {
      return client.async_follow(round, kNoWait, asio::use_future);
    });
  }

  TemporaryDirectory directory_;
  Threads threads_;
  std::vector<Member> members_ = members_on_free_ports(3);
  std::vector<std::unique_ptr<AccountNode>> nodes_;
  std::vector<std::unique_ptr<ClientPort>> ports_;
  std::vector<std::string> addresses_;
};

TEST_F(FeedOfNodesTest, AClientFindsTheNodeThatHasTheEntriesOrStartsFromAView) {
  const std::vector<std::int64_t> all = {1, 2, 3};
  for (const std::int64_t amount : all) deposit_and_compact(amount);
  EXPECT_TRUE(absl::IsOutOfRange(amounts_at(*nodes_[0], RoundNum(0)).status()));
  EXPECT_EQ(amounts_at(*nodes_[2], RoundNum(0)).value(), all);
  Client<Account> client(threads_.io, {.nodes = addresses_, .cluster = "accounts"});
  EXPECT_EQ(amounts_at(client, RoundNum(0)).value(), all);

  const auto total =
      async_read_with_round(*nodes_[1], kLinearizable, total_of, asio::use_future).get();
  ASSERT_EQ(total.value().value, 6);
  release_feed(*nodes_[2], total->round);
  Client<Account> late(threads_.io, {.nodes = addresses_, .cluster = "accounts"});
  const absl::Status gone = amounts_at(late, RoundNum(0)).status();
  EXPECT_TRUE(absl::IsOutOfRange(gone)) << gone;
  const auto answer = late.async_ask_with_round(AtLeast{6}, {}, asio::use_future).get();
  EXPECT_TRUE(answer.value().value);
  ASSERT_TRUE(late.async_append(Deposit{4}, asio::use_future).get().ok());
  EXPECT_EQ(amounts_at(late, answer->round).value(), std::vector<std::int64_t>{4});
  EXPECT_EQ(amounts_at(*nodes_[2], total->round).value(), std::vector<std::int64_t>{4});
}

TEST_F(FeedOfNodesTest, APositionNamesItsClusterAndAWrongOneIsAnError) {
  deposit_and_compact(1);
  Client<Account> client(threads_.io, {.nodes = addresses_, .cluster = "accounts"});
  const FeedPosition right =
      client.async_ask_with_round(AtLeast{1}, {}, asio::use_future).get().value().position();
  EXPECT_EQ(right.cluster, nodes_[2]->async_status(asio::use_future).get().cluster_id);
  EXPECT_EQ(parse_feed_position(to_string(right)), right);
  EXPECT_EQ(parse_feed_position("7@"), std::nullopt);
  deposit_and_compact(2);
  const auto page = async_follow(*nodes_[2], right, kNoWait, asio::use_future).get().value();
  EXPECT_EQ(page.entries.size(), 1U);
  EXPECT_EQ(page.position(), (FeedPosition{page.through, right.cluster}));
  EXPECT_EQ(client.async_follow(right, asio::use_future).get().value().cluster, right.cluster);

  const FeedPosition wrong{right.round, ClusterId(7)};
  for (const absl::Status& status :
       {async_follow(*nodes_[2], wrong, asio::use_future).get().status(),
        client.async_follow(wrong, asio::use_future).get().status()}) {
    EXPECT_TRUE(absl::IsFailedPrecondition(status)) << status;
  }
}

TEST(NodeWithoutFeedTest, SaysWhatItLacks) {
  Threads threads;
  Cluster3 cluster(threads.io);
  const absl::Status refusal =
      async_follow(*cluster.nodes[0], RoundNum(0), asio::use_future).get().status();
  EXPECT_TRUE(absl::IsInvalidArgument(refusal));
  EXPECT_NE(refusal.message().find("decorate<synod::Feed>()"), std::string::npos) << refusal;
  cluster.shut_down();
}

}  // namespace
}  // namespace synod::test
