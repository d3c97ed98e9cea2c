// groups::serve() with the options and hooks that no flag reaches. tests/programs/shards has the
// rest.
#include <csignal>
#include <latch>

#include <synod/groups/backup.hpp>
#include <synod/groups/serve.hpp>

#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

// Its apply() waits at the gate.
struct Gated {
  using Entry = std::uint64_t;
  using Outcome = std::uint64_t;

  Gated(std::shared_future<void> opened, std::shared_ptr<std::latch> waiting)
      : gate(std::move(opened)), arrivals(std::move(waiting)) {}
  [[nodiscard]] Outcome apply(const ApplyContext& /*context*/, const Entry& entry) const {
    arrivals->count_down();
    gate.wait();
    return entry;
  }
  template <class Archive>
  void serialize(Archive& /*archive*/) {}

  std::shared_future<void> gate;
  std::shared_ptr<std::latch> arrivals;
};

class GroupServerTest : public ::testing::Test {
 protected:
  GroupServerTest() {
    options_.kinds = {kind<Account>("account")};
    options_.server.node =
        synod::test::options_of(NodeId(1), synod::test::members_on_free_ports(1));
    options_.server.clients = "127.0.0.1:0";
    options_.server.log = [this](const std::string& line) { lines_.push_back(line); };
    options_.server.shutdown_max = std::chrono::minutes(1);
    options_.threads = 3;
    options_.storages = memories();
  }

  GroupServeOptions options_;
  std::vector<std::string> lines_;
};

TEST_F(GroupServerTest, the_hooks_run_in_order_and_reach_the_groups) {
  Host* host = nullptr;
  std::vector<std::string> calls;
  std::promise<void> opened;
  GroupServeHooks hooks;
  hooks.before_start = [&](Host& given) {
    host = &given;
    calls.emplace_back("before_start");
    return absl::OkStatus();
  };
  hooks.open_port = [&](const std::string& /*address*/) {
    calls.emplace_back("open_port");
    opened.set_value();
    return std::string("its own port");
  };
  hooks.before_stop = [&](const absl::Status& why) { calls.push_back(why.ToString()); };
  hooks.after_stop = [&] { calls.emplace_back("after_stop"); };
  hooks.at_end = [&] { calls.emplace_back("at_end"); };
  auto status = std::async(std::launch::async, [&] { return serve(std::move(options_), hooks); });

  opened.get_future().wait();
  const GroupId group(7);
  EXPECT_TRUE(host->async_create(group, plan_of("account", {1}), asio::use_future).get().ok());
  if (const auto node = host->async_open<Account>(group, asio::use_future).get(); node.ok()) {
    EXPECT_EQ((*node)->async_append(Deposit{3}, asio::use_future).get().value_or(0), 3);
  } else {
    ADD_FAILURE() << node.status();
  }
  std::raise(SIGTERM);
  EXPECT_EQ(status.get(), kServerStopped);
  EXPECT_THAT(calls,
              ::testing::ElementsAre("before_start", "open_port", "OK", "after_stop", "at_end"));
  EXPECT_THAT(lines_, Contains("serving clients at its own port"));
}

TEST_F(GroupServerTest, more_groups_hang_than_there_are_threads_and_cost_only_themselves) {
  constexpr std::uint64_t kHung = 6;
  std::promise<void> gate;
  const auto arrivals = std::make_shared<std::latch>(kHung);
  options_.kinds.push_back(
      kind<Gated>("gated", [opened = gate.get_future().share(), arrivals](NodeParts parts) {
        return parts.make<Gated>(arguments(opened, arrivals));
      }));
  options_.threads = 2;
  options_.server.node.watch.stall_after = std::chrono::seconds(1);
  std::promise<Host*> started;
  Host* given = nullptr;
  GroupServeHooks hooks;
  hooks.before_start = [&](Host& own) {
    given = &own;
    return absl::OkStatus();
  };
  hooks.open_port = [&](const std::string& address) {
    started.set_value(given);
    return address;
  };
  auto status = std::async(std::launch::async, [&] { return serve(std::move(options_), hooks); });
  Host& host = *started.get_future().get();
  const auto create = [&](std::uint64_t group, const char* name) {
    EXPECT_TRUE(host.async_create(GroupId(group), plan_of(name, {1}), asio::use_future).get().ok());
    return GroupId(group);
  };
  std::vector<std::future<absl::StatusOr<std::uint64_t>>> appends;
  for (std::uint64_t group = 1; group <= kHung; ++group) {
    const auto node = host.async_open<Gated>(create(group, "gated"), asio::use_future).get();
    appends.push_back(node.value()->async_append(group, asio::use_future));
  }
  arrivals->wait();

  {  // A node must not outlive serve(), which owns its executor.
    const auto other = host.async_open<Account>(create(9, "account"), asio::use_future).get();
    EXPECT_EQ(other.value()->async_append(Deposit{3}, asio::use_future).get().value_or(0), 3);
  }
  const synod::test::TemporaryDirectory backups;
  const auto backup = async_back_up(host, backups.part(NodeId(1)), {}, asio::use_future).get();
  EXPECT_THAT(backup.status().ToString(),
              ::testing::AllOf(HasSubstr("group 1"), HasSubstr("group 6"), HasSubstr("apply()"),
                               ::testing::Not(HasSubstr("group 9"))));
  const HostStatus now = host.async_status(asio::use_future).get();
  EXPECT_EQ(std::ranges::count(now.groups, GroupPhase::kFailed, &GroupStatus::phase), 6);
  EXPECT_THAT(now.groups.at(0).failure.ToString(), HasSubstr("synod --group 1 "));

  gate.set_value();
  for (auto& append : appends) append.wait();
  std::raise(SIGTERM);
  EXPECT_EQ(status.get(), kServerStopped);
}

// Runs `operate` beside the server, and then stops that.
void serve_and(GroupServeOptions options, const std::function<void(Host&)>& operate) {
  Host* host = nullptr;
  std::promise<void> opened;
  GroupServeHooks hooks;
  hooks.before_start = [&](Host& own) {
    host = &own;
    return absl::OkStatus();
  };
  hooks.open_port = [&](const std::string& address) {
    opened.set_value();
    return address;
  };
  auto status = std::async(std::launch::async, [&] { return serve(std::move(options), hooks); });
  opened.get_future().wait();
  operate(*host);
  std::raise(SIGTERM);
  status.wait();
}

TEST_F(GroupServerTest, a_shutdown_does_not_wait_long_for_a_group_that_hangs) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  std::promise<void> never;
  const auto arrivals = std::make_shared<std::latch>(1);
  options_.kinds = {
      kind<Gated>("gated", [opened = never.get_future().share(), arrivals](NodeParts parts) {
        return parts.make<Gated>(arguments(opened, arrivals));
      })};
  options_.server.shutdown_max = ServeOptions().shutdown_max;
  options_.server.node.watch.stall_after = std::chrono::seconds(1);
  const auto hang = [&](Host& host) {
    (void)host.async_create(GroupId(1), plan_of("gated", {1}), asio::use_future).get();
    const auto node = host.async_open<Gated>(GroupId(1), asio::use_future).get();
    (void)node.value()->async_append(std::uint64_t{1}, asio::use_future);
    arrivals->wait();
  };
  EXPECT_EXIT(serve_and(std::move(options_), hang), ::testing::ExitedWithCode(kServerFailed),
              "the shutdown waits for a group that hangs");
}

TEST_F(GroupServerTest, a_shutdown_may_take_longer_than_that_of_one_node) {
  options_.server.shutdown_max = std::chrono::seconds(2);
  EXPECT_EQ(options_.shutdown_limit().count(), 2);
  options_.server = {};
  EXPECT_EQ(options_.shutdown_limit().count(), 60);
}

TEST_F(GroupServerTest, it_refuses_the_storage_of_one_node) {
  options_.storages = nullptr;
  options_.server.storage = memory();
  EXPECT_EQ(serve(std::move(options_)), kServerCannotStart);
  EXPECT_THAT(lines_, Contains(HasSubstr("set GroupServeOptions::storages")));
}

TEST_F(GroupServerTest, it_refuses_options_that_it_would_ignore) {
  options_.host.machines.cluster = "other";
  EXPECT_EQ(serve(std::move(options_)), kServerCannotStart);
  EXPECT_THAT(lines_, Contains(HasSubstr("set server.node")));
}

}  // namespace
}  // namespace synod::groups::test
