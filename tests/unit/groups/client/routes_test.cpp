// A client and two ports whose answers the test writes, on one thread.
#include <deque>

#include "client/allowances/shares.hpp"
#include "client/client_router.hpp"
#include "groups/client/group_messages.hpp"
#include "unit/groups/client/served_hosts.hpp"

namespace synod::groups::test {
namespace {

using client_detail::ClientRouter;

struct HeldCall {
  client_detail::Request request;
  ClientRouter::Reply reply;
};

// It lists no machines, and opens sessions. All other requests wait for the test.
class ScriptedRouter final : public ClientRouter {
 public:
  ScriptedRouter(NodeId id, std::deque<HeldCall>& held) : id_(id), held_(held) {}

  [[nodiscard]] const std::string& name() const override { return name_; }
  [[nodiscard]] ClusterId cluster() const override { return {}; }
  [[nodiscard]] std::uint64_t part_of(const client_detail::Request& /*request*/) const override {
    return 0;
  }
  void route(const client_detail::Request& request, AdminCheck /*check*/, Reply reply,
             QueryObserverPtr /*observer*/) override {
    if (request.name == "shop/groups") return reply(to_payload(GroupRoute{id_}), nullptr);
    if (request.opening() == nullptr) return held_.push_back({request, std::move(reply)});
    reply(client_detail::encode(SessionId{ClusterId(1), {RoundNum(1), 1}}), nullptr);
  }

 private:
  std::string name_ = "shop";
  NodeId id_;
  std::deque<HeldCall>& held_;
};

class RoutesTest : public ::testing::Test {
 protected:
  RoutesTest() {
    for (std::uint64_t id = 1; id <= 2; ++id) {
      ports_[id] = std::make_unique<ClientPort>(
          io_.get_executor(), std::make_unique<ScriptedRouter>(NodeId(id), held_[id]));
      EXPECT_TRUE(ports_[id]->listen("127.0.0.1:0").ok());
    }
    ClientOptions options{.nodes = {ports_[1]->address()}, .cluster = "shop"};
    options.timeout = options.patience = std::chrono::minutes(2);
    options.trace = [this](const std::string& line) { lines_.add(line); };
    client_.emplace(io_.get_executor(), options);
  }

  void append() {
    client_->group<Account>(GroupId(7))
        .async_append(Deposit{1}, [this](absl::StatusOr<std::int64_t> total) {
          results_.push_back(std::move(total));
        });
  }
  void run_until(const std::function<bool()>& condition) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (!condition()) ASSERT_GT(io_.run_one_until(end), 0u);
  }
  // The next request that comes to the machine.
  HeldCall next_at(std::uint64_t id) {
    run_until([&] { return !held_[id].empty(); });
    HeldCall call = std::move(held_[id].at(0));
    held_[id].pop_front();
    return call;
  }
  static void refuse(HeldCall call, AppendErrorKind kind, const Payload& hint = {}) {
    const ClientRouter::Postscript postscript{.hint = hint};
    call.reply(to_status({.kind = kind,
                          .fate = client_detail::fate_if_refused(call.request),
                          .detail = "scripted"}),
               &postscript);
  }
  void send_on(HeldCall call, std::uint64_t from, std::uint64_t leader) {
    const GroupRoute route{NodeId(from),
                           NodeId(leader),
                           {{NodeId(1), ports_[1]->address()}, {NodeId(2), ports_[2]->address()}}};
    refuse(std::move(call), AppendErrorKind::kLost, to_payload(route));
  }
  static void accept(HeldCall call) {
    Bytes total;
    ASSERT_TRUE(encode_value(std::int64_t{1}, total));
    call.reply(Payload::copy_of(total), nullptr);
  }
  static SessionEntry entry_in(const HeldCall& call) {
    return std::get<client_detail::AppendMessage>(call.request.what).entry;
  }

  Lines lines_;
  std::vector<absl::StatusOr<std::int64_t>> results_;
  std::map<std::uint64_t, std::deque<HeldCall>> held_;
  asio::io_context io_;
  std::map<std::uint64_t, std::unique_ptr<ClientPort>> ports_;
  std::optional<GroupClient> client_;
};

TEST_F(RoutesTest, ALateRefusalFromAMachineThatWasLeftDoesNotEndTheAppend) {
  append();
  append();
  HeldCall slow = next_at(1);
  send_on(next_at(1), 1, 2);
  HeldCall copy = next_at(2);
  HeldCall turned = next_at(2);
  EXPECT_FALSE(entry_in(copy).is_first);
  EXPECT_TRUE(entry_in(turned).is_first);
  refuse(std::move(slow), AppendErrorKind::kUnacceptable);
  run_until([&] { return lines_.with("scripted").size() == 2; });
  accept(std::move(copy));
  accept(std::move(turned));
  run_until([&] { return results_.size() == 2; });
  for (const auto& result : results_) EXPECT_EQ(result.status(), absl::OkStatus());
}

TEST_F(RoutesTest, AMachineThatKnowsNoKindsGetsTheRequestWithoutOne) {
  client_->group<Account>(GroupId(7), "account")
      .async_append(Deposit{1}, [](const auto& /*total*/) {});
  HeldCall call = next_at(1);
  EXPECT_EQ(call.request.name, "shop/7/leader:account");
  call.reply(to_status({.kind = AppendErrorKind::kInvalid,
                        .fate = Fate::kDidNotHappen,
                        .detail = "this port serves many groups: use a GroupClient"}),
             nullptr);
  EXPECT_EQ(next_at(1).request.name, "shop/7/leader");
}

TEST_F(RoutesTest, MembersThatNameEachOtherAreToldToServe) {
  append();
  for (std::uint64_t turn = 0; turn < 4; ++turn) {
    HeldCall call = next_at(1 + turn % 2);
    EXPECT_EQ(call.request.name, "shop/7/leader");
    send_on(std::move(call), 1 + turn % 2, 2 - turn % 2);
  }
  EXPECT_EQ(next_at(2).request.name, "shop/7");
}

TEST_F(RoutesTest, AMemberServesWhileItsLeaderCannotBeReached) {
  const GroupRoute route{NodeId(1),
                         NodeId(2),
                         {{NodeId(1), ports_[1]->address()},
                          {NodeId(2), synod::test::members_on_free_ports(1).front().address}}};
  append();
  refuse(next_at(1), AppendErrorKind::kLost, to_payload(route));
  refuse(next_at(1), AppendErrorKind::kLost, to_payload(route));
  EXPECT_EQ(next_at(1).request.name, "shop/7");
}

TEST(TargetTest, EachHasOneName) {
  for (const GroupTarget& target :
       {GroupTarget{GroupId(0)}, GroupTarget{GroupId(7)}, GroupTarget{GroupId::max(), true},
        GroupTarget{GroupId(7), false, "a:b/leader"}}) {
    const std::optional<GroupTarget> read = target_in(name_of(target, "a/1"), "a/1");
    ASSERT_TRUE(read.has_value());
    EXPECT_EQ(read->group, target.group);
    EXPECT_EQ(read->wants_leader, target.wants_leader);
    EXPECT_EQ(read->kind, target.kind);
  }
  for (const char* const name :
       {"", "a", "a/", "b/7", "a/0", "a/07", "a/7/", "a/7:", "a/-1", "a/18446744073709551616"}) {
    EXPECT_FALSE(target_in(name, "a").has_value()) << name;
  }
}

TEST(SharesTest, EachStuckPartGetsHalfOfTheRest) {
  client_detail::Shares shares(64);
  const auto fill = [&](std::uint64_t part) {
    std::size_t taken = 0;
    for (; shares.has_room(part, 1); ++taken) shares.take(part, 1);
    return taken;
  };
  EXPECT_EQ(fill(1), 32u);
  EXPECT_EQ(fill(2), 16u);
  EXPECT_TRUE(shares.has_room(3, 100));
  shares.give_back(1, 32);
  EXPECT_EQ(fill(2), 16u);
}

}  // namespace
}  // namespace synod::groups::test
