// The communicator over ZeroMQ passes the contract test, and carries a cluster.
#include "zeromq_communicator.hpp"

#include <chrono>
#include <deque>
#include <filesystem>
#include <map>

#include <gtest/gtest.h>
#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <synod/node.hpp>
#include <synod/testing/communicator_contract.hpp>

#include "board.hpp"

namespace board {
namespace {

using synod::testing::CommunicatorContract;

class ZeroMqWorld final : public synod::testing::CommunicatorWorld {
 public:
  std::unique_ptr<synod::Communicator> make(synod::NodeId id) override {
    const std::string own = address(id);
    return std::make_unique<ZeroMqCommunicator>(synod::Strand(io_.get_executor()), own, true);
  }
  // A socket that is bound but does not listen keeps the port from all others, also in a restart.
  std::string address(synod::NodeId id) override {
    const auto [place, is_new] = ports_.try_emplace(id, io_, asio::ip::tcp::v4());
    asio::ip::tcp::socket& port = place->second;
    if (is_new) {
      port.set_option(asio::socket_base::reuse_address(true));
      port.bind({asio::ip::address_v4::loopback(), 0});
    }
    return "tcp://127.0.0.1:" + std::to_string(port.local_endpoint().port());
  }
  void run() override {
    const auto work = asio::make_work_guard(io_);  // Packets come from another thread.
    io_.restart();
    io_.run_one_for(std::chrono::milliseconds(10));
    io_.poll();
  }

 private:
  asio::io_context io_;
  std::map<synod::NodeId, asio::ip::tcp::socket> ports_;
};

INSTANTIATE_TEST_SUITE_P(ZeroMq, CommunicatorContract,
                         testing::Values([] { return std::make_unique<ZeroMqWorld>(); }));

TEST(ZeroMqTest, ByDefaultItListensOnlyAtAFileOfItsUser) {
  asio::io_context io;
  const synod::Strand strand(io.get_executor());
  EXPECT_THROW(ZeroMqCommunicator(strand, "tcp://127.0.0.1:0"), std::invalid_argument);
  const std::string file = testing::TempDir() + "board-" + std::to_string(::getpid());
  const ZeroMqCommunicator own(strand, "ipc://" + file);
  EXPECT_EQ(std::filesystem::status(file).permissions(), std::filesystem::perms::owner_all);
  std::filesystem::remove(file);
}

TEST(ZeroMqTest, ThreeNodesFoundAClusterAndAppend) {
  ZeroMqWorld world;
  std::vector<synod::Member> members;
  for (synod::NodeId id(1); id <= synod::NodeId(3); id = id.next()) {
    members.push_back({.id = id, .address = world.address(id)});
  }
  asio::thread_pool pool(1);
  std::deque<synod::Node<Board>> nodes;
  for (const synod::Member& member : members) {
    synod::NodeOptions options{.id = member.id, .cluster = "board", .members = members};
    options.founding_delay = {};
    nodes.emplace_back(pool, std::move(options), zeromq(member.address, true), synod::memory());
    ASSERT_EQ(nodes.back().async_start(asio::use_future).get(), absl::OkStatus());
  }
  EXPECT_EQ(nodes[2].async_append(Notice{"hello"}, asio::use_future).get().value(), 1u);
  for (synod::Node<Board>& node : nodes) (void)node.async_shut_down(asio::use_future).get();
}

}  // namespace
}  // namespace board
