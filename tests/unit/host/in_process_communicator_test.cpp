#include <synod/in_process_communicator.hpp>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <thread>
#include <vector>

namespace synod {
namespace {

struct Recorder final : Receiver {
  void receive(std::span<Received> received) override {
    ++calls;
    for (Received& one : received)
      nonces.push_back(std::get<protocol::ReadQuery>(one.message).nonce);
  }
  int calls = 0;
  std::vector<std::uint64_t> nonces;
};

struct ProcessPeer {
  ProcessPeer(InProcessNetwork& network, asio::io_context& io, std::uint64_t id,
              std::string_view cluster = "test")
      : communicator(network.connect(Strand(io.get_executor()))) {
    communicator->start({ClusterId::of(cluster), NodeId(id), Incarnation(id)}, recorder);
  }
  Recorder recorder;
  std::unique_ptr<Communicator> communicator;
};

std::vector<Outgoing> queries(std::uint64_t count, NodeId to) {
  std::vector<Outgoing> turn;
  for (std::uint64_t nonce = 0; nonce < count; ++nonce)
    turn.push_back({{to}, protocol::ReadQuery{nonce}});
  return turn;
}

TEST(InProcessNetwork, a_turn_arrives_in_order_and_in_one_call) {
  asio::io_context io;
  InProcessNetwork network;
  ProcessPeer one(network, io, 1);
  ProcessPeer two(network, io, 2);
  one.communicator->send(queries(3, NodeId(2)));
  io.run();
  EXPECT_EQ(two.recorder.nonces, (std::vector<std::uint64_t>{0, 1, 2}));
  EXPECT_EQ(two.recorder.calls, 1);
}

TEST(InProcessNetwork, clusters_do_not_hear_each_other) {
  asio::io_context io;
  InProcessNetwork network;
  ProcessPeer one(network, io, 1);
  ProcessPeer other(network, io, 2, "another");
  one.communicator->send(queries(1, NodeId(2)));
  io.run();
  EXPECT_TRUE(other.recorder.nonces.empty());
}

TEST(InProcessNetwork, a_successor_takes_the_place_and_the_first_ones_end_does_not_remove_it) {
  asio::io_context io;
  InProcessNetwork network;
  ProcessPeer one(network, io, 1);
  ProcessPeer first(network, io, 2);
  ProcessPeer second(network, io, 2);
  first.communicator->stop();
  one.communicator->send(queries(1, NodeId(2)));
  io.run();
  EXPECT_TRUE(first.recorder.nonces.empty());
  EXPECT_EQ(second.recorder.nonces.size(), 1u);
}

TEST(InProcessNetwork, nodes_on_different_threads_may_send_at_once) {
  asio::io_context io_one;
  asio::io_context io_two;
  InProcessNetwork network;
  ProcessPeer one(network, io_one, 1);
  ProcessPeer two(network, io_two, 2);
  std::thread first([&] {
    for (int i = 0; i < 500; ++i) one.communicator->send(queries(2, NodeId(2)));
  });
  std::thread second([&] {
    for (int i = 0; i < 500; ++i) two.communicator->send(queries(2, NodeId(1)));
  });
  first.join();
  second.join();
  io_one.run();
  io_two.run();
  EXPECT_EQ(one.recorder.nonces.size(), 1000u);
  EXPECT_EQ(two.recorder.nonces.size(), 1000u);
}

}  // namespace
}  // namespace synod
