// How many frames a link delivers before other handlers run, over TCP on this machine.
#include "client/client_link.hpp"

#include <array>
#include <cstdint>

#include <gtest/gtest.h>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/post.hpp>
#include <asio/write.hpp>

#include "client/allowances/row_allowance.hpp"
#include "requests/client_messages.hpp"

namespace synod::client_detail {
namespace {

Bytes frame_with(std::size_t value_bytes) {
  Answer answer;
  answer.value = Payload::of(Bytes(value_bytes));
  return frame_of(answer);
}

class ClientLinkTest : public ::testing::Test, public ClientLink::Owner {
 protected:
  // The client sends so many frames, and closes its socket, before the link reads any.
  void send_frames(std::size_t count) {
    asio::ip::tcp::acceptor acceptor(io_, {asio::ip::address_v4::loopback(), 0});
    acceptor.set_option(asio::socket_base::receive_buffer_size(1 << 20));
    client_.connect(acceptor.local_endpoint());
    client_.set_option(asio::socket_base::send_buffer_size(1 << 20));
    client_.set_option(asio::ip::tcp::no_delay(true));
    Socket accepted(strand_);
    acceptor.accept(accepted);
    Bytes bytes;
    for (std::size_t i = 0; i < count; ++i) bytes.insert(bytes.end(), frame_.begin(), frame_.end());
    asio::write(client_, std::array{asio::const_buffer(asio::buffer(kGreeting)),
                                    asio::const_buffer(asio::buffer(bytes))});
    client_.close();
    accepted.wait(Socket::wait_read);
    link_ = std::make_shared<ClientLink>(std::make_shared<Stream>(std::move(accepted)), *this,
                                         1u << 20);
    link_->welcome();
  }

  bool on_frame(ClientLink& link, std::span<const std::byte> /*body*/) override {
    if (++frames_ == 1) asio::post(strand_, [this] { frames_in_a_row_ = frames_; });
    if (frames_ == pauses_at_) link.pause();
    return true;
  }
  bool may_read_on(ClientLink& /*link*/) override { return frames_ < stops_rows_at_; }
  void on_ended(ClientLink& /*link*/) override { has_ended_ = true; }

  const Bytes frame_ = frame_with(300);
  asio::io_context io_;
  Strand strand_{io_.get_executor()};
  asio::ip::tcp::socket client_{io_};
  std::shared_ptr<ClientLink> link_;
  std::size_t frames_ = 0;
  std::size_t frames_in_a_row_ = 0;
  std::size_t pauses_at_ = 0;
  std::size_t stops_rows_at_ = SIZE_MAX;
  bool has_ended_ = false;
};

TEST_F(ClientLinkTest, DeliversTheFramesOfSeveralReadsInARow) {
  send_frames(40);
  ASSERT_GT(40 * frame_.size(), 3 * kReadBytes);
  io_.run();
  EXPECT_EQ(frames_in_a_row_, 40u);
  EXPECT_TRUE(has_ended_);
}

TEST_F(ClientLinkTest, LetsOtherHandlersRunDuringALongStream) {
  send_frames(1000);
  ASSERT_GT(1000 * frame_.size(), kRowBytesMax + kReadBytes);
  io_.run();
  EXPECT_LE(frames_in_a_row_ * frame_.size(), kRowBytesMax + kReadBytes);
  EXPECT_EQ(frames_, 1000u);
}

TEST_F(ClientLinkTest, ItsOwnerCanEndTheRow) {
  stops_rows_at_ = 10;
  send_frames(40);
  io_.run();
  EXPECT_GE(frames_in_a_row_, 10u);
  EXPECT_LE(frames_in_a_row_, 10 + kReadBytes / frame_.size());
  EXPECT_EQ(frames_, 40u);
}

TEST_F(ClientLinkTest, AnAllowanceLastsUntilOtherHandlersHaveRun) {
  RowAllowance allowance;
  for (std::size_t i = 0; i < RowAllowance::kRequests; ++i) {
    ASSERT_TRUE(allowance.has_room(strand_));
    allowance.count_request();
  }
  EXPECT_FALSE(allowance.has_room(strand_));
  io_.run();
  EXPECT_TRUE(allowance.has_room(strand_));
}

TEST_F(ClientLinkTest, APauseEndsTheRowAndLosesNothing) {
  pauses_at_ = 20;
  send_frames(40);
  io_.run();
  EXPECT_EQ(frames_, 20u);
  EXPECT_FALSE(has_ended_);
  link_->resume();
  io_.restart();
  io_.run();
  EXPECT_EQ(frames_, 40u);
  EXPECT_TRUE(has_ended_);
}

}  // namespace
}  // namespace synod::client_detail
