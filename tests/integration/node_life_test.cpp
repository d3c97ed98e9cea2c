// How nodes begin and end, also at bad moments.
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <synod/node_link.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

TEST(Node, TwoClustersShareOneIoContext) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(2);
  std::vector<std::unique_ptr<AccountNode>> nodes;
  std::vector<std::int64_t> totals;
  for (const Member& member : members) {
    NodeOptions options = options_of(member.id, {member});
    options.cluster = "alone " + to_string(member.id);
    nodes.push_back(
        std::make_unique<AccountNode>(io, std::move(options), tcp(member.address), memory()));
    AccountNode& node = *nodes.back();
    node.async_start([&](absl::Status status) {
      ASSERT_TRUE(status.ok()) << status;
      node.async_append(Deposit{10}, [&](absl::StatusOr<std::int64_t> total) {
        totals.push_back(total.value_or(-1));
        node.async_shut_down([](absl::Status) {});
      });
    });
  }
  io.run();  // Returns, because nothing of a node that was shut down is left.
  EXPECT_EQ(totals, (std::vector<std::int64_t>{10, 10}));
}

TEST(Node, AStartWithAFutureNeedsNoWorkGuard) {
  asio::io_context io;
  const TemporaryDirectory directory;
  const std::vector<Member> members = members_on_free_ports(1);
  const auto node = make_node(io, NodeId(1), members, journal(directory.part(NodeId(1))));
  std::future<absl::Status> started = node->async_start(asio::use_future);
  while (started.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    ASSERT_GT(io.run_one(), 0u);
  }
  EXPECT_TRUE(started.get().ok());
  node->async_shut_down([](absl::Status) {});
  io.run();
}

TEST(Node, RefusesADecorationThatItHasAlready) {
  asio::io_context io;
  const auto node = make_node(io, NodeId(1), members_on_free_ports(1), memory());
  node->decorate<Delegation>();
  absl::Status started;
  node->async_start([&](absl::Status status) { started = std::move(status); });
  io.run();
  EXPECT_THAT(std::string(started.message()), ::testing::HasSubstr("delegation twice"));
}

// One turn completes all three; the handlers are called one after the other, and what one of them
// throws leaves run(), as with Asio's own operations, and takes nothing from the others.
TEST(Node, AHandlerThatThrowsTakesNothingFromTheOthers) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  std::vector<std::int64_t> heard;
  node.async_start([&](absl::Status status) {
    ASSERT_TRUE(status.ok()) << status;
    for (std::uint64_t low = 1; low <= 3; ++low) {
      node.async_append(Deposit{10}, [&heard, low](absl::StatusOr<std::int64_t> total) {
        heard.push_back(total.value_or(-1));
        if (low < 3) throw low;
      });
    }
  });
  int thrown = 0;
  while (heard.size() < 3) {
    try {
      io.run_one();
    } catch (std::uint64_t) {
      ++thrown;
    }
  }
  EXPECT_EQ(thrown, 2);
  EXPECT_EQ(heard, (std::vector<std::int64_t>{10, 20, 30}));
}

TEST(Node, WorkThatThrowsThroughALinkTakesNothingFromTheAppends) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  std::int64_t total = 0;
  node.async_start([](absl::Status status) { ASSERT_TRUE(status.ok()) << status; });
  const auto throws = [](const std::shared_ptr<NodeLink>& link, auto /*done*/) {
    link->run([](const auto& /*decorations*/) { throw std::runtime_error("work"); });
  };
  node.async_call<absl::Status>(throws, [](absl::Status) {});
  node.async_append(Deposit{10}, [&](absl::StatusOr<std::int64_t> result) {
    total = result.value_or(-1);
    node.async_shut_down([](absl::Status) {});
  });
  EXPECT_THROW(io.run(), std::runtime_error);
  io.run();
  EXPECT_EQ(total, 10);
}

TEST(Node, AnObserverThatComesLaterSeesTheVotes) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  int votes = 0;
  node.async_start([&](const absl::Status& status) { ASSERT_TRUE(status.ok()) << status; });
  node.async_append(Deposit{10}, [&](const absl::StatusOr<std::int64_t>& /*total*/) {
    EXPECT_TRUE(node.leader().is_self());
    EXPECT_EQ(node.leader().coord, node.view().leader.coord);
    node.on_event(
        [&](const Event& event) { votes += std::holds_alternative<VoteReceived>(event); });
    node.async_append(Deposit{10}, [&](const absl::StatusOr<std::int64_t>& /*total*/) {
      node.async_shut_down([](const absl::Status& /*status*/) {});
    });
  });
  io.run();
  EXPECT_EQ(votes, 1);
}

// A service that watches for warnings was blind after its observer had thrown once.
TEST(Node, AnObserverThatThrowsIsCalledAgain) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  int events = 0;
  int effects = 0;
  node.on_event([&](const Event& event) {
    if (!std::holds_alternative<Applied>(event)) return;
    ++events;
    throw std::runtime_error("an event");
  });
  node.on_applied([&](const AppliedEffect<Account>&) {
    ++effects;
    throw std::runtime_error("an effect");
  });
  std::vector<std::int64_t> totals;
  node.async_start([&](absl::Status status) { ASSERT_TRUE(status.ok()) << status; });
  for (int i = 0; i < 3; ++i) {
    node.async_append(Deposit{10}, [&](absl::StatusOr<std::int64_t> total) {
      totals.push_back(total.value_or(-1));
      if (totals.size() == 3) node.async_shut_down([](absl::Status) {});
    });
  }
  int thrown = 0;
  while (!io.stopped()) {
    try {
      io.run();
    } catch (const std::runtime_error&) {
      ++thrown;
    }
  }
  EXPECT_EQ(totals, (std::vector<std::int64_t>{10, 20, 30}));
  EXPECT_EQ(effects, 3);
  EXPECT_GE(events, 3);
  EXPECT_EQ(thrown, events + effects);
}

TEST(Node, WhatIsAskedForDuringTheStartWaitsForItsEnd) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  absl::StatusOr<std::int64_t> appended;
  absl::StatusOr<std::int64_t> read;
  node.async_start([](absl::Status) {});
  node.async_append(Deposit{10}, [&](absl::StatusOr<std::int64_t> total) {
    appended = total;
    node.async_read({}, total_of, [&](absl::StatusOr<std::int64_t> value) {
      read = value;
      node.async_shut_down([](absl::Status) {});
    });
  });
  io.run();
  EXPECT_EQ(appended.value_or(-1), 10) << appended.status();
  EXPECT_EQ(read.value_or(-1), 10) << read.status();
}

TEST(Node, AStartThatFailsSaysWhyAndLeavesNothingRunning) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  asio::ip::tcp::acceptor taken(io, asio::ip::tcp::endpoint(asio::ip::address_v4::loopback(), 0));
  AccountNode node(io, options_of(NodeId(1), members),
                   tcp("127.0.0.1:" + std::to_string(taken.local_endpoint().port())), memory());
  absl::Status started;
  absl::Status stopped;
  std::optional<AppendErrorKind> append;
  node.async_start([&](absl::Status status) { started = status; });
  node.async_wait_stopped([&](absl::Status status) { stopped = status; });
  node.async_append(Deposit{1}, [&](absl::StatusOr<std::int64_t> total) {
    append = kind_of_error(total.status());
  });
  io.run();
  EXPECT_FALSE(started.ok());
  EXPECT_EQ(stopped, started);
  EXPECT_EQ(append, AppendErrorKind::kShutDown);
}

TEST(Node, OptionsThatCannotBeAreRefused) {
  const auto refusal = [](NodeOptions options) {
    asio::io_context io;
    AccountNode node(io, std::move(options), tcp("127.0.0.1:0"), memory());
    absl::Status started;
    node.async_start([&](absl::Status status) { started = status; });
    io.run();
    EXPECT_EQ(started.code(), absl::StatusCode::kInvalidArgument);
    return std::string(started.message());
  };
  EXPECT_THAT(refusal({.cluster = "accounts"}), ::testing::HasSubstr("NodeOptions::id"));
  const std::vector<Member> others = {{.id = NodeId(2), .address = "127.0.0.1:1"}};
  EXPECT_THAT(refusal({.id = NodeId(1), .cluster = "accounts", .members = others}),
              ::testing::HasSubstr("does not contain this node"));
  NodeOptions hasty = {.id = NodeId(1), .cluster = "accounts"};
  hasty.tuning.retransmit_after = Duration::zero();
  EXPECT_THAT(refusal(std::move(hasty)),
              ::testing::HasSubstr("retransmit_after must be greater than zero"));
  // No append could ever complete.
  EXPECT_THAT(refusal({.id = NodeId(1), .cluster = "accounts", .tuning = {.origins_max = 8}}),
              ::testing::HasSubstr("origins_max"));
}

TEST(Node, BeforeTheStartNothingHappens) {
  asio::io_context io;
  const std::vector<Member> members = members_on_free_ports(1);
  AccountNode node(io, options_of(NodeId(1), members), tcp(members[0].address), memory());
  std::optional<AppendErrorKind> append;
  node.async_append(Deposit{1}, [&](absl::StatusOr<std::int64_t> total) {
    append = kind_of_error(total.status());
  });
  std::optional<AppendErrorKind> end;
  node.async_end_session(SessionId{ClusterId(), {RoundNum(1), 0}},
                         [&](absl::Status status) { end = kind_of_error(status); });
  io.run();
  EXPECT_EQ(append, AppendErrorKind::kNoState);
  EXPECT_EQ(end, AppendErrorKind::kNoState);
}

// One of three alone: whatever it is asked for waits.
struct Lonely {
  explicit Lonely(asio::io_context& io) : members(members_on_free_ports(3)) {
    node = make_node(io, NodeId(1), members, memory());
    node->async_start([this](absl::Status status) { started = status; });
    node->async_append(Deposit{1}, [this](absl::StatusOr<std::int64_t> total) {
      append = kind_of_error(total.status());
    });
    node->async_read(kLinearizable, total_of, [this](absl::StatusOr<std::int64_t> total) {
      read = kind_of_error(total.status());
    });
    node->async_wait_stopped([this](absl::Status status) { stopped = status; });
  }

  std::vector<Member> members;
  std::unique_ptr<AccountNode> node;
  std::optional<absl::Status> started;
  std::optional<absl::Status> stopped;
  std::optional<AppendErrorKind> append;
  std::optional<AppendErrorKind> read;
};

// It would answer from the state before the first entry, which may be that of no cluster.
TEST(Node, BeforeTheClusterIsFoundedNoReadIsAnswered) {
  asio::io_context io;
  Lonely lonely(io);
  absl::Status stale;
  lonely.node->async_read(kStale, total_of, [&](absl::StatusOr<std::int64_t> total) {
    stale = total.status();
    lonely.node->async_shut_down([](absl::Status) {});
  });
  io.run();
  EXPECT_EQ(lonely.started, absl::OkStatus());
  EXPECT_EQ(kind_of_error(stale), AppendErrorKind::kNoState) << stale;
}

// It may soon find the cluster of the session. A client would take "wrong-node" for an answer.
TEST(Node, BeforeItKnowsItsClusterANodeJudgesNoSession) {
  asio::io_context io;
  Lonely lonely(io);
  AppendOptions options;
  options.session = SessionEntry{{ClusterId(5), {RoundNum(12), 0}}, 1, 1, false};
  std::optional<AppendError> repeat;
  lonely.node->async_append(Deposit{1}, options, [&](absl::StatusOr<std::int64_t> total) {
    repeat = append_error(total.status());
  });
  std::optional<AppendErrorKind> end;
  lonely.node->async_end_session(options.session->session, [&](absl::Status ended) {
    end = kind_of_error(ended);
    lonely.node->async_shut_down([](absl::Status) {});
  });
  io.run();
  ASSERT_TRUE(repeat.has_value());
  EXPECT_EQ(repeat->kind, AppendErrorKind::kNoState);
  EXPECT_EQ(repeat->fate, Fate::kUnknown);
  EXPECT_EQ(end, AppendErrorKind::kNoState);
}

TEST(Node, ShuttingDownEndsWhatWaits) {
  asio::io_context io;
  Lonely lonely(io);
  std::optional<absl::Status> ended;
  lonely.node->async_shut_down([&](absl::Status status) { ended = status; });
  io.run();
  EXPECT_EQ(lonely.started, absl::OkStatus());
  EXPECT_EQ(lonely.append, AppendErrorKind::kShutDown);
  EXPECT_EQ(lonely.read, AppendErrorKind::kShutDown);
  EXPECT_EQ(lonely.stopped, absl::OkStatus());
  EXPECT_EQ(ended, absl::OkStatus());
}

// The first node still exists when the second one takes its address and its directory.
TEST(Node, TheNextNodeMayStartAsSoonAsOneHasShutDown) {
  asio::io_context io;
  const TemporaryDirectory directory;
  const std::vector<Member> members = members_on_free_ports(1);
  const auto make = [&] {
    return std::make_unique<AccountNode>(io, options_of(NodeId(1), members),
                                         tcp(members[0].address),
                                         journal(directory.part(NodeId(1))));
  };
  const auto first = make();
  const auto second = make();
  absl::Status restarted = absl::UnknownError("not started");
  first->async_start([&](const absl::Status& started) {
    ASSERT_TRUE(started.ok()) << started;
    first->async_shut_down([&](const absl::Status&) {
      second->async_start([&](absl::Status status) {
        restarted = std::move(status);
        second->async_shut_down([](const absl::Status&) {});
      });
    });
  });
  io.run();
  EXPECT_EQ(restarted, absl::OkStatus());
}

TEST(Node, DestroyingEndsWhatWaitsWithoutBlocking) {
  asio::io_context io;
  Lonely lonely(io);
  lonely.node.reset();  // Nothing runs the context yet: blocking would be for ever.
  EXPECT_EQ(lonely.append, std::nullopt);
  io.run();
  EXPECT_EQ(lonely.append, AppendErrorKind::kShutDown);
  EXPECT_EQ(lonely.read, AppendErrorKind::kShutDown);
  EXPECT_EQ(lonely.stopped, absl::OkStatus());
}

TEST(Node, DestroyingWhileThreadsRunEndsWhatWaits) {
  Threads threads;
  auto members = members_on_free_ports(3);
  auto node = make_node(threads.io, NodeId(1), members, memory());
  ASSERT_TRUE(node->async_start(asio::use_future).get().ok());
  auto append = node->async_append(Deposit{1}, asio::use_future);
  node.reset();
  EXPECT_EQ(kind_of_error(append.get().status()), AppendErrorKind::kShutDown);
  threads.finish();
}

TEST(Node, AContextMayGoWithEverythingInIt) {
  std::optional<Lonely> lonely;
  bool heard = false;
  {
    asio::io_context io;
    lonely.emplace(io);
    lonely->node->async_wait_stopped([&](absl::Status) { heard = true; });
    io.poll();
    lonely->node.reset();
  }
  EXPECT_FALSE(heard);
}

}  // namespace
}  // namespace synod::test
