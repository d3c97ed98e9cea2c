#include <synod/text.hpp>

#include <gmock/gmock.h>

namespace synod::text_test {
namespace {

using namespace std::string_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

TEST(TextInput, AListIgnoresTheBlanksAroundItsItems) {
  EXPECT_THAT(split_list(" a:1, b c\t, 東京\r\n"), ElementsAre("a:1", "b c", "東京"));
  EXPECT_THAT(split_list("a,, ,"), ElementsAre("a", "", "", ""));
  EXPECT_THAT(split_list(" \r"), IsEmpty());
  EXPECT_EQ(trim_blanks(" \u00a0à\u3000 "), "\u00a0à\u3000");
}

TEST(TextInput, AnyBlankSeparatesWords) {
  EXPECT_THAT(split_words(" add  5\t\xff\r"), ElementsAre("add", "5", "\xff"));
  EXPECT_THAT(split_words("a b c", 2), ElementsAre("a", "b"));
}

TEST(TextInput, AnArgumentFromAnEditedScriptNamesItsFlaw) {
  EXPECT_THAT(flaw_in_argument("sums\r"), HasSubstr("carriage return"));
  EXPECT_THAT(flaw_in_argument("\ufeffsums"), HasSubstr("byte order mark"));
  EXPECT_EQ(flaw_in_argument(" 東京 "), "");
}

TEST(TextInput, ALineOfAFileNamesItsFlaw) {
  EXPECT_THAT(flaw_in_line("caf\xe9"), HasSubstr("UTF-8"));
  EXPECT_THAT(flaw_in_line(std::string("a\0", 2)), HasSubstr("UTF-8"));
  EXPECT_THAT(flaw_in_line("add 1\radd 2"), HasSubstr("CR alone"));
  EXPECT_EQ(flaw_in_line("\ufeff 東京\r"), "");
}

TEST(TextOutput, LettersStayAndTheRestIsEscaped) {
  EXPECT_EQ(quote_text("東京 \"a\\\n\xe9"), R"("東京 \x22a\\\x0a\xe9")");
  EXPECT_EQ(printable_text("a\xe2\x80\xae\xe2\x81\xa6\xd8\x9c\xc2\x9b"),
            R"(a\xe2\x80\xae\xe2\x81\xa6\xd8\x9c\xc2\x9b)");
  EXPECT_EQ(printable_text("é\\\t\u2028"), R"(é\\x09\xe2\x80\xa8)");
  EXPECT_EQ(printable_text("é\n\xc2\x85\xff", ' '), R"(é  \xff)");
  EXPECT_EQ(unescape_text(R"(C:\dir\x4\xzz\)"), R"(C:\dir\x4\xzz\)");
}

TEST(TextOutput, OnlyShortestFormsOfCharactersAreUtf8) {
  EXPECT_TRUE(is_utf8("a\u07ff\uffff\U0010ffff"));
  for (const char* bytes :
       {"\x80", "\xc0\x80", "\xe0\x9f\xbf", "\xed\xa0\x80", "\xf4\x90\x80\x80", "\xe6\x9d"}) {
    EXPECT_FALSE(is_utf8(bytes)) << printable_text(bytes);
  }
}

TEST(TextOutput, EscapingKeepsEveryByte) {
  for (int byte = 0; byte < 256; ++byte) {
    const std::string text = "\\x41\xc3"s + static_cast<char>(byte) + "x41\\";
    const std::string escaped = escape_text(text, " =");
    EXPECT_TRUE(is_utf8(escaped) && escaped.find_first_of(" =\n") == escaped.npos) << byte;
    EXPECT_EQ(unescape_text(escaped), text);
  }
}

}  // namespace
}  // namespace synod::text_test
