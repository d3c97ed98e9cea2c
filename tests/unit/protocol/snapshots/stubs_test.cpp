// When a state on disk saves a stub, and when a whole snapshot.
#include <gtest/gtest.h>

#include "protocol/snapshots/snapshot_keeper.hpp"
#include "unit/protocol/support.hpp"

namespace synod::protocol::testing {
namespace {

// Its syncs end once `committed` has reached their round.
class ScriptedStore final : public StateMachine, private StateStore {
 public:
  ApplyResult apply(RoundNum /*round*/, const Entry& /*entry*/) override { return {}; }
  void skip(RoundNum /*round*/, const Entry& /*entry*/, SkipReason /*reason*/) override {}
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  [[nodiscard]] std::uint64_t concurrency() const override { return 64; }
  bool save(Bytes& /*out*/) const override { return true; }
  bool load(std::span<const std::byte> /*bytes*/) override { return true; }
  void drop() override {}
  StateStore* state_store() override { return this; }

  RoundNum committed;
  bool is_stuck = false;

 private:
  class Sync final : public FrozenState {
   public:
    Sync(const ScriptedStore& owner, RoundNum round) : owner_(owner), round_(round) {}
    Next save_piece(Bytes& /*out*/) override {
      return owner_.committed >= round_ ? Next::kEnd : Next::kLater;
    }

   private:
    const ScriptedStore& owner_;
    RoundNum round_;
  };

  [[nodiscard]] StoreProgress progress() const override {
    return {.prepared_to = {}, .is_stuck = is_stuck};
  }
  void prepare(std::vector<StoreStep> /*steps*/) override {}
  void commit(RoundNum round, std::vector<HeadRow> /*rows*/) override {
    if (!is_stuck) committed = round;
  }
  void begin_load(HeadRow /*head*/) override {}
  void distrust() override {}
  std::unique_ptr<FrozenState> sync(RoundNum round) override {
    return std::make_unique<Sync>(*this, round);
  }
  void flush(Timestamp /*now*/) override {}
};

class StubsTest : public ::testing::Test {
 protected:
  StubsTest() {
    parts_.shared.is_on_disk = true;
    electorates_.found(genesis_of({1, 2, 3}));
    electorates_.extend(r(64), nullptr);
    apply_to(1);
    keeper_.want(true);
    EXPECT_EQ(saved_meanwhile(1), "whole 1;");
  }
  void apply_to(std::uint64_t round) {
    parts_.apply_to(round);
    feeder_.commit();
  }
  // Runs turns, a tenth of an idle interval apart, and lists the snapshots that they save.
  std::string saved_meanwhile(int turns = 50) {
    std::string saved;
    for (; turns > 0; --turns) {
      parts_.pass(parts_.shared.options.idle_interval / 10);
      keeper_.settle();
      (void)keeper_.take_due_checkpoint();
      if (!parts_.take().snapshot_part.has_value()) continue;
      keeper_.on(PartSaved{});
      const SnapshotName name = keeper_.saver().saved().value();
      saved += (name.is_stub ? "stub " : "whole ") + std::to_string(name.round.value()) + ";";
    }
    return saved;
  }

  Parts parts_;
  ScriptedStore store_;
  Electorates electorates_;
  ClusterId cluster_ = identity_of(parts_.shared.options.cluster, genesis_of({1, 2, 3}));
  StoreFeeder feeder_{parts_.shared, store_, electorates_, parts_.learner};
  SnapshotKeeper keeper_{parts_.shared, store_, cluster_, electorates_, parts_.learner, feeder_};
};

TEST_F(StubsTest, ReplaceAWholeSnapshotInAnIdleCluster) { EXPECT_EQ(saved_meanwhile(), "stub 1;"); }

TEST_F(StubsTest, LeaveASnapshotThatABackupReads) {
  keeper_.on(SnapshotLent{true});
  keeper_.want();
  EXPECT_EQ(saved_meanwhile(), "");
  keeper_.on(SnapshotLent{false});
  EXPECT_EQ(saved_meanwhile(), "stub 1;");
}

TEST_F(StubsTest, FreeTheSpaceForWhichACommitWaits) {
  store_.is_stuck = true;
  apply_to(2);
  store_.is_stuck = false;  // The first attempts do not count as stuck.
  keeper_.want();
  EXPECT_EQ(saved_meanwhile(), "");

  store_.is_stuck = true;
  keeper_.want();
  EXPECT_EQ(saved_meanwhile(), "stub 1;");
  store_.committed = r(2);
  EXPECT_EQ(saved_meanwhile(), "stub 2;");
}

}  // namespace
}  // namespace synod::protocol::testing
