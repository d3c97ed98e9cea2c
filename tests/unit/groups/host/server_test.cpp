// groups::serve() with the options and hooks that no flag reaches. tests/programs/shards has the
// rest.
#include <csignal>

#include <synod/groups/serve.hpp>

#include "unit/groups/host/three_hosts.hpp"

namespace synod::groups::test {
namespace {

using ::testing::Contains;
using ::testing::HasSubstr;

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
