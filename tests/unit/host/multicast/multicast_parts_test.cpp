#include "host/multicast/multicast_parts.hpp"

#include <synod/prng.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <deque>
#include <string>

#include "host/multicast/multicast_seniority.hpp"

namespace synod::multicast_detail {
namespace {

constexpr NodeId kSplitting(1);

Payload random_frame(std::size_t size) {
  Prng prng(size);
  std::string text(size, ' ');
  for (char& each : text) each = static_cast<char>(prng.next());
  return Payload::copy_of(text);
}

constexpr Group kHome{0xef00'0001, 7000};
using Interest = Joiner::Interest;
using std::chrono::milliseconds;

Datagram datagram_of(Content content) {
  return {ClusterId(1), kSplitting, Incarnation(5), kHome, {}, std::move(content)};
}

std::vector<Payload> frames_of(Joiner& joiner) {
  std::vector<Payload> frames;
  for (const Datagram& each : joiner.take_frames())
    frames.push_back(std::get<Part>(each.content).bytes);
  return frames;
}

// A sender, and a group of receivers behind a link that carries a part of 1,000 bytes in a
// millisecond. It loses parts and requests, but never the first part of a frame.
struct SlowGroup {
  explicit SlowGroup(std::size_t receivers = 1, double lost = 0, std::uint64_t seed = 1)
      : joiners(receivers, Joiner(1u << 20, 4u << 20)), frames(receivers), loss(lost), prng(seed) {}

  void send(const Payload& frame) { enqueue(splitter.split(frame, now)); }
  void enqueue(const std::vector<Part>& parts) {
    link.insert(link.end(), parts.begin(), parts.end());
    parts_sent += parts.size();
  }
  void play() {
    const auto waits = [](const Joiner& each) { return each.deadline() != Timestamp::max(); };
    for (; !link.empty() || std::ranges::any_of(joiners, waits); now = now.after(milliseconds(1))) {
      const std::optional<Part> part = link.empty() ? std::nullopt : std::optional(link.front());
      if (part.has_value()) link.pop_front();
      for (std::size_t i = 0; i < joiners.size(); ++i) {
        if (part.has_value() && (part->index == 0 || !prng.chance(loss))) {
          joiners[i].add(datagram_of(*part), Interest::kOwn, now);
        }
        for (const Joiner::Request& request : joiners[i].take_requests(now)) {
          if (!prng.chance(loss)) enqueue(splitter.answer(request.want, kHome, now).value());
        }
        std::ranges::move(frames_of(joiners[i]), std::back_inserter(frames[i]));
      }
    }
  }

  Splitter splitter{1000, 4u << 20, 7};
  std::vector<Joiner> joiners;
  std::vector<std::vector<Payload>> frames;
  double loss;
  Prng prng;
  Timestamp now;
  std::deque<Part> link;
  std::size_t parts_sent = 0;
};

TEST(MulticastParts, frames_of_every_size_arrive_whole_and_in_order) {
  SlowGroup group;
  std::vector<Payload> sent;
  for (const std::size_t size : {1, 1 << 20, 999, 1000, 1001, 32'000, 32'001, 2}) {
    group.send(sent.emplace_back(random_frame(size)));
  }
  group.play();
  EXPECT_TRUE(group.frames[0] == sent);
  EXPECT_EQ(group.joiners[0].bytes(), 0u);
}

TEST(MulticastParts, frames_survive_the_loss_of_30_percent) {
  const std::vector<Payload> sent = {random_frame(300'000), random_frame(5), random_frame(3000)};
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SlowGroup group(3, 0.3, seed);
    for (const Payload& frame : sent) group.send(frame);
    group.play();
    for (const auto& frames : group.frames) EXPECT_TRUE(frames == sent) << seed;
  }
}

// Once each receiver asked for every frame at once, and asked for whole bursts again while they
// waited in the link.
TEST(MulticastParts, a_slow_link_carries_each_part_about_once_for_a_whole_group) {
  SlowGroup group(3);
  for (int i = 0; i < 20; ++i) group.send(random_frame(100'000));
  EXPECT_LT(group.link.size(), 120u) << "parts that no receiver asked for";
  group.play();
  for (const auto& frames : group.frames) EXPECT_EQ(frames.size(), 20u);
  EXPECT_LT(group.parts_sent, 2100u);
}

TEST(MulticastParts, the_receiver_gives_a_frame_up_and_passes_on_those_behind_it) {
  SlowGroup group(1, 1);
  group.send(random_frame(5000));
  group.send(random_frame(5));
  group.play();
  EXPECT_TRUE(group.frames[0] == std::vector{random_frame(5)});
}

TEST(MulticastParts, the_receiver_does_not_wait_for_a_frame_that_is_gone) {
  Joiner joiner(10'000, 20'000);
  joiner.add(datagram_of(Part{7, 0, 2, true, random_frame(10)}), Interest::kOwn, {});
  joiner.add(datagram_of(Part{8, 0, 1, true, random_frame(5)}), Interest::kOwn, {});
  EXPECT_TRUE(frames_of(joiner).empty());
  joiner.add(datagram_of(Gone{8}), Interest::kNone, {});  // This receiver has all of it.
  joiner.add(datagram_of(Gone{7}), Interest::kOwn, {});
  EXPECT_TRUE(frames_of(joiner) == std::vector{random_frame(5)});
}

TEST(MulticastParts, a_burst_fits_into_the_buffer_of_a_socket) {
  Splitter splitter(60'000, 1u << 20, 7);
  EXPECT_EQ(splitter.split(random_frame(900'000), {}).size(), 2u);
  EXPECT_EQ(splitter.answer({7, {2, 3, 4, 5}, 2}, kHome, {})->size(), 2u);
  EXPECT_TRUE(splitter.answer({7, {15}, 15}, kHome, {})->empty()) << "there is no such part";
}

TEST(MulticastParts, the_sender_keeps_only_the_latest_frames_and_not_for_ever) {
  Splitter splitter(1000, 5000, 7);
  for (int i = 0; i < 3; ++i) (void)splitter.split(random_frame(2500), {});
  EXPECT_FALSE(splitter.answer({7, {0}, 3}, kHome, {}));
  EXPECT_TRUE(splitter.answer({8, {0}, 3}, kHome, {}));
  splitter.forget_old(Timestamp().after(std::chrono::seconds(4)));
  EXPECT_FALSE(splitter.answer({9, {0}, 3}, kHome, {}));
}

TEST(MulticastParts, a_late_part_does_not_begin_its_frame_again) {
  Joiner joiner(10'000, 20'000);
  const std::vector<Part> parts = Splitter(1000, 5000, 7).split(random_frame(2000), {});
  for (const std::size_t index : {1, 1, 0, 0})
    joiner.add(datagram_of(parts[index]), Interest::kOwn, {});
  EXPECT_TRUE(frames_of(joiner) == std::vector{random_frame(2000)});
  EXPECT_EQ(joiner.deadline(), Timestamp::max());
}

TEST(MulticastParts, a_part_for_another_node_helps_but_begins_nothing) {
  Joiner joiner(10'000, 20'000);
  const std::vector<Part> parts = Splitter(1000, 5000, 7).split(random_frame(2000), {});
  joiner.add(datagram_of(parts[1]), Interest::kNone, {});
  EXPECT_EQ(joiner.bytes(), 0u);
  joiner.add(datagram_of(parts[0]), Interest::kWatched, {});
  EXPECT_TRUE(joiner.take_requests(joiner.deadline()).empty()) << "a watcher asks for nothing";
  joiner.add(datagram_of(parts[1]), Interest::kNone, {});
  EXPECT_TRUE(frames_of(joiner) == std::vector{random_frame(2000)});
}

TEST(MulticastParts, hostile_parts_take_bounded_memory) {
  Joiner joiner(10'000, 20'000);
  const Payload bytes = random_frame(1000);
  for (std::uint32_t i = 0; i < 2000; ++i) {
    // One frame without end, then many that only begin.
    joiner.add(datagram_of(Part{i < 100 ? 0 : i, i, ~0u, true, bytes}), Interest::kOwn,
               Timestamp(i));
    ASSERT_LE(joiner.bytes(), 20'000u);
  }
  EXPECT_TRUE(joiner.take_refusal());
  EXPECT_TRUE(frames_of(joiner).empty());
}

// Two processes that hear each other. The second one starts so much later.
std::pair<bool, bool> are_silent(Duration later, std::uint64_t first_drew, Duration first_ends) {
  const Incarnation drawn[] = {Incarnation(first_drew), Incarnation(5)};
  const Timestamp start = Timestamp().after(std::chrono::hours(1));
  Seniority both[] = {{drawn[0], start}, {drawn[1], start.after(later)}};
  Timestamp now = start;
  for (; now < start.after(std::chrono::seconds(10)); now = now.after(milliseconds(1))) {
    for (const int i : {0, 1}) {
      const std::optional<Presence> presence = both[i].take_presence(now);
      if (!presence.has_value() || now < start.after(later) || now > start.after(first_ends))
        continue;
      both[1 - i].heard({ClusterId(1), kSplitting, drawn[i], kHome, {}, *presence}, now);
    }
  }
  return {both[0].is_silent(now), both[1].is_silent(now)};
}

TEST(MulticastSeniority, the_later_process_is_silent_as_long_as_the_earlier_one_runs) {
  const Duration never = std::chrono::hours(1);
  for (const std::uint64_t drew : {1, 9}) {
    EXPECT_EQ(are_silent(milliseconds(300), drew, never), std::pair(false, true));
    EXPECT_EQ(are_silent(milliseconds(300), drew, std::chrono::seconds(5)),
              std::pair(false, false));
    EXPECT_EQ(are_silent(milliseconds(3), drew, never), std::pair(drew < 5, drew > 5));
  }
}

TEST(MulticastSeniority, a_process_that_was_suspended_yields_to_its_replacement) {
  const Timestamp now = Timestamp().after(std::chrono::seconds(10));
  const Presence younger{std::chrono::seconds(2)};
  for (const bool was_suspended : {false, true}) {
    Seniority older(Incarnation(9), Timestamp());
    while (!was_suspended && older.deadline() < now) (void)older.take_presence(older.deadline());
    older.heard({ClusterId(1), kSplitting, Incarnation(5), kHome, {}, younger}, now);
    EXPECT_EQ(older.is_silent(now), was_suspended);
  }
}

TEST(MulticastSeniority, a_pause_does_not_change_the_order_of_two_that_hear_each_other) {
  Seniority older(Incarnation(1), Timestamp());
  for (const int second : {1, 10}) {
    const Timestamp now = Timestamp().after(std::chrono::seconds(second));
    const Presence younger{std::chrono::seconds(second - 1)};
    older.heard({ClusterId(1), kSplitting, Incarnation(5), kHome, {}, younger}, now);
    EXPECT_FALSE(older.is_silent(now)) << second;
  }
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
