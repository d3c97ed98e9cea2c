// How the rota opens and closes the replica's gate.
#include <synod/memory_storage.hpp>

#include "node/storage/snapshot_rota.hpp"
#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

class GateRuntime final : public Runtime {
 public:
  Timestamp now() override { return time; }
  void post(absl::AnyInvocable<void()> work) override { posted = std::move(work); }
  void wake_at(Timestamp /*deadline*/) override {}
  void on_wake(absl::AnyInvocable<void()> /*waker*/) override {}

  Timestamp time;
  absl::AnyInvocable<void()> posted;
};

class SnapshotGateTest : public PartFixture {
 protected:
  SnapshotGateTest() {
    Loaded loaded;
    loaded.snapshot = SavedSnapshot{RoundNum(1), 100'000'000};
    work.recover(loaded);
  }

  bool is_closed() {
    rota.set_gate();
    const auto* const gate = script().last<protocol::SnapshotGate>();
    return gate != nullptr && gate->is_closed;
  }
  // Without peers, the node's turn comes at once.
  void wait_for_turn() {
    rota.on(protocol::SnapshotAtGate::kWaits);
    rota.run_timers();
    ASSERT_TRUE(runtime.posted != nullptr);
    std::exchange(runtime.posted, nullptr)();
  }
  void pass(SnapshotWork afterwards, Duration pause) {
    script().view.snapshots.work = afterwards;
    runtime.time = now.after(pause);
    rota.on(protocol::SnapshotAtGate::kPassed);
  }

  GateRuntime runtime;
  MemoryStorage storage{runtime};
  NotingStorageDriver driver;
  std::vector<Outgoing> leaving;
  StorageWork work{shared, driver, runtime, storage, state, stats, leaving};
  SnapshotRota rota{shared, driver, runtime, state, work, leaving};
};

// A busy database can give a whole snapshot only between two batches.
TEST_F(SnapshotGateTest, TheGateStaysOpenUntilTheSnapshotHasPassed) {
  pass(SnapshotWork::kSaving, std::chrono::seconds(1));
  ASSERT_TRUE(is_closed());
  wait_for_turn();
  for (int output = 0; output < 3; ++output) EXPECT_FALSE(is_closed());
  pass(SnapshotWork::kSaving, std::chrono::seconds(1));
  EXPECT_TRUE(is_closed());
}

TEST_F(SnapshotGateTest, ARequestThatSavesNothingEndsTheTurnAndIsNoMeasurement) {
  pass(SnapshotWork::kSaving, std::chrono::seconds(1));
  ASSERT_TRUE(is_closed());
  wait_for_turn();
  ASSERT_FALSE(is_closed());
  pass(SnapshotWork::kNone, Duration::zero());
  EXPECT_TRUE(is_closed());
}

TEST_F(SnapshotGateTest, ManyKeysCloseTheGateOfAnyStateUnlessTheyHaveProvedQuick) {
  ASSERT_FALSE(is_closed());
  script().view.applied = RoundNum(1'000'000);
  script().view.keys = 1'000'000;
  EXPECT_TRUE(is_closed());
  pass(SnapshotWork::kSaving, std::chrono::milliseconds(10));
  EXPECT_FALSE(is_closed());
  script().view.applied = RoundNum(2'000'000);
  script().view.keys = 2'000'000;
  EXPECT_TRUE(is_closed());
}

}  // namespace
}  // namespace synod::testing
