#include "protocol/shared/violations.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

TEST(Violations, OnlyTheFirstOneIsKeptAndReported) {
  Parts parts;
  Violations violations(parts.shared);
  EXPECT_FALSE(violations.any());
  violations.report("first");
  violations.report_contradiction("second");
  EXPECT_TRUE(violations.any());
  EXPECT_EQ(violations.first(), "first");
  EXPECT_EQ(all_of<Violation>(parts.take().events).size(), 1u);
}

TEST(Violations, AContradictionSaysWhatToDo) {
  Parts parts;
  Violations violations(parts.shared);
  violations.report_contradiction("two entries");
  EXPECT_TRUE(violations.first().starts_with("two entries. "));
  EXPECT_NE(violations.first().find("delete nothing"), std::string::npos);
}

}  // namespace
}  // namespace synod::protocol::testing
