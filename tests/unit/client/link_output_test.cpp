// What a peer receives of a link's frames, over TCP on this machine.
#include "client/link_output.hpp"

#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>

namespace synod::client_detail {
namespace {

class LinkOutputTest : public ::testing::Test {
 protected:
  using TcpSocket = asio::ip::tcp::socket;

  TcpSocket connect() {
    asio::ip::tcp::acceptor acceptor(io_, {asio::ip::address_v4::loopback(), 0});
    client_.connect(acceptor.local_endpoint());
    TcpSocket accepted = acceptor.accept();
    accepted.set_option(asio::ip::tcp::no_delay(true));
    return accepted;
  }
  // The system closes the socket of a dead process in the same way.
  Bytes received_after_death(Bytes received = {}) {
    node_.close();
    asio::error_code end;
    asio::read(client_, asio::dynamic_buffer(received), end);
    return received;
  }

  const Bytes notice_ = Bytes(20, std::byte{1});
  asio::io_context io_;
  TcpSocket client_{io_};
  TcpSocket node_ = connect();
  LinkOutput output_{node_.native_handle(), nullptr, {}};
};

TEST_F(LinkOutputTest, ADepositOutlastsItsProcess) {
  EXPECT_TRUE(output_.deposit(notice_));
  EXPECT_EQ(received_after_death(), notice_);
}

TEST_F(LinkOutputTest, ADepositOutlastsAReset) {
  client_.send(asio::buffer("unread"));
  node_.wait(TcpSocket::wait_read);
  EXPECT_TRUE(output_.deposit(notice_));
  EXPECT_EQ(received_after_death(), notice_);
}

// Input that acknowledges nothing new does not make Linux send a frame that it holds back.
TEST_F(LinkOutputTest, ADepositOutlastsInputThatComesLater) {
  Bytes request(10);
  for (int served = 0; served < 3; ++served) {
    client_.send(asio::buffer(request));
    asio::read(node_, asio::buffer(request));
  }
  EXPECT_TRUE(output_.deposit(notice_));
  client_.send(asio::buffer(request));
  node_.wait(TcpSocket::wait_read);
  EXPECT_EQ(received_after_death(), notice_);
}

TEST_F(LinkOutputTest, ADepositTellsThatThePeerHasGone) {
  client_.close();
  node_.wait(TcpSocket::wait_read);
  EXPECT_FALSE(output_.deposit(notice_));
}

TEST_F(LinkOutputTest, ADepositDoesNotSplitAFrame) {
  constexpr std::size_t kLargeBytes = 1u << 20;
  node_.set_option(TcpSocket::send_buffer_size(64 << 10));
  Bytes expected(kLargeBytes);
  output_.add(expected);
  ASSERT_EQ(output_.write(), LinkOutput::Progress::kNeedsRoom);
  EXPECT_TRUE(output_.deposit(notice_));
  Bytes received;
  while (output_.write() == LinkOutput::Progress::kNeedsRoom) {
    Bytes part(client_.available());
    asio::read(client_, asio::buffer(part));
    received.insert(received.end(), part.begin(), part.end());
  }
  expected.insert(expected.end(), notice_.begin(), notice_.end());
  EXPECT_EQ(received_after_death(received), expected);
  EXPECT_EQ(output_.take_written_bytes(), kLargeBytes);
}

}  // namespace
}  // namespace synod::client_detail
