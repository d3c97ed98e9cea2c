#include "host/multicast_parts.hpp"

#include <synod/prng.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace synod::multicast_detail {
namespace {

constexpr NodeId kSplitting(1);

Payload random_frame(std::size_t size) {
  Prng prng(size);
  std::string text(size, ' ');
  for (char& each : text) each = static_cast<char>(prng.next());
  return Payload::copy_of(text);
}

// Plays both sides over a link that loses parts and requests. The first part arrives.
std::optional<Payload> carry(const Payload& frame, double loss, std::uint64_t seed) {
  Prng prng(seed);
  Splitter splitter(1000, 1u << 20, 7);
  Joiner joiner(1u << 20, 2u << 20);
  Timestamp now;
  for (std::vector<Part> burst = splitter.split(frame, now);;) {
    EXPECT_LE(burst.size(), kBurstPartsMax);
    for (const Part& part : std::exchange(burst, {})) {
      if (part.index > 0 && prng.chance(loss)) continue;
      if (std::optional<Payload> whole = joiner.add(kSplitting, part, true, now)) return whole;
    }
    if (joiner.deadline() == Timestamp::max()) return std::nullopt;
    now = joiner.deadline();
    for (const Joiner::Request& request : joiner.take_requests(now)) {
      if (!prng.chance(loss)) burst = splitter.answer(request.want, now);
    }
  }
}

TEST(MulticastParts, frames_of_every_size_arrive_whole) {
  for (const std::size_t size : {1, 999, 1000, 1001, 64'000, 64'001, 1 << 20}) {
    EXPECT_EQ(carry(random_frame(size), 0, 1), random_frame(size)) << size;
  }
}

TEST(MulticastParts, a_frame_of_300_parts_survives_the_loss_of_30_percent) {
  const Payload frame = random_frame(300'000);
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    EXPECT_EQ(carry(frame, 0.3, seed), frame) << seed;
}

TEST(MulticastParts, the_receiver_gives_up_on_a_silent_sender) {
  EXPECT_EQ(carry(random_frame(5000), 1, 1), std::nullopt);
}

TEST(MulticastParts, a_burst_fits_into_the_buffer_of_a_socket) {
  Splitter splitter(60'000, 1u << 20, 7);
  EXPECT_EQ(splitter.split(random_frame(900'000), {}).size(), 2u);
  EXPECT_EQ(splitter.answer({7, {2, 3, 4, 5}}, {}).size(), 2u);
  EXPECT_TRUE(splitter.answer({7, {15}}, {}).empty()) << "there is no such part";
}

TEST(MulticastParts, the_sender_keeps_only_the_latest_frames_and_not_for_ever) {
  Splitter splitter(1000, 5000, 7);
  for (int i = 0; i < 3; ++i) (void)splitter.split(random_frame(2500), {});
  EXPECT_TRUE(splitter.answer({7, {0}}, {}).empty());
  EXPECT_EQ(splitter.answer({8, {0}}, {}).size(), 1u);
  splitter.forget_old(Timestamp().after(std::chrono::seconds(3)));
  EXPECT_TRUE(splitter.answer({9, {0}}, {}).empty());
}

TEST(MulticastParts, a_late_part_does_not_begin_its_frame_again) {
  Joiner joiner(10'000, 20'000);
  const std::vector<Part> parts = Splitter(1000, 5000, 7).split(random_frame(2000), {});
  EXPECT_EQ(joiner.add(kSplitting, parts[1], true, {}), std::nullopt);
  EXPECT_EQ(joiner.add(kSplitting, parts[1], true, {}), std::nullopt);
  EXPECT_EQ(joiner.add(kSplitting, parts[0], true, {}), random_frame(2000));
  EXPECT_EQ(joiner.add(kSplitting, parts[0], true, {}), std::nullopt);
  EXPECT_EQ(joiner.deadline(), Timestamp::max());
}

TEST(MulticastParts, a_watcher_asks_for_nothing) {
  Joiner joiner(10'000, 20'000);
  (void)joiner.add(kSplitting, {7, 0, 2, true, random_frame(10)}, false, {});
  EXPECT_TRUE(joiner.take_requests(joiner.deadline()).empty());
}

TEST(MulticastParts, hostile_parts_take_bounded_memory) {
  Joiner joiner(10'000, 20'000);
  const Payload bytes = random_frame(1000);
  for (std::uint32_t i = 0; i < 2000; ++i) {
    // One frame without end, and many that only begin.
    EXPECT_FALSE(joiner.add(kSplitting, {0, i, ~0u, true, bytes}, true, Timestamp(i)));
    if (i > 100) (void)joiner.add(kSplitting, {i, 5, ~0u, true, bytes}, true, Timestamp(i));
    ASSERT_LE(joiner.bytes(), 20'000u);
  }
  EXPECT_GE(joiner.refused(), 1u);
}

TEST(MulticastDatagram, every_changed_byte_and_every_cut_is_noticed) {
  const Datagram datagram{ClusterId::of("test"), NodeId(1),
                          Incarnation(5),        {0xef00'0001, 7000},
                          {NodeId(2)},           Part{7, 1, 3, false, random_frame(20)}};
  Bytes bytes;
  encode(datagram, bytes);
  Datagram read;
  ASSERT_EQ(decode(bytes, read), Reading::kSound);
  EXPECT_EQ(read, datagram);
  for (std::size_t at = 0; at < bytes.size(); ++at) {
    Bytes changed = bytes;
    changed[at] ^= std::byte{1};
    EXPECT_EQ(decode(changed, read), Reading::kDamaged) << at;
    EXPECT_EQ(decode(std::span(bytes).first(at), read), Reading::kDamaged) << at;
  }
}

// A node would send its answers there.
TEST(MulticastDatagram, a_home_that_is_no_group_is_refused) {
  Bytes bytes;
  encode({ClusterId::of("test"), NodeId(1), Incarnation(5), {0x7f00'0001, 7000}, {}, Want{}},
         bytes);
  Datagram read;
  EXPECT_EQ(decode(bytes, read), Reading::kDamaged);
}

TEST(MulticastDatagram, the_overhead_is_within_its_bound) {
  Bytes bytes;
  encode({ClusterId::of("test"),
          NodeId::max(),
          Incarnation(5),
          {0xefff'ffff, 65'535},
          std::vector(kReceiversMax, NodeId::max()),
          Part{~0ull, ~0u, ~0u, true, random_frame(64'000)}},
         bytes);
  EXPECT_LE(bytes.size(), 64'000 + kOverheadMax);
}

}  // namespace
}  // namespace synod::multicast_detail
