#include "common/command_line.hpp"

#include <chrono>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "complaint.hpp"

namespace examples {
namespace {

struct Program {
  Program() {
    line.number({"-n,--number", "N", "A number"}, number, 1, 9);
    line.milliseconds({"--pause", "MS", "A time"}, pause);
    line.texts({"--tag", "TAG", "Some words"}, tags);
    line.flag("--loud", "A flag", is_loud);
    line.rest(rest);
  }
  std::string complaint(Words arguments) { return complaint_of(line, std::move(arguments)); }

  CommandLine line{"program", "Does things.", "The end."};
  std::uint64_t number = 5;
  synod::Duration pause{};
  Words tags;
  bool is_loud = false;
  Words rest;
};

TEST(CommandLineTest, ReadsEachKindOfOption) {
  Program program;
  ASSERT_EQ(program.complaint({"-n", "2", "--tag=a", "--tag", "b", "--pause", "30", "--loud"}), "");
  EXPECT_EQ(program.number, 2u);
  EXPECT_EQ(program.pause, std::chrono::milliseconds(30));
  EXPECT_EQ(program.tags, (Words{"a", "b"}));
  EXPECT_TRUE(program.is_loud);
}

TEST(CommandLineTest, TakesEachTextAsItWasTyped) {
  Program program;
  ASSERT_EQ(program.complaint({"--tag", "[1,2]", "[]", "-5", "[3]", "--tag=", "--tag=--loud"}), "");
  EXPECT_EQ(program.tags, (Words{"[1,2]", "[]", "-5", "[3]", "", "--loud"}));
  EXPECT_FALSE(program.is_loud);
}

TEST(CommandLineTest, TheLastValueCounts) {
  Program program;
  ASSERT_EQ(program.complaint({"-n", "2", "--number=3"}), "");
  EXPECT_EQ(program.number, 3u);
}

TEST(CommandLineTest, SaysWhatAValueShouldBe) {
  for (const std::string wrong : {"0", "10", "-1", "2x", " 2", "18446744073709551618"}) {
    EXPECT_EQ(Program().complaint({"-n", wrong}),
              "program: --number needs a number from 1 to 9, not \"" + wrong + "\"");
  }
  EXPECT_NE(Program().complaint({"--pause=0"}), "");
  EXPECT_NE(Program().complaint({"--pause"}), "");
}

TEST(CommandLineTest, TheRestBeginsAtTheFirstWordThatIsNoOption) {
  for (const Words& rest : {Words{"add", "-inf", "--loud", "-n"}, Words{"-", "2"}, Words{}}) {
    Program program;
    Words arguments = {"-n", "2"};
    arguments.insert(arguments.end(), rest.begin(), rest.end());
    ASSERT_EQ(program.complaint(arguments), "");
    EXPECT_EQ(program.rest, rest);
    EXPECT_FALSE(program.is_loud);
  }
}

TEST(CommandLineTest, AnUnknownOptionBeginsTheRestOnlyAfterTwoDashes) {
  EXPECT_THAT(Program().complaint({"--quiet", "add"}), ::testing::HasSubstr("--quiet"));
  Program program;
  ASSERT_EQ(program.complaint({"--", "--quiet", "add"}), "");
  EXPECT_EQ(program.rest, (Words{"--quiet", "add"}));
}

TEST(CommandLineTest, HelpsOnStandardOutputWithStatusZero) {
  Program program;
  std::string name;
  program.line.text({.names = "--name", .value = "NAME", .help = "", .is_required = true}, name);
  ::testing::internal::CaptureStdout();
  EXPECT_EQ(program.line.parse({"--help"}), 0);
  EXPECT_THAT(::testing::internal::GetCapturedStdout(),
              ::testing::ContainsRegex("Does things.*--number N.*The end"));
}

}  // namespace
}  // namespace examples
