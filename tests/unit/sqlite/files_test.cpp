// Opening a file, and replacing it.
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <fstream>

#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {
namespace {

void expect_refused_unchanged(const SqliteDriver& own, const std::string& reason) {
  const std::string before = content_of(own.path());
  const absl::Status status = sqlite(own.path())->open().status();
  EXPECT_TRUE(absl::IsFailedPrecondition(status)) << status;
  EXPECT_THAT(status.ToString(), ::testing::HasSubstr(own.path() + reason));
  EXPECT_TRUE(content_of(own.path()) == before);
}

TEST(SqliteFiles, AFileThatIsNoDatabaseIsRefusedUnchanged) {
  for (const std::size_t size : {1, 20, 5000}) {
    const SqliteDriver own({});
    std::ofstream(own.path()) << std::string(size, 'x');
    expect_refused_unchanged(own, " is not a SQLite database: move it away");
  }
}

TEST(SqliteFiles, AnotherProgramsDatabaseIsRefusedUnchanged) {
  const SqliteDriver own({});
  Outsider(own.path()).run("CREATE TABLE t(a)");
  expect_refused_unchanged(own, " has data that no node wrote: move it away");

  Outsider running(own.path());
  running.run("PRAGMA journal_mode = WAL; INSERT INTO t VALUES(1)");
  const SqliteDriver killed({}, own.folder().copy());
  expect_refused_unchanged(killed, " has data that no node wrote: move it away");
}

TEST(SqliteFiles, TheLockHoldsThroughALink) {
  SqliteDriver own = opened_sqlite();
  std::filesystem::create_symlink(own.path(), own.folder().path() / "link");
  EXPECT_THAT(sqlite(own.folder().path() / "link")->open().status().ToString(),
              ::testing::HasSubstr("is open in another node"));
}

TEST(SqliteFiles, ALinkToNowhereIsNamed) {
  const SqliteDriver own({});
  const std::filesystem::path link = own.folder().path() / "link";
  std::filesystem::create_symlink(own.folder().path() / "unmounted", link);
  EXPECT_THAT(sqlite(link / "state.db")->open().status().ToString(),
              ::testing::HasSubstr("unmounted, which does not exist"));
}

TEST(SqliteFiles, AForkedChildKeepsNoLockOfADatabaseThatWasClosed) {
  SqliteDriver own = opened_sqlite();
  const pid_t child = ::fork();
  ASSERT_GE(child, 0);
  if (child == 0) {
    for (;;) ::pause();
  }
  own.close();
  own.expect(sqlite(own.path())->open().status());
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
}

TEST(SqliteFiles, OpenMakesTheDirectoriesAndClosingLeavesOneFile) {
  const DatabaseFolder folder;
  DatabaseDriver::expect(sqlite(folder.path() / "a/b/state.db")->open().status());
  EXPECT_THAT(folder.names("a/b"), ::testing::ElementsAre("state.db", "state.db-lock"));
}

TEST(SqliteFiles, OthersCanReadWhileTheNodeWritesAndLoads) {
  SqliteDriver source = opened_sqlite();
  source.write("key", "loaded");
  SqliteDriver own = opened_sqlite({});
  own.write("key", "old");
  own.begin();
  own.put("key", "open");
  {
    Outsider early(own.path());
    EXPECT_EQ(early.run("SELECT value FROM pairs"), "old");
    own.commit();
    own.load(source.pieces());
    own.write("later", "value");
  }
  EXPECT_EQ(Outsider(own.path()).run("SELECT group_concat(value) FROM pairs"), "loaded,value");
}

TEST(SqliteFiles, AKillAtAnyStepOfALoadLeavesAWholeCommit) {
  SqliteDriver source = opened_sqlite();
  source.write("key", "loaded");
  SqliteDriver own = opened_sqlite({});
  own.write("key", "old", {own.head(1, "old")});
  std::vector<std::unique_ptr<DatabaseFolder>> images;
  {
    const FileCallWatch watch([&](const std::string& /*call*/) {
      images.push_back(own.folder().copy());
      return 0;
    });
    own.load(source.pieces(), {own.head(1, "loaded")});
  }
  std::vector<std::string> found;
  for (auto& image : images) {
    SqliteDriver killed({.simulated = true}, std::move(image));
    found.emplace_back(killed.open().at(0).value.text());
    EXPECT_EQ(killed.committed("key").value_or("loading"), found.back());
    EXPECT_EQ(Outsider(killed.path()).run("PRAGMA integrity_check"), "ok");
    killed.close();
    EXPECT_THAT(killed.folder().names(), ::testing::ElementsAre("state.db", "state.db-lock"));
  }
  found.erase(std::unique(found.begin(), found.end()), found.end());
  EXPECT_THAT(found, ::testing::ElementsAre("old", "loading", "loaded"));
}

TEST(SqliteFiles, EachStepOfAReplacementIsSyncedBeforeTheNext) {
  SqliteDriver own = sqlite_with("", {});
  own.expect(own->clear());
  std::vector<std::string> calls;
  const FileCallWatch watch([&](const std::string& call) { return calls.push_back(call), 0; });
  own.commit();
  EXPECT_THAT(
      calls, ::testing::ElementsAre("unlink state.db-empty-wal", "unlink state.db-empty-shm",
                                    "fsync state.db-empty", "rename state.db-empty",
                                    "fsync directory", "unlink state.db-wal", "unlink state.db-shm",
                                    "fsync directory", "rename state.db-ready", "fsync directory",
                                    "fsync directory", "unlink state.db-replaced"));
}

TEST(SqliteFiles, AfterAFailedReplacementOnlyANewOpenGoesOn) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "old");
  own.begin();
  own.expect(own->clear());
  own.put("key", "new");
  {
    const FileCallWatch watch(
        [](const std::string& call) { return call == "rename state.db-ready" ? ENOSPC : 0; });
    EXPECT_TRUE(absl::IsInternal(own->commit(std::vector{own.head(1, "new")})));
  }
  own->roll_back();
  EXPECT_FALSE(own->begin().ok() || own->view().ok() || own->sync().ok());
  own.open();
  EXPECT_EQ(own.committed("key"), "new");
}

TEST(SqliteFiles, AFullDiskBeforeTheRenameFailsOnlyTheTransactionOrTheLoad) {
  SqliteDriver own = opened_sqlite({});
  own.write("key", "old");
  const DatabaseDriver::Pieces pieces = own.pieces();
  const auto commit_failing = [&](const char* verb) {
    const FileCallWatch watch(
        [&](const std::string& call) { return call.starts_with(verb) ? ENOSPC : 0; });
    absl::Status status = own->commit({});
    own->roll_back();
    return status;
  };
  own.begin();
  own.expect(own->clear());
  EXPECT_TRUE(absl::IsResourceExhausted(commit_failing("rename")));
  for (const char* verb : {"fsync", "rename"}) {
    own.begin();
    own.expect(own->clear());
    for (const Bytes& piece : pieces) own.expect(own->restore(piece));
    own.expect(own->end_restore());
    EXPECT_TRUE(absl::IsInternal(commit_failing(verb)));
    EXPECT_EQ(own.committed("key"), "old");
  }
  own.load(pieces);
  own.reopen();
  EXPECT_EQ(own.committed("key"), "old");
}

TEST(SqlitePieces, TheSendersRowsDoNotArrive) {
  SqliteDriver source = opened_sqlite();
  source.write("key", "value", {source.head(9, "the sender's")});
  SqliteDriver own = opened_sqlite();
  own.load(source.pieces(), {own.head(2, "final")});
  EXPECT_EQ(own.reopen(), (std::vector{own.head(1, "loading"), own.head(2, "final")}));
}

TEST(SqlitePieces, AnyPageSizeCrossesThePageThatSqliteSkips) {
  // That page is usually at 1 GiB.
  const int usual = sqlite3_test_control(SQLITE_TESTCTRL_PENDING_BYTE, 1 << 17);
  for (const char* pragma :
       {"PRAGMA page_size = 512", "PRAGMA page_size = 65536", "PRAGMA auto_vacuum = FULL"}) {
    const auto set = [&](sqlite3* handle) {
      sqlite3_exec(handle, pragma, nullptr, nullptr, nullptr);
    };
    SqliteDriver source = opened_sqlite({.simulated = true, .configure = set});
    source.fill(120);
    SqliteDriver own = opened_sqlite();
    own.load(source.pieces());
    EXPECT_EQ(own.digest(), source.digest()) << pragma;
    EXPECT_EQ(Outsider(own.path()).run("PRAGMA integrity_check"), "ok") << pragma;
  }
  sqlite3_test_control(SQLITE_TESTCTRL_PENDING_BYTE, usual);
}

TEST(SqlitePieces, AnAbandonedViewServesTheNextRead) {
  SqliteDriver own = opened_sqlite();
  own.fill(150);
  DatabaseDriver::Pieces pieces;
  EXPECT_TRUE(own.add_piece(*own.view(), pieces));
  own.write("key", "value");
  EXPECT_EQ(own.committed("key"), "value");
}

TEST(SqlitePieces, WrongOnesAreDataLossAndLeaveTheOldData) {
  SqliteDriver source = opened_sqlite();
  source.fill(150);
  const DatabaseDriver::Pieces good = source.pieces();
  ASSERT_EQ(good.size(), 2U);
  const auto changed = [&](std::size_t piece, std::size_t at, int value) {
    DatabaseDriver::Pieces pieces = good;
    pieces[piece][at] = std::byte(value);
    return pieces;
  };
  const std::size_t header = Payload::of(good[1]).text().find("SQLite format 3");
  SqliteDriver own = opened_sqlite();
  own.write("key", "old");
  int number = 0;
  for (const DatabaseDriver::Pieces& pieces : {{},
                                               {Bytes()},
                                               {good[0]},
                                               {good[1], good[0]},
                                               {good[0], good[0], good[1]},
                                               {good[0], good[1], good[1]},
                                               {changed(0, 9, 1)[0]},
                                               changed(0, 13, 0x7f),
                                               changed(0, 19, 1),
                                               changed(0, 25, 1),
                                               changed(1, header, 0),
                                               changed(1, header + 29, 1),
                                               changed(1, header + 100, 0)}) {
    own.begin();
    absl::Status status = own->clear();
    for (const Bytes& piece : pieces) status.Update(own->restore(piece));
    if (status.ok()) status = own->end_restore();
    EXPECT_TRUE(absl::IsDataLoss(status)) << "case " << number << ": " << status;
    own->roll_back();
    ++number;
  }
  EXPECT_EQ(own.committed("key"), "old");
}

}  // namespace
}  // namespace synod::testing
