// The budget of memory, with entries that the test counts by itself.
#include "unit/groups/station/sites.hpp"

namespace synod::testing {
namespace {

constexpr std::uint64_t kBudget = 1u << 20;
constexpr std::size_t kEntryBytes = 4000;

class Budget : public Sites {};

TEST_F(Budget, BoundsManyGroupsThatEachAppendFarMoreThanTheirShare) {
  start(1, 20);
  append_in_step(1, 20, 100, kEntryBytes);
  RecordProperty("peak", std::to_string(peak_));
  EXPECT_LE(peak_, kBudget);
  EXPECT_GT(peak_, kBudget / 2);
  const groups::MemoryStatus status = site().budget->status();
  EXPECT_GE(status.node_bytes, *alive_);
  EXPECT_GE(status.journal_bytes, site().station->status().live_bytes);

  const auto budget = site().budget;
  stop();
  EXPECT_EQ(budget->status().node_bytes, 0u);
  start(1, 20);
  for (std::uint64_t group = 1; group <= 20; ++group) expect_level(1, group);
}

TEST_F(Budget, RestingGroupsMakeRoomForABusyOneWithoutAMessage) {
  start(3, 5);
  append_in_step(2, 5, 30, kEntryBytes);
  // Otherwise the journal would ask them for snapshots.
  for (std::uint64_t place = 0; place < 12; ++place) {
    node(1 + place % 3, 2 + place / 3).runner.take_snapshot([](const auto& /*saved*/) {});
  }
  world_.run_for(std::chrono::minutes(1));
  const std::uint64_t idle_before = *alive_;
  ASSERT_GT(idle_before, kBudget / 3);
  auto messages = messages_;

  append_in_step(1, 1, 400, kEntryBytes);
  EXPECT_GT(*alive_of_[1], kBudget * 2 / 5);
  EXPECT_LT(*alive_ - *alive_of_[1], idle_before / 4);
  messages[1] = messages_[1];
  EXPECT_EQ(messages_, messages);
  for (std::uint64_t id = 1; id <= 3; ++id) {
    EXPECT_TRUE(node(id, 2).runner.view().is_resting);
    EXPECT_EQ(node(id, 2).runner.deadline(), Timestamp::max());
  }
  append_in_step(2, 5, 1, kEntryBytes);
}

TEST_F(Budget, ALaggingMemberCatchesUpUnderLoad) {
  state_bytes_ = 30'000;
  start(3, 4);
  cut_off_ = NodeId(3);
  append_in_step(1, 4, 100, kEntryBytes);
  ASSERT_LT(*alive_, 100 * kEntryBytes * 3);
  cut_off_ = NodeId(0);
  append_in_step(1, 4, 30, kEntryBytes);
  for (std::uint64_t group = 1; group <= 4; ++group) expect_level(3, group);
}

TEST_F(Budget, TheLargestEntryFindsRoomInABudgetThatIsUsedUp) {
  adjust_ = [](Site& each) { each.budget_bytes = 1; };
  start(3, 1);
  append_in_step(1, 1, 2, Limits().entry_bytes_max);
  append_in_step(1, 1, 5, 10);
  for (std::uint64_t id = 1; id <= 3; ++id) expect_level(id, 1);
}

TEST_F(Budget, ABurstThatFitsIsNotRefusedAfterARelease) {
  start(1, 2);
  append_in_step(1, 1, 100, kEntryBytes);
  append_in_step(2, 2, 300, kEntryBytes);
  ASSERT_GT(site().budget->status().releases, 0u);
  for (int count = 0; count < 10; ++count) append(1, kEntryBytes);
  append_in_step(1, 1, 1, kEntryBytes);
}

TEST_F(Budget, CountsAnAppendThatWaitsForAQuorum) {
  adjust_ = [](Site& each) { each.budget_bytes = 1u << 30; };
  start(3, 1);
  append_in_step(1, 1, 1, kEntryBytes);
  cut_off_ = NodeId(1);
  const std::size_t largest = Limits().entry_bytes_max;
  append(1, largest);
  world_.run_for(Duration(1));
  EXPECT_GE(site().budget->status().node_bytes, largest);
  cut_off_ = NodeId(0);
  ASSERT_TRUE(wait([this] { return pending_ == 0; }));
}

TEST_F(Budget, AStalledDiskBoundsMemoryAndAppendsAreRefused) {
  start(1, 10);
  append_in_step(1, 10, 1, kEntryBytes);
  site().disk.faults().hung = true;
  for (int step = 0; step < 200; ++step) {
    for (std::uint64_t group = 1; group <= 10; ++group) append(group, kEntryBytes);
    world_.run_for(std::chrono::milliseconds(1));
    ASSERT_LE(*alive_, kBudget);
  }
  ASSERT_GT(errors_.size(), 1500u);
  for (const absl::Status& status : errors_) {
    ASSERT_EQ(append_error(status).value().kind, AppendErrorKind::kOverloaded);
    ASSERT_EQ(append_error(status).value().fate, Fate::kDidNotHappen);
    ASSERT_THAT(
        std::string(status.message()),
        ::testing::AnyOf(HasSubstr("budget of memory"), HasSubstr("disk does not keep up")));
  }
  errors_.clear();
  site().disk.faults().hung = false;
  site().disk.wake();
  ASSERT_TRUE(wait([this] { return pending_ == 0; }));
  append_in_step(1, 10, 10, kEntryBytes);
}

}  // namespace
}  // namespace synod::testing
