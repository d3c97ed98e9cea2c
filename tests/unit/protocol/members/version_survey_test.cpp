#include "protocol/members/version_survey.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class VersionSurveyTest : public ::testing::Test {
 protected:
  // The nodes that the survey asks at its next deadline.
  std::vector<NodeId> asked() {
    (void)node_.take();
    node_.shared.now = survey_.deadline();
    survey_.settle({}, {});
    const Outgoing query = node_.take().messages.at(0);
    nonce_ = std::get<VersionQuery>(query.message).nonce;
    return query.to;
  }

  FounderParts node_;
  VersionSurvey survey_{node_.shared, node_.electorates};
  std::uint64_t nonce_ = 0;
};

TEST_F(VersionSurveyTest, AnAnswerToAnotherQuestionDoesNotCount) {
  survey_.begin();
  EXPECT_EQ(asked(), (std::vector{n(2), n(3)}));
  survey_.on(n(2), VersionAnswer{nonce_, {}});
  survey_.on(n(3), VersionAnswer{nonce_ + 1, {}});
  EXPECT_EQ(asked(), std::vector{n(3)});
}

TEST_F(VersionSurveyTest, AsksANodeThatWaitsToJoin) {
  Cluster wanted = *node_.electorates.newest()->cluster();
  wanted.members.push_back({.id = n(4)});
  node_.electorates.extend(RoundNum(1), std::make_shared<Cluster>(wanted));
  survey_.begin();
  EXPECT_EQ(asked(), (std::vector{n(2), n(3), n(4)}));
}

}  // namespace
}  // namespace synod::protocol::testing
