// Which nodes a client knows, and when it looks for another one.
#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "client/member_list.hpp"
#include "requests/answer_times.hpp"
#include "unit/host/tcp/tcp_test_support.hpp"
#include "unit/state/ledger.hpp"

namespace synod::test {
namespace {

class MemberListTest : public ::testing::Test {
 protected:
  using Addresses = std::vector<std::string>;

  // Each address begins with its member's id.
  Addresses after(const Addresses& said, ClusterId cluster = kCluster) {
    client_detail::MemberPorts ports;
    for (const std::string& each : said) ports.members.push_back({NodeId(std::stoul(each)), each});
    const Addresses before = list.addresses();
    const bool has_changed = list.learn(cluster, ports);
    EXPECT_EQ(has_changed, list.addresses() != before);
    return list.addresses();
  }
  void use(Discovery discovery) {
    list = client_detail::MemberList({.nodes = {"1a:1"}, .discovery = discovery});
  }

  client_detail::MemberList list{{.nodes = {"1a:1"}}};
};

TEST_F(MemberListTest, ByDefaultItFollowsOnlyTheMembersThatJoinLater) {
  EXPECT_EQ(after({"1a:1", "2a:1"}), Addresses{"1a:1"});
  EXPECT_EQ(after({"1a:1", "2a:1", "3a:1"}), (Addresses{"1a:1", "3a:1"}));
  EXPECT_EQ(after({"3b:1", "4a:1"}), (Addresses{"1a:1", "3b:1", "4a:1"}));
  EXPECT_EQ(after({"4a:1"}), (Addresses{"1a:1", "4a:1"}));
  EXPECT_EQ(after({"4a:1", "5a:1"}, ClusterId(99)), Addresses{"1a:1"});
}

TEST_F(MemberListTest, ItCanLearnAllMembersOrNone) {
  use(Discovery::kAllMembers);
  EXPECT_EQ(after({"1a:1", "2a:1"}), (Addresses{"1a:1", "2a:1"}));
  use(Discovery::kNone);
  (void)after({"1a:1"});
  EXPECT_EQ(after({"1a:1", "2a:1"}), Addresses{"1a:1"});
}

TEST_F(MemberListTest, AUselessAddressOrListChangesNothing) {
  use(Discovery::kAllMembers);
  const Addresses known = after({"2a:1"});
  EXPECT_EQ(after({"2 has no port", "3" + std::string(300, 'a') + ":1"}), known);
  EXPECT_EQ(after({}), known);
  EXPECT_EQ(after(Addresses(client_detail::MemberList::kMembersMax + 1, "4a:1")), known);
}

class AnswerTimesTest : public ::testing::Test {
 protected:
  // The suspicions of a client that has one request open at all times.
  int suspicions_in(int seconds, int milliseconds_each) {
    const Duration took = std::chrono::milliseconds(milliseconds_each);
    int count = 0;
    for (const Timestamp end = now.after(std::chrono::seconds(seconds)); now < end;) {
      now = now.after(took);
      times.add(now, took);
      count += times.take_suspicion() ? 1 : 0;
    }
    return count;
  }

  Timestamp now{1};
  client_detail::AnswerTimes times;
};

TEST_F(AnswerTimesTest, ANodeThatBecomesSlowIsSuspectedWithinFiveSeconds) {
  EXPECT_EQ(suspicions_in(61, 2), 0);
  EXPECT_GE(suspicions_in(5, 400), 1);
}

TEST_F(AnswerTimesTest, ADistantClusterIsSuspectedOnceAMinuteOrWhenItsTimeDoubles) {
  EXPECT_EQ(suspicions_in(170, 70), 3);
  EXPECT_EQ(suspicions_in(6, 200), 1);
}

TEST_F(AnswerTimesTest, ABadSpellDoesNotHideALaterSlowness) {
  EXPECT_EQ(suspicions_in(3, 900), 1);
  EXPECT_EQ(suspicions_in(5, 2), 0);
  EXPECT_GE(suspicions_in(5, 400), 1);
}

// Holds each append, and each request for entries. Its port has no node, so it refuses questions
// for the members, as one of Synod 0.3 does.
class HoldingService final : public ClientService {
 public:
  explicit HoldingService(std::vector<Done>& held) : held_(held) {}

  [[nodiscard]] const std::string& name() const override { return name_; }
  [[nodiscard]] ClusterId cluster() const override {
    ++*requests;
    return kCluster;
  }
  void open_session(SessionOptions /*options*/,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) override {
    done(SessionId{kCluster, {RoundNum(12), 3}});
  }
  void end_session(SessionId /*session*/, const Caller& /*caller*/,
                   absl::AnyInvocable<void(absl::Status)> /*done*/) override {}
  void append(const Payload& /*entry*/, AppendOptions /*options*/, Done done) override {
    held_.push_back(std::move(done));
  }
  void ask(const Payload& /*query*/, ReadOptions /*options*/, Done /*done*/) override {}
  void follow(RoundNum /*after*/, FollowOptions /*options*/, const QueryObserverPtr& /*observer*/,
              Done done) override {
    held_.push_back(std::move(done));
  }

  // Grows with each request and each answer.
  std::shared_ptr<int> requests = std::make_shared<int>(0);

 private:
  std::vector<Done>& held_;
  std::string name_ = "held";
};

TEST(ClientFeed, LeavesASilentConnectionButWaitsAtANodeThatAnswersQuestions) {
  asio::io_context io;
  const asio::ip::tcp::acceptor mute(io, {asio::ip::address_v4::loopback(), 0});
  std::vector<ClientService::Done> held;
  auto service = std::make_unique<HoldingService>(held);
  const std::shared_ptr<int> requests = service->requests;
  ClientPort port(io.get_executor(), std::move(service));
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  Client<Sum> client(
      io, {.nodes = {"127.0.0.1:" + std::to_string(mute.local_endpoint().port()), port.address()},
           .cluster = "held",
           .patience = std::chrono::milliseconds(200)});
  client.async_follow(RoundNum(1), {.wait = kFollowWaitMax}, [](const auto& /*page*/) {});
  ASSERT_TRUE(run_until(io, [&] { return !held.empty(); }));
  const int at_arrival = *requests;
  ASSERT_TRUE(run_until(io, [&] { return *requests >= at_arrival + 6; }));
  EXPECT_EQ(held.size(), 1u);
}

TEST(ClientPipeline, APortTakesAllAppendsWhoseOutcomesTheClusterCanKeep) {
  asio::io_context io;
  std::vector<ClientService::Done> held;
  ClientPort port(io.get_executor(), std::make_unique<HoldingService>(held));
  ASSERT_TRUE(port.listen("127.0.0.1:0").ok());
  Client<Sum> client(io, {.nodes = {port.address()},
                          .cluster = "held",
                          .timeout = std::chrono::hours(1),
                          .patience = std::chrono::hours(1)});
  const auto append = [&client] {
    client.async_append(Payment{1, "tea"}, [](const absl::StatusOr<std::int64_t>& /*sum*/) {});
  };
  append();
  ASSERT_TRUE(run_until(io, [&] { return held.size() == 1; }));
  held[0](Payload::copy_of("8 bytes."));
  constexpr std::size_t kKept = kOutcomeBytesMax / (8 + kOutcomeOverhead);
  for (std::size_t count = 0; count < kKept; ++count) append();
  EXPECT_TRUE(run_until(io, [&] { return held.size() == 1 + kKept; }));
}

TEST(ClientPortAddress, AMalformedAddressToAdvertiseIsRefused) {
  asio::io_context io;
  std::vector<ClientService::Done> held;
  ClientPort port(io.get_executor(), std::make_unique<HoldingService>(held),
                  {.advertise = "nowhere"});
  EXPECT_EQ(port.advertise("a:1").code(), absl::StatusCode::kInvalidArgument);
  EXPECT_THAT(std::string(port.listen("127.0.0.1:0").message()),
              ::testing::HasSubstr("ClientPortOptions::advertise: nowhere"));
}

}  // namespace
}  // namespace synod::test
