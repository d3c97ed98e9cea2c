// What a node does about a peer that has fallen silent.
#include <filesystem>
#include <iterator>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "host/tcp/tcp_connection.hpp"
#include "unit/host/tcp/tcp_test_support.hpp"

namespace synod::test {
namespace {

// Node 1 has a connection with node 2 that leads nowhere, as behind a proxy that is stuck.
class TcpSilenceTest : public ::testing::Test {
 protected:
  static constexpr NodeId kPeer{2};

  void SetUp() override {
    stuck_.say_hello(2);
    ASSERT_TRUE(run_until(io_, [&] { return one_.is_connected(2); }));
  }
  // No time has passed in which the connection could have moved.
  void report_silence() { one_.communicator().on_silence(kPeer, Duration::zero()); }
  [[nodiscard]] std::uint64_t redials() { return one_.communicator().status().peers[0].redials; }
  [[nodiscard]] static std::ptrdiff_t open_descriptors() {
    return std::distance(std::filesystem::directory_iterator("/proc/self/fd"), {});
  }

  asio::io_context io_;
  TcpEnd one_{io_,
              1,
              {.connect_timeout = std::chrono::hours(1),
               .handshake_timeout = std::chrono::hours(1),
               .redial_max = Duration::zero()}};
  Stranger stuck_{io_, one_};
  TcpEnd two_{io_, 2};
};

TEST_F(TcpSilenceTest, a_new_connection_replaces_the_silent_one_and_the_log_says_why) {
  one_.reach({&two_});
  ASSERT_EQ(one_.stats().dialled, 0u);
  report_silence();
  ASSERT_TRUE(run_until(io_, [&] { return one_.stats().handshakes_completed == 2; }));
  one_.send({kPeer}, {protocol::ReadQuery{1}});
  EXPECT_TRUE(run_until(io_, [&] { return !two_.received().empty(); }));
  EXPECT_THAT(one_.warnings(), ::testing::ElementsAre(::testing::HasSubstr(
                                   "node 2 at 127.0.0.1 has not answered for 0 ms, so this node")));
  EXPECT_EQ(redials(), 1u);
}

TEST_F(TcpSilenceTest, the_old_connection_stays_while_dials_fail_and_one_silence_counts_once) {
  one_.reach({&two_});
  two_.communicator().stop();
  for (std::uint64_t dials = 1; dials <= 20; ++dials) {
    report_silence();
    ASSERT_TRUE(run_until(io_, [&] { return one_.stats().closed == dials; }));
  }
  EXPECT_EQ(redials(), 1u);
  stuck_.say(Stranger::frame(2, protocol::ReadQuery{1}));
  ASSERT_TRUE(run_until(io_, [&] { return !one_.received().empty(); }));
  report_silence();
  EXPECT_EQ(redials(), 2u);
  EXPECT_EQ(one_.warnings().size(), 1u);
  EXPECT_TRUE(one_.reported_gone().empty());
}

TEST_F(TcpSilenceTest, a_dial_after_a_clean_close_says_why) {
  one_.reach({&two_});
  stuck_.close();
  ASSERT_TRUE(run_until(io_, [&] { return one_.stats().handshakes_completed == 2; }));
  EXPECT_THAT(one_.warnings(),
              ::testing::ElementsAre(::testing::HasSubstr(
                  "dials again, because the other side closed the connection with node 2")));
}

TEST_F(TcpSilenceTest, a_connection_that_came_up_during_the_silence_is_spared) {
  one_.reach({&two_});
  one_.communicator().on_silence(kPeer, std::chrono::hours(1));
  EXPECT_EQ(one_.stats().dialled, 0u);
}

// The system drops the calls to a port whose backlog is full, as a network does in an outage.
TEST_F(TcpSilenceTest, each_report_adds_a_call_to_an_unanswered_dial_and_only_one_call_stays) {
  asio::ip::tcp::acceptor port(io_, {asio::ip::address_v4::loopback(), 0});
  port.listen(0);
  asio::ip::tcp::socket filler(io_);
  filler.connect(port.local_endpoint());
  one_.communicator().reach(
      {{kPeer, {}, 1, "127.0.0.1:" + std::to_string(port.local_endpoint().port())}});
  const std::ptrdiff_t before = open_descriptors();
  for (int report = 0; report < 3; ++report) report_silence();
  EXPECT_EQ(open_descriptors(), before + 3);
  port.listen(16);
  report_silence();
  EXPECT_TRUE(run_until(io_, [&] { return open_descriptors() == before + 1; }));
  EXPECT_EQ(one_.stats().dialled, 1u);
}

TEST_F(TcpSilenceTest, a_call_that_its_caller_has_given_up_replaces_no_connection) {
  Stranger given_up(io_, one_);
  given_up.say_hello(2);
  given_up.half_close();
  ASSERT_TRUE(run_until(io_, [&] { return one_.stats().closed == 1; }));
  EXPECT_EQ(one_.stats().handshakes_completed, 1u);
  EXPECT_TRUE(one_.is_connected(2));
}

// One connection, whose other end is a bare socket.
class TcpMovementTest : public ::testing::Test, private tcp_detail::TcpConnectionOwner {
 protected:
  using Clock = std::chrono::steady_clock;
  using Connection = tcp_detail::TcpConnection;

  void SetUp() override {
    asio::ip::tcp::acceptor port(io_, {asio::ip::address_v4::loopback(), 0});
    connection_->dial(NodeId(2), port.local_endpoint());
    port.accept(other_);
    asio::write(other_, asio::buffer(tcp_detail::encode_hello(Stranger::hello(2))));
    ASSERT_TRUE(run_until(io_, [&] { return stats_.handshakes_completed == 1; }));
    began_ = Clock::now();
  }
  void TearDown() override { connection_->close(); }
  void send(std::size_t bytes) {
    (void)queue_.push(std::make_shared<const wire::GatheredFrame>(Bytes(bytes)));
    connection_->write(queue_);
  }

  asio::io_context io_;
  tcp_detail::Hello self_ = Stranger::hello(1);
  TcpOptions options_{.connect_timeout = std::chrono::hours(1),
                      .handshake_timeout = std::chrono::hours(1)};
  TcpStats stats_;
  tcp_detail::TcpSendQueue queue_{1u << 30, 100};
  asio::ip::tcp::socket other_{io_};
  std::shared_ptr<Connection> connection_ = std::make_shared<Connection>(
      std::make_shared<tcp_detail::Stream>(Strand(io_.get_executor())), self_, options_, stats_,
      static_cast<tcp_detail::TcpConnectionOwner&>(*this));
  Clock::time_point began_;

 private:
  tcp_detail::Verdict on_hello(Connection& /*connection*/) override {
    return tcp_detail::Verdict::kWelcome;
  }
  void on_refused(Connection& /*connection*/, const RefusedConnection& /*why*/) override {}
  void on_up(Connection& /*connection*/) override {}
  void on_received(Connection& /*connection*/, std::span<Received> /*received*/) override {}
  void on_arriving(Connection& /*connection*/, Cargo /*cargo*/) override {}
  void on_long_frame(Connection& /*connection*/) override {}
  void on_grown() override {}
  void on_writable(Connection& connection) override { connection.write(queue_); }
  void on_ended(Connection& /*connection*/) override {}
};

TEST_F(TcpMovementTest, a_part_of_a_large_message_counts_before_and_after_it_is_read) {
  const Bytes frame =
      Stranger::frame(2, protocol::Note{"n", Payload::copy_of(std::string(100'000, 'x'))});
  asio::write(other_, asio::buffer(frame, 1000));
  while (!connection_->has_moved_since(began_))
    ASSERT_LT(Clock::now() - began_, std::chrono::minutes(1));
  ASSERT_TRUE(run_until(io_, [&] { return stats_.bytes_received == 1000; }));
  EXPECT_TRUE(connection_->has_moved_since(began_));
  EXPECT_FALSE(connection_->has_moved_since(Clock::now()));
}

TEST_F(TcpMovementTest, a_backlog_counts_only_once_the_peer_takes_some_of_it) {
  send(100);
  EXPECT_FALSE(connection_->has_moved_since(began_)) << "a proxy may swallow small messages";
  send(64u << 20);
  EXPECT_FALSE(connection_->has_moved_since(began_));
  const std::uint64_t stuck_at = stats_.bytes_sent;
  Bytes room(64u << 10);
  ASSERT_TRUE(run_until(io_, [&] {
    if (other_.available() > 0) (void)other_.read_some(asio::buffer(room));
    return stats_.bytes_sent > stuck_at;
  }));
  EXPECT_TRUE(connection_->has_moved_since(began_));
}

}  // namespace
}  // namespace synod::test
