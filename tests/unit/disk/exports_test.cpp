// The sync with which a node begins, and a snapshot, if the database turns out to be damaged.
#include "disk/exports.hpp"

#include <gtest/gtest.h>

namespace synod::disk {
namespace {

class LanesAtOnce final : public DatabaseLanes {
 public:
  void run(Lane /*lane*/, Duration /*delay*/, absl::AnyInvocable<void()> job,
           absl::AnyInvocable<void()> done) override {
    job();
    done();
  }
  void answer(absl::AnyInvocable<void()> done) override { done(); }
  void halt() override {}
};

// It only syncs.
class DamagedDatabase final : public Database {
 public:
  absl::StatusOr<std::vector<HeadRow>> open() override { return damage_; }
  absl::Status begin() override { return damage_; }
  absl::Status commit(std::span<const HeadRow> /*rows*/) override { return damage_; }
  void roll_back() override {}
  [[nodiscard]] absl::Status trouble() const override { return damage_; }
  absl::Status clear() override { return damage_; }
  absl::Status restore(std::span<const std::byte> /*piece*/) override { return damage_; }
  absl::Status sync() override { return sync_result; }
  absl::StatusOr<std::unique_ptr<DatabaseView>> view() override { return damage_; }
  [[nodiscard]] absl::Status known_damage() const override { return damage_; }

  absl::Status sync_result = absl::InternalError("the sync fails");

 private:
  absl::Status damage_ = absl::DataLossError("a page is damaged");
};

class ExportsTest : public ::testing::Test {
 protected:
  ExportsTest() { work_.set_lanes(std::make_unique<LanesAtOnce>()); }

  // Why the node must stop.
  std::string sync() {
    exports_.sync();
    return exports_.failure();
  }

  DamagedDatabase database_;
  Work work_{[] {}};
  Health health_{work_, database_};
  Exports exports_{work_, database_, health_};
};

TEST_F(ExportsTest, ADatabaseThatOpenedWellMustSync) {
  EXPECT_EQ(sync(), "the database cannot sync: the sync fails");
}

TEST_F(ExportsTest, OneThatOpenedDamagedNeedNot) {
  health_.found_at_start(database_.known_damage());
  EXPECT_EQ(sync(), "");
}

TEST_F(ExportsTest, NorNeedOneWhoseStateIsDropped) {
  health_.on_drop();
  EXPECT_EQ(sync(), "");
}

TEST_F(ExportsTest, AfterACommitTheDamageCostsOnlyTheState) {
  health_.on_commit();
  EXPECT_EQ(sync(), "");
  EXPECT_NE(health_.fault(), "");
}

// A snapshot that failed would make the node blame the program.
TEST_F(ExportsTest, DamageThatPreventsAViewCostsTheStateAndFailsNoSnapshot) {
  health_.on_commit();
  std::uint64_t number = 0;
  const std::unique_ptr<FrozenState> pieces = exports_.add_pieces(number);
  exports_.on({number, nullptr, database_.view().status()});
  EXPECT_NE(health_.fault(), "");
  EXPECT_EQ(exports_.last_trouble(), "");
}

// The node drops its state before it tells the caller of a backup why that has failed.
TEST_F(ExportsTest, TheCauseOfDamageIsKnownUntilTheRepair) {
  health_.on_commit();
  EXPECT_EQ(sync(), "");
  health_.on_drop();
  EXPECT_NE(health_.damage().find("a page is damaged"), std::string::npos);
  health_.on_commit();
  EXPECT_EQ(health_.damage(), "");
}

TEST_F(ExportsTest, DamageAloneDoesNotStopAStart) {
  database_.sync_result = absl::OkStatus();
  EXPECT_EQ(sync(), "");
}

}  // namespace
}  // namespace synod::disk
