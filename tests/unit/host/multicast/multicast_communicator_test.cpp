// What the contract test does not show: groups, strangers and errors.
#include <synod/multicast_communicator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <asio/io_context.hpp>

#include <chrono>
#include <string>
#include <vector>

#include "host/multicast/multicast_socket.hpp"
#include "unit/host/multicast/own_group.hpp"

namespace synod {
namespace {

class GroupMember final : private Receiver {
 public:
  GroupMember(asio::io_context& io, std::uint64_t id, std::string_view name = "test",
              MulticastOptions options = {})
      : communicator(Strand(io.get_executor()), own_group(0), std::move(options)) {
    EXPECT_TRUE(communicator.listen().ok());
    communicator.start({ClusterId::of(name), NodeId(id), Incarnation(id)}, *this);
  }
  // Node ids from 1 to 50 are in the same group.
  void send(std::vector<NodeId> to, Message message = protocol::ReadQuery{1}) {
    std::vector<Member> members;
    for (std::uint64_t id = 1; id <= 50; ++id)
      members.push_back({.id = NodeId(id), .address = own_group(0)});
    communicator.reach(members);
    communicator.send(std::vector<Outgoing>{{std::move(to), std::move(message)}});
  }

  MulticastCommunicator communicator;
  std::vector<Received> got;
  std::vector<std::string> warnings;

 private:
  void receive(std::span<Received> received) override {
    got.insert(got.end(), received.begin(), received.end());
  }
  void warn(std::string text) override { warnings.push_back(std::move(text)); }
};

class Multicast : public ::testing::Test {
 protected:
  bool comes_true(const std::function<bool()>& condition) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (!condition() && io_.run_one_until(end) > 0) {
    }
    return condition();
  }

  asio::io_context io_;
};

TEST_F(Multicast, one_datagram_reaches_all_receivers_of_a_group) {
  GroupMember one(io_, 1), two(io_, 2), three(io_, 3);
  one.send({NodeId(2), NodeId(3)});
  EXPECT_TRUE(comes_true([&] { return two.got.size() == 1 && three.got.size() == 1; }));
  EXPECT_EQ(one.communicator.stats().datagrams_sent, 2u) << "its presence, and the message";
}

TEST_F(Multicast, very_many_receivers_take_several_datagrams) {
  GroupMember one(io_, 1), two(io_, 2), last(io_, 50);
  std::vector<NodeId> all;
  for (std::uint64_t id = 2; id <= 50; ++id) all.emplace_back(id);
  one.send(all);
  EXPECT_TRUE(comes_true([&] { return two.got.size() == 1 && last.got.size() == 1; }));
  EXPECT_EQ(one.communicator.stats().datagrams_sent, 3u);
}

TEST_F(Multicast, a_node_answers_a_caller_that_is_not_in_its_list) {
  GroupMember one(io_, 1), guest(io_, 99);
  guest.send({NodeId(1)});
  ASSERT_TRUE(comes_true([&] { return !one.got.empty(); }));
  one.send({NodeId(99)});
  EXPECT_TRUE(comes_true([&] { return !guest.got.empty(); }));
}

TEST_F(Multicast, garbage_and_other_clusters_are_counted_and_not_passed_on) {
  GroupMember one(io_, 1), two(io_, 2), stranger(io_, 3, "another");
  multicast_detail::UdpSocket socket{Strand(io_.get_executor())};
  const multicast_detail::Group group = *multicast_detail::parse_group(own_group(0));
  ASSERT_FALSE(join(socket, group, asio::ip::address_v4::loopback()));
  for (const std::string& garbage :
       {std::string(), std::string("SynM"), std::string(60'000, 'x')}) {
    socket.send_to(asio::buffer(garbage), endpoint_of(group));
  }
  stranger.send({NodeId(1)});
  stranger.send({NodeId(1)});
  two.send({NodeId(1)});
  const MulticastStats& stats = one.communicator.stats();
  ASSERT_TRUE(comes_true(
      [&] { return !one.got.empty() && stats.strangers == 3 && !one.warnings.empty(); }));
  EXPECT_EQ(stats.damaged, 3u);
  EXPECT_THAT(one.got, ::testing::ElementsAre(::testing::Field(&Received::from, NodeId(2))));
  EXPECT_THAT(one.warnings, ::testing::ElementsAre(::testing::HasSubstr("another name")));
}

TEST_F(Multicast, of_two_processes_with_one_id_only_one_speaks) {
  GroupMember one(io_, 1), twin(io_, 1), two(io_, 2), three(io_, 3);
  const auto has_answered = [](const GroupMember& each) {
    return each.communicator.stats().datagrams_sent >= 3;
  };
  ASSERT_TRUE(comes_true([&] { return has_answered(one) && has_answered(twin); }));
  ASSERT_TRUE(comes_true([&] { return one.warnings.size() + twin.warnings.size() == 3; }));
  EXPECT_THAT(one.warnings.front(), ::testing::HasSubstr("also runs as node 1"));
  EXPECT_EQ(one.warnings.front(), twin.warnings.front());
  const GroupMember& silent = one.warnings.size() == 2 ? one : twin;
  EXPECT_THAT(silent.warnings.back(), ::testing::HasSubstr("this process keeps silent"));
  one.send({NodeId(2)});
  twin.send({NodeId(2)});
  three.send({NodeId(2)});
  ASSERT_TRUE(comes_true([&] { return two.got.size() >= 2; }));
  EXPECT_EQ(two.got[1].from, NodeId(3));
  EXPECT_TRUE(two.warnings.empty()) << "its own datagrams are from no other process";
}

TEST_F(Multicast, another_cluster_with_the_same_name_is_named) {
  GroupMember one(io_, 1), two(io_, 2);
  one.communicator.belong(ClusterId(0xaa));
  two.communicator.belong(ClusterId(0xbb));
  two.send({NodeId(1)});
  ASSERT_TRUE(comes_true([&] { return !one.warnings.empty(); }));
  EXPECT_THAT(one.warnings[0], ::testing::HasSubstr("cluster 00000000000000bb has the same name"));
}

TEST_F(Multicast, a_message_beyond_the_limit_of_the_sender_is_refused_with_a_warning) {
  GroupMember one(io_, 1), two(io_, 2, "test", {.limits = {.frame_bytes_max = 100'000}});
  two.send({NodeId(1)}, protocol::Note{"large", Payload::copy_of(std::string(200'000, 'x'))});
  ASSERT_TRUE(comes_true([&] { return !two.warnings.empty(); }));
  EXPECT_THAT(two.warnings[0], ::testing::HasSubstr("cannot send a message of the kind large"));
  EXPECT_TRUE(one.got.empty());
}

TEST_F(Multicast, a_message_beyond_the_limit_of_the_receiver_is_refused_with_a_warning) {
  GroupMember one(io_, 1), two(io_, 2, "test", {.limits = {.frame_bytes_max = 100'000}});
  one.send({NodeId(2)}, protocol::Note{"large", Payload::copy_of(std::string(200'000, 'x'))});
  ASSERT_TRUE(comes_true([&] { return !two.warnings.empty(); }));
  EXPECT_THAT(two.warnings[0], ::testing::HasSubstr("frame_bytes_max"));
  EXPECT_TRUE(two.got.empty());
}

TEST_F(Multicast, wrong_options_get_a_sentence) {
  const auto refusal = [this](std::string group, MulticastOptions options) {
    MulticastCommunicator communicator(Strand(io_.get_executor()), std::move(group), options);
    return std::string(communicator.listen().message());
  };
  using ::testing::HasSubstr;
  EXPECT_THAT(refusal("127.0.0.1:7000", {}), HasSubstr("is not a multicast group"));
  EXPECT_THAT(refusal("239.0.0.1", {}), HasSubstr("is not a multicast group"));
  EXPECT_THAT(refusal(own_group(0), {.interface = "nonsense0"}), HasSubstr("no IPv4 interface"));
  EXPECT_THAT(refusal(own_group(0), {.interface = "203.0.113.9"}), HasSubstr("--insecure"));
  EXPECT_THAT(refusal(own_group(0), {.interface = "203.0.113.9", .allow_plain = true}),
              HasSubstr("cannot join the group"));
  EXPECT_THAT(refusal(own_group(0), {.datagram_bytes = 100}), HasSubstr("datagram_bytes"));
  EXPECT_EQ(refusal(own_group(0), {.interface = "lo"}), "");
}

}  // namespace
}  // namespace synod
