// The contract test, run on the communicators that come with the library.
#include <synod/fault_injector.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/multicast_communicator.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/testing/communicator_contract.hpp>
#include <synod/tracer.hpp>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <chrono>
#include <map>

#include "unit/host/multicast/own_group.hpp"
#include "unit/host/tcp/tcp_world.hpp"

namespace synod {
namespace {

using testing::CommunicatorContract;
using testing::CommunicatorWorld;

class InProcessWorld final : public CommunicatorWorld {
 public:
  explicit InProcessWorld(bool has_trouble) : has_trouble_(has_trouble) {}
  std::unique_ptr<Communicator> make(NodeId) override {
    const Strand strand(io_.get_executor());
    if (!has_trouble_) return network_.connect(strand);
    return with_faults(with_tracer(network_.connect(strand), [](const Traffic&) {}), strand,
                       {.loss = 0.3, .duplication = 0.3, .delay_max = Duration(300)});
  }
  std::string address(NodeId) override { return ""; }
  void run() override {
    io_.restart();
    io_.run();
  }

 private:
  asio::io_context io_;
  InProcessNetwork network_;
  bool has_trouble_;
};

// Node 1 has a group of its own, and the other nodes share one.
class MulticastWorld final : public CommunicatorWorld {
 public:
  explicit MulticastWorld(std::uint32_t datagram_bytes) : datagram_bytes_(datagram_bytes) {}
  std::unique_ptr<Communicator> make(NodeId id) override {
    auto made = std::make_unique<MulticastCommunicator>(
        Strand(io_.get_executor()), address(id),
        MulticastOptions{.datagram_bytes = datagram_bytes_});
    const absl::Status listening = made->listen();
    EXPECT_TRUE(listening.ok()) << listening.message();
    return made;
  }
  std::string address(NodeId id) override { return own_group(id == NodeId(1) ? 0 : 1); }
  void run() override {
    io_.restart();
    io_.run_one_for(std::chrono::milliseconds(10));
    io_.poll();
  }

 private:
  asio::io_context io_;
  std::uint32_t datagram_bytes_;
};

INSTANTIATE_TEST_SUITE_P(Tcp, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<TcpWorld>(); }));
INSTANTIATE_TEST_SUITE_P(InProcess, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<InProcessWorld>(false); }));
INSTANTIATE_TEST_SUITE_P(InProcessWithTrouble, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<InProcessWorld>(true); }));
INSTANTIATE_TEST_SUITE_P(Multicast, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<MulticastWorld>(0); }));
INSTANTIATE_TEST_SUITE_P(MulticastInSmallDatagrams, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<MulticastWorld>(1200); }));

}  // namespace
}  // namespace synod
