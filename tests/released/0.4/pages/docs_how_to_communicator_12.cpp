#line 12 "docs/how-to/communicator.md"
#include <asio/ip/udp.hpp>
#include <synod/node_options.hpp>
#include <synod/packet_communicator.hpp>

using asio::ip::udp;

udp::endpoint endpoint_of(const std::string& address) {  // Such as "10.0.0.1:7101".
  const std::size_t colon = address.rfind(':');
  return {asio::ip::make_address(address.substr(0, colon)), static_cast<std::uint16_t>(std::stoi(address.substr(colon + 1)))};
}

class Udp final : public synod::PacketCommunicator {
 public:
  Udp(const synod::Strand& strand, const std::string& address, const synod::Limits& limits = {})
      : PacketCommunicator(strand, address, limits), socket_(strand, endpoint_of(address)) {
    socket_.non_blocking(true);
    listen();
  }

 private:
  void send_packet(const std::string& address, std::span<const std::byte> packet) override {
    socket_.send_to(asio::buffer(packet.data(), packet.size()), endpoint_of(address));
  }
  void listen() {
    socket_.async_receive(asio::buffer(buffer_), while_alive([this](asio::error_code error, std::size_t size) {
      if (!error) deliver({buffer_.data(), size});
      listen();
    }));
  }

  udp::socket socket_;
  synod::Bytes buffer_ = synod::Bytes(65'536);
};

synod::CommunicatorFactory over_udp(const std::string& address) {
  return [address](const synod::HostContext& host) -> std::unique_ptr<synod::Communicator> {
    return std::make_unique<Udp>(host.strand, address, host.limits);
  };
}
