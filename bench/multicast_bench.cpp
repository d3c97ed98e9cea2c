// A bare multicast sender and a receiver in another process, on the loopback interface: what
// broadcast.py compares the atomic broadcast with.
//
//   synod-bench-multicast GROUP PORT DATAGRAMS BYTES
//
// Prints the datagrams that the receiver got in a second. The sender does not wait, so some are
// lost.
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <iostream>
#include <string>
#include <vector>

#include <asio/io_context.hpp>
#include <asio/ip/multicast.hpp>
#include <asio/ip/udp.hpp>

namespace {

using asio::ip::udp;
const auto kLoopback = asio::ip::address_v4::loopback();

// Empty datagrams mark the end. It sends them until the receiver has one, and ends this process.
[[noreturn]] void send(const udp::endpoint& group, std::uint64_t count, std::size_t size) {
  asio::io_context io;
  udp::socket socket(io, udp::v4());
  socket.set_option(asio::ip::multicast::outbound_interface(kLoopback));
  const std::vector<char> bytes(size, 'x');
  for (const pid_t receiver = getppid(); getppid() == receiver; count -= count > 0 ? 1 : 0) {
    socket.send_to(asio::buffer(bytes, count > 0 ? size : 0), group);
  }
  _exit(0);
}

}  // namespace

int main(int count, char** words) {
  if (count != 5) {
    std::cerr << "usage: synod-bench-multicast GROUP PORT DATAGRAMS BYTES\n";
    return 2;
  }
  const auto address = asio::ip::make_address_v4(words[1]);
  const udp::endpoint group(address, static_cast<std::uint16_t>(std::stoul(words[2])));
  asio::io_context io;
  udp::socket socket(io, group);
  socket.set_option(udp::socket::receive_buffer_size(8 << 20));
  socket.set_option(asio::ip::multicast::join_group(address, kLoopback));

  const pid_t sender = fork();
  if (sender == 0) send(group, std::stoull(words[3]), std::stoul(words[4]));
  const auto began = std::chrono::steady_clock::now();
  std::vector<char> buffer(65'536);
  double received = 0;
  while (socket.receive(asio::buffer(buffer)) > 0) ++received;
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  kill(sender, SIGKILL);
  waitpid(sender, nullptr, 0);
  std::cout << received / took.count() << '\n';
}
