// Large frames are read into the memory where they stay.
#include <algorithm>
#include <cstring>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "host/tcp/tcp_frames.hpp"
#include "host/tcp/tcp_parts.hpp"

namespace synod::tcp_detail {
namespace {

constexpr std::size_t kOneRead = 64U << 10U;

// The sender's side of a connection, and the receiver's.
class LargeFramesTest : public ::testing::Test {
 protected:
  // A note whose bytes differ from their neighbours, and from those of other notes.
  Bytes next_frame(std::size_t size) {
    Bytes bytes(size);
    for (std::size_t i = 0; i < size; ++i) bytes[i] = std::byte((sent.size() * 7 + i) % 251);
    const std::string name = std::to_string(sent.size());
    Bytes frame;
    encode_frame({.cluster = ClusterId(1), .from = NodeId(2), .incarnation = Incarnation(3)},
                 protocol::Note{name, sent.emplace_back(Payload::of(std::move(bytes)))}, frame);
    return frame;
  }

  void send_whole(std::size_t size) { ByteWriter(stream).raw(next_frame(size)); }

  // With a size `between`, a whole frame follows each part.
  void send_in_parts(std::size_t size, std::size_t between = 0) {
    const Bytes frame = next_frame(size);
    for (std::span<const std::byte> rest = frame; !rest.empty();) {
      const std::span<const std::byte> part = rest.first(std::min(rest.size(), kPartBytes));
      ByteWriter(stream).raw(encode_part_head(part.size()));
      ByteWriter(stream).raw(part);
      rest = rest.subspan(part.size());
      if (between > 0) send_whole(between);
    }
  }

  // Returns where the bytes went.
  std::span<std::byte> read(std::size_t bytes_max = SIZE_MAX) {
    std::span<std::byte> room = frames.room();
    room = room.first(std::min({room.size(), bytes_max, stream.size() - read_to}));
    std::memcpy(room.data(), stream.data() + read_to, room.size());
    read_to += room.size();
    frames.filled(room.size());
    fault = frames.take(NodeId(2), received).fault;
    return room;
  }

  // Returns the number of reads.
  std::size_t read_all() {
    std::size_t reads = 0;
    for (; has_more(); ++reads) read();
    return reads;
  }

  [[nodiscard]] bool has_more() const {
    return read_to < stream.size() && fault == StreamFault::kNone;
  }

  void expect_all_arrived() const {
    ASSERT_EQ(received.size(), sent.size());
    for (const Received& one : received) {
      const auto& note = std::get<protocol::Note>(one.message);
      EXPECT_TRUE(note.bytes == sent.at(std::stoul(note.name))) << note.name;
    }
  }

  Bytes stream;
  std::vector<Payload> sent;
  std::size_t read_to = 0;
  TcpFrames frames{Limits(), kOneRead};
  std::vector<Received> received;
  StreamFault fault = StreamFault::kNone;
};

TEST_F(LargeFramesTest, EachFrameOfABacklogTakesOneReadIntoItsOwnMemory) {
  constexpr std::size_t kSize = 400'000;
  for (int i = 0; i < 10; ++i) {
    send_whole(100);
    send_in_parts(kSize);
  }
  while (received.size() < 4) read();
  while (has_more()) {
    const std::size_t place = received.size();
    const std::span<std::byte> room = read();
    const Payload& large = std::get<protocol::Note>(received.at(place).message).bytes;
    ASSERT_EQ(large.size(), kSize);
    const std::byte* const last = &large.bytes().back();
    EXPECT_TRUE(std::less_equal<>()(&room.front(), last) &&
                std::less_equal<>()(last, &room.back()));
  }
  expect_all_arrived();
}

TEST_F(LargeFramesTest, SmallFramesAfterALargeOneAreReadManyAtOnce) {
  send_in_parts(400'000);
  read_all();
  for (int i = 0; i < 50; ++i) send_whole(1000);
  EXPECT_EQ(read_all(), 2U);
  expect_all_arrived();
}

TEST_F(LargeFramesTest, ABacklogOfMiddlingFramesIsReadManyAtOnce) {
  for (int i = 0; i < 100; ++i) send_in_parts(2 * kOneRead);
  EXPECT_LT(read_all(), 25U);
  expect_all_arrived();
}

TEST_F(LargeFramesTest, ReadsMayEndAnywhereAmongPartsAndWholeFrames) {
  std::mt19937 random(1);
  const auto any_of = [&random](std::vector<std::size_t> sizes) {
    return sizes[random() % sizes.size()] + random() % 100;
  };
  for (int i = 0; i < 100; ++i) {
    send_in_parts(any_of({kPartBytes - 50, 4 * kOneRead - 90, 9 * kPartBytes - 90, 400'000}),
                  random() % 2 == 0 ? 0 : any_of({1, 5000, 2 * kOneRead}));
  }
  while (has_more()) read(any_of({1, 1, 4000, kPartBytes - 50, 200'000, 1'000'000}));
  expect_all_arrived();
}

TEST_F(LargeFramesTest, DamageInsideAFrameEndsTheStream) {
  send_in_parts(400'000);
  send_in_parts(400'000);
  stream[stream.size() - 200'000] ^= std::byte{1};
  read_all();
  EXPECT_EQ(fault, StreamFault::kDamaged);
  EXPECT_EQ(received.size(), 1U);
}

}  // namespace
}  // namespace synod::tcp_detail
