// The end of a write, while the replica has nothing to say about it.
#include <chrono>
#include <string>
#include <vector>

#include "unit/node/runner_fixture.hpp"

namespace synod::testing {
namespace {

using std::chrono::milliseconds;

class StillRunnerTest : public RunnerFixture {
 protected:
  void SetUp() override {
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
