// When a group's requests follow a route. The machines only listen, and the test gives the answers.
#include "groups/client/group_lane.hpp"

#include <gmock/gmock.h>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

#include <synod/fields.hpp>
#include <synod/listener.hpp>

namespace synod::groups {
namespace {

using client_detail::QueryNews;

class GroupLaneTest : public ::testing::Test, private MachineLink::Client {
 protected:
  static constexpr std::uint64_t kHeld = 1;
  static constexpr std::uint64_t kRefused = 2;

  GroupLaneTest() {
    options_.trace = [this](const std::string& line) { lines_.push_back(line); };
  }
  void TearDown() override {
    lane_->requests().drop();
    machines_.retire();
  }

  // The follower gets two queries, and turns only the second one away.
  void refuse_one_of_two_queries() {
    machines_.learn(route_);
    for (const MachineLinkPtr& link : machines_.links()) {
      link->dial();
      while (!link->is_up()) io_.run_one();
    }
    lane_ = std::make_shared<GroupLane>(GroupId(7), options_, machines_);
    for (const std::uint64_t number : {kHeld, kRefused})
      ASSERT_EQ(lane_->requests().ask(now_, Payload(), {}, [](const auto& /*result*/) {}), number);
    lane_->send(now_);
    ASSERT_EQ(queries_to(follower_), 2);
    refuse(kRefused);
  }
  void refuse(std::uint64_t number) {
    const AppendError error{.kind = AppendErrorKind::kLost};
    answer(number, {0, ClusterId(), error, to_payload(route_)});
  }
  void answer(std::uint64_t number, client_detail::Answer given) {
    lane_->on(now_, {lane_, 1, number}, std::move(given));
    lane_->send(now_);
  }
  [[nodiscard]] std::ptrdiff_t queries_to(const std::string& machine) const {
    return std::ranges::count_if(lines_, [&](const std::string& line) {
      return line.find(machine + " for shop/7") != std::string::npos;
    });
  }

  asio::io_context io_;
  asio::ip::tcp::acceptor follower_port_{io_, {asio::ip::address_v4::loopback(), 0}};
  asio::ip::tcp::acceptor leader_port_{io_, {asio::ip::address_v4::loopback(), 0}};
  const std::string follower_ = address_text(follower_port_.local_endpoint());
  const std::string leader_ = address_text(leader_port_.local_endpoint());
  const GroupRoute route_{NodeId(1), NodeId(2), {{NodeId(1), follower_}, {NodeId(2), leader_}}};
  const Timestamp now_ = AsioRuntime::boot_time();
  std::vector<std::string> lines_;
  ClientOptions options_{.nodes = {follower_}, .cluster = "shop"};
  MachineTable machines_{options_, Strand(io_.get_executor()), *this};
  GroupLanePtr lane_;

 private:
  void on_answer(const LaneTicket& /*ticket*/, client_detail::Answer /*answer*/) override {}
  void on_denied(const MachineLink& /*link*/, const client_detail::Answer& /*denial*/) override {}
  void on_machines(const MachineLinkPtr& /*link*/, const GroupRoute& /*machines*/) override {}
  void on_link_changed() override {}
};

TEST_F(GroupLaneTest, AQueryThatTheFollowerAnswersDoesNotReachTheLeader) {
  refuse_one_of_two_queries();
  EXPECT_EQ(queries_to(leader_), 0);
  answer(kHeld, {});
  EXPECT_EQ(queries_to(leader_), 1);
  EXPECT_EQ(queries_to(follower_), 2);
}

TEST_F(GroupLaneTest, AnAnnouncedQueryStaysBehindAndHoldsNothingUp) {
  refuse_one_of_two_queries();
  lane_->on(now_, {lane_, 1, kHeld}, QueryNews::kAnnounced, follower_);
  lane_->send(now_);
  EXPECT_EQ(queries_to(leader_), 1);
  EXPECT_TRUE(lane_->requests().takes_late_answer(kHeld));
}

TEST_F(GroupLaneTest, QueriesThatAreAllTurnedAwayGoToTheLeader) {
  refuse_one_of_two_queries();
  refuse(kHeld);
  EXPECT_EQ(queries_to(leader_), 2);
  EXPECT_EQ(queries_to(follower_), 2);
}

TEST_F(GroupLaneTest, AFollowerThatFallsSilentIsLeftAfterAll) {
  refuse_one_of_two_queries();
  const Timestamp later = now_.after(2 * options_.patience);
  lane_->tick(later);
  lane_->send(later);
  EXPECT_EQ(queries_to(leader_), 2);
}

TEST_F(GroupLaneTest, TrustedQueriesGoToTheLeaderAtOnce) {
  options_.trust_queries = true;
  refuse_one_of_two_queries();
  EXPECT_EQ(queries_to(leader_), 2);
}

}  // namespace
}  // namespace synod::groups
