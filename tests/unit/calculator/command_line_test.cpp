#include "command_line.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

namespace calculator {
namespace {

constexpr const char* kThree = "1=127.0.0.1:1001,2=[::1]:1002,3=host:1003";

// What the program says about wrong usage; empty unless its exit status is 2.
std::string complaint_about(const std::vector<std::string>& arguments) {
  ::testing::internal::CaptureStderr();
  const Command command = parse_command(arguments);
  const std::string said = ::testing::internal::GetCapturedStderr();
  const auto* exit = std::get_if<Exit>(&command);
  return exit != nullptr && exit->status == 2 ? said : "";
}

std::unique_ptr<NodeCommand> node_of(const std::vector<std::string>& arguments) {
  return std::get<std::unique_ptr<NodeCommand>>(parse_command(arguments));
}

TEST(ParseCommand, ReadsANode) {
  const auto node =
      node_of({"node", "--id", "2", "--cluster", kThree, "--data=some where", "--clients", ":0"});
  const synod::ServeOptions& options = node->config.options();
  EXPECT_EQ(options.node.id, synod::NodeId(2));
  ASSERT_EQ(options.node.members.size(), 3u);
  EXPECT_EQ(options.node.members[1].address, "[::1]:1002");
  EXPECT_EQ(options.directory, "some where");
  EXPECT_EQ(options.clients, ":0");
  EXPECT_FALSE(options.node.found_alone);
  EXPECT_EQ(options.node.cluster_id, synod::ClusterId());
}

TEST(ParseCommand, ReadsTheDecorationsAndRefusesUnknownOnes) {
  std::vector<std::string> words{"node",      "--id=2", "--cluster",  kThree,     "--data=d",
                                 "--clients", ":0",     "--with=all", "--without"};
  words.emplace_back("heartbeats,catch_up");
  const auto node = node_of(words);
  EXPECT_EQ(node->line.get("decorations.with"), "all");
  EXPECT_EQ(node->line.get("decorations.without"), "heartbeats,catch_up");
  words.back() = "nonsense";
  EXPECT_THAT(complaint_about(words), ::testing::HasSubstr("no decoration is called 'nonsense'"));
}

TEST(ParseCommand, JoinsRepeatedListsOfDecorations) {
  const auto node = node_of({"node", "--id=2", "--cluster", kThree, "--data=d", "--clients", ":0",
                             "--without=heartbeats", "--without", "catch_up,window"});
  EXPECT_EQ(node->line.get("decorations.without"), "heartbeats,catch_up,window");
}

examples::ClusterChoice cluster_of(const std::vector<std::string>& words) {
  if (words[0] == "client") return std::get<ClientCommand>(parse_command(words)).cluster;
  const auto node = node_of(words);
  return {node->config.options().node.cluster, node->config.options().node.cluster_id};
}

void expect_to_read_the_cluster(std::vector<std::string> words) {
  EXPECT_EQ(cluster_of(words).name, "synod-calculator");
  words.insert(words.end(), {"--name", "mine", "--cluster-id=91113f853340618d"});
  EXPECT_EQ(cluster_of(words).name, "mine");
  EXPECT_EQ(cluster_of(words).id, synod::ClusterId(0x91113f853340618d));
  for (const char* wrong : {"--cluster-id=91113f", "--cluster-id=0000000000000000", "--name="}) {
    words.back() = wrong;
    EXPECT_NE(complaint_about(words), "") << wrong;
  }
}

TEST(ParseCommand, ReadsWhichClusterIsMeant) {
  expect_to_read_the_cluster(
      {"node", "--id", "2", "--cluster", kThree, "--data=d", "--clients", ":0"});
  expect_to_read_the_cluster({"client", "--connect", "a:1"});
}

TEST(ParseCommand, ReadsAClient) {
  const Command command = parse_command({"client", "--connect", "a:1,[::1]:2", "--timeout=500ms",
                                         "add", "-5", "mul 3", "-", "2", "div", "-.5", "value"});
  const auto* client = std::get_if<ClientCommand>(&command);
  ASSERT_NE(client, nullptr);
  ASSERT_EQ(client->nodes.size(), 2u);
  EXPECT_EQ(client->nodes[1].host, "::1");
  EXPECT_EQ(client->nodes[1].port, "2");
  EXPECT_EQ(client->timeout, std::chrono::milliseconds(500));
  EXPECT_EQ(client->requests,
            (std::vector<std::string>{"add -5", "mul 3", "- 2", "div -.5", "value"}));
}

TEST(ParseCommand, GivesAClientFiveSecondsAndStandardInput) {
  const Command command = parse_command({"client", "--connect", "a:1"});
  const auto* client = std::get_if<ClientCommand>(&command);
  ASSERT_NE(client, nullptr);
  EXPECT_EQ(client->timeout, std::chrono::seconds(5));
  EXPECT_TRUE(client->requests.empty());
}

TEST(ParseCommand, RefusesWrongUsage) {
  const std::vector<std::vector<std::string>> wrong = {
      {},
      {"nod"},
      {"node"},
      {"node", "--id"},
      {"node", "--id", "0", "--cluster", kThree, "--data", "d", "--clients", "a:1"},
      {"node", "--id", "4", "--cluster", kThree, "--data", "d", "--clients", "a:1"},
      {"node", "--id", "1", "--cluster", "1=nohost", "--data", "d", "--clients", "a:1"},
      {"node", "--id", "1", "--cluster", kThree, "--data", "", "--clients", "a:1"},
      {"node", "--id", "1", "--cluster", kThree, "--data", "d", "--clients", "a:70000"},
      {"node", "--id", "1", "--cluster", kThree, "--data", "d", "--clients", "a:1", "more"},
      {"node", "--id", "1", "--cluster", kThree, "--data", "d", "--clients", "a:1", "--loud"},
      {"node", "--id", "1", "--cluster", kThree, "--data", "d", "--clients", "a:1", "--lease=1m"},
      {"node", "--id", "1", "--cluster", kThree, "--data", "d", "--clients", "a:1", "--window=0"},
      {"node", "--id=1", "--cluster", kThree, "--data=d", "--clients=a:1", "--transport=memory"},
      {"node", "--id=1", "--cluster", kThree, "--data=d", "--clients=a:1", "--join",
       "--found-alone"},
      {"client", "--connect", "a:1", "--loud", "add", "5"},
      {"client"},
      {"client", "--connect", "a"},
      {"client", "--connect", "a:1,", "add", "5"},
      {"client", "--connect", "a:1", "--timeout", "soon"},
      {"client", "--connect", "a:1", "add"},
      {"client", "--connect", "a:1", "five"}};
  for (const auto& arguments : wrong) {
    EXPECT_NE(complaint_about(arguments), "") << ::testing::PrintToString(arguments);
  }
}

TEST(ParseCommand, HelpsWhereAsked) {
  const std::vector<std::vector<std::string>> asking = {
      {"--help"}, {"node", "--help"}, {"node", "--id=1", "-h"}, {"client", "--help"}};
  for (const auto& arguments : asking) {
    ::testing::internal::CaptureStdout();
    const Command command = parse_command(arguments);
    EXPECT_THAT(
        ::testing::internal::GetCapturedStdout(),
        ::testing::ContainsRegex("(Usage: |\n)synod-calculator"));  // Newer CLI11 has no label.
    EXPECT_EQ(std::get<Exit>(command).status, 0);
  }
}

}  // namespace
}  // namespace calculator
