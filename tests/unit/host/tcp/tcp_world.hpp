// TCP communicators for the contract test.
#pragma once

#include <map>

#include <asio/io_context.hpp>

#include <synod/tcp_communicator.hpp>
#include <synod/testing/communicator_contract.hpp>

namespace synod {

class TcpWorld : public testing::CommunicatorWorld {
 public:
  std::unique_ptr<Communicator> make(NodeId id) override {
    auto made = std::make_unique<TcpCommunicator>(
        Strand(io_.get_executor()), "127.0.0.1:" + std::to_string(ports_[id]), options_for(id));
    const absl::Status listening = made->listen();
    EXPECT_TRUE(listening.ok()) << listening.message();
    ports_[id] = made->port();
    return made;
  }
  std::string address(NodeId id) override { return "127.0.0.1:" + std::to_string(ports_[id]); }
  void run() override {
    io_.restart();
    io_.run_one_for(std::chrono::milliseconds(10));
    io_.poll();
  }
  bool reports_gone() override { return true; }

 private:
  virtual TcpOptions options_for(NodeId /*id*/) { return {}; }

  asio::io_context io_;
  std::map<NodeId, std::uint16_t> ports_;  // As the system chose them; the same after a restart.
};

}  // namespace synod
