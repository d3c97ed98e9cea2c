// What a program can change after GroupServerConfig has read the settings.
#include <chrono>
#include <optional>
#include <utility>

#include <gtest/gtest.h>

#include <synod/groups/config.hpp>

namespace synod::groups::test {
namespace {

TEST(GroupServerConfigTest, the_limit_of_a_shutdown_can_be_changed_after_the_read) {
  GroupServeOptions defaults;
  defaults.server.node.id = NodeId(1);
  defaults.server.node.cluster = "shop";
  defaults.server.node.members = members_at({"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"});
  defaults.server.clients = "127.0.0.1:4";
  defaults.storages = memories();
  Settings settings("shop", "");
  GroupServerConfig config(settings, std::move(defaults));
  ASSERT_EQ(config.read({"--set=shutdown_max=90s"}), std::nullopt);
  GroupServeOptions& options = config.options();
  EXPECT_EQ(options.shutdown_limit().count(), 90);
  options.shutdown_max = std::chrono::seconds(120);
  EXPECT_EQ(options.shutdown_limit().count(), 120);
  options.server.shutdown_max = std::chrono::seconds(2);
  EXPECT_EQ(options.shutdown_limit().count(), 2);
}

}  // namespace
}  // namespace synod::groups::test
