// What others may do to a node's port. Each time: that connection ends, it is counted, the node
// goes on.
#include "unit/host/tcp/tcp_test_support.hpp"

#include <synod/prng.hpp>

#include <gtest/gtest.h>

#include <memory>

namespace synod::test {
namespace {

class TcpHostileTest : public ::testing::Test {
 protected:
  void build(const TcpOptions& options = {}) { node_ = std::make_unique<TcpEnd>(io_, 1, options); }
  const TcpStats& stats() const { return node_->stats(); }
  [[nodiscard]] bool closed(std::uint64_t count) {
    return run_until(io_, [&] { return stats().closed == count; });
  }
  // A peer that means well is still served.
  [[nodiscard]] bool node_serves() {
    const std::size_t before = node_->received().size();
    TcpEnd friendly(io_, 2);
    friendly.reach({node_.get()});
    friendly.send({NodeId(1)}, {protocol::ReadQuery{1}});
    return run_until(io_, [&] { return node_->received().size() == before + 1; });
  }

  asio::io_context io_;
  std::unique_ptr<TcpEnd> node_;
};

TEST_F(TcpHostileTest, garbage_instead_of_a_hello) {
  build();
  Prng prng(5);
  for (std::uint64_t i = 1; i <= 50; ++i) {
    Stranger stranger(io_, *node_);
    Bytes garbage(200);
    for (std::byte& byte : garbage) byte = static_cast<std::byte>(prng.below(256));
    stranger.say(garbage);
    ASSERT_TRUE(closed(i));
  }
  EXPECT_EQ(stats().refusals[RefusalReason::kStranger], 50u);
  EXPECT_TRUE(node_serves());
}

TEST_F(TcpHostileTest, another_cluster) {
  build();
  Stranger stranger(io_, *node_);
  tcp_detail::Hello hello = Stranger::hello(7);
  hello.cluster = ClusterId::of("another");
  stranger.say(tcp_detail::encode_hello(hello));
  ASSERT_TRUE(closed(1));
  EXPECT_EQ(stats().refusals[RefusalReason::kStranger], 1u);
  EXPECT_EQ(stats().handshakes_completed, 0u);
  EXPECT_TRUE(node_serves());
}

TEST_F(TcpHostileTest, one_that_says_it_is_this_node_or_node_zero) {
  build();
  Stranger self(io_, *node_);
  self.say_hello(1);
  ASSERT_TRUE(closed(1));
  Stranger id_zero(io_, *node_);
  id_zero.say_hello(0);
  ASSERT_TRUE(closed(2));
  EXPECT_EQ(stats().refusals[RefusalReason::kStranger], 2u);
}

TEST_F(TcpHostileTest, another_version) {
  build();
  Stranger stranger(io_, *node_);
  tcp_detail::Hello hello = Stranger::hello(7);
  hello.version = kNewestFormat + 1;
  stranger.say(tcp_detail::encode_hello(hello));
  ASSERT_TRUE(closed(1));
  EXPECT_EQ(stats().other_versions, 1u);
  EXPECT_TRUE(node_serves());
  ASSERT_EQ(node_->warnings().size(), 1u);
  EXPECT_NE(node_->warnings()[0].find("127.0.0.1: it uses another version"), std::string::npos);
}

TEST_F(TcpHostileTest, a_member_is_called_again_after_its_twins_were_refused) {
  build();
  tcp_detail::Hello hello = Stranger::hello(7);
  hello.cluster = ClusterId(0xf0);
  node_->communicator().belong(hello.cluster);
  std::vector<Stranger> twins;
  const auto call = [&](std::uint64_t session) {
    hello.session = session;
    hello.incarnation = Incarnation(std::uint64_t{7} << 32 | session);  // Of one journal.
    twins.emplace_back(io_, *node_).say(tcp_detail::encode_hello(hello));
    return run_until(io_, [&] { return twins.back().socket().available() > 0; });
  };
  ASSERT_TRUE(call(1) && call(2));
  TcpEnd successor(io_, 7);
  node_->reach({&successor});
  ASSERT_EQ(stats().dialled, 0u);
  ASSERT_TRUE(call(1));
  EXPECT_TRUE(run_until(io_, [&] { return successor.stats().accepted > 0; }));
}

TEST_F(TcpHostileTest, a_damaged_hello) {
  build();
  for (std::size_t place = 0; place < tcp_detail::kHelloBytes; ++place) {
    Stranger stranger(io_, *node_);
    auto bytes = tcp_detail::encode_hello(Stranger::hello(7));
    bytes[place] ^= std::byte{0x10};
    stranger.say(bytes);
    ASSERT_TRUE(closed(place + 1));
  }
  EXPECT_EQ(stats().refusals[RefusalReason::kStranger], tcp_detail::kHelloBytes);
  EXPECT_EQ(stats().handshakes_completed, 0u);
}

TEST_F(TcpHostileTest, garbage_after_the_hello) {
  build();
  Stranger stranger(io_, *node_);
  stranger.say_hello(7);
  stranger.say(Bytes(500, std::byte{0x5a}));
  ASSERT_TRUE(closed(1));
  EXPECT_EQ(stats().frames_damaged, 1u);
  EXPECT_TRUE(node_->received().empty());
  EXPECT_TRUE(node_serves());
}

TEST_F(TcpHostileTest, a_frame_that_is_too_long_is_skipped) {
  TcpOptions options;
  options.limits.frame_bytes_max = 1000;
  build(options);
  Stranger stranger(io_, *node_);
  stranger.say_hello(7);
  const Bytes frame =
      Stranger::frame(7, protocol::Note{"n", Payload::copy_of(std::string(2000, 'x'))});
  stranger.say(frame);
  stranger.say(Stranger::frame(7, protocol::ReadQuery{5}));
  ASSERT_TRUE(run_until(io_, [&] { return !node_->received().empty(); }));
  EXPECT_EQ(stats().frames_too_long, 1u);
  EXPECT_EQ(std::get<protocol::ReadQuery>(node_->received().front().message).nonce, 5u);
  ASSERT_EQ(node_->warnings().size(), 1u);
  EXPECT_NE(node_->warnings()[0].find("frame_bytes_max"), std::string::npos);
}

TEST_F(TcpHostileTest, what_came_before_a_wrong_checksum_is_delivered_and_nothing_after_it) {
  build();
  Stranger stranger(io_, *node_);
  stranger.say_hello(7);
  Bytes bytes = Stranger::frame(7, protocol::ReadQuery{1});
  Bytes damaged = Stranger::frame(7, protocol::ReadQuery{2});
  damaged.back() ^= std::byte{1};
  const Bytes after = Stranger::frame(7, protocol::ReadQuery{3});
  bytes.insert(bytes.end(), damaged.begin(), damaged.end());
  bytes.insert(bytes.end(), after.begin(), after.end());
  stranger.say(bytes);
  ASSERT_TRUE(closed(1));
  EXPECT_EQ(stats().frames_damaged, 1u);
  ASSERT_EQ(node_->received().size(), 1u);
  EXPECT_EQ(node_->received()[0].message, Message(protocol::ReadQuery{1}));
}

TEST_F(TcpHostileTest, a_frame_in_anothers_name_or_of_another_cluster) {
  build();
  Stranger forger(io_, *node_);
  forger.say_hello(7);
  forger.say(Stranger::frame(8, protocol::ReadQuery{1}));
  ASSERT_TRUE(closed(1));
  Stranger mixed(io_, *node_);
  mixed.say_hello(7);
  mixed.say(Stranger::frame(7, protocol::ReadQuery{1}, ClusterId::of("another")));
  ASSERT_TRUE(closed(2));
  EXPECT_EQ(stats().frames_damaged, 1u);
  EXPECT_EQ(stats().refusals[RefusalReason::kStranger], 1u);
  EXPECT_TRUE(node_->received().empty());
}

TEST_F(TcpHostileTest, half_a_hello_and_half_a_frame_then_the_end) {
  build();
  const auto hello = tcp_detail::encode_hello(Stranger::hello(7));
  Stranger first(io_, *node_);
  first.say(std::span(hello).first(20));
  first.half_close();
  ASSERT_TRUE(closed(1));
  Stranger second(io_, *node_);
  second.say_hello(7);
  const Bytes frame = Stranger::frame(7, protocol::ReadQuery{1});
  second.say(std::span(frame).first(frame.size() - 1));
  second.half_close();
  ASSERT_TRUE(closed(2));
  EXPECT_TRUE(node_->received().empty());
  EXPECT_TRUE(node_serves());
}

TEST_F(TcpHostileTest, one_that_says_nothing_is_closed_in_time) {
  TcpOptions options;
  options.handshake_timeout = std::chrono::milliseconds(5);
  build(options);
  Stranger silent(io_, *node_);
  ASSERT_TRUE(closed(1));
  EXPECT_EQ(stats().handshakes_timed_out, 1u);
}

TEST_F(TcpHostileTest, thousands_of_idle_sockets_stay_few_and_keep_no_peer_out) {
  TcpOptions options;
  options.handshakes_max = 16;
  options.handshake_timeout = std::chrono::hours(1);
  build(options);
  std::vector<std::unique_ptr<Stranger>> idle;
  for (std::uint64_t i = 1; i <= 3000; ++i) {
    idle.push_back(std::make_unique<Stranger>(io_, *node_));
    ASSERT_TRUE(run_until(io_, [&] { return stats().accepted == i; }));
    ASSERT_LE(stats().accepted - stats().closed, 16u);
    if (idle.size() > 100) idle.erase(idle.begin());
  }
  EXPECT_GE(stats().handshakes_dropped, 2900u);
  EXPECT_TRUE(node_serves());
}

TEST_F(TcpHostileTest, guests_are_few) {
  TcpOptions options;
  options.guests_max = 3;
  options.stranger_redial = std::chrono::hours(1);
  build(options);
  std::vector<std::unique_ptr<Stranger>> guests;
  for (std::uint64_t id = 10; id < 15; ++id) {
    guests.push_back(std::make_unique<Stranger>(io_, *node_));
    guests.back()->say_hello(id);
  }
  ASSERT_TRUE(closed(2));
  EXPECT_EQ(stats().guests_refused, 2u);
  EXPECT_EQ(stats().handshakes_completed, 3u);
  guests[0]->close();
  ASSERT_TRUE(closed(3));
  EXPECT_TRUE(node_serves()) << "one that went makes room";
}

TEST_F(TcpHostileTest, an_old_guest_gives_way_to_a_new_one) {
  TcpOptions options;
  options.guests_max = 1;
  options.stranger_redial = Duration::zero();
  build(options);
  Stranger idle(io_, *node_);
  idle.say_hello(7);
  ASSERT_TRUE(run_until(io_, [&] { return node_->is_connected(7); }));
  EXPECT_TRUE(node_serves());
  EXPECT_FALSE(node_->is_connected(7));
}

TEST_F(TcpHostileTest, a_flood_of_warnings_does_not_silence_the_node_for_good) {
  TcpOptions options;
  options.stranger_redial = Duration::zero();
  build(options);
  for (std::uint64_t i = 1; i <= 1001; ++i) {
    Stranger stranger(io_, *node_);
    tcp_detail::Hello hello = Stranger::hello(7);
    hello.cluster = ClusterId(i);
    stranger.say(tcp_detail::encode_hello(hello));
    ASSERT_TRUE(closed(i));
  }
  EXPECT_EQ(node_->warnings().size(), 1001u);
}

TEST_F(TcpHostileTest, incomplete_frames_of_guests_share_one_limit) {
  TcpOptions options;
  options.limits.frame_bytes_max = 32'000;
  options.read_bytes = 1000;
  options.guest_bytes_max = 100'000;
  build(options);
  std::vector<std::unique_ptr<Stranger>> guests;
  for (std::uint64_t id = 10; id < 30; ++id) {
    const Bytes frame =
        Stranger::frame(id, protocol::Note{"n", Payload::copy_of(std::string(30'000, 'x'))});
    guests.push_back(std::make_unique<Stranger>(io_, *node_));
    guests.back()->say_hello(id);
    guests.back()->say(std::span(frame).first(frame.size() - 1));
  }
  ASSERT_TRUE(run_until(io_, [&] { return stats().guests_dropped >= 17; }));
  EXPECT_TRUE(node_serves());
  ASSERT_EQ(node_->warnings().size(), 1u);
  EXPECT_NE(node_->warnings()[0].find("guest_bytes_max"), std::string::npos);
}

TEST_F(TcpHostileTest, replaced_connections_of_a_member_share_that_limit) {
  TcpOptions options;
  options.limits.frame_bytes_max = 32'000;
  options.read_bytes = 1000;
  options.guest_bytes_max = 100'000;
  build(options);
  node_->communicator().reach({Member{.id = NodeId(8)}});
  const Bytes frame =
      Stranger::frame(8, protocol::Note{"n", Payload::copy_of(std::string(30'000, 'x'))});
  std::vector<std::unique_ptr<Stranger>> callers;
  for (int i = 0; i < 20; ++i) {
    callers.push_back(std::make_unique<Stranger>(io_, *node_));
    callers.back()->say_hello(8);
    callers.back()->say(std::span(frame).first(frame.size() - 1));
  }
  EXPECT_TRUE(run_until(io_, [&] { return stats().guests_dropped >= 15; }));
}

TEST_F(TcpHostileTest, unread_answers_count_for_a_guest_but_not_for_a_member) {
  TcpOptions options;
  options.limits.frame_bytes_max = 100'000;
  options.guest_bytes_max = 1u << 20;
  build(options);
  node_->communicator().reach({Member{.id = NodeId(8)}});
  Stranger guest(io_, *node_, 4096);
  Stranger member(io_, *node_, 4096);
  guest.say_hello(7);
  member.say_hello(8);
  ASSERT_TRUE(run_until(io_, [&] { return node_->is_connected(7) && node_->is_connected(8); }));
  for (int i = 0; i < 1000; ++i) {
    node_->send({NodeId(7), NodeId(8)},
                {protocol::Note{"n", Payload::copy_of(std::string(60'000, 'x'))}});
  }
  EXPECT_FALSE(node_->is_connected(7));
  EXPECT_TRUE(node_->is_connected(8));
}

// The parameter is the size of a message. A small one is written without the queue, if that is
// empty.
class TcpSlowReaderTest : public TcpHostileTest,
                          public ::testing::WithParamInterface<std::size_t> {};
INSTANTIATE_TEST_SUITE_P(Sizes, TcpSlowReaderTest, ::testing::Values(60'000, 15'001));

TEST_P(TcpSlowReaderTest, gets_the_newest_and_costs_a_bounded_queue) {
  TcpOptions options;
  options.queue_bytes_max = 1u << 20;
  build(options);
  Stranger slow(io_, *node_, 4096);
  slow.say_hello(7);
  ASSERT_TRUE(run_until(io_, [&] { return node_->is_connected(7); }));
  constexpr std::uint64_t kMessages = 1000;
  for (std::uint64_t i = 0; i < kMessages; ++i) {
    node_->send({NodeId(7)}, {protocol::Note{std::to_string(i),
                                             Payload::copy_of(std::string(GetParam(), 'x'))}});
  }
  EXPECT_GT(stats().frames_dropped, 0u);

  // Now it reads. Nothing may come in part, and the last one must be there.
  const std::uint64_t expected = kMessages - stats().frames_dropped;
  std::array<std::byte, tcp_detail::kHelloBytes> hello;
  asio::read(slow.socket(), asio::buffer(hello));
  slow.socket().non_blocking(true);
  tcp_detail::TcpFrames frames(Limits(), 64u << 10);
  std::vector<Received> received;
  const auto read_all = [&] {
    asio::error_code error;
    const std::span<std::byte> room = frames.room();
    const std::size_t bytes =
        slow.socket().read_some(asio::buffer(room.data(), room.size()), error);
    frames.filled(error ? 0 : bytes);
    EXPECT_EQ(frames.take(NodeId(1), received).fault, tcp_detail::StreamFault::kNone);
    return received.size() == expected;
  };
  ASSERT_TRUE(run_until(io_, read_all));
  EXPECT_EQ(std::get<protocol::Note>(received.back().message).name, std::to_string(kMessages - 1));
  EXPECT_EQ(stats().frames_sent, expected);
}

}  // namespace
}  // namespace synod::test
