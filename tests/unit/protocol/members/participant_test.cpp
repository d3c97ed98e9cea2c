#include "protocol/members/participant.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

class ParticipantTest : public ::testing::Test {
 protected:
  void found() {
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(1), nullptr);
  }
  Participation participation() {
    participant_.update();
    return participant_.participation();
  }

  Parts parts_;
  Electorates electorates_;
  Founding founding_{parts_.shared};
  Participant participant_{parts_.shared, electorates_, parts_.learner, founding_};
};

TEST_F(ParticipantTest, AFounderVotesWhileItsStorageWorks) {
  EXPECT_EQ(participation(), Participation::kPassive);
  found();
  EXPECT_EQ(participation(), Participation::kActive);
  EXPECT_FALSE(participant_.update());
  participant_.set_storage_trouble("full");
  EXPECT_EQ(participation(), Participation::kPassive);
  EXPECT_EQ(participant_.detail(), "full");
  EXPECT_FALSE(participant_.seeks_admission());
  participant_.set_storage_trouble(std::nullopt);
  EXPECT_EQ(participation(), Participation::kActive);
}

TEST_F(ParticipantTest, ANewMemoryVotesWhenTheLogAndItsAdmissionAreDurable) {
  parts_.shared.options.incarnation = Incarnation(7);
  found();
  EXPECT_EQ(participation(), Participation::kPassive);
  EXPECT_TRUE(participant_.seeks_admission());
  ASSERT_TRUE(electorates_.readmit({n(1), memory_of(1), Incarnation(7)}, r(1)));
  parts_.apply_to(1);
  electorates_.extend(r(2), nullptr);
  parts_.learner.emit_mark();
  EXPECT_EQ(participation(), Participation::kPartiallyActive);
  EXPECT_TRUE(all_of<AdmissionRecord>(parts_.take().records).empty());

  parts_.learner.written(parts_.output.sequence);
  EXPECT_EQ(participation(), Participation::kPartiallyActive);
  EXPECT_EQ(all_of<AdmissionRecord>(parts_.take().records), std::vector{AdmissionRecord{r(2)}});
  participant_.written(parts_.output.sequence - 1);
  EXPECT_EQ(participation(), Participation::kPartiallyActive);
  participant_.written(parts_.output.sequence);
  EXPECT_EQ(participation(), Participation::kActive);
}

TEST_F(ParticipantTest, AVoterCampaignsUntilItShutsDown) {
  found();
  EXPECT_FALSE(participant_.may_campaign());
  participant_.update();
  EXPECT_TRUE(participant_.may_campaign());
  parts_.shared.is_shut_down = true;
  EXPECT_FALSE(participant_.may_campaign());
  EXPECT_TRUE(participant_.may_vote());
}

}  // namespace
}  // namespace synod::protocol::testing
