// Syncs, and the size of the write-ahead log.
#include <unistd.h>

#include <atomic>
#include <future>

#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {
namespace {

constexpr std::size_t kShortLog = 512 << 10;

std::size_t log_size(const SqliteDriver& own) {
  return std::filesystem::file_size(own.path() + "-wal");
}

// Returns the greatest size of the log.
std::size_t write_logs_full(SqliteDriver& own, int logs) {
  std::size_t greatest = 0;
  for (int i = 0; i < 10 * logs; ++i) {
    own.write(std::to_string(i), std::string(kShortLog / 10, 'x'));
    greatest = std::max(greatest, log_size(own));
  }
  return greatest;
}

TEST(SqliteLog, StaysShortUnderContinuousCommits) {
  SqliteDriver own = opened_sqlite({.wal_bytes_max = kShortLog});
  EXPECT_LT(write_logs_full(own, 8), kShortLog * 5 / 4);
  SqliteDriver killed({.simulated = true}, own.folder().copy());
  killed.open();
  EXPECT_EQ(killed.digest(), own.digest());
}

TEST(SqliteLog, AnOldViewMakesItGrowButStopsNoCommit) {
  SqliteDriver own = opened_sqlite({.wal_bytes_max = kShortLog, .view_patience = {}});
  own.write("key", "value");
  auto view = own.view();
  EXPECT_EQ(own->bytes_kept_for_views(), 0U);
  EXPECT_GT(write_logs_full(own, 2), 2 * kShortLog);
  EXPECT_GT(own->bytes_kept_for_views(), 0U);
  EXPECT_THAT(own->take_warning(), ::testing::HasSubstr("write-ahead log"));
  EXPECT_EQ(own.get(*view, "0"), std::nullopt);
  view.reset();
  write_logs_full(own, 2);
  EXPECT_LT(log_size(own), kShortLog * 5 / 4);
  EXPECT_EQ(own->bytes_kept_for_views(), 0U);
}

TEST(SqliteLog, StaysShortUnderViewsThatOverlap) {
  SqliteDriver own =
      opened_sqlite({.wal_bytes_max = kShortLog, .view_patience = std::chrono::hours(1)});
  own.write("key", "value");
  // Each view outlasts the writer's wait for other readers, and ends after the next has begun.
  auto view = own.view();
  std::future<std::size_t> greatest =
      std::async(std::launch::async, [&] { return write_logs_full(own, 2); });
  while (greatest.wait_for(std::chrono::milliseconds(150)) != std::future_status::ready)
    view = own.view();
  EXPECT_LT(greatest.get(), kShortLog * 5 / 4);
  EXPECT_EQ(own->take_warning(), "");
}

TEST(SqliteLog, TheFirstSyncCoversWhatAKilledProcessLeft) {
  SqliteDriver killed = opened_sqlite();
  killed.write("key", "value");
  SqliteDriver own({}, killed.folder().copy());
  own.open();
  std::vector<std::string> calls;
  const FileCallWatch watch([&](const std::string& call) { return calls.push_back(call), 0; });
  own.expect(own->sync());
  EXPECT_THAT(calls, ::testing::IsSupersetOf({"fsync state.db-wal", "fsync directory"}));
  calls.clear();
  own.write("key", "new");
  own.expect(own->sync());
  EXPECT_THAT(calls, ::testing::ElementsAre("fsync state.db-wal"));
}

TEST(SqliteLog, AFailedSyncNeverPasses) {
  SqliteDriver own = opened_sqlite({});
  const FileCallWatch watch([](const std::string& /*call*/) { return ENOSPC; });
  EXPECT_TRUE(absl::IsDataLoss(own->sync()));
}

TEST(SqliteLog, ASimulationNeverSyncsAndItsPiecesRepeat) {
  const FileCallWatch watch([](const std::string& call) {
    EXPECT_FALSE(call.starts_with("fsync")) << call;
    return 0;
  });
  const auto run = [] {
    SqliteDriver own = opened_sqlite();
    own.fill(3);
    own.load(own.pieces());
    own.reopen();
    return own.pieces();
  };
  EXPECT_TRUE(run() == run());
}

// While it lives, SQLite's ftruncate() fails with `error`, if that is set. Checkpoints call it.
struct TruncationFault {
  TruncationFault() { replace(reinterpret_cast<sqlite3_syscall_ptr>(truncate)); }
  TruncationFault(const TruncationFault&) = delete;
  TruncationFault& operator=(const TruncationFault&) = delete;
  ~TruncationFault() { replace(nullptr); }

  static void replace(sqlite3_syscall_ptr call) {
    sqlite3_vfs* system = sqlite3_vfs_find(nullptr);
    system->xSetSystemCall(system, "ftruncate", call);
  }
  static int truncate(int descriptor, off_t size) {
    if (error == 0) return ::ftruncate(descriptor, size);
    errno = error;
    return -1;
  }

  static inline std::atomic<int> error = 0;
};

// Begins a transaction after a checkpoint that has failed.
void fail_checkpoint(SqliteDriver& own, int error) {
  own.begin();
  own.put("key", std::string(2 * kShortLog, 'x'));
  TruncationFault::error = error;
  own.commit();
  own.begin();
  TruncationFault::error = 0;
}

TEST(SqliteLog, AnExceededQuotaInACheckpointPasses) {
  const TruncationFault fault;
  SqliteDriver own = opened_sqlite({.wal_bytes_max = kShortLog});
  fail_checkpoint(own, EDQUOT);
  own.commit();
  own.expect(own->sync());
}

TEST(SqliteLog, AfterAFailedCheckpointOnlyClearCommits) {
  const TruncationFault fault;
  SqliteDriver own = opened_sqlite({.wal_bytes_max = kShortLog});
  fail_checkpoint(own, EIO);
  EXPECT_TRUE(absl::IsInternal(own->trouble())) << own->trouble();
  EXPECT_TRUE(absl::IsInternal(own->commit({})));
  own->roll_back();
  own.begin();
  own.expect(own->clear());
  own.commit();
  own.write("key", "new");
  own.reopen();
  EXPECT_EQ(own.committed("key"), "new");
}

// Rolled-back frames that reached the file later would overwrite another commit. On a full disk,
// they would fail each later write, even one at the log's beginning.
TEST(SqliteLog, FramesThatWereRolledBackAreNeverWritten) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "value");
  const std::string undone(1000, 'u');
  own.begin();
  own.put("key", undone);
  ASSERT_EQ(sqlite3_db_cacheflush(own.sql().handle()), SQLITE_OK);
  own->roll_back();
  Outsider(own.path()).run("PRAGMA wal_checkpoint(TRUNCATE)");
  own.write("key", "new");
  EXPECT_EQ(content_of(own.path() + "-wal").find(undone), std::string::npos);
  EXPECT_EQ(own.committed("key"), "new");
}

}  // namespace
}  // namespace synod::testing
