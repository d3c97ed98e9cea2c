#include "protocol/replica/intake.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class IntakeTest : public ::testing::Test {
 protected:
  std::optional<AppendError> take(Importance importance = Importance::kGainLeadership) {
    Append append;
    append.entry = entry(1, "four");
    append.importance = importance;
    intake_.take(std::move(append), Standing::kFollowing, "ejected");
    const auto failures = all_of<AppendFailed>(node_.take().events);
    return failures.empty() ? std::nullopt : std::optional(failures[0].error);
  }

  FounderParts node_;
  Sources sources_{node_.shared, node_.state, node_.electorates};
  Intake intake_{node_.shared,      node_.electorates, node_.learner,
                 node_.participant, sources_,          node_.proposer};
};

TEST_F(IntakeTest, QueuesAnEntryUpToTheLimit) {
  node_.shared.options.limits.entry_bytes_max = 4;
  EXPECT_FALSE(take().has_value());
  node_.shared.options.limits.entry_bytes_max = 3;
  EXPECT_EQ(take().value().kind, AppendErrorKind::kTooLarge);
  EXPECT_EQ(node_.proposer.queued(), 1u);
}

TEST_F(IntakeTest, ANodeWithoutItsStateSaysWhy) {
  node_.learner.drop_state();
  const AppendError error = take().value();
  EXPECT_EQ(error.kind, AppendErrorKind::kNoState);
  EXPECT_EQ(error.fate, Fate::kDidNotHappen);
  EXPECT_EQ(error.detail, "ejected");
}

TEST_F(IntakeTest, AFollowerAsksAPeerInsteadOfTakingTheLead) {
  EXPECT_EQ(take(Importance::kMaintainOrFetch).value().kind, AppendErrorKind::kLost);
  EXPECT_EQ(all_of<Fetch>(node_.output.messages).at(0).first, r(1));
}

}  // namespace
}  // namespace synod::protocol::testing
