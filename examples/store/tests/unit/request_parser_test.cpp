#include "store/resp/request_parser.hpp"

#include <gtest/gtest.h>

#include "store/commands/command.hpp"

namespace store {
namespace {

// The request's size, or the error.
std::string parsed(Text input) {
  try {
    return std::to_string(RequestParser().parse(input));
  } catch (const Error& error) {
    return error.text;
  }
}

TEST(RequestParserTest, ReadsOnlyCanonicalLengths) {
  EXPECT_EQ(parsed("*1\r\n$0\r\n\r\n"), "10");
  EXPECT_EQ(parsed("*1\r\n$10\r\n0123456789\r\n"), "21");
  for (const std::string length : {"", "01", "+1", "-1", "1x", " 1", "536870913", "10000000000"}) {
    EXPECT_EQ(parsed("*1\r\n$" + length + "\r\nx\r\n"), "ERR Protocol error: invalid bulk length")
        << length;
  }
  EXPECT_EQ(parsed("*1\r\n:1\r\n"), "ERR Protocol error: expected '$', got ':'");
  EXPECT_EQ(parsed("*2147483647\r\n"), "0");
  EXPECT_EQ(parsed("*2147483648\r\n"), "ERR Protocol error: invalid multibulk length");
}

TEST(RequestParserTest, WaitsForTheRestWhereverARequestIsCut) {
  const Text request = "*2\r\n$3\r\nGET\r\n$12\r\nkey:00000001\r\n";
  for (std::size_t cut = 0; cut < request.size(); ++cut) {
    RequestParser parser;
    EXPECT_EQ(parser.parse(request.substr(0, cut)), 0) << cut;
    ASSERT_EQ(parser.parse(request), request.size()) << cut;
    EXPECT_EQ(parser.words().back(), "key:00000001");
  }
}

TEST(RequestParserTest, ACommandIsFoundInAnyCaseAndByItsNameAlone) {
  for (const Command& command : all_commands()) {
    EXPECT_EQ(find_command(command.name), &command);
    EXPECT_EQ(find_command(upper(command.name)), &command);
  }
  EXPECT_EQ(find_command("3ET"), nullptr);  // It has the hash of SET.
  EXPECT_EQ(find_command(""), nullptr);
}

}  // namespace
}  // namespace store
