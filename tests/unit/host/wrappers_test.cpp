// The fault injector and the tracer.
#include <synod/fault_injector.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/tracer.hpp>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <vector>

namespace synod {
namespace {

// Node 1 sends to node 2, whose communicator has the faults.
class FaultyLink final : private Receiver {
 public:
  explicit FaultyLink(FaultOptions faults)
      : sender_(network_.connect(strand_)),
        receiver_(with_faults(network_.connect(strand_), strand_, std::move(faults))) {
    sender_->start({ClusterId::of("test"), NodeId(1), Incarnation(1)}, *this);
    receiver_->start({ClusterId::of("test"), NodeId(2), Incarnation(2)}, *this);
  }

  void send(std::uint64_t count) {
    std::vector<Outgoing> turn;
    for (std::uint64_t nonce = 0; nonce < count; ++nonce)
      turn.push_back({{NodeId(2)}, protocol::ReadQuery{nonce}});
    sender_->send(turn);
  }
  void send(Message message) {
    sender_->send(std::vector<Outgoing>{{{NodeId(2)}, std::move(message)}});
  }
  // The nonces that have arrived when no message waits any longer.
  const std::vector<std::uint64_t>& arrived() {
    io.restart();
    io.run();
    return nonces_;
  }
  void stop() { receiver_->stop(); }

  asio::io_context io;
  std::vector<std::string> types;

 private:
  void receive(std::span<Received> received) override {
    for (const Received& each : received) {
      types.emplace_back(type_of(each.message));
      if (const auto* query = std::get_if<protocol::ReadQuery>(&each.message))
        nonces_.push_back(query->nonce);
    }
  }

  Strand strand_{io.get_executor()};
  InProcessNetwork network_;
  std::unique_ptr<Communicator> sender_;
  std::unique_ptr<Communicator> receiver_;
  std::vector<std::uint64_t> nonces_;
};

TEST(FaultInjector, loses_and_repeats_as_much_as_asked) {
  FaultyLink link({.loss = 0.25, .duplication = 0.5});
  link.send(4000);
  const std::vector<std::uint64_t>& arrived = link.arrived();
  EXPECT_NEAR(static_cast<double>(std::set(arrived.begin(), arrived.end()).size()), 3000, 100);
  EXPECT_NEAR(static_cast<double>(arrived.size()), 4500, 200);
}

TEST(FaultInjector, the_seed_decides_which_messages_are_lost) {
  const auto arrived_with = [](std::uint64_t seed) {
    FaultyLink link({.loss = 0.5, .seed = seed});
    link.send(100);
    return link.arrived();
  };
  EXPECT_EQ(arrived_with(3), arrived_with(3));
  EXPECT_NE(arrived_with(3), arrived_with(4));
}

TEST(FaultInjector, loses_the_first_messages_of_a_type) {
  FaultyLink link({.type_losses = {{"read-query", 1, 2}, {"submit", 1, 0}}});
  link.send(protocol::Note{"submit", {}});
  link.send(protocol::Note{"ack", {}});
  link.send(4);
  EXPECT_EQ(link.arrived(), (std::vector<std::uint64_t>{2, 3}));
  EXPECT_EQ(link.types, (std::vector<std::string>{"ack", "read-query", "read-query"}));
}

TEST(FaultInjector, delays_and_reordering_lose_nothing_and_let_messages_overtake) {
  for (const FaultOptions& faults : {FaultOptions{.delay_max = std::chrono::milliseconds(20)},
                                     FaultOptions{.reordering = 0.5}}) {
    FaultyLink link(faults);
    link.send(50);
    EXPECT_EQ(link.arrived().size(), 50u);
    EXPECT_FALSE(std::ranges::is_sorted(link.arrived()));
  }
}

TEST(FaultInjector, a_delayed_message_does_not_arrive_after_stop) {
  FaultyLink link({.delay_min = std::chrono::hours(1)});
  link.send(1);
  link.io.poll();
  link.stop();
  EXPECT_TRUE(link.arrived().empty());
}

TEST(FaultInjector, a_link_is_cut_as_long_as_the_function_says) {
  NodeId cut(1);
  FaultyLink link({.is_cut = [&cut](NodeId from) { return from == cut; }});
  link.send(1);
  EXPECT_TRUE(link.arrived().empty());
  cut = NodeId(3);
  link.send(1);
  EXPECT_EQ(link.arrived().size(), 1u);
}

TEST(Tracer, describes_what_is_sent_and_what_is_received) {
  struct : Receiver {
    void receive(std::span<Received> received) override { count += received.size(); }
    std::size_t count = 0;
  } node;
  asio::io_context io;
  InProcessNetwork network;
  std::vector<std::string> lines;
  std::vector<std::unique_ptr<Communicator>> ends;
  for (const NodeId id : {NodeId(1), NodeId(2)}) {
    ends.push_back(
        with_tracer(network.connect(Strand(io.get_executor())),
                    [&lines](const Traffic& traffic) { lines.push_back(describe(traffic)); }));
    ends.back()->start({ClusterId::of("test"), id, Incarnation(1)}, node);
  }
  const protocol::Prepare prepare{RoundNum(1), {4, NodeId(1), Incarnation(1)}};
  ends[0]->send(std::vector<Outgoing>{{{NodeId(2), NodeId(3)}, prepare}});
  io.run();
  EXPECT_EQ(lines, (std::vector<std::string>{"node 1 sends to 2, 3: prepare r1 c4.1",
                                             "node 2 receives from 1: prepare r1 c4.1"}));
  EXPECT_EQ(node.count, 1u);
}

}  // namespace
}  // namespace synod
