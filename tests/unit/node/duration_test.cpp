#include <synod/duration.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <string_view>

namespace synod {
namespace {

TEST(DurationText, HasAUnitFromMicrosecondsToHours) {
  EXPECT_EQ(parse_duration("90us"), Duration(90));
  EXPECT_EQ(parse_duration("1500ms"), std::chrono::milliseconds(1500));
  EXPECT_EQ(parse_duration("007s"), std::chrono::seconds(7));
  EXPECT_EQ(parse_duration("2m"), std::chrono::minutes(2));
  EXPECT_EQ(parse_duration("5h"), std::chrono::hours(5));
  EXPECT_EQ(parse_duration("0ms"), Duration::zero());
}

TEST(DurationText, MayHaveFractionsAndSeveralParts) {
  EXPECT_EQ(parse_duration("1.5s"), std::chrono::milliseconds(1500));
  EXPECT_EQ(parse_duration("0.000001s"), Duration(1));
  EXPECT_EQ(parse_duration("1h30m"), std::chrono::minutes(90));
}

TEST(DurationText, IsRefusedWithoutANumberOrAUnit) {
  for (const char* text : {"", "0", "5", "s", "inf", "5d", "5S", "1m30", "1e3s"}) {
    EXPECT_EQ(parse_duration(text), std::nullopt) << text;
  }
}

TEST(DurationText, IsRefusedWithASignOrOtherCharacters) {
  for (const char* text : {"-5s", "+5s", "1m-5s", " 5s", "5 s", "5s ", "5s\n"}) {
    EXPECT_EQ(parse_duration(text), std::nullopt) << text;
  }
  EXPECT_EQ(parse_duration(std::string_view("5s\0", 3)), std::nullopt);
}

TEST(DurationText, IsNeverRoundedOrCut) {
  EXPECT_EQ(parse_duration("9223372036854775807us"), Duration::max());
  for (const char* text : {"1.5us", "1ns", "9223372036854775808us", "9223372036855s",
                           "9223372036854775807h", "99999999999999999999s"}) {
    EXPECT_EQ(parse_duration(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace synod
