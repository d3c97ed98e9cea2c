#include "journal/backup_writer.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "journal/scan.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "unit/journal/support.hpp"

namespace synod::testing {
namespace {

using journal_format::BackupPlan;
using journal_format::BackupWriter;
using journal_format::Completeness;

// From a journal on one simulated disk to another disk.
class BackupWriterTest : public ::testing::Test {
 protected:
  using Names = std::vector<std::string>;

  void SetUp() override {
    ASSERT_TRUE(source_.open_and_load().ok());
    ASSERT_TRUE(source_.write(batch_of({IdentityRecord{kMemory}})).ok());
  }
  // The seal lies across the end of a part.
  static Bytes body(std::uint64_t filler) {
    return protocol::sealed(Bytes(4996, std::byte(filler)));
  }
  void save(std::uint64_t round, std::uint64_t filler) {
    const auto whole = std::make_shared<Snapshot>(Snapshot{RoundNum(round), body(filler)});
    source_.journal->save(as_part(whole),
                          [](const absl::Status& status) { EXPECT_TRUE(status.ok()); });
    source_.loop.run();
    plan_.snapshot = {whole->round, whole->bytes.size()};
  }
  void begin(std::uint64_t round) {
    save(round, round);
    files_.reset();
    files_ = disk_.make_file_system(
        [this](Duration, absl::AnyInvocable<void()> work) { loop_.post(std::move(work)); });
    result_ = absl::UnknownError("no answer");
    writer_ = std::make_shared<BackupWriter>(*source_.journal, *files_, plan_);
    writer_->start([this](absl::StatusOr<Backup> result) { result_ = std::move(result); });
  }
  bool step() { return loop_.step() || source_.loop.step(); }
  void run_to_the_middle() {
    const std::uint64_t syncs = disk_.syncs();
    while (disk_.syncs() < syncs + 2) ASSERT_TRUE(step());
  }
  absl::Status finish() {
    while (step()) {
    }
    return result_.status();
  }
  absl::Status back_up(std::uint64_t round) {
    begin(round);
    return finish();
  }
  // A backup of unknown completeness has the bytes that older releases wrote.
  void back_up_as(Completeness completeness, std::uint64_t round) {
    plan_.completeness = completeness;
    ASSERT_EQ(back_up(round), absl::OkStatus());
  }
  // The eight bytes at offset 52, as in docs/formats/journal.md.
  std::string mark_of(const std::string& file) {
    return {reinterpret_cast<const char*>(disk_.content(file)->data()) + 52, 8};
  }
  static std::string name(std::uint64_t round) {
    return "backup-00000000000000aa-000000000000000000" + std::to_string(100 + round).substr(1);
  }
  bool is_whole(std::uint64_t round) {
    const Bytes* const content = disk_.content(name(round));
    if (content == nullptr) return false;
    const Incarnation mark(completeness_field(plan_.completeness));
    const auto read = journal_format::read_snapshot(plan_.owner, mark, RoundNum(round), *content);
    return read.ok() && (*read)->bytes == body(round);
  }

  JournalOnDisk source_;
  Loop loop_;
  SimulatedDisk disk_{Prng(5)};
  std::unique_ptr<FileSystem> files_;
  std::shared_ptr<BackupWriter> writer_;
  BackupPlan plan_{{kCluster, kNode}, ClusterId(0xaa), {}, 2, 1000, Completeness::kComplete};
  absl::StatusOr<Backup> result_;
};

TEST_F(BackupWriterTest, AReportedBackupSurvivesAPowerFailure) {
  ASSERT_TRUE(back_up(7).ok());
  disk_.crash_with([](const std::string&, std::uint64_t) { return false; });
  EXPECT_EQ(result_->path, name(7));
  EXPECT_EQ(result_->round, RoundNum(7));
  EXPECT_EQ(result_->bytes, disk_.used());
  EXPECT_TRUE(is_whole(7));
}

TEST_F(BackupWriterTest, KeepsTheNewestAndTouchesNoOtherFile) {
  const std::string of_another_cluster = "backup-00000000000000ab-00000000000000000001";
  for (const std::string& other : {name(1) + ".gz", of_another_cluster}) disk_.put(other, {});
  for (const std::uint64_t round : {8, 9, 10, 11, 11}) ASSERT_TRUE(back_up(round).ok());
  EXPECT_EQ(disk_.names(), (Names{name(1) + ".gz", name(10), name(11), of_another_cluster}));
}

TEST_F(BackupWriterTest, ANodeThatIsBehindRemovesNoLaterBackup) {
  ASSERT_TRUE(back_up(1).ok());
  for (const std::uint64_t round : {50, 60}) disk_.put(name(round), *disk_.content(name(1)));
  ASSERT_TRUE(back_up(2).ok());
  EXPECT_EQ(disk_.names(), (Names{name(2), name(50), name(60)}));
}

TEST_F(BackupWriterTest, TheFileSaysWhetherItIsComplete) {
  back_up_as(Completeness::kComplete, 1);
  EXPECT_FALSE(result_->is_stale);
  back_up_as(Completeness::kKnownStale, 2);
  EXPECT_TRUE(result_->is_stale);
  EXPECT_EQ(mark_of(name(1)), "complete");
  EXPECT_EQ(mark_of(name(2)), std::string("stale\0\0\0", 8));
}

TEST_F(BackupWriterTest, StaleBackupsNeverPushOutTheLastCompleteOne) {
  for (const std::uint64_t round : {1, 2}) back_up_as(Completeness::kComplete, round);
  for (const std::uint64_t round : {3, 4, 5}) back_up_as(Completeness::kKnownStale, round);
  EXPECT_EQ(disk_.names(), (Names{name(2), name(4), name(5)}));
  back_up_as(Completeness::kComplete, 6);
  EXPECT_EQ(disk_.names(), (Names{name(5), name(6)}));
}

TEST_F(BackupWriterTest, StaleBackupsSpareTheLastOneOfAnOlderRelease) {
  for (const std::uint64_t round : {1, 2}) back_up_as(Completeness::kUnknown, round);
  for (const std::uint64_t round : {2, 3, 4}) back_up_as(Completeness::kKnownStale, round);
  EXPECT_EQ(disk_.names(), (Names{name(2), name(3), name(4)}));
  EXPECT_EQ(mark_of(name(2)), std::string(8, '\0'));
}

TEST_F(BackupWriterTest, AFileThatCannotBeReadStaysAndIsNotCounted) {
  for (const std::uint64_t round : {1, 2}) ASSERT_TRUE(back_up(round).ok());
  disk_.make_unreadable(name(2), 0);
  ASSERT_TRUE(back_up(3).ok());
  EXPECT_EQ(disk_.names(), (Names{name(1), name(2), name(3)}));
  ASSERT_TRUE(back_up(4).ok());
  EXPECT_EQ(disk_.names(), (Names{name(2), name(3), name(4)}));
}

TEST_F(BackupWriterTest, AFileWithADamagedHeaderStaysAndIsNotCounted) {
  for (const std::uint64_t round : {1, 2}) ASSERT_TRUE(back_up(round).ok());
  disk_.put(name(2), Bytes(10));
  ASSERT_TRUE(back_up(3).ok());
  EXPECT_EQ(disk_.names(), (Names{name(1), name(2), name(3)}));
}

TEST_F(BackupWriterTest, AStaleBackupDoesNotReplaceACompleteOneOfItsRound) {
  plan_.keep = 1;
  back_up_as(Completeness::kKnownStale, 1);
  back_up_as(Completeness::kKnownStale, 1);
  back_up_as(Completeness::kComplete, 1);
  EXPECT_EQ(disk_.names(), Names{name(1)});
  back_up_as(Completeness::kKnownStale, 1);
  EXPECT_EQ(result_->path, name(1) + ".stale");
  EXPECT_EQ(disk_.names(), (Names{name(1), name(1) + ".stale"}));
  EXPECT_EQ(mark_of(name(1)), "complete");
  back_up_as(Completeness::kComplete, 1);
  EXPECT_EQ(disk_.names(), Names{name(1)});
}

TEST_F(BackupWriterTest, APowerFailureAtAnyStepLeavesAWholeBackupAndNoBrokenOne) {
  plan_.keep = 1;
  ASSERT_TRUE(back_up(1).ok());
  Prng prng(3);
  std::uint64_t round = 2;
  for (; round == 2 || !result_.ok(); ++round) {
    begin(round);
    for (std::uint64_t steps = 0; steps < round; ++steps) step();
    source_.loop.run();
    disk_.crash(prng);
    loop_.drop();
    int whole = 0;
    for (std::uint64_t each = 1; each <= round; ++each) {
      whole += is_whole(each) ? 1 : 0;
      EXPECT_EQ(is_whole(each), disk_.content(name(each)) != nullptr) << round;
    }
    ASSERT_GE(whole, 1) << round;
    ASSERT_LT(round, 99u) << result_.status();
  }
  EXPECT_GT(round, 15u);
  EXPECT_EQ(disk_.names(), Names{name(round - 1)});
}

TEST_F(BackupWriterTest, WhatACrashLeftDoesNotHinderTheNextBackup) {
  disk_.put("backup.new", Bytes(9000));
  EXPECT_TRUE(back_up(1).ok());
  EXPECT_TRUE(is_whole(1));
}

TEST_F(BackupWriterTest, AFullDiskKeepsTheOldBackups) {
  plan_.keep = 1;
  ASSERT_TRUE(back_up(1).ok());
  disk_.faults().capacity = disk_.used() + 3000;
  EXPECT_TRUE(absl::IsResourceExhausted(back_up(2)));
  EXPECT_THAT(std::string(result_.status().message()), ::testing::HasSubstr("keep fewer"));
  EXPECT_EQ(disk_.names(), Names{name(1)});
}

TEST_F(BackupWriterTest, AFailedSyncLeavesNoFile) {
  begin(1);
  run_to_the_middle();
  disk_.faults().sync_errors = 1;
  EXPECT_FALSE(finish().ok());
  EXPECT_EQ(disk_.names(), Names{});
}

TEST_F(BackupWriterTest, ARottenSnapshotIsNotCopied) {
  begin(1);
  ASSERT_TRUE(source_.disk.rot(journal_format::snapshot_name(RoundNum(1)), 4000));
  EXPECT_TRUE(absl::IsDataLoss(finish()));
  EXPECT_EQ(disk_.names(), Names{});
}

TEST_F(BackupWriterTest, PartsOfTwoSnapshotsOfOneRoundMakeNoBackup) {
  begin(1);
  run_to_the_middle();
  save(1, 99);
  EXPECT_TRUE(absl::IsAborted(finish()));
  EXPECT_EQ(disk_.names(), Names{});
}

TEST_F(BackupWriterTest, ACancelledBackupLeavesNoFile) {
  begin(1);
  run_to_the_middle();
  writer_->cancel(absl::CancelledError("stop"));
  EXPECT_TRUE(absl::IsCancelled(finish()));
  EXPECT_EQ(disk_.names(), Names{});
}

}  // namespace
}  // namespace synod::testing
