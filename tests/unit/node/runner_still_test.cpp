// Turns that leave out work: most are for the end of a write, about which the replica says nothing.
#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "unit/node/runner_fixture.hpp"

namespace synod::testing {
namespace {

using std::chrono::milliseconds;

struct Alarm final : Decoration {
  [[nodiscard]] std::string_view name() const override { return "alarm"; }
  [[nodiscard]] Timestamp deadline() const override {
    ++questions;
    return rings_at;
  }
  void on_deadline(DecorationContext& /*context*/) override {
    ++rings;
    reads_before = script().count<protocol::Read>();
    rings_at = Timestamp::max();
  }

  Timestamp rings_at = Timestamp::max();
  mutable int questions = 0;
  int rings = 0;
  std::size_t reads_before = 0;  // The last ring.
};

class StillRunnerTest : public RunnerFixture {
 protected:
  void SetUp() override {
    decorations.push_back(std::make_unique<Alarm>());
    alarm = static_cast<Alarm*>(decorations.back().get());
    start();
    storage.mode = WorldStorage::Mode::kNever;
    script().on_step = [](const protocol::Input& input) {
      script().may_have_output = !std::holds_alternative<protocol::Written>(input);
    };
    wake_in(milliseconds(500));
  }
  void wake_in(Duration time) {
    script().deadline = runtime.now().after(time);
    say(protocol::Output());
  }
  void write(std::vector<Outgoing> afterwards = {}) {
    protocol::Output output;
    output.records.emplace_back(PromiseRecord{});
    output.sequence = ++sequence_;
    output.after_records = std::move(afterwards);
    say(std::move(output));
  }
  void write_within(Duration time) {
    protocol::Output output;
    output.lazy_records.emplace_back(CommitMarkRecord{RoundNum(1)});
    output.sequence = ++sequence_;
    output.write_lazy_by = runtime.now().after(time);
    say(std::move(output));
  }

  Alarm* alarm = nullptr;

 private:
  std::uint64_t sequence_ = 0;
};

TEST_F(StillRunnerTest, SendsWhatHasWaitedForTheWrite) {
  write({note("vote")});
  EXPECT_TRUE(left().empty());
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(left(), std::vector<std::string>{"vote"});
}

TEST_F(StillRunnerTest, BeginsTheNextWrite) {
  write();
  write();
  ASSERT_TRUE(storage.complete());
  EXPECT_NE(storage.under_way(), nullptr);
}

TEST_F(StillRunnerTest, AsksNoDecorationWhenItReleasesAVote) {
  write({note("vote")});
  write_within(std::chrono::seconds(5));
  alarm->questions = 0;
  ASSERT_TRUE(storage.complete());
  EXPECT_EQ(left(), std::vector<std::string>{"vote"});
  EXPECT_EQ(alarm->questions, 0);
}

TEST_F(StillRunnerTest, WakesForRecordsThatMayWaitOnlyAWhile) {
  write();
  write_within(milliseconds(100));
  ASSERT_TRUE(storage.complete());
  run(milliseconds(99));
  EXPECT_EQ(storage.under_way(), nullptr);
  run(milliseconds(1));
  EXPECT_NE(storage.under_way(), nullptr);
}

TEST_F(StillRunnerTest, TriesAgainAfterEachWriteThatFindsNoSpace) {
  wake_in(std::chrono::minutes(1));
  write();
  for (int attempt = 0; attempt < 3; ++attempt) {
    ASSERT_TRUE(storage.complete(absl::ResourceExhaustedError("the disk is full")));
    run(options.replica.storage_retry);
  }
  EXPECT_NE(storage.under_way(), nullptr);
}

TEST_F(StillRunnerTest, WakesForADeadlineThatACompletionHasSet) {
  runner->read({.done = [this](const absl::Status& /*status*/) {
    alarm->rings_at = runtime.now().after(milliseconds(10));
  }});
  run();
  say(ReadReady{script().last<protocol::Read>()->ticket});
  run(milliseconds(10));
  EXPECT_EQ(alarm->rings, 1);
}

TEST_F(StillRunnerTest, ServesADeadlineThatACallerHasSetBeforeItsRequests) {
  alarm->rings_at = runtime.now();
  runner->read({});
  run();
  EXPECT_EQ(alarm->rings, 1);
  EXPECT_EQ(alarm->reads_before, 0u);
  EXPECT_EQ(script().count<protocol::Read>(), 1u);
}

TEST_F(StillRunnerTest, StepsWhatTheCommunicatorReportsWhileItSendsAVote) {
  write({note("vote")});
  communicator.on_send = [](Receiver& receiver) { receiver.gone(NodeId(2)); };
  ASSERT_TRUE(storage.complete());
  run();
  EXPECT_EQ(script().count<protocol::PeerGone>(), 1u);
}

TEST_F(StillRunnerTest, WakesToMarkTheWriteAsDurable) {
  wake_in(std::chrono::minutes(1));
  write();
  ASSERT_TRUE(storage.complete());
  const std::uint64_t turns = runner->stats().turns;
  run(milliseconds(1100));
  EXPECT_EQ(runner->stats().turns, turns + 1);
}

TEST_F(StillRunnerTest, ReportsThatWritesAreInTimeAgain) {
  std::vector<std::string> warnings;
  runner->on_event([&](const Event& event) {
    if (const auto* const warning = std::get_if<Warning>(&event)) warnings.push_back(warning->text);
  });
  const auto write_for = [this](Duration time) {
    wake_in(time + milliseconds(500));
    write();
    run(time);
    ASSERT_TRUE(storage.complete());
  };
  write_for(std::chrono::seconds(3));
  ASSERT_EQ(warnings.size(), 1u);
  write_for(milliseconds(1));
  ASSERT_EQ(warnings.size(), 2u);
  EXPECT_NE(warnings[1].find("in time again"), std::string::npos);
}

}  // namespace
}  // namespace synod::testing
