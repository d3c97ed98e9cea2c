#include "base/earliest.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

TEST(EarliestOf, FindsItInAnyPlace) {
  constexpr Timestamp kSoon(1);
  constexpr Timestamp kLater(2);
  EXPECT_EQ(earliest_of(kSoon, kLater, Timestamp::max()), kSoon);
  EXPECT_EQ(earliest_of(kLater, kSoon, Timestamp::max()), kSoon);
  EXPECT_EQ(earliest_of(Timestamp::max(), kLater, kSoon), kSoon);
}

}  // namespace
}  // namespace synod
