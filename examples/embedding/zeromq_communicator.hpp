// A communicator over ZeroMQ. An address is an endpoint, such as "ipc:///run/board/1". ZeroMQ
// does not tell who calls, so an endpoint that is no file, such as "tcp://10.0.0.1:7101", serves
// anyone, and needs `allow_plain`.
#pragma once

#include <filesystem>
#include <map>
#include <stdexcept>
#include <string>
#include <thread>

#include <synod/node_options.hpp>
#include <synod/packet_communicator.hpp>
#include <zmq.hpp>

namespace board {

// The node pulls from one socket, and pushes into one for each other node.
class ZeroMqCommunicator final : public synod::PacketCommunicator {
 public:
  // Throws if it cannot listen; the node's start then fails with that reason.
  ZeroMqCommunicator(const synod::Strand& strand, const std::string& address,
                     bool allow_plain = false, const synod::Limits& limits = {})
      : PacketCommunicator(strand, address, limits) {
    const bool is_file = address.starts_with("ipc:///");
    if (!is_file && !allow_plain)
      throw std::invalid_argument("anyone can reach " + address +
                                  ": use ipc:///PATH, or allow_plain");
    incoming_.set(zmq::sockopt::maxmsgsize, 2 * static_cast<std::int64_t>(limits.frame_bytes_max));
    incoming_.bind(address);
    if (is_file)
      std::filesystem::permissions(address.substr(address.find("//") + 2),
                                   std::filesystem::perms::owner_all);
    receiver_ = std::jthread([this] { receive_packets(); });
  }
  ~ZeroMqCommunicator() override { context_.shutdown(); }  // This ends the thread.

 private:
  void send_packet(const std::string& address, std::span<const std::byte> packet) override {
    const auto [place, is_new] = outgoing_.try_emplace(address, context_, zmq::socket_type::push);
    zmq::socket_t& socket = place->second;
    if (is_new) {
      socket.set(zmq::sockopt::linger, 0);
      socket.set(zmq::sockopt::immediate, true);  // Keeps nothing for a node that is down.
      socket.connect(address);
    }
    (void)socket.send(zmq::buffer(packet.data(), packet.size()), zmq::send_flags::dontwait);
  }

  void receive_packets() {
    for (zmq::message_t packet;;) {
      if (zmq_msg_recv(packet.handle(), incoming_.handle(), 0) >= 0) {
        deliver({packet.data<std::byte>(), packet.size()});
      } else if (zmq_errno() != EINTR) {
        return;
      }
    }
  }

  zmq::context_t context_;
  zmq::socket_t incoming_{context_, zmq::socket_type::pull};
  std::map<std::string, zmq::socket_t> outgoing_;
  std::jthread receiver_;  // Last, so it is joined before the sockets close.
};

// Give this to a node in place of synod::tcp(address).
inline synod::CommunicatorFactory zeromq(const std::string& address, bool allow_plain = false) {
  return [=](const synod::HostContext& host) -> std::unique_ptr<synod::Communicator> {
    return std::make_unique<ZeroMqCommunicator>(host.strand, address, allow_plain, host.limits);
  };
}

}  // namespace board
