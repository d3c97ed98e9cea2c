#include "node/storage/snapshot_slices.hpp"

#include "unit/node/part_fixture.hpp"

namespace synod::testing {
namespace {

// Its clock moves inside a turn.
class HandRuntime final : public Runtime {
 public:
  Timestamp now() override { return time; }
  void post(absl::AnyInvocable<void()> /*work*/) override {}
  void wake_at(Timestamp /*deadline*/) override {}
  void on_wake(absl::AnyInvocable<void()> /*waker*/) override {}

  Timestamp time;
};

class SnapshotSlicesTest : public PartFixture {
 protected:
  // Plays a turn in which the state makes as many pieces as it may.
  int pieces_of_turn(Duration each) {
    now = runtime.time = std::max(now, runtime.time);
    slices.run_timers();
    int pieces = 0;
    for (; pieces < 100 && slices.has_time(); ++pieces) runtime.time = runtime.time.after(each);
    return pieces;
  }

  HandRuntime runtime;
  SnapshotSlices slices{shared, runtime};
};

TEST_F(SnapshotSlicesTest, ATurnMakesPiecesForOneSliceAndTheNodeWakesForTheNext) {
  EXPECT_EQ(pieces_of_turn(std::chrono::milliseconds(1)), 5);
  EXPECT_EQ(pieces_of_turn(std::chrono::milliseconds(1)), 0);
  EXPECT_EQ(script().count<protocol::Tick>(), 0u);
  runtime.time = slices.deadline();
  EXPECT_EQ(pieces_of_turn(std::chrono::seconds(1)), 1);
  EXPECT_EQ(script().count<protocol::Tick>(), 1u);
}

}  // namespace
}  // namespace synod::testing
