// A follower writes its votes before it applies what the proposal has committed.
#include <optional>
#include <string>
#include <vector>

#include "unit/node/runner_fixture.hpp"

namespace synod::testing {
namespace {

class RunnerVotesTest : public RunnerFixture {
 protected:
  struct Moment {
    bool writes = false;
    std::vector<std::string> sent;
  };

  // Returns what the node had done when it let the replica apply.
  Moment propose() {
    protocol::Output& votes = script().votes.emplace();
    votes.records.emplace_back(PromiseRecord{});
    votes.sequence = script().output.sequence += 1;
    votes.after_records = {note("vote")};
    std::optional<Moment> first;
    script().on_take_output = [&] {
      if (!first.has_value()) first = {storage.under_way() != nullptr, left()};
    };
    communicator.deliver({protocol::Propose{}});
    script().on_take_output = nullptr;
    return first.value();
  }
};

TEST_F(RunnerVotesTest, TheDiskBeginsFirstAndTheVoteWaitsForIt) {
  start();
  storage.mode = WorldStorage::Mode::kNever;
  EXPECT_TRUE(propose().writes);
  EXPECT_TRUE(left().empty());
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(left(), std::vector<std::string>{"vote"});
}

TEST_F(RunnerVotesTest, AVoteThatIsDurableAtOnceLeavesFirst) {
  start();
  EXPECT_EQ(propose().sent, std::vector<std::string>{"vote"});
  EXPECT_EQ(script().count<protocol::Written>(), 1u);
}

TEST_F(RunnerVotesTest, WithASharedJournalManyEntriesAreAppliedAfterWhatTheWriteHasPosted) {
  options.replica.shares_journal = true;
  start();
  storage.mode = WorldStorage::Mode::kNever;
  protocol::Output& votes = script().votes.emplace();
  votes.records.emplace_back(PromiseRecord{});
  votes.sequence = script().output.sequence += 1;
  int outputs = 0;
  script().on_take_output = [&] { ++outputs; };
  protocol::Propose proposal;
  proposal.commits.push_back({RoundNum(1), {}, std::vector<EntryId>(64)});
  communicator.deliver({proposal});
  EXPECT_NE(storage.under_way(), nullptr);
  EXPECT_EQ(outputs, 0);
  run();
  EXPECT_EQ(outputs, 1);
  script().on_take_output = nullptr;
}

TEST_F(RunnerVotesTest, BesideAWriteTheyStayWithTheRestOfTheOutput) {
  start();
  storage.mode = WorldStorage::Mode::kNever;
  (void)propose();
  (void)propose();
  EXPECT_TRUE(script().votes.has_value());
}

class OneRuleDeathTest : public RunnerFixture {
 protected:
  OneRuleDeathTest() {
    start();
    storage.mode = WorldStorage::Mode::kNever;
  }

  static protocol::Output at_once(Message message) {
    protocol::Output output;
    output.messages.push_back({{NodeId(2)}, std::move(message)});
    return output;
  }
  static protocol::Output record(std::uint64_t sequence) {
    protocol::Output output;
    output.records.emplace_back(PromiseRecord{});
    output.sequence = sequence;
    return output;
  }
  static protocol::Output vote_after(std::uint64_t sequence) {
    protocol::Output output;
    output.after_records.push_back({{NodeId(2)}, protocol::Acceptance{}});
    output.sequence = sequence;
    return output;
  }
};

TEST_F(OneRuleDeathTest, NoVoteBypassesTheWriteQueue) {
  EXPECT_DEATH(say(at_once(protocol::Promise{})), "only through the write queue");
  EXPECT_DEATH(say(at_once(protocol::Acceptance{})), "only through the write queue");
}

TEST_F(OneRuleDeathTest, APrepareMayLeaveAtOnce) {
  say(at_once(protocol::Prepare{}));
  EXPECT_EQ(communicator.sent.size(), 1u);
}

TEST_F(OneRuleDeathTest, NoVoteLeavesWhoseRecordWasNeverQueued) {
  EXPECT_DEATH(say(vote_after(1)), "A vote leaves only after");
}

TEST_F(OneRuleDeathTest, NoVoteLeavesWithAnEarlierWrite) {
  say(record(1));
  say(vote_after(2));
  EXPECT_DEATH((void)storage.complete(), "A vote leaves only after");
}

TEST_F(OneRuleDeathTest, NoOwnVoteCountsWhileAnEarlierRecordWaits) {
  say(record(2));
  script().output.sequence = 0;  // Otherwise say() would keep the numbers in order.
  say(record(1));
  EXPECT_DEATH((void)storage.complete(), "counts its own vote only after");
}

}  // namespace
}  // namespace synod::testing
