#include "groups/log_thinner.hpp"

#include <vector>

#include <gmock/gmock.h>

namespace synod::groups::test {
namespace {

LogRecord trouble_of(int group, int second) {
  return {.level = LogLevel::kWarning,
          .text = "group " + std::to_string(group) + " does not hear node 3",
          .time = std::chrono::system_clock::time_point(std::chrono::seconds(1000 + second))};
}

TEST(LogThinnerTest, one_trouble_of_all_groups_takes_few_lines_and_hides_no_other) {
  LogThinner thinner;
  std::vector<int> kept;
  LogRecord record;
  for (int group = 1; group <= 10'000; ++group) {
    record = trouble_of(group, 0);
    if (thinner.keeps(record)) kept.push_back(group);
  }
  EXPECT_THAT(kept, ::testing::ElementsAre(1, 2, 3, 10, 100, 1000, 10'000));
  EXPECT_THAT(record.text, ::testing::HasSubstr("(10000 such lines"));

  record = trouble_of(1, 59);
  EXPECT_FALSE(thinner.keeps(record));
  record.text = "the disk is full";
  EXPECT_TRUE(thinner.keeps(record));
  record = trouble_of(1, 60);
  EXPECT_TRUE(thinner.keeps(record));
  EXPECT_EQ(record.text, trouble_of(1, 60).text);
}

TEST(LogThinnerTest, texts_that_all_differ_are_thinned_too) {
  LogThinner thinner;
  int kept = 0;
  for (int number = 0; number < 26 * 26; ++number) {
    LogRecord record = trouble_of(1, 0);
    record.text = {static_cast<char>('a' + number % 26), static_cast<char>('a' + number / 26)};
    kept += thinner.keeps(record) ? 1 : 0;
  }
  EXPECT_LT(kept, 100);
}

}  // namespace
}  // namespace synod::groups::test
