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

}  // namespace
}  // namespace synod::testing
