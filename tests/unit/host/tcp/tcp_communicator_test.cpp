#include "unit/host/tcp/tcp_test_support.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <stdexcept>

#include "host/shared/quick_strand.hpp"

namespace synod::test {
namespace {

const NodeId kOne(1), kTwo(2), kThree(3);

class TcpCommunicatorTest : public ::testing::Test {
 protected:
  [[nodiscard]] bool joined(TcpEnd& a, std::uint64_t a_id, TcpEnd& b, std::uint64_t b_id) {
    return run_until(io_, [&] { return a.is_connected(b_id) && b.is_connected(a_id); });
  }
  asio::io_context io_;
};

TEST_F(TcpCommunicatorTest, a_taken_port_is_a_clear_error_before_the_start) {
  TcpEnd one(io_, 1);
  TcpCommunicator second(Strand(io_.get_executor()), one.address());
  const absl::Status status = second.listen();
  EXPECT_EQ(status.code(), absl::StatusCode::kUnavailable);
  EXPECT_NE(std::string(status.message()).find(one.address()), std::string::npos);
  EXPECT_NE(std::string(status.message()).find("in use: stop"), std::string::npos)
      << status.message();
}

TEST_F(TcpCommunicatorTest, an_address_that_is_none_is_an_error) {
  for (const char* address :
       {"", "localhost", "localhost:", "localhost:70000", "host:1x", "::1:80", "[127.0.0.1]:0"}) {
    TcpCommunicator communicator(Strand(io_.get_executor()), address);
    EXPECT_EQ(communicator.listen().code(), absl::StatusCode::kInvalidArgument) << address;
  }
}

TEST_F(TcpCommunicatorTest, a_name_is_resolved) {
  TcpEnd one(io_, 1);
  TcpCommunicator two(Strand(io_.get_executor()), "localhost:0");
  ASSERT_TRUE(two.listen().ok());
  EXPECT_NE(two.port(), 0);
  two.start({kCluster, kTwo, Incarnation(200)}, one);
  two.reach({{kOne, {}, 1, "localhost:" + one.address().substr(one.address().rfind(':') + 1)}});
  EXPECT_TRUE(run_until(io_, [&] { return two.is_connected(kOne); }));
}

TEST_F(TcpCommunicatorTest, a_completion_that_throws_does_not_end_the_reading) {
  struct Completing final : Receiver {
    explicit Completing(const Strand& own) : strand(own) {}
    void receive(std::span<Received> /*received*/) override {
      strand.post_soon([] { throw std::runtime_error("from a handler"); });
    }
    void warn(std::string /*text*/) override {}
    QuickStrand strand;
  };
  const Strand strand(io_.get_executor());
  Completing receiver(strand);
  TcpEnd one(io_, 1);
  TcpCommunicator two(strand, "127.0.0.1:0");
  ASSERT_TRUE(two.listen().ok());
  two.start({kName, kTwo, Incarnation(200)}, receiver);
  two.belong(kCluster);
  two.reach({{kOne, {}, 1, one.address()}});
  ASSERT_TRUE(run_until(io_, [&] { return one.is_connected(2) && two.is_connected(kOne); }));
  for (const std::uint64_t ticket : {1, 2}) {
    one.send({kTwo}, {protocol::ReadQuery{ticket}});
    EXPECT_THROW((void)run_until(io_, [] { return false; }), std::runtime_error);
  }
  EXPECT_EQ(two.stats().handshakes_completed, 1u);
}

TEST_F(TcpCommunicatorTest, one_connection_serves_a_pair_in_both_directions) {
  TcpEnd one(io_, 1);
  TcpEnd two(io_, 2);
  one.reach({&two});
  ASSERT_TRUE(joined(one, 1, two, 2));
  two.reach({&one});
  two.send({kOne}, {protocol::ReadQuery{1}});
  one.send({kTwo}, {protocol::ReadQuery{2}});
  ASSERT_TRUE(run_until(io_, [&] { return one.received().size() + two.received().size() == 2; }));
  EXPECT_EQ(one.stats().dialled + two.stats().dialled, 1u);
  EXPECT_EQ(one.received()[0].incarnation, Incarnation(200));
}

TEST_F(TcpCommunicatorTest, a_peer_that_ends_is_reported_once) {
  TcpEnd one(io_, 1);
  TcpEnd two(io_, 2);
  TcpEnd never_connected(io_, 3);
  const Member third{kThree, {}, 1, never_connected.address()};
  never_connected.communicator().stop();
  one.communicator().reach({{kTwo, {}, 1, two.address()}, third});
  ASSERT_TRUE(joined(one, 1, two, 2));
  two.communicator().stop();
  ASSERT_TRUE(run_until(io_, [&] { return !one.reported_gone().empty(); }));
  const std::uint64_t dialled = one.stats().dialled;
  ASSERT_TRUE(run_until(io_, [&] { return one.stats().dialled >= dialled + 4; }));
  EXPECT_EQ(one.reported_gone(), std::vector{kTwo});
}

TEST_F(TcpCommunicatorTest, a_peer_that_answers_the_next_call_is_not_gone) {
  TcpEnd one(io_, 1);
  auto two = std::make_unique<TcpEnd>(io_, 2);
  const std::uint16_t port = two->communicator().port();
  one.reach({two.get()});
  ASSERT_TRUE(joined(one, 1, *two, 2));
  two.reset();
  TcpEnd again(io_, 2, {}, port);
  ASSERT_TRUE(joined(one, 1, again, 2));
  EXPECT_TRUE(one.reported_gone().empty());
}

TEST_F(TcpCommunicatorTest, of_two_that_dial_each_other_one_connection_stays) {
  TcpEnd one(io_, 1);
  TcpEnd two(io_, 2);
  one.reach({&two});
  two.reach({&one});
  const auto settled = [&] {
    return one.stats().dialled + one.stats().accepted - one.stats().closed == 1 &&
           two.stats().dialled + two.stats().accepted - two.stats().closed == 1 &&
           one.is_connected(2) && two.is_connected(1);
  };
  ASSERT_TRUE(run_until(io_, settled));
  EXPECT_EQ(one.stats().dialled, 1u);
  EXPECT_EQ(two.stats().dialled, 1u);
  EXPECT_EQ(one.stats().handshakes_completed, 2u)
      << "both came up, and the two agreed on which stays";
  one.send({kTwo}, {protocol::ReadQuery{1}});
  two.send({kOne}, {protocol::ReadQuery{2}});
  EXPECT_TRUE(run_until(io_, [&] { return one.received().size() + two.received().size() == 2; }));
}

TEST_F(TcpCommunicatorTest, what_was_sent_before_the_connection_was_up_arrives) {
  TcpEnd one(io_, 1);
  TcpEnd two(io_, 2);
  one.reach({&two});
  one.send({kTwo}, {protocol::ReadQuery{1}, protocol::ReadQuery{2}});
  ASSERT_TRUE(run_until(io_, [&] { return two.received().size() == 2; }));
  EXPECT_EQ(two.received()[0].message, Message(protocol::ReadQuery{1}));
}

TEST_F(TcpCommunicatorTest, an_unknown_node_is_answered_over_its_own_connection) {
  TcpEnd member(io_, 1);
  TcpEnd joiner(io_, 9);
  joiner.reach({&member});
  joiner.send({kOne}, {protocol::Fetch{5, RoundNum(1), RoundNum(2)}});
  ASSERT_TRUE(run_until(io_, [&] { return !member.received().empty(); }));
  EXPECT_EQ(member.received()[0].from, NodeId(9));
  member.send({NodeId(9)},
              {protocol::Entries{5, RoundNum(1), {}, RoundNum(0), RoundNum(1), RoundNum(0)}});
  EXPECT_TRUE(run_until(io_, [&] { return !joiner.received().empty(); }));
}

TEST_F(TcpCommunicatorTest, a_turn_to_a_peer_is_one_write_and_arrives_in_one_call) {
  TcpEnd one(io_, 1);
  TcpEnd two(io_, 2);
  TcpEnd three(io_, 3);
  one.reach({&two, &three});
  ASSERT_TRUE(joined(one, 1, two, 2));
  ASSERT_TRUE(joined(one, 1, three, 3));
  std::vector<Message> turn;
  for (std::uint64_t nonce = 0; nonce < 100; ++nonce) turn.push_back(protocol::ReadQuery{nonce});
  one.send({kTwo, kThree}, turn);
  ASSERT_TRUE(run_until(
      io_, [&] { return two.received().size() == 100 && three.received().size() == 100; }));
  EXPECT_EQ(one.stats().writes, 2u);
  EXPECT_EQ(one.stats().frames_sent, 200u);
  EXPECT_EQ(two.stats().reads, 1u);
  EXPECT_EQ(two.calls(), (std::vector<std::size_t>{100}));
}

TEST_F(TcpCommunicatorTest, frames_of_every_size_come_through_whole) {
  TcpEnd one(io_, 1);
  TcpEnd two(io_, 2);
  one.reach({&two});
  std::vector<Message> sent;
  for (const std::size_t size :
       {0u, 1u, 1000u, 65'400u, 65'536u, 70'000u, 200'000u, 3'000'000u, 5u}) {
    sent.push_back(protocol::Note{"n", Payload::copy_of(std::string(size, 'x'))});
  }
  one.send({kTwo}, sent);
  ASSERT_TRUE(run_until(io_, [&] { return two.received().size() == sent.size(); }));
  for (std::size_t i = 0; i < sent.size(); ++i) EXPECT_EQ(two.received()[i].message, sent[i]) << i;
}

TEST_F(TcpCommunicatorTest, a_frame_over_the_limit_is_not_sent) {
  TcpOptions small;
  small.limits.frame_bytes_max = 1000;
  TcpEnd one(io_, 1, small);
  TcpEnd two(io_, 2);
  one.reach({&two});
  one.send({kTwo},
           {protocol::Note{"n", Payload::copy_of(std::string(1000, 'x'))}, protocol::ReadQuery{1}});
  ASSERT_TRUE(run_until(io_, [&] { return two.received().size() == 1; }));
  EXPECT_EQ(two.received()[0].message, Message(protocol::ReadQuery{1}));
  EXPECT_EQ(one.stats().frames_refused, 1u);
  ASSERT_EQ(one.warnings().size(), 1u);
  EXPECT_NE(one.warnings()[0].find("Limits::frame_bytes_max, 1000 bytes"), std::string::npos);
}

TEST_F(TcpCommunicatorTest, forms_again_whichever_side_restarts) {
  auto one = std::make_unique<TcpEnd>(io_, 1);
  auto two = std::make_unique<TcpEnd>(io_, 2);
  one->reach({two.get()});
  two->reach({one.get()});
  ASSERT_TRUE(joined(*one, 1, *two, 2));
  const std::uint16_t port_one = one->communicator().port();
  const std::uint16_t port_two = two->communicator().port();

  one = nullptr;
  ASSERT_TRUE(run_until(io_, [&] { return !two->is_connected(1); }));
  one = std::make_unique<TcpEnd>(io_, 1, TcpOptions(), port_one);
  ASSERT_TRUE(joined(*one, 1, *two, 2)) << "the one that stayed dials";

  one->reach({two.get()});
  two = nullptr;
  ASSERT_TRUE(run_until(io_, [&] { return !one->is_connected(2); }));
  two = std::make_unique<TcpEnd>(io_, 2, TcpOptions(), port_two);
  ASSERT_TRUE(joined(*one, 1, *two, 2));
}

TEST_F(TcpCommunicatorTest, keeps_little_for_a_peer_that_is_down) {
  TcpOptions eager;
  eager.redial_min = eager.redial_max = Duration(200);
  TcpEnd one(io_, 1, eager);
  const std::string address = TcpEnd(io_, 2).address();
  one.communicator().reach({{kTwo, {}, 1, address}});
  ASSERT_TRUE(run_until(io_, [&] { return one.stats().dialled > 1; }));
  const Outgoing large[] = {
      {{kTwo}, protocol::Note{"n", Payload::copy_of(std::string(50'000, 'x'))}}};
  for (int i = 0; i < 10; ++i) one.communicator().send(large);
  EXPECT_EQ(one.stats().frames_dropped, 9u);
}

TEST_F(TcpCommunicatorTest, dials_until_the_peer_answers) {
  TcpOptions eager;
  eager.redial_min = eager.redial_max = Duration(200);
  TcpEnd one(io_, 1, eager);
  auto placeholder = std::make_unique<TcpEnd>(io_, 2);
  const std::uint16_t port = placeholder->communicator().port();
  const std::string address = placeholder->address();
  placeholder = nullptr;
  one.communicator().reach({{kTwo, {}, 1, address}});
  ASSERT_TRUE(run_until(io_, [&] { return one.stats().dialled > 5; }));
  TcpEnd two(io_, 2, {}, port);
  EXPECT_TRUE(joined(one, 1, two, 2));
}

// An address from the state may lead to no process, or to a node of another cluster.
TEST_F(TcpCommunicatorTest, of_several_addresses_each_is_tried) {
  TcpOptions eager;
  eager.redial_min = eager.redial_max = Duration(200);
  TcpEnd one(io_, 1, eager);
  TcpEnd two(io_, 2);
  const TcpEnd stranger(io_, 2, {}, 0, ClusterId(99));
  auto gone = std::make_unique<TcpEnd>(io_, 2);
  const std::string nowhere = gone->address();
  gone = nullptr;
  one.communicator().reach(
      {{kTwo, {}, 1, nowhere}, {kTwo, {}, 1, stranger.address()}, {kTwo, {}, 1, two.address()}});
  EXPECT_TRUE(joined(one, 1, two, 2));
}

TEST_F(TcpCommunicatorTest, a_member_that_left_is_not_dialled_any_more) {
  TcpOptions eager;
  eager.redial_min = eager.redial_max = Duration(100);
  TcpEnd one(io_, 1, eager);
  auto two = std::make_unique<TcpEnd>(io_, 2);
  one.reach({two.get()});
  ASSERT_TRUE(joined(one, 1, *two, 2));
  one.communicator().reach({});
  EXPECT_TRUE(one.is_connected(2)) << "it may still ask";
  two = nullptr;
  ASSERT_TRUE(run_until(io_, [&] { return !one.is_connected(2); }));
  io_.restart();
  while (io_.run_one_for(std::chrono::milliseconds(5)) > 0) {
  }
  EXPECT_EQ(one.stats().dialled, 1u);
  one.send({kTwo}, {protocol::ReadQuery{1}});
  EXPECT_EQ(one.stats().receivers_unknown, 1u);
}

TEST_F(TcpCommunicatorTest, stop_from_inside_receive_is_safe) {
  struct Stopper final : Receiver {
    void receive(std::span<Received>) override {
      ++calls;
      communicator->stop();
    }
    TcpCommunicator* communicator = nullptr;
    int calls = 0;
  } stopper;
  TcpEnd one(io_, 1);
  TcpCommunicator two(Strand(io_.get_executor()), "127.0.0.1:0");
  ASSERT_TRUE(two.listen().ok());
  stopper.communicator = &two;
  two.start({kCluster, kTwo, Incarnation(200)}, stopper);
  one.communicator().reach({{kTwo, {}, 1, "127.0.0.1:" + std::to_string(two.port())}});
  one.send({kTwo}, {protocol::ReadQuery{1}});
  ASSERT_TRUE(run_until(io_, [&] { return stopper.calls == 1; }));
  one.send({kTwo}, {protocol::ReadQuery{2}});
  ASSERT_TRUE(run_until(io_, [&] { return !one.is_connected(2); }));
  EXPECT_EQ(stopper.calls, 1);
}

TEST_F(TcpCommunicatorTest, one_that_goes_leaves_nothing_to_do) {
  {
    TcpEnd one(io_, 1);
    TcpEnd two(io_, 2);
    one.reach({&two});
    ASSERT_TRUE(joined(one, 1, two, 2));
  }
  io_.restart();
  io_.run();  // Ends, since nothing is pending.
  SUCCEED();
}

// Both are told, once, and do not call each other all the time.
TEST_F(TcpCommunicatorTest, nodes_of_two_clusters_say_so_at_both_ends) {
  TcpEnd ours(io_, 1);
  TcpEnd theirs(io_, 2, {}, 0, ClusterId(0xbad));
  theirs.reach({&ours});
  ASSERT_TRUE(run_until(io_, [&] { return theirs.stats().refusals[RefusalReason::kByPeer] == 1; }));
  EXPECT_EQ(ours.stats().refusals[RefusalReason::kStranger], 1u);
  ASSERT_EQ(ours.warnings().size(), 1u);
  ASSERT_EQ(theirs.warnings().size(), 1u);
  EXPECT_NE(ours.warnings()[0].find("node 2 at 127.0.0.1 belongs to cluster 0000000000000bad"),
            std::string::npos)
      << ours.warnings()[0];
  EXPECT_NE(theirs.warnings()[0].find("node 1 at " + ours.address()), std::string::npos)
      << theirs.warnings()[0];
  EXPECT_FALSE(ours.is_connected(2));
  EXPECT_FALSE(theirs.is_connected(1));
}

// What a member says to a node without a cluster is how that one finds it.
TEST_F(TcpCommunicatorTest, a_node_without_a_cluster_is_let_in_and_called_back) {
  TcpEnd member(io_, 1);
  TcpEnd newcomer(io_, 2, {}, 0, kName);
  member.reach({&newcomer});
  newcomer.reach({&member});
  const auto both_reached = [&] {
    newcomer.send({NodeId(1)}, {protocol::ReadQuery{1}});
    member.send({NodeId(2)}, {protocol::ReadQuery{1}});
    return !member.received().empty() && member.received().back().reached &&
           !newcomer.received().empty() && newcomer.received().back().reached;
  };
  EXPECT_TRUE(run_until(io_, both_reached));
  EXPECT_TRUE(member.warnings().empty());
}

// A machine was copied while it ran: both have one memory, and each takes the other's place again
// and again. Neither may count.
TEST_F(TcpCommunicatorTest, one_memory_in_two_processes_is_not_connected) {
  TcpEnd node(io_, 1);
  const auto call = [&](std::uint64_t session) {
    auto process = std::make_unique<Stranger>(io_, node);
    tcp_detail::Hello hello = Stranger::hello(2);
    hello.session = session;
    process->say(tcp_detail::encode_hello(hello));
    return process;
  };
  const auto first = call(7);
  ASSERT_TRUE(run_until(io_, [&] { return node.is_connected(2); }));
  const auto second = call(8);
  ASSERT_TRUE(run_until(io_, [&] { return node.stats().handshakes_completed == 2; }));
  EXPECT_TRUE(node.is_connected(2)) << "a restart looks like this";
  const auto again = call(7);
  ASSERT_TRUE(run_until(io_, [&] { return !node.warnings().empty(); }));
  EXPECT_NE(node.warnings()[0].find("two processes run as node 2"), std::string::npos);
  EXPECT_FALSE(node.is_connected(2));
}

// The node was paused while the other one restarted.
TEST_F(TcpCommunicatorTest, a_late_hello_of_an_earlier_life_does_not_replace_the_present_one) {
  TcpEnd node(io_, 1);
  Stranger present(io_, node);
  present.say_hello(2);
  ASSERT_TRUE(run_until(io_, [&] { return node.is_connected(2); }));
  tcp_detail::Hello hello = Stranger::hello(2);
  hello.session = 8;
  Stranger earlier(io_, node);
  earlier.say(tcp_detail::encode_hello(hello));
  earlier.half_close();
  std::array<std::byte, tcp_detail::kHelloBytes> answer = {};
  bool answered = false;
  asio::async_read(earlier.socket(), asio::buffer(answer),
                   [&](const asio::error_code& error, std::size_t) { answered = !error; });
  ASSERT_TRUE(run_until(io_, [&] { return answered; }));
  EXPECT_TRUE(node.is_connected(2));
  EXPECT_EQ(node.stats().handshakes_completed, 1u);
  EXPECT_TRUE(node.warnings().empty());
}

// Its network failed, so the end of its connection never arrives. A third process, with a memory of
// its own, does not keep all of them out.
TEST_F(TcpCommunicatorTest, a_process_whose_rival_never_calls_again_is_connected) {
  TcpEnd node(io_, 1, {.stranger_redial = std::chrono::milliseconds(10)});
  tcp_detail::Hello hello = Stranger::hello(2);
  hello.session = 7;
  Stranger present(io_, node);
  present.say(tcp_detail::encode_hello(hello));
  ASSERT_TRUE(run_until(io_, [&] { return node.is_connected(2); }));
  Stranger earlier(io_, node);
  earlier.say_hello(2);
  ASSERT_TRUE(run_until(io_, [&] { return node.stats().handshakes_completed == 2; }));
  tcp_detail::Hello third = Stranger::hello(2);
  third.incarnation = Incarnation(77);
  third.session = 9;
  std::vector<std::unique_ptr<Stranger>> calls;
  while (node.stats().handshakes_completed < 3) {
    const std::uint64_t refused = node.stats().refusals[RefusalReason::kStranger];
    calls.push_back(std::make_unique<Stranger>(io_, node));
    calls.back()->say(tcp_detail::encode_hello(calls.size() % 2 == 1 ? hello : third));
    ASSERT_TRUE(run_until(io_, [&] {
      return node.stats().refusals[RefusalReason::kStranger] > refused ||
             node.stats().handshakes_completed == 3;
    }));
  }
  EXPECT_GT(calls.size(), 1u);
  EXPECT_TRUE(node.is_connected(2));
}

// It belongs to no cluster yet, so it is not taken for a node of another one.
TEST_F(TcpCommunicatorTest, a_second_process_with_an_empty_directory_is_called_a_second_one) {
  TcpEnd node(io_, 1);
  Stranger member(io_, node);
  member.say(tcp_detail::encode_hello(Stranger::hello(2)));
  ASSERT_TRUE(run_until(io_, [&] { return node.is_connected(2); }));
  tcp_detail::Hello hello = Stranger::hello(2);
  hello.session = 8;
  hello.incarnation = Incarnation(hello.incarnation.value() + 1);
  hello.cluster = kName;
  Stranger second(io_, node);
  second.say(tcp_detail::encode_hello(hello));
  ASSERT_TRUE(run_until(io_, [&] { return !node.warnings().empty(); }));
  EXPECT_NE(node.warnings()[0].find("two processes run as node 2"), std::string::npos)
      << node.warnings()[0];
}

}  // namespace
}  // namespace synod::test
