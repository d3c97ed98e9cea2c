#include "protocol/replica/journal_content.hpp"

#include <gtest/gtest.h>

#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// The parts of a node that has just started.
struct StartedParts : Parts {
  void replay(const std::vector<Record>& records) {
    learner.begin_replay();
    journal.replay_genesis(records);
    journal.replay(records);
  }

  IndiscriminateVoter voter;
  Electorates electorates;
  Founding founding{shared};
  Participant participant{shared, electorates, learner, founding};
  Peers peers{shared, electorates};
  AcceptorRole acceptor{shared, learner, peers, voter};
  Violations violations{shared};
  Doubts doubts{shared, electorates, learner, peers, participant};
  RollbackAlarm alarm{shared, electorates, learner, acceptor};
  Voids voids{shared, electorates, learner};
  JournalContent journal{shared,   founding, doubts, alarm,     participant,
                         acceptor, learner,  voids,  violations};
};

TEST(JournalContent, TheMarkCommitsWhatWasAcceptedUnlessAnotherEntryWasLearned) {
  StartedParts node;
  node.replay({AcceptedRecord{placed(1, c(1), entry(1))}, AcceptedRecord{placed(2, c(1), entry(2))},
               AcceptedRecord{placed(3, c(1), entry(3))},
               CommittedRecord{placed(2, c(2), entry(9))}, CommitMarkRecord{r(2)}});
  ASSERT_EQ(node.learner.end(), r(3));
  EXPECT_EQ(node.learner.settled(r(1))->at(r(1)).id, entry(1).id);
  EXPECT_EQ(node.learner.settled(r(2))->at(r(2)).id, entry(9).id);
  EXPECT_EQ(node.journal.replayed_mark(), r(2));
  EXPECT_FALSE(node.violations.any());
}

TEST(JournalContent, AMarkAboveAMissingEntryIsAViolation) {
  StartedParts node;
  node.replay({CommitMarkRecord{r(1)}});
  EXPECT_TRUE(node.violations.any());
}

TEST(JournalContent, TwoEntriesForOneRoundAreAViolation) {
  StartedParts node;
  node.replay(
      {CommittedRecord{placed(1, c(1), entry(1))}, CommittedRecord{placed(1, c(2), entry(2))}});
  EXPECT_TRUE(node.violations.any());
}

TEST(JournalContent, ACheckpointRestoresThePromiseAndTheAcceptances) {
  StartedParts before;
  before.replay({AcceptedRecord{placed(1, c(1), entry(1))}, PromiseRecord{c(5)}});
  before.journal.write_checkpoint(r(0));
  EXPECT_TRUE(before.take().checkpoint);
  StartedParts after;
  after.replay(before.output.records);
  EXPECT_EQ(after.acceptor.promised(), c(5));
  EXPECT_NE(after.acceptor.accepted(r(1)), nullptr);
}

}  // namespace
}  // namespace synod::protocol::testing
