// synod::serve() with the arguments of main(). config_test.py covers the file's keys and mistakes.
#include <synod/config.hpp>

#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <synod/communicator.hpp>

#include "docs/my_state.hpp"

namespace synod::test {
namespace {

class ConfiguredServerTest : public ::testing::Test {
 protected:
  ConfiguredServerTest() { std::filesystem::create_directories(folder); }
  void TearDown() override { std::filesystem::remove_all(folder); }

  void write(const std::string& text) const { std::ofstream(file) << text; }

  std::string folder = ::testing::TempDir() + "synod-config-" + std::to_string(::getpid());
  std::string file = folder + "/node.toml";
};

TEST_F(ConfiguredServerTest, OneCallReadsTheFileAndReloadsIt) {
  const std::string node = "id = 1\nmembers = ['1=127.0.0.1:0']\nclients = '127.0.0.1:0'\n";
  write(node);
  std::vector<std::string> log;
  const auto on_line = [&](const std::string& line) {
    log.push_back(line);
    if (line.starts_with("reloaded")) std::raise(SIGTERM);
    if (!line.starts_with("serving clients")) return;
    write(node + "log.level = 'debug'");
    std::raise(SIGHUP);
  };
  const std::string data = folder + "/data";
  const char* const words[] = {"shop", "--config", file.c_str(), "--data", data.c_str()};
  EXPECT_EQ(serve<MyState>(5, words, {.node = {.cluster = "shop"}, .log = on_line}),
            kServerStopped);
  EXPECT_THAT(log, ::testing::Contains("reloaded log.level"));
  EXPECT_TRUE(std::filesystem::exists(data));
}

TEST_F(ConfiguredServerTest, OneCallRefusesUsersThatTheProgramsOwnPortCannotSee) {
  write("id = 1\nmembers = ['1=127.0.0.1:0']\nclients = '127.0.0.1:0'\nusers = ['ann']\n");
  ServeHooks<MyState> hooks;
  hooks.open_port = [](auto&&...) {
    return absl::StatusOr<std::string>(absl::InternalError("opened"));
  };
  const char* const words[] = {"shop", "--config", file.c_str()};
  ::testing::internal::CaptureStderr();
  EXPECT_EQ(serve<MyState>(3, words, {.node = {.cluster = "shop"}, .directory = folder + "/data"},
                           std::move(hooks)),
            2);
  EXPECT_THAT(::testing::internal::GetCapturedStderr(), ::testing::HasSubstr("no list of users"));
}

TEST_F(ConfiguredServerTest, TheProgramsDefaultsApplyUnlessTheFileReplacesThem) {
  write("roles = ['3=learn']\nweights = ['1=2']\n[tuning]\nback_off = '1s'\n");
  ServeOptions defaults{
      .node = {.id = NodeId(1), .cluster = "shop", .members = members_at({"a:1", "b:1", "c:1"})},
      .clients = ":1",
      .directory = folder};
  defaults.node.tuning.back_off = defaults.node.tuning.lazy_after = std::chrono::seconds(7);
  Settings settings("shop", "");
  ServerConfig config(settings, std::move(defaults));
  ASSERT_EQ(config.read({"--config", file}), std::nullopt);
  const NodeOptions& node = config.options().node;
  EXPECT_EQ(node.tuning.back_off, std::chrono::seconds(1));
  EXPECT_EQ(node.tuning.lazy_after, std::chrono::seconds(7));
  std::vector<Member> members = members_at({"a:1", "b:1", "c:1"});
  members[0].weight = 2;
  members[2].roles = {.propose = false, .accept = false, .learn = true};
  EXPECT_EQ(node.members, members);
}

TEST_F(ConfiguredServerTest, AnOwnCommunicatorHasItsOwnAddresses) {
  const std::vector<std::string> words = {"--id",   "2",    "--cluster", "1=a.sock,2=ipc://b",
                                          "--data", folder, "--clients", "127.0.0.1:0",
                                          "--join"};
  Settings for_tcp("shop", "");
  ::testing::internal::CaptureStderr();
  EXPECT_EQ(ServerConfig(for_tcp, {.node = {.cluster = "shop"}}).read(words), kWrongSettings);
  EXPECT_THAT(::testing::internal::GetCapturedStderr(), ::testing::HasSubstr("1=HOST:PORT"));

  std::vector<std::string> log;
  const auto keep = [&log](const std::string& line) { log.push_back(line); };
  Settings settings("shop", "");
  ServerConfig config(settings, {.node = {.cluster = "shop"}, .log = keep});
  config.use_communicator([](const std::string& address) -> CommunicatorFactory {
    return [address](const HostContext& /*host*/) { return absl::UnavailableError(address); };
  });
  ASSERT_EQ(config.read(words), std::nullopt);
  EXPECT_EQ(config.options().node.peers, members_at({"a.sock"}));
  EXPECT_EQ(serve<MyState>(config), kServerCannotStart);
  EXPECT_THAT(log, ::testing::Contains(::testing::HasSubstr("cannot start: ipc://b")));
}

}  // namespace
}  // namespace synod::test
