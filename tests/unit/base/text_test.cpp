#include <synod/text.hpp>

#include <gmock/gmock.h>

namespace synod::text_test {
namespace {

using namespace std::string_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

template <class Unit>
std::string saved_as(std::basic_string_view<Unit> units, bool is_big_endian) {
  std::string bytes;
  for (const Unit unit : units) {
    for (std::size_t i = 0; i < sizeof(Unit); ++i) {
      bytes += static_cast<char>(unit >> 8 * (is_big_endian ? sizeof(Unit) - 1 - i : i));
    }
  }
  return bytes;
}

std::string decoded_byte_by_byte(const std::string& bytes) {
  TextDecoder decoder;
  std::string text;
  for (const char& byte : bytes) decoder.add({&byte, 1}, text);
  return text;
}

TEST(TextInput, AListIgnoresTheBlanksAroundItsItems) {
  EXPECT_THAT(split_list("\ufeff a:1,\u00a0b c\t, 東京\u3000\r\n"),
              ElementsAre("a:1", "b c", "東京"));
  EXPECT_THAT(split_list("a,, ,"), ElementsAre("a", "", "", ""));
  EXPECT_THAT(split_list(" \r"), IsEmpty());
  EXPECT_EQ(trim_blanks("à"), "à");  // Its second byte is that of a no-break space.
}

TEST(TextInput, AnyBlankSeparatesWords) {
  EXPECT_THAT(split_words(" add\u00a05\t\xff\r"), ElementsAre("add", "5", "\xff"));
  EXPECT_THAT(split_words("a b c", 2), ElementsAre("a", "b"));
}

TEST(TextInput, EachEncodingGivesTheSameLines) {
  std::vector<std::string> files = {"add é\n\n東😀\n", "\ufeffadd é\r\n\r\n\ufeff東😀\r\n"};
  for (const bool is_big_endian : {false, true}) {
    files.push_back(saved_as<char16_t>(u"\ufeffadd é\r\n\r\n東😀\r\n", is_big_endian));
    files.push_back(saved_as<char16_t>(u"add é\n\n東😀\n", is_big_endian));
    files.push_back(saved_as<char32_t>(U"\ufeffadd é\r\n\r\n東😀\r\n", is_big_endian));
  }
  for (const std::string& file : files) {
    EXPECT_EQ(decode_text(file), files.front());
    EXPECT_EQ(decoded_byte_by_byte(file), files.front());
  }
  EXPECT_EQ(decode_text("a\rb\r"), "a\nb");
}

TEST(TextInput, OtherBytesPassAndAShortLineDoesNotWait) {
  for (const std::string& bytes : {""s, "\xef\xbb"s, "caf\xe9 a\rb \ufeff\0\n\xef\n"s}) {
    EXPECT_EQ(decode_text(bytes), bytes);
  }
  EXPECT_EQ(decoded_byte_by_byte("g\n"), "g\n");
  EXPECT_EQ(decoded_byte_by_byte("\xff\xfe\n\0g\0\n\0"s), "\ng\n");
}

TEST(TextInput, HalfACharacterDoesNotVanish) {
  EXPECT_EQ(decode_text("\xff\xfe"s + "5\0"s + "0"), "5\ufffd");
  EXPECT_EQ(decode_text("\xff\xfe\x3d\xd8"s + "5\0\x3d\xd8"s), "\ufffd5\ufffd");
}

TEST(TextInput, AnArgumentFromAnEditedScriptNamesItsFlaw) {
  EXPECT_THAT(flaw_in_argument("sums\r"), HasSubstr("carriage return"));
  EXPECT_THAT(flaw_in_argument("\ufeffsums"), HasSubstr("byte order mark"));
  EXPECT_EQ(flaw_in_argument(" 東京 "), "");
}

TEST(TextOutput, LettersStayAndTheRestIsEscaped) {
  EXPECT_EQ(quote_text("東京 \"a\\\n\xe9"), R"("東京 \x22a\\\x0a\xe9")");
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
