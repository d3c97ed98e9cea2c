// A rehearsal driven by hand: what clients were told is held against the log. In whole runs a
// library that is right never gets these wrong.
#include <gtest/gtest.h>

#include <synod/simulation/detail/rehearsal.hpp>

#include "simulation/sum.hpp"

namespace synod::simulation {
namespace {

class RehearsalTest : public testing::Test {
 protected:
  RehearsalTest() {
    options.entries = [](Prng&) { return Add{5}; };
    options.read = [](const Sum& sum) { return sum.value; };
    rehearsal.begin(checker);
    state = rehearsal.make_state(kNode);
  }

  static Entry entry() {
    Entry entry;
    Bytes bytes;
    entry.id = {{RoundNum(1), 0}, ++made};
    entry.kind = EntryKind::kState;
    (void)encode_value(Add{5}, bytes);
    entry.payload = Payload::copy_of(bytes);
    return entry;
  }
  static ClientCall call(const Entry& entry) { return {3, kNode, entry.id.number}; }
  void ask(const Entry& entry) { rehearsal.on_append(call(entry), entry); }
  void apply(const Entry& entry, std::uint64_t round) {
    state->apply(RoundNum(round), entry);
    Bytes outcome;
    ASSERT_TRUE(state->save_outcome(outcome));
    outcomes[round] = Payload::copy_of(outcome);
  }
  void answer(const Entry& entry, std::uint64_t round) {
    // The state of the rehearsal keeps each outcome for a client that asks again.
    AppendReceipt receipt{entry.id, RoundNum(round), {}};
    receipt.kept_outcome = outcomes[round];
    rehearsal.on_append_answer(call(entry), entry, receipt);
  }
  void read(std::uint64_t applied) {
    rehearsal.on_read({3, kNode});
    rehearsal.on_read_answer({3, kNode}, RoundNum(applied));
  }
  void expect_found(const std::string& text) {
    rehearsal.finish();
    ASSERT_FALSE(checker.ok());
    EXPECT_TRUE(checker.violations().front().starts_with("I11: ")) << checker.violations().front();
    EXPECT_NE(checker.violations().front().find(text), std::string::npos)
        << checker.violations().front();
  }

  static constexpr NodeId kNode = NodeId(1);
  static inline std::uint64_t made = 0;
  std::map<std::uint64_t, std::optional<Payload>> outcomes;  // By round.
  CheckOptions<Sum> options;
  Checker checker{Cluster()};
  Rehearsal<Sum> rehearsal{options, 1};
  std::unique_ptr<StateMachine> state;
};

TEST_F(RehearsalTest, AGoodHistoryIsGreen) {
  for (std::uint64_t round = 1; round <= 30; ++round) {
    const Entry each = entry();
    ask(each);
    apply(each, round);
    answer(each, round);
    read(round);
  }
  rehearsal.finish();
  EXPECT_TRUE(checker.ok()) << checker.violations().front();
  EXPECT_EQ(rehearsal.counts().operations, 60u);
}

TEST_F(RehearsalTest, AnAppendStandsBehindOneThatWasAskedForLater) {
  const Entry first = entry();
  const Entry second = entry();
  ask(first);
  answer(first, 2);  // Before it took effect, which another check would find as well.
  ask(second);
  apply(second, 1);
  apply(first, 2);
  answer(second, 1);
  expect_found("had returned before");
}

TEST_F(RehearsalTest, AReadSeesAnotherStateThanTheLogs) {
  const Entry first = entry();
  const Entry second = entry();
  apply(first, 1);
  rehearsal.on_read({3, kNode});
  rehearsal.on_read_answer({3, kNode}, RoundNum(2));
  apply(second, 2);
  expect_found("client 3 read 5 at node 1 after r2, where a replay of the log reads 10");
}

TEST_F(RehearsalTest, AClientWasToldTheOutcomeOfAnotherRound) {
  const Entry first = entry();
  const Entry second = entry();
  ask(first);
  apply(first, 1);
  apply(second, 2);
  answer(first, 2);
  expect_found("a client was told 10");
}

}  // namespace
}  // namespace synod::simulation
