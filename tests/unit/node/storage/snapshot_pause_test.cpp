#include "node/storage/snapshot_pause.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

constexpr std::uint64_t kUsualEvery = 64u << 20;

TEST(SnapshotPause, AFirstSnapshotIsJudgedByItsEntries) {
  const SnapshotPause::Sizes many{.written = kUsualEvery, .unsaved = kUsualEvery};
  EXPECT_GE(SnapshotPause(true, kUsualEvery).expected(many), kLongSnapshotPause);
  EXPECT_LT(SnapshotPause(true, kUsualEvery).expected({0, 100'000, 100'000}), kLongSnapshotPause);
  EXPECT_EQ(SnapshotPause(false, kUsualEvery).expected(many), Duration::zero());
  EXPECT_EQ(SnapshotPause(true, 0).expected(many), Duration::zero()) << "it is one of many groups";
}

TEST(SnapshotPause, AfterAStartTheSavedSnapshotTells) {
  const SnapshotPause pause(true, kUsualEvery);
  EXPECT_LT(pause.expected({1000, kUsualEvery, kUsualEvery}), kLongSnapshotPause);
  EXPECT_GE(pause.expected({100'000'000, 0, 0}), kLongSnapshotPause);
}

TEST(SnapshotPause, ThePauseGrowsWithTheLog) {
  SnapshotPause pause(true, kUsualEvery);
  pause.measured(std::chrono::milliseconds(30), kUsualEvery);
  EXPECT_EQ(pause.expected({3'000'000, kUsualEvery, 0}), std::chrono::milliseconds(30));
  EXPECT_EQ(pause.expected({3'000'000, 2 * kUsualEvery, kUsualEvery}),
            std::chrono::milliseconds(60));
}

TEST(SnapshotPause, OneSlowTurnDoesNotMakeASmallStateSlow) {
  SnapshotPause pause(true, kUsualEvery);
  pause.measured(std::chrono::seconds(1), kUsualEvery);
  EXPECT_LT(pause.expected({1000, 2 * kUsualEvery, kUsualEvery}), kLongSnapshotPause);
}

}  // namespace
}  // namespace synod
