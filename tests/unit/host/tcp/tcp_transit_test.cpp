// Large messages in parts, and the beats that pass them.
#include "host/tcp/tcp_parts.hpp"
#include "host/tcp/tcp_send_queue.hpp"
#include "tcp_test_support.hpp"

#include <synod/prng.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <deque>
#include <string>

namespace synod::tcp_detail {
namespace {

Message note_with_bytes(std::size_t size) {
  return protocol::Note{"large", Payload::copy_of(std::string(size, static_cast<char>(size)))};
}

// A send queue whose bytes go straight to a reader.
struct QueueAndReader {
  explicit QueueAndReader(Limits limits = {}) : frames(limits, 1024) { queue.start_anew(true); }

  void push(const Message& message) {
    auto frame = std::make_shared<wire::GatheredFrame>();
    frame->assign({.cluster = {}, .from = NodeId(2), .incarnation = {}}, message);
    queue.push(std::move(frame), {is_urgent(message), cargo_of(message)});
  }
  void move(std::size_t bytes) {
    std::array<iovec, 5> parts;
    Bytes wire;
    for (const iovec& part : std::span(parts).first(queue.gather(parts).parts)) {
      const auto* const first = static_cast<const std::byte*>(part.iov_base);
      wire.insert(wire.end(), first, first + std::min(part.iov_len, bytes - wire.size()));
    }
    queue.written(wire.size());
    read(wire);
  }
  void read(std::span<const std::byte> wire) {
    while (!wire.empty() && last.fault == StreamFault::kNone) {
      const std::span<std::byte> room = frames.room();
      const std::size_t size = std::min(room.size(), wire.size());
      std::memcpy(room.data(), wire.data(), size);
      frames.filled(size);
      last = frames.take(NodeId(2), received);
      too_long += last.too_long;
      wire = wire.subspan(size);
    }
  }
  void drain() {
    while (!queue.empty()) move(SIZE_MAX);
  }

  TcpSendQueue queue{64U << 20U, 1000};
  TcpFrames frames;
  std::vector<Received> received;
  TcpFrames::Taken last;
  std::uint64_t too_long = 0;
};

TEST(TcpTransit, AllButBeatsKeepTheirOrderWhereverAWriteEnds) {
  const std::size_t overhead =
      test::Stranger::frame(2, note_with_bytes(kPartBytes)).size() - kPartBytes;
  Prng prng(1);
  QueueAndReader link;
  std::vector<Message> notes;
  for (std::uint64_t i = 0; i < 200; ++i) {
    const std::size_t around_a_part =
        (1 + prng.below(3)) * kPartBytes - overhead + prng.below(3) - 1;
    notes.push_back(note_with_bytes(i % 4 == 0 ? i : around_a_part));
    link.push(notes.back());
    link.push(protocol::Echo{i, {}});
    link.move(prng.below(3 * kPartBytes));
    for (int step = 0; step < 10; ++step) link.move(prng.below(kPartHeadBytes));
  }
  link.drain();
  ASSERT_EQ(link.last.fault, StreamFault::kNone);
  EXPECT_EQ(link.queue.bytes(), 0U);
  EXPECT_EQ(
      std::erase_if(link.received, [](const Received& each) { return is_urgent(each.message); }),
      200U);
  EXPECT_TRUE(std::ranges::equal(link.received, notes, {}, &Received::message));
}

TEST(TcpTransit, AVoteWaitsForOnePartAtMost) {
  QueueAndReader link;
  link.push(note_with_bytes(1U << 20U));
  link.move(100);
  EXPECT_EQ(link.last.arriving, Cargo::kNote);
  link.push(protocol::Commit{});
  link.push(protocol::Acceptance{});
  link.move(kPartBytes + 100);
  ASSERT_EQ(link.received.size(), 1U);
  EXPECT_EQ(kind_of(link.received[0].message), "acceptance");
  link.drain();
  EXPECT_EQ(kind_of(link.received.back().message), "commit");
}

TEST(TcpTransit, AnotherConnectionGetsTheWholeFrameInItsOwnWay) {
  QueueAndReader link;
  link.push(note_with_bytes(100'000));
  link.move(50'000);
  link.frames = TcpFrames({}, 1024);
  link.queue.start_anew(false);
  link.drain();
  EXPECT_EQ(link.queue.bytes_written(),
            50'000 + test::Stranger::frame(2, note_with_bytes(100'000)).size());
  ASSERT_EQ(link.received.size(), 1U);
  EXPECT_TRUE(link.received[0].message == note_with_bytes(100'000));
}

TEST(TcpTransit, PartsOfAFrameThatIsTooLongAreSkipped) {
  QueueAndReader link({.frame_bytes_max = 50'000});
  link.push(note_with_bytes(1U << 20U));
  link.push(note_with_bytes(40'000));
  link.drain();
  EXPECT_EQ(link.too_long, 1U);
  EXPECT_EQ(link.received.size(), 1U);
  EXPECT_LT(link.frames.capacity(), 100'000U);
}

TEST(TcpTransit, APartOfAnImpossibleSizeEndsTheStream) {
  for (const std::size_t size : {std::size_t{0}, kPartBytes + 1}) {
    QueueAndReader link;
    link.read(encode_part_head(size));
    EXPECT_EQ(link.last.fault, StreamFault::kDamaged);
  }
}

TEST(TcpTransit, PartsCountTowardsTheMemoryOfGuests) {
  asio::io_context io;
  test::TcpEnd node(
      io, 1, {.limits = {.frame_bytes_max = 32'000}, .guest_bytes_max = 1, .read_bytes = 1000});
  std::deque<test::Stranger> guests;
  for (std::uint64_t id = 10; id < 13; ++id) {
    guests.emplace_back(io, node).say_hello(id);
    ASSERT_TRUE(test::run_until(io, [&] { return node.is_connected(id); }));
  }
  for (std::size_t i = 0; i < guests.size(); ++i) {
    const Bytes frame = test::Stranger::frame(10 + i, note_with_bytes(30'000));
    guests[i].say(encode_part_head(frame.size() - 1));
    guests[i].say(std::span(frame).first(frame.size() - 1));
  }
  EXPECT_TRUE(test::run_until(io, [&] { return node.stats().guests_dropped > 0; }));
}

// Like a node, it takes reports of messages on their way.
struct FollowingEnd final : Receiver {
  FollowingEnd(asio::io_context& io, std::uint64_t id)
      : communicator(Strand(io.get_executor()), "127.0.0.1:0") {
    EXPECT_TRUE(communicator.listen().ok());
    communicator.start({test::kName, NodeId(id), Incarnation(id * 100)}, *this);
    communicator.belong(test::kCluster);
  }
  void receive(std::span<Received> received) override {
    for (const Received& each : received) kinds.push_back(kind_of(each.message));
  }
  [[nodiscard]] bool follows_transit() const override { return true; }
  void in_transit(const Transit& transit) override { transits.push_back(transit); }

  // Connects, and sends a large note and then a beat.
  void send_to(asio::io_context& io, const TcpCommunicator& other) {
    communicator.reach({{NodeId(2), {}, 1, other.status().listens_at}});
    ASSERT_TRUE(test::run_until(io, [&] { return communicator.is_connected(NodeId(2)); }));
    communicator.send(std::vector<Outgoing>{{{NodeId(2)}, note_with_bytes(1U << 20U)},
                                            {{NodeId(2)}, protocol::Beat{}}});
  }

  TcpCommunicator communicator;
  std::vector<std::string_view> kinds;
  std::vector<Transit> transits;
};

TEST(TcpTransit, ABeatOvertakesAndBothEndsHearOfTheLargeMessage) {
  asio::io_context io;
  FollowingEnd one(io, 1);
  FollowingEnd two(io, 2);
  one.send_to(io, two.communicator);
  ASSERT_TRUE(test::run_until(io, [&] { return two.kinds.size() == 2 && !two.transits.empty(); }));
  EXPECT_EQ(two.kinds[0], "beat");
  EXPECT_EQ(one.transits.at(0), (Transit{NodeId(2), false, Cargo::kNote}));
  EXPECT_EQ(two.transits.at(0), (Transit{NodeId(1), true, Cargo::kNote}));
}

TEST(TcpTransit, APeerThatDoesNotAskForPartsGetsWholeFramesInOrder) {
  asio::io_context io;
  FollowingEnd one(io, 1);
  test::TcpEnd two(io, 2);
  one.send_to(io, two.communicator());
  ASSERT_TRUE(test::run_until(io, [&] { return two.received().size() == 2; }));
  EXPECT_EQ(kind_of(two.received()[1].message), "beat");
  EXPECT_EQ(two.stats().bytes_received,
            test::Stranger::frame(1, note_with_bytes(1U << 20U)).size() +
                test::Stranger::frame(1, protocol::Beat{}).size());
  EXPECT_TRUE(one.transits.empty());
}

}  // namespace
}  // namespace synod::tcp_detail
