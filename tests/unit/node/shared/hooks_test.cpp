// Hooks, and the HookContext that each decoration gets.
#include "node/shared/hooks.hpp"

#include <array>
#include <memory>
#include <string>
#include <utility>

#include "node/hook_context.hpp"
#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

// Adds its name to `calls` in each hook.
class Signing final : public Decoration {
 public:
  Signing(std::string name, std::string& calls) : name_(std::move(name)), calls_(calls) {}
  std::string_view name() const override { return name_; }
  void on_event(DecorationContext&, const Event&) override { calls_ += name_; }
  void on_message(DecorationContext&, NodeId, std::span<const std::byte>) override {
    calls_ += name_;
  }
  void on_shut_down(DecorationContext&) override { calls_ += name_; }
  Timestamp deadline() const override { return due; }
  void on_deadline(DecorationContext&) override { calls_ += name_; }
  AppendVerdict on_append(DecorationContext&, const AppendRequest&) override {
    calls_ += name_;
    return verdict;
  }

  Timestamp due = Timestamp::max();
  AppendVerdict verdict = AppendVerdict::kProceed;

 private:
  std::string name_;
  std::string& calls_;
};

class CountingDriver final : public HookContext::Driver {
 public:
  void read(ReadRequest) override {}
  void queue(protocol::Input) override {}
  void warn(std::string) override { ++warnings; }
  void schedule_turn() override { ++turns_wanted; }

  int warnings = 0;
  int turns_wanted = 0;
};

class HooksTest : public PartFixture {
 protected:
  HooksTest() {
    for (const char* name : {"a", "b", "c"}) {
      auto decoration = std::make_unique<Signing>(name, calls);
      auto context = std::make_unique<HookContext>(node, *decoration, hooks.size());
      decorations.push_back(decoration.get());
      contexts.push_back(context.get());
      hooks.add(std::move(decoration), std::move(context));
    }
  }

  World world;
  WorldRuntime runtime{world};
  WorldCommunicator communicator;
  CountingDriver driver;
  std::string calls;
  Hooks hooks;
  Appends appends{shared, hooks, state, stats};
  std::vector<Outgoing> leaving;
  HookContext::Surroundings node{shared, driver, runtime, communicator, state, appends, leaving};
  std::vector<Signing*> decorations;
  std::vector<HookContext*> contexts;
};

TEST_F(HooksTest, ShowEventsFromFirstToLastAndNotesOnlyByName) {
  hooks.show(Warning{"text"});
  EXPECT_EQ(std::exchange(calls, {}), "abc");
  hooks.deliver(NodeId(2), protocol::Note{"b", {}});
  hooks.deliver(NodeId(2), protocol::Note{"unknown", {}});
  EXPECT_EQ(calls, "b");
}

TEST_F(HooksTest, OfferAnAppendFromLastToFirstUntilOneKeepsIt) {
  decorations[1]->verdict = AppendVerdict::kHeld;
  AppendRequest request;
  const Hooks::Taker taker = hooks.offer(request, hooks.size());
  EXPECT_EQ(calls, "cb");
  EXPECT_EQ(taker.verdict, AppendVerdict::kHeld);
  EXPECT_EQ(taker.place, 1u);
}

TEST_F(HooksTest, ShutDownOnceAndOnlyAfterTheStart) {
  hooks.shut_down();
  EXPECT_EQ(calls, "");
  hooks.start();
  hooks.shut_down();
  hooks.shut_down();
  EXPECT_EQ(calls, "abc");
}

TEST_F(HooksTest, WakeOnlyThoseThatAreDue) {
  decorations[1]->due = Timestamp(10);
  decorations[2]->due = Timestamp(11);
  EXPECT_EQ(hooks.deadline(), Timestamp(10));
  hooks.run_deadlines(Timestamp(10));
  EXPECT_EQ(calls, "b");
}

using HookContextTest = HooksTest;

TEST_F(HookContextTest, QueuesAnAppendForTheDecorationsBeforeItsOwn) {
  contexts[2]->append(request_for({{}, 1}));
  EXPECT_EQ(calls, "");
  appends.hand_over(DiskLoad::kKeepsUp);
  EXPECT_EQ(calls, "ba");
}

TEST_F(HookContextTest, AsksForATurnOnlyBetweenTurns) {
  contexts[0]->append(request_for({{}, 1}));
  EXPECT_EQ(driver.turns_wanted, 0);
  in_turn = false;
  contexts[0]->append(request_for({{}, 2}));
  EXPECT_EQ(driver.turns_wanted, 1);
}

TEST_F(HookContextTest, ResumesOnlyWhatItsOwnDecorationHolds) {
  decorations[1]->verdict = AppendVerdict::kHeld;
  appends.queue(request_for({{}, 1}), hooks.size());
  appends.hand_over(DiskLoad::kKeepsUp);
  EXPECT_EQ(std::exchange(calls, {}), "cb");
  contexts[2]->resume({{}, 1});
  appends.hand_over(DiskLoad::kKeepsUp);
  EXPECT_EQ(calls, "");
  contexts[1]->resume({{}, 1});
  EXPECT_TRUE(appends.may_go_on());
  appends.hand_over(DiskLoad::kKeepsUp);
  EXPECT_EQ(calls, "cb");
}

TEST_F(HookContextTest, SendsToOtherNodesWhileItsNodeRuns) {
  const std::array to = {NodeId(1), NodeId(2)};
  contexts[1]->send(to, {});
  phase = RunnerPhase::kStopping;
  contexts[1]->send(to, {});
  ASSERT_EQ(leaving.size(), 1u);
  EXPECT_EQ(leaving[0].to, std::vector{NodeId(2)});
  EXPECT_EQ(std::get<protocol::Note>(leaving[0].message).name, "b");
}

TEST_F(HookContextTest, WarnsLaterUnlessItIsGoneByThen) {
  contexts[0]->warn("stays");
  std::make_unique<HookContext>(node, *decorations[0], 0)->warn("goes");
  EXPECT_EQ(driver.warnings, 0);
  world.run_for(Duration(0));
  EXPECT_EQ(driver.warnings, 1);
}

}  // namespace
}  // namespace synod::testing
