// Which appends a replica queues, and how it refuses the others.
#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Three nodes without a leader, whose entries have at most four bytes.
class ReplicaAppendingTest : public ::testing::Test {
 protected:
  // Returns the error if node 1 refuses the append at once. No message is delivered.
  std::optional<AppendError> take(std::string_view text,
                                  Importance importance = Importance::kGainLeadership) {
    Append append;
    append.entry = entry(1, text);
    append.importance = importance;
    nodes_.step(1, std::move(append));
    nodes_.at(1).take(output_);
    const auto failures = all_of<AppendFailed>(output_.events);
    return failures.empty() ? std::nullopt : std::optional(failures[0].error);
  }

  Nodes nodes_{3, [](ReplicaOptions& options) { options.limits.entry_bytes_max = 4; }};
  Output output_;
};

TEST_F(ReplicaAppendingTest, QueuesAnEntryUpToTheLimit) {
  EXPECT_FALSE(take("four").has_value());
  EXPECT_EQ(take("four+").value().kind, AppendErrorKind::kTooLarge);
  EXPECT_EQ(nodes_.view(1).queued_appends, 1u);
}

TEST_F(ReplicaAppendingTest, ANodeWithoutItsStateSaysWhy) {
  Eject eject;
  eject.reason = "ejected";
  nodes_.step(1, eject);
  const AppendError error = take("four").value();
  EXPECT_EQ(error.kind, AppendErrorKind::kNoState);
  EXPECT_EQ(error.fate, Fate::kDidNotHappen);
  EXPECT_EQ(error.detail, "the node dropped its state: ejected");
}

TEST_F(ReplicaAppendingTest, AFollowerAsksAPeerInsteadOfTakingTheLead) {
  EXPECT_EQ(take("four", Importance::kMaintainOrFetch).value().kind, AppendErrorKind::kLost);
  EXPECT_EQ(all_of<Fetch>(output_.messages).at(0).first, r(1));
}

}  // namespace
}  // namespace synod::protocol::testing
