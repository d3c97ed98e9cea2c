#include "tools/shared/flags.hpp"

#include <gtest/gtest.h>

namespace synod::tools {
namespace {

class Flags : public ::testing::Test {
 protected:
  CommandLine parse(const Words& words) { return parse_flags(words, syntax); }

  bool is_quiet = false;
  bool lists_names = false;
  std::string name;
  Syntax syntax = {
      .flags = {switch_flag("--quiet", is_quiet),
                switch_flag("--names", lists_names),
                text_flag("--name", "a name", name),
                {"--digit", "a digit", [](std::string_view text) { return text == "7"; }}}};
};

TEST_F(Flags, AlternateWithOperands) {
  const CommandLine line = parse({"a", "--name", "ann", "-", "--quiet", ""});
  EXPECT_EQ(line.mistake, "");
  EXPECT_EQ(line.operands, (Words{"a", "-", ""}));
  EXPECT_EQ(name, "ann");
  EXPECT_TRUE(is_quiet);
  EXPECT_FALSE(lists_names);
}

TEST_F(Flags, TakeAValueInBothSpellings) {
  for (const std::string value :
       {"ann", "a=b", "-", "-5", "~ann", "[::1]:7101,[::2]:7101", "[a,b]", "{}", "a="}) {
    for (const Words& words : {Words{"--name", value}, Words{"--name=" + value}}) {
      name = "unread";
      EXPECT_EQ(parse(words).mistake, "");
      EXPECT_EQ(name, value);
    }
  }
  EXPECT_FALSE(is_quiet);
}

TEST_F(Flags, AreAValueOnlyAfterAnEqualsSign) {
  EXPECT_EQ(parse({"--name=--quiet"}).mistake, "");
  EXPECT_EQ(name, "--quiet");
  EXPECT_FALSE(is_quiet);
  EXPECT_EQ(parse({"--name", "--quiet"}).mistake, "--name needs a name");
  EXPECT_TRUE(is_quiet);
}

TEST_F(Flags, AreReadInOrder) {
  EXPECT_EQ(parse({"--name=ann", "--name=bob"}).mistake, "");
  EXPECT_EQ(name, "bob");
}

TEST_F(Flags, EndAtTwoDashes) {
  EXPECT_EQ(parse({"a", "--", "--quiet", "--"}).operands, (Words{"a", "--quiet", "--"}));
  EXPECT_FALSE(is_quiet);
}

TEST_F(Flags, EndAtTheOperandThatTheSyntaxChooses) {
  syntax.ends_flags = [](const Words& operands) { return operands.back() == "b"; };
  const CommandLine line = parse({"a", "--quiet", "b", "--other", "--"});
  EXPECT_EQ(line.mistake, "");
  EXPECT_EQ(line.operands, (Words{"a", "b", "--other", "--"}));
  EXPECT_TRUE(is_quiet);
}

TEST_F(Flags, NameTheCauseOfEachMistake) {
  EXPECT_EQ(parse({"--loud=1"}).mistake, "unknown flag --loud");
  EXPECT_EQ(parse({"--qui"}).mistake, "unknown flag --qui");
  EXPECT_EQ(parse({"--quiet="}).mistake, "--quiet takes no value");
  EXPECT_EQ(parse({"-q"}).mistake, "unknown flag -q");
  EXPECT_EQ(parse({"--quiet=no"}).mistake, "--quiet takes no value");
  EXPECT_EQ(parse({"--digit"}).mistake, "--digit needs a digit");
  EXPECT_EQ(parse({"--digit", "x"}).mistake, "--digit needs a digit, not `x`");
  EXPECT_FALSE(is_quiet);
}

TEST_F(Flags, AreStillReadAfterTheFirstMistake) {
  EXPECT_EQ(parse({"--digit=x", "--loud", "--quiet"}).mistake, "--digit needs a digit, not `x`");
  EXPECT_TRUE(is_quiet);
}

TEST_F(Flags, DoNotTakeTheNextWordForAnEmptyValue) {
  const CommandLine line = parse({"--name=", "ann", "b="});
  EXPECT_EQ(line.mistake, "--name needs a name, not ``");
  EXPECT_EQ(line.operands, (Words{"ann", "b="}));
}

}  // namespace
}  // namespace synod::tools
