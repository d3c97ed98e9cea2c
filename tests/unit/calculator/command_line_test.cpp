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

TEST(ParseCommand, ReadsANode) {
  const Command command = parse_command(
      {"node", "--id", "2", "--cluster", kThree, "--data=some where", "--clients", ":0"});
  const auto* node = std::get_if<NodeCommand>(&command);
  ASSERT_NE(node, nullptr);
  EXPECT_EQ(node->id, synod::NodeId(2));
  ASSERT_EQ(node->members.size(), 3u);
  EXPECT_EQ(node->members[1].address, "[::1]:1002");
  EXPECT_EQ(node->switches.data_dir, "some where");
  EXPECT_EQ(node->clients, ":0");
  EXPECT_FALSE(node->found_alone);
  EXPECT_EQ(node->cluster.id, synod::ClusterId());
}

TEST(ParseCommand, ReadsTheDecorationsAndRefusesUnknownOnes) {
  std::vector<std::string> words{"node",      "--id=2", "--cluster",  kThree,     "--data=d",
                                 "--clients", ":0",     "--with=all", "--without"};
  words.emplace_back("heartbeats,catch_up");
  const NodeCommand node = std::get<NodeCommand>(parse_command(words));
  EXPECT_EQ(node.decorations.with, "all");
  EXPECT_EQ(node.decorations.without, "heartbeats,catch_up");
  words.back() = "nonsense";
  EXPECT_THAT(complaint_about(words), ::testing::HasSubstr("no decoration is called 'nonsense'"));
}

TEST(ParseCommand, JoinsRepeatedListsOfDecorations) {
  const Command command =
      parse_command({"node", "--id=2", "--cluster", kThree, "--data=d", "--clients", ":0",
                     "--without=heartbeats", "--without", "catch_up,window"});
  EXPECT_EQ(std::get<NodeCommand>(command).decorations.without, "heartbeats,catch_up,window");
}

template <class Kind>
void expect_to_read_the_cluster(std::vector<std::string> words) {
  const Command usual = parse_command(words);
  ASSERT_TRUE(std::holds_alternative<Kind>(usual));
  EXPECT_EQ(std::get<Kind>(usual).cluster.name, "synod-calculator");
  words.insert(words.end(), {"--name", "mine", "--cluster-id=91113f853340618d"});
  const Command command = parse_command(words);
  ASSERT_TRUE(std::holds_alternative<Kind>(command));
  EXPECT_EQ(std::get<Kind>(command).cluster.name, "mine");
  EXPECT_EQ(std::get<Kind>(command).cluster.id, synod::ClusterId(0x91113f853340618d));
  for (const char* wrong : {"--cluster-id=91113f", "--cluster-id=0000000000000000", "--name="}) {
    words.back() = wrong;
    EXPECT_NE(complaint_about(words), "") << wrong;
  }
}

TEST(ParseCommand, ReadsWhichClusterIsMeant) {
  expect_to_read_the_cluster<NodeCommand>(
      {"node", "--id", "2", "--cluster", kThree, "--data=d", "--clients", ":0"});
  expect_to_read_the_cluster<ClientCommand>({"client", "--connect", "a:1"});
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
    EXPECT_THAT(::testing::internal::GetCapturedStdout(),
                ::testing::HasSubstr("Usage: synod-calculator"));
    EXPECT_EQ(std::get<Exit>(command).status, 0);
  }
}

}  // namespace
}  // namespace calculator
