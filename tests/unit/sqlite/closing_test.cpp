// A process with many databases closes the idle ones.
#include <sys/resource.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <future>
#include <vector>

#include "sqlite/open_files.hpp"
#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {
namespace {

// The limit on descriptors allows the least number of open databases, and `own_` is the oldest.
class SqliteClosing : public ::testing::Test {
 protected:
  SqliteClosing() {
    ::getrlimit(RLIMIT_NOFILE, &usual_);
    const rlimit low{240, usual_.rlim_max};
    EXPECT_EQ(::setrlimit(RLIMIT_NOFILE, &low), 0);
    own_.open();
    own_->set_format(9);
    own_.write("key", "first");
  }
  void TearDown() override { ::setrlimit(RLIMIT_NOFILE, &usual_); }

  void crowd_out() {
    others_.clear();
    while (others_.size() < detail::SqliteOpenFiles::kKept) others_.push_back(opened_sqlite({}));
  }
  [[nodiscard]] bool is_open() const {
    const auto is_own = [this](const std::filesystem::path& descriptor) {
      std::error_code gone;
      return std::filesystem::read_symlink(descriptor, gone).parent_path() == own_.folder().path();
    };
    return std::any_of(std::filesystem::directory_iterator("/proc/self/fd"), {}, is_own);
  }
  void expect_damage_that_a_stream_mends(const std::string& cause) {
    EXPECT_THAT(std::string(own_->view().status().message()), ::testing::HasSubstr(cause));
    EXPECT_TRUE(absl::IsDataLoss(own_->known_damage()));
    others_.front().write("key", "fetched");
    for (const Bytes& piece : others_.front().pieces()) DatabaseDriver::expect(own_->stage(piece));
    own_.begin();
    DatabaseDriver::expect(own_->switch_to_staged());
    own_.commit();
    EXPECT_EQ(own_.committed("key"), "fetched");
  }

  rlimit usual_ = {};
  SqliteDriver own_{SqliteOptions()};
  std::vector<SqliteDriver> others_;
};

TEST_F(SqliteClosing, AnIdleDatabaseIsSyncedAndClosedAndOpensAtItsNextUse) {
  std::vector<std::string> calls;
  {
    const FileCallWatch watch([&](const std::string& call) { return calls.push_back(call), 0; });
    crowd_out();
  }
  EXPECT_THAT(calls, ::testing::Contains("fsync state.db-wal"));
  EXPECT_TRUE(own_->sync().ok() && own_->known_damage().ok() && own_->trouble().ok());
  EXPECT_FALSE(is_open());
  EXPECT_EQ(own_.committed("key"), "first");
  EXPECT_TRUE(is_open());
  crowd_out();
  ASSERT_FALSE(is_open());
  own_.write("key", "second");
  crowd_out();
  own_.reopen();
  EXPECT_EQ(own_.committed("key"), "second");
}

TEST_F(SqliteClosing, ATransactionAViewAndStagedPiecesKeepItOpen) {
  own_.begin();
  crowd_out();
  EXPECT_TRUE(is_open());
  own_->roll_back();
  auto view = own_.view();
  crowd_out();
  EXPECT_TRUE(is_open());
  const DatabaseDriver::Pieces pieces = DatabaseDriver::pieces(*view);
  view.reset();
  DatabaseDriver::expect(own_->stage(pieces.front()));
  crowd_out();
  EXPECT_TRUE(is_open());
  own_->drop_staged();
  crowd_out();
  EXPECT_FALSE(is_open());
}

TEST_F(SqliteClosing, WhatDoesNotFitIsRefusedForNowWithTheReason) {
  crowd_out();
  for (SqliteDriver& other : others_) other.begin();
  const absl::Status refusal = own_->begin();
  EXPECT_TRUE(will_pass(refusal));
  EXPECT_THAT(std::string(refusal.message()), ::testing::HasSubstr("limit on open files"));
  others_.back()->roll_back();
  own_.write("key", "second");
}

TEST_F(SqliteClosing, ASyncThatFailsWhileItClosesIsNotForgotten) {
  {
    const FileCallWatch watch(
        [](const std::string& call) { return call == "fsync state.db-wal" ? EIO : 0; });
    while (others_.size() + 1 < detail::SqliteOpenFiles::kKept)
      others_.push_back(opened_sqlite({}));
    EXPECT_TRUE(will_pass(SqliteUnderTest({}).database()->open().status()));
  }
  EXPECT_TRUE(absl::IsDataLoss(own_->sync()));
}

TEST_F(SqliteClosing, AFileThatIsRemovedMeanwhileIsDamage) {
  crowd_out();
  std::filesystem::remove(own_.path());
  EXPECT_TRUE(absl::IsDataLoss(own_->known_damage()));
  expect_damage_that_a_stream_mends("is gone");
}

TEST_F(SqliteClosing, AWriteOfAnotherProgramMeanwhileIsDamage) {
  crowd_out();
  const auto closed_at = std::filesystem::last_write_time(own_.path());
  Outsider(own_.path()).run("DELETE FROM pairs");
  // The file system's clock may not have ticked.
  std::filesystem::last_write_time(own_.path(), closed_at + std::chrono::seconds(1));
  expect_damage_that_a_stream_mends("another program has written");
}

TEST_F(SqliteClosing, AnOlderCommitIsDamageEvenIfTheFileSeemsUnchanged) {
  SqliteDriver without_checksums = opened_sqlite({});
  without_checksums.write("key", "first");
  own_.load(without_checksums.pieces());
  without_checksums.close();
  crowd_out();
  const std::string older = content_of(own_.path());
  own_.write("key", "second", {DatabaseDriver::head(1, "later")});
  crowd_out();
  const auto written_at = std::filesystem::last_write_time(own_.path());
  std::ofstream(own_.path(), std::ios::binary) << older;
  std::filesystem::last_write_time(own_.path(), written_at);
  expect_damage_that_a_stream_mends("has another commit");
}

TEST_F(SqliteClosing, APassOfTheScrubGoesOnWhereItWas) {
  crowd_out();
  const std::uint64_t size = std::filesystem::file_size(own_.path());
  const std::uint64_t first = DatabaseDriver::value_of(own_->scrub(1));
  crowd_out();
  ASSERT_FALSE(is_open());
  EXPECT_EQ(DatabaseDriver::value_of(own_->scrub(size)), size - first);
}

TEST_F(SqliteClosing, AnOlderPageMeanwhileIsDamage) {
  crowd_out();
  const std::string older = content_of(own_.path());
  own_.write("key", "second");
  crowd_out();
  const auto written_at = std::filesystem::last_write_time(own_.path());
  const std::size_t at = older.find("first") / 4096 * 4096;
  std::fstream(own_.path()).seekp(std::streamoff(at)) << older.substr(at, 4096);
  std::filesystem::last_write_time(own_.path(), written_at);
  EXPECT_THROW(std::ignore = own_.committed("key"), SqlError);
  EXPECT_THAT(own_->known_damage().ToString(), ::testing::HasSubstr("lost a write"));
}

TEST_F(SqliteClosing, ItWaitsWhileAnotherNodeHasItsFile) {
  crowd_out();
  std::unique_ptr<Database> second = own_.place().database();
  ASSERT_TRUE(second->open().ok());
  EXPECT_TRUE(will_pass(own_->begin()));
}

TEST_F(SqliteClosing, WritersAndReadersOfMoreDatabasesThanFitLoseNothing) {
  crowd_out();
  for (int more = 0; more < 4; ++more) others_.push_back(opened_sqlite({}));
  const auto visit_all = [this](bool writes) {
    for (SqliteDriver& other : others_) {
      writes ? other.write("key", other.path()) : (void)other.committed("key");
    }
  };
  std::future<void> reads = std::async(std::launch::async, visit_all, false);
  visit_all(true);
  reads.get();
  for (SqliteDriver& other : others_) EXPECT_EQ(other.committed("key"), other.path());
}

}  // namespace
}  // namespace synod::testing
