#include <algorithm>
#include <map>
#include <vector>

#include <gtest/gtest.h>

#include <synod/prng.hpp>

#include "unit/groups/network/machines.hpp"

namespace synod::groups::test {
namespace {

constexpr LinkOptions kSmallLinks = {.window_bytes = 100'000, .queue_bytes_max = 2'000'000};

void flood(GroupEnd& from, std::uint64_t to, int messages) {
  for (int count = 0; count < messages; ++count) from.send(to, message_of_size(10'000));
}

Payload frame_from(std::uint64_t machine, const Message& message) {
  Bytes bytes;
  encode_frame({ClusterId(7), NodeId(machine), Incarnation(machine)}, message, bytes);
  return Payload::of(std::move(bytes));
}

void send_note(Machines& machines, Payload bytes) {
  machines[1].zero.send(2, protocol::Note{std::string(kBundleNote), std::move(bytes)});
  machines.run();
}

TEST(Carrier, each_group_gets_its_own_messages_and_they_share_one_note) {
  Machines machines;
  for (std::uint64_t group = 1; group <= 50; ++group) {
    machines.group(2, group);
    machines.group(1, group).send(2, protocol::ReadQuery{group});
  }
  machines.runtime.run();
  EXPECT_EQ(machines.cable.frames.size(), 1u);
  machines.beat(1, 2);
  machines.run();
  for (std::uint64_t group = 1; group <= 50; ++group) {
    const std::vector<Received>& received = machines.group(2, group).inbox.received;
    ASSERT_EQ(received.size(), 1u);
    EXPECT_EQ(received[0].message, Message(protocol::ReadQuery{group}));
  }
  ASSERT_EQ(machines[2].zero.inbox.received.size(), 1u);
  EXPECT_EQ(kind_of(machines[2].zero.inbox.received[0].message), "beat");
}

TEST(Carrier, an_idle_link_adds_nothing_to_the_beats) {
  Machines machines(kSmallLinks);
  flood(machines.group(1, 7), 2, 100);
  machines.run();
  machines.beat(1, 2);
  machines.runtime.run();
  EXPECT_EQ(machines.cable.frames.size(), 1u);
}

TEST(Carrier, an_echo_travels_with_the_answer) {
  Machines machines(kSmallLinks);
  const Collector& inbox = machines.group(2, 1).inbox;
  // Each of these has a mark, and only the echoes let so many pass.
  for (std::size_t sent = 1; sent <= 10; ++sent) {
    machines.group(1, 1).send(2, message_of_size(kSmallLinks.window_bytes / 3));
    machines.runtime.run();
    ASSERT_EQ(machines.cable.frames.size(), 1u);
    machines.cable.move_one();
    machines.runtime.run();
    ASSERT_EQ(inbox.received.size(), sent);
    ASSERT_EQ(machines.cable.frames.size(), 0u);
    machines.group(2, 1).send(1, protocol::ReadQuery{sent});
    machines.run();
  }
}

// The echo that machine 2 sends at once for this mark, or 0.
std::uint64_t echo_of(std::uint64_t mark, Machines& machines) {
  machines[1].zero.send(2,
                        protocol::Note{std::string(kBundleNote), to_payload(Bundle{.mark = mark})});
  machines.cable.move_one();
  machines.runtime.run();
  if (machines.cable.frames.empty()) return 0;
  const Message answer = decode_frame(nullptr, machines.cable.frames.front().second, {})->second;
  machines.cable.frames.clear();
  return read_bundle(std::get<protocol::Note>(answer).bytes).value().echo;
}

// Release 0.3.0 sends one mark for a full window, and repeats it with each beat.
TEST(Carrier, a_lone_mark_gets_its_echo_after_half_a_window_or_when_it_comes_again) {
  Machines machines({.window_bytes = 1000});
  EXPECT_EQ(echo_of(499, machines), 0u);
  EXPECT_EQ(echo_of(499, machines), 499u);
  EXPECT_EQ(echo_of(999, machines), 999u);
  EXPECT_EQ(echo_of(1498, machines), 0u);
}

TEST(Carrier, frames_of_any_size_need_neither_an_answer_nor_a_beat) {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Prng prng(seed);
    Machines machines({.window_bytes = 1 + prng.below(200'000)});
    machines.options.window_bytes = 1 + prng.below(1'000'000);
    machines.restart(2);
    const Collector& inbox = machines.group(2, 1).inbox;
    for (int sent = 0; sent < 30; ++sent) {
      machines.group(1, 1).send(2, message_of_size(prng.below(200'000) >> prng.below(8)));
      if (prng.below(3) == 0) machines.run();
    }
    machines.run();
    ASSERT_EQ(inbox.received.size(), 30u) << "seed " << seed;
  }
}

TEST(Carrier, machines_share_the_note_of_a_long_frame_and_each_keeps_its_order) {
  Machines machines;
  std::map<NodeId, std::vector<Message>> expected;
  const auto send = [&](const std::vector<NodeId>& to, std::size_t bytes) {
    const Outgoing outgoing{to, message_of_size(bytes)};
    machines.group(1, 1).communicator->send({&outgoing, 1});
    for (const NodeId machine : to) expected[machine].push_back(outgoing.message);
  };
  machines.group(2, 1);
  machines.group(3, 1);
  send({NodeId(2), NodeId(3)}, Link::kBundleBytes);
  send({NodeId(3)}, 1);
  send({NodeId(2), NodeId(3)}, Link::kBundleBytes + 1);
  send({NodeId(2)}, 2);
  send({NodeId(2), NodeId(3)}, Link::kBundleBytes + 2);
  machines.run();
  EXPECT_EQ(machines.cable.encoded, 5u);
  for (const auto& [machine, messages] : expected) {
    EXPECT_TRUE(std::ranges::equal(machines.group(machine.value(), 1).inbox.received, messages, {},
                                   &Received::message));
  }
}

TEST(Carrier, a_quiet_group_waits_for_one_window_of_a_flood) {
  Machines machines(kSmallLinks);
  machines.group(2, 1);
  flood(machines.group(1, 1), 2, 1000);
  machines.runtime.run();
  const Collector& quiet = machines.group(2, 2).inbox;
  machines.group(1, 2).send(2, protocol::ReadQuery{1});
  std::size_t moved = 0;
  for (; quiet.received.empty() && !machines.cable.frames.empty(); machines.runtime.run()) {
    moved += machines.cable.move_one();
    flood(machines.group(1, 1), 2, 50);
    ASSERT_LE(machines[1].board->status().queued_bytes, kSmallLinks.queue_bytes_max);
  }
  EXPECT_EQ(quiet.received.size(), 1u);
  EXPECT_LT(moved, kSmallLinks.window_bytes + 2 * Link::kBundleBytes);
  EXPECT_GT(machines[1].board->status().dropped, 0u);
}

TEST(Carrier, a_group_that_does_not_run_its_tasks_costs_bounded_memory_and_blocks_no_other) {
  Machines machines(kSmallLinks);
  ManualRuntime stalled;
  Collector late;
  GroupCommunicator slow(machines[2].board, GroupId(1), stalled, machines.limits);
  slow.start({ClusterId(1), NodeId(2), Incarnation(2)}, late);
  const Collector& other = machines.group(2, 2).inbox;
  for (int round = 0; round < 10; ++round) {
    flood(machines.group(1, 1), 2, 100);
    machines.group(1, 2).send(2, protocol::ReadQuery{1});
    machines.run();
    ASSERT_LE(machines[2].board->status().queued_bytes, kSmallLinks.queue_bytes_max);
  }
  EXPECT_EQ(other.received.size(), 10u);
  stalled.run();
  EXPECT_EQ(late.received.size() + machines[2].board->status().dropped, 1000u);
}

TEST(Carrier, a_group_that_stops_gives_back_the_room_of_its_arrivals) {
  Machines machines(kSmallLinks);
  ManualRuntime stalled;
  Collector late;
  GroupCommunicator slow(machines[2].board, GroupId(1), stalled, machines.limits);
  slow.start({ClusterId(1), NodeId(2), Incarnation(2)}, late);
  flood(machines.group(1, 1), 2, 10);
  machines.run();
  EXPECT_GT(machines[2].board->status().queued_bytes, 0u);
  slow.stop();
  EXPECT_EQ(machines[2].board->status().queued_bytes, 0u);
  stalled.run();
  EXPECT_TRUE(late.received.empty());
}

TEST(Carrier, a_beat_opens_a_window_whose_marks_were_lost) {
  Machines machines(kSmallLinks);
  flood(machines.group(1, 1), 2, 100);
  machines.runtime.run();
  machines.cable.frames.clear();
  machines.restart(2);
  const Collector& inbox = machines.group(2, 1).inbox;
  machines.run();
  EXPECT_TRUE(inbox.received.empty());
  machines.beat(1, 2);
  machines.run();
  EXPECT_EQ(inbox.received.size(), 90u);
}

// Notes are lost, repeated and reordered, and both ends restart.
TEST(Carrier, a_link_recovers_from_any_faults_with_one_beat) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Prng prng(seed);
    Machines machines({.window_bytes = 1 + prng.next() % 5000});
    auto& frames = machines.cable.frames;
    for (int step = 0; step < 60; ++step, machines.runtime.run()) {
      const std::uint64_t from = 1 + prng.next() % 2;
      const std::uint64_t choice = prng.next() % 16;
      if (choice < 6) machines.group(from, 1).send(3 - from, message_of_size(prng.next() % 2000));
      if (choice == 6) machines.restart(from);
      if (choice == 7) machines.beat(from, 3 - from);
      if (choice < 8 || frames.empty()) continue;
      std::swap(frames.front(), frames[prng.next() % frames.size()]);
      if (choice == 8) frames.push_back(frames.front());
      choice > 12 ? frames.pop_front() : void(machines.cable.move_one());
    }
    machines.run();
    const Collector& inbox = machines.group(2, 2).inbox;
    machines.group(1, 2).send(2, protocol::ReadQuery{1});
    machines.beat(1, 2);
    machines.run();
    ASSERT_EQ(inbox.received.size(), 1u) << "seed " << seed;
    ASSERT_EQ(machines[1].board->status().queued_bytes, 0u) << "seed " << seed;
  }
}

TEST(Carrier, nothing_waits_for_a_silent_machine) {
  Machines machines(kSmallLinks);
  flood(machines.group(1, 1), 2, 100);
  machines.runtime.run();
  machines.beat(1, 2);
  EXPECT_GT(machines[1].board->status().queued_bytes, 0u);
  machines.runtime.time = machines.runtime.time.after(kSmallLinks.silence);
  machines.beat(1, 2);
  EXPECT_EQ(machines[1].board->status().queued_bytes, 0u);
}

TEST(Carrier, all_groups_hear_that_a_machine_is_gone) {
  Machines machines;
  const Collector& inbox = machines.group(1, 7).inbox;
  machines.cable.ends.at(NodeId(1))->gone(NodeId(3));
  machines.run();
  EXPECT_EQ(inbox.gone_nodes, std::vector{NodeId(3)});
  EXPECT_EQ(machines[1].zero.inbox.gone_nodes, std::vector{NodeId(3)});
}

TEST(Carrier, a_machine_is_heard_only_while_it_echoes) {
  Machines machines;
  Collector& early = machines.group(1, 7).inbox;
  machines.runtime.time = machines.runtime.time.after(LinkOptions().silence);
  machines[2].zero.send(1, protocol::Echo());
  machines.beat(3, 1);
  machines.run();
  machines.beat(1, 2);
  machines.group(1, 8).communicator->reach({});
  machines.run();
  machines[3].zero.send(1, protocol::Echo());
  machines.run();
  const std::vector expected = {Presence::kUnheard, Presence::kHeard};
  EXPECT_EQ(early.sights[NodeId(3)], expected);
  EXPECT_EQ(machines.group(1, 8).inbox.sights[NodeId(3)], expected);
  EXPECT_TRUE(early.sights[NodeId(2)].empty());
}

TEST(Carrier, a_machine_without_a_link_is_unheard_until_it_gets_one) {
  Machines machines;
  GroupEnd& group = machines.group(1, 7);
  group.communicator->reach({{NodeId(1)}, {NodeId(2)}, {NodeId(3)}, {NodeId(4)}});
  machines.run();
  machines[1].zero.communicator->reach({{NodeId(1)}, {NodeId(2)}, {NodeId(4)}});
  machines.beat(1, 2);
  machines.run();
  const std::map<NodeId, std::vector<Presence>> expected = {
      {NodeId(3), {Presence::kUnheard}}, {NodeId(4), {Presence::kUnheard, Presence::kAnew}}};
  EXPECT_EQ(group.inbox.sights, expected);
}

// All machines stay heard meanwhile.
void wait_for_first_reports(Machines& machines) {
  machines.runtime.time = machines.runtime.time.after(LinkOptions().silence);
  for (const std::uint64_t id : {2, 3}) machines[id].zero.send(1, protocol::Echo());
  machines.run();
  machines.beat(1, 2);
  machines.run();
}

TEST(Carrier, a_machine_is_heard_anew_after_its_end_or_with_another_memory) {
  Machines machines;
  const std::vector<Presence>& sights = machines.group(1, 7).inbox.sights[NodeId(2)];
  const auto echo = [&] {
    machines[2].zero.send(1, protocol::Echo());
    machines.run();
    wait_for_first_reports(machines);
  };
  echo();
  machines.cable.ends.at(NodeId(1))->gone(NodeId(2));
  echo();
  EXPECT_EQ(sights, (std::vector{Presence::kUnheard, Presence::kAnew}));
  machines[2].zero.communicator->become(Incarnation(22));
  echo();
  echo();
  EXPECT_EQ(sights, (std::vector{Presence::kUnheard, Presence::kAnew, Presence::kAnew}));
}

TEST(Carrier, the_groups_hear_of_a_return_in_steps_or_with_their_next_frame) {
  constexpr std::uint64_t kGroups = 2 * Switchboard::kReportsAtOnce + 1;
  Machines machines;
  const auto count_told = [&machines](Presence presence) {
    machines.run();
    std::uint64_t told = 0;
    for (std::uint64_t group = 1; group <= kGroups; ++group) {
      const std::vector<Presence>& sights = machines.group(1, group).inbox.sights[NodeId(2)];
      if (!sights.empty() && sights.back() == presence) ++told;
    }
    return told;
  };
  EXPECT_EQ(count_told(Presence::kUnheard), 0u);
  machines.cable.ends.at(NodeId(1))->gone(NodeId(2));
  EXPECT_EQ(count_told(Presence::kUnheard), kGroups);
  machines[2].zero.send(1, protocol::Echo());
  EXPECT_EQ(count_told(Presence::kAnew), 0u);
  wait_for_first_reports(machines);
  EXPECT_EQ(count_told(Presence::kAnew), Switchboard::kReportsAtOnce);
  machines.group(2, kGroups).send(1, protocol::Beat());
  machines.beat(1, 2);
  EXPECT_EQ(count_told(Presence::kAnew), Switchboard::kReportsAtOnce + 1);
  machines.runtime.time = machines.runtime.time.after(std::chrono::milliseconds(250));
  machines.beat(1, 2);
  EXPECT_EQ(count_told(Presence::kAnew), kGroups);
}

TEST(Carrier, messages_for_unknown_groups_are_counted_and_not_kept) {
  Machines machines(kSmallLinks);
  for (std::uint64_t group = 1; group <= 2000; ++group) {
    machines.group(1, group).send(2, protocol::ReadQuery{group});
  }
  machines.run();
  const LinkStatus status = machines[2].board->status();
  EXPECT_EQ(status.for_unknown_groups, 2000u);
  EXPECT_EQ(status.last_unknown_group, GroupId(2000));
  EXPECT_EQ(status.queued_bytes, 0u);
}

TEST(Carrier, nothing_passes_between_machines_of_different_or_unknown_clusters) {
  for (const ClusterId other : {ClusterId(), ClusterId(98)}) {
    Machines machines;
    machines.restart(2, other);
    machines.group(1, 7).send(2, protocol::ReadQuery{1});
    machines.group(2, 7).send(1, protocol::ReadQuery{2});
    machines.run();
    EXPECT_TRUE(machines.group(1, 7).inbox.received.empty());
    EXPECT_TRUE(machines.group(2, 7).inbox.received.empty());
  }
}

TEST(Carrier, the_longest_frame_fits_its_note_and_a_longer_one_is_counted) {
  Machines machines;
  const std::uint64_t group = GroupId::max().value();
  const Collector& inbox = machines.group(2, group).inbox;
  const std::size_t longest = machines.limits.frame_bytes_max - kBundleOverheadBytes;
  const std::size_t around = frame_from(1, message_of_size(longest)).size() - longest;
  machines.group(1, group).send(2, message_of_size(longest - around));
  machines.group(1, group).send(2, message_of_size(longest - around + 1));
  machines.run();
  EXPECT_EQ(inbox.received.size(), 1u);
  EXPECT_EQ(machines[1].board->status().too_long, 1u);
}

TEST(Carrier, a_frame_that_names_another_sender_is_refused) {
  Machines machines;
  const Collector& inbox = machines.group(2, 7).inbox;
  send_note(machines,
            to_payload(Bundle{.frames = {{GroupId(7), frame_from(3, protocol::Beat())},
                                         {GroupId(7), frame_from(1, protocol::Beat())}}}));
  ASSERT_EQ(inbox.received.size(), 1u);
  EXPECT_EQ(inbox.received[0].from, NodeId(1));
  EXPECT_EQ(machines[2].board->status().malformed, 1u);
}

TEST(Carrier, a_bundle_has_the_documented_bytes) {
  const Bundle bundle{300, 2, {{GroupId(7), Payload::copy_of("ab")}}};
  EXPECT_EQ(to_payload(bundle).text(),
            "\xac\x02\x02\x01\x07\x02"
            "ab");
}

TEST(Carrier, a_damaged_bundle_never_delivers_a_changed_message) {
  Machines machines;
  const Collector& inbox = machines.group(2, 7).inbox;
  const Message message = protocol::Fetch{5, RoundNum(6), RoundNum(7)};
  const CarriedFrame carried{GroupId(7), frame_from(1, message)};
  const Payload whole = to_payload(Bundle{1000, 2000, {carried, carried}});
  for (std::size_t size = 0; size < whole.size(); ++size) send_note(machines, whole.slice(0, size));
  EXPECT_TRUE(inbox.received.empty());
  EXPECT_EQ(machines[2].board->status().malformed, whole.size());
  for (std::size_t bit = 0; bit < 8 * whole.size(); ++bit) {
    Bytes bytes(whole.bytes().begin(), whole.bytes().end());
    bytes[bit / 8] ^= std::byte{1} << (bit % 8);
    send_note(machines, Payload::of(std::move(bytes)));
  }
  for (const Received& one : inbox.received) ASSERT_EQ(one.message, message);
  EXPECT_EQ(machines[2].board->status().queued_bytes, 0u);

  const Collector& answers = machines.group(1, 7).inbox;
  machines.group(2, 7).send(1, message);
  machines.run();
  EXPECT_EQ(answers.received.size(), 1u) << "a false echo has closed the window";
}

}  // namespace
}  // namespace synod::groups::test
