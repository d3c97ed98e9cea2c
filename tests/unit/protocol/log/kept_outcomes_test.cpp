#include "protocol/log/origins.hpp"

#include <cstdint>
#include <string>

#include <gtest/gtest.h>

#include <synod/fields.hpp>

namespace synod::protocol::testing {
namespace {

KeptOutcomes kept_between(std::uint64_t first, std::uint64_t last) {
  KeptOutcomes kept;
  for (std::uint64_t number = first; number <= last; ++number) {
    kept.keep(number, Payload::copy_of(std::to_string(number)));
  }
  return kept;
}

TEST(KeptOutcomesTest, AReleaseMovesNoOtherOutcome) {
  KeptOutcomes kept = kept_between(1, 100);
  const Payload* const last = kept.find(100);
  kept.release_below(3);
  EXPECT_EQ(kept.find(2), nullptr);
  EXPECT_EQ(kept.find(3)->text(), "3");
  EXPECT_EQ(kept.find(100), last);
}

TEST(KeptOutcomesTest, ReleasedOutcomesLeaveNoTraceInTheBytesOrTheLimit) {
  KeptOutcomes kept = kept_between(1, 100);
  for (std::uint64_t number = 101; number <= 10'000; ++number) {
    kept.release_below(number - 99);
    kept.keep(number, Payload::copy_of(std::to_string(number)));
  }
  const KeptOutcomes fresh = kept_between(9901, 10'000);
  EXPECT_TRUE(kept == fresh);
  EXPECT_EQ(to_payload(kept), to_payload(fresh));
  KeptOutcomes read;
  ASSERT_TRUE(from_bytes(to_payload(kept).bytes(), read));
  EXPECT_TRUE(read == fresh);
}

}  // namespace
}  // namespace synod::protocol::testing
