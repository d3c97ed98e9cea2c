// What a state's SQL may not do, and the errors of one machine.
#include <fstream>
#include <map>

#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {
namespace {

// Each is refused, and the transaction goes on.
void expect_refused(std::initializer_list<const char*> scripts) {
  SqliteDriver own = sqlite_with(
      "CREATE TABLE t(a UNIQUE); CREATE TABLE twin(key INTEGER PRIMARY KEY, value BLOB);"
      "CREATE TABLE stamped(a, at DEFAULT CURRENT_TIMESTAMP);"
      "CREATE TABLE drawn(a, number DEFAULT (random()))");
  own.put("key", "value");
  const std::uint64_t digest = own.sql().digest();
  for (const char* script : scripts) {
    EXPECT_EQ(code_of([&] { own.sql().execute_script(script); }), SQLITE_AUTH) << script;
  }
  EXPECT_EQ(own.committed("key"), std::nullopt);
  own.commit();
  EXPECT_EQ(own.digest(), digest);
}

TEST(SqliteGuard, NoStatementEndsTheTransaction) {
  expect_refused({"COMMIT", "END", "ROLLBACK", "BEGIN", "SAVEPOINT s", "RELEASE synod",
                  "INSERT OR ROLLBACK INTO t VALUES(1)", "update/**/or--\nRollback t SET a = 1",
                  "INSERT OR \xef\xbb\xbfROLLBACK INTO t VALUES(1)",
                  "CREATE TABLE u(a UNIQUE ON CONFLICT ROLLBACK)",
                  "CREATE TRIGGER r AFTER INSERT ON t BEGIN SELECT RAISE(ROLLBACK, 'no'); END",
                  "CREATE TABLE u(a REFERENCES t(a) DEFERRABLE INITIALLY DEFERRED)",
                  "PRAGMA defer_foreign_keys = ON"});
}

TEST(SqliteGuard, NothingIsKeptOutsideTheFile) {
  expect_refused({"ATTACH ':memory:' AS other", "CREATE TEMP TABLE u(a)", "CREATE TABLE temp.u(a)",
                  "CREATE TEMP VIEW v AS SELECT 1", "CREATE VIRTUAL TABLE temp.u USING fts5(a)",
                  "CREATE TRIGGER temp.r AFTER INSERT ON t BEGIN SELECT 1; END",
                  "PRAGMA foreign_keys = OFF", "PRAGMA page_size = 512", "PRAGMA data_version",
                  "PRAGMA writable_schema = ON", "SELECT * FROM pragma_page_count"});
}

TEST(SqliteGuard, TheRowsAreOutOfReach) {
  expect_refused({"SELECT count(*) FROM t, 'Synod_Head'", "DELETE FROM synod_head",
                  "SELECT 1 FROM synod_head LIMIT 1", "UPDATE 'synod_head' SET value = 1",
                  "INSERT INTO 'synod_head' VALUES(5, 5)", "DROP TABLE 'synod_head'",
                  "ALTER TABLE 'synod_head' RENAME TO u", "CREATE INDEX i ON 'synod_head'(value)",
                  "CREATE TRIGGER r AFTER UPDATE ON 'synod_head' BEGIN DELETE FROM t; END",
                  "INSERT INTO twin SELECT * FROM synod_head",
                  "INSERT INTO twin SELECT * FROM main.[synod_head]"});
}

TEST(SqliteGuard, NoResultDependsOnTheConnectionOrTheMachine) {
  expect_refused({"SELECT last_insert_rowid()", "SELECT changes()", "SELECT total_changes()",
                  "INSERT INTO t VALUES(random())", "SELECT randomblob(1)", "SELECT date()",
                  "SELECT datetime('N' || 'ow')", "SELECT strftime('%s')",
                  "SELECT unixepoch('now')", "SELECT time(0, 'unixepoch', 'localtime')",
                  "INSERT INTO stamped(a) VALUES(1)", "INSERT INTO drawn(a) VALUES(1)",
                  "SELECT sqlite_version()"});
}

TEST(SqliteGuard, NoStatementPassesAddresses) {
  SqliteDriver own = sqlite_with("");
  const char* select = "SELECT fts3_tokenizer(?, ?)";
  EXPECT_EQ(code_of([&] { own.sql().execute(select, "name", Bytes(8)); }), SQLITE_AUTH);
  EXPECT_EQ(
      code_of([&] { std::ignore = own.sql_view()->table("SELECT FTS3_tokenizer('simple')"); }),
      SQLITE_AUTH);
}

TEST(SqliteGuard, ThereAreNoStatistics) {
  expect_refused({"ANALYZE", "ANALYZE t", "ANALYZE sqlite_schema", "PRAGMA optimize"});
  SqliteDriver own = opened_sqlite();
  own.write("key", "value");
  Outsider(own.path()).run("ANALYZE");
  own.begin();
  own.put("key", "new");
  for (const char* sql : {"INSERT INTO sqlite_stat1 VALUES(1, 2, 3)", "DELETE FROM sqlite_stat1",
                          "UPDATE 'sqlite_stat1' SET stat = 1", "DROP TABLE sqlite_stat1"}) {
    EXPECT_EQ(code_of([&] { own.sql().execute(sql); }), SQLITE_AUTH) << sql;
  }
  own.sql().execute("DROP TABLE pairs");
}

TEST(SqliteGuard, OnlyANewColumnRunsAQuickCheck) {
  expect_refused(
      {"PRAGMA quick_check", "PRAGMA main.'quick_check'(t)", "SELECT * FROM pragma_quick_check"});
  SqliteDriver own = sqlite_with("CREATE TABLE t(a); INSERT INTO t VALUES(1)");
  own.sql().execute("ALTER TABLE t ADD COLUMN c INTEGER CHECK (c >= 0)");
  EXPECT_THROW(own.sql().execute("ALTER TABLE t ADD COLUMN d DEFAULT 0 CHECK (d > 0)"), SqlError);
  own.commit();
}

TEST(SqliteGuard, NoSavepointBeginsWhileAStatementRuns) {
  SqliteDriver own = sqlite_with("CREATE VIRTUAL TABLE r USING rtree(id, x, y); CREATE TABLE t(a)");
  const auto save = [&](const SqlRow& /*row*/) {
    const Sqlite::Savepoint savepoint(own.sql());
    return true;
  };
  for (const char* sql : {"INSERT INTO t VALUES(1) RETURNING a", "SELECT * FROM t"}) {
    EXPECT_EQ(code_of([&] { own.sql().scan(save, sql); }), SQLITE_AUTH) << sql;
  }
  // The module keeps a blob open.
  own.sql().execute_script("INSERT INTO r VALUES(1, 2, 3); SELECT * FROM r");
  save(SqlRow(nullptr));
  own.commit();
}

TEST(SqliteTrouble, ASavepointThatEndsInsideAWriteIsNotRepeated) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a)");
  auto savepoint = std::make_unique<Sqlite::Savepoint>(own.sql());
  savepoint->keep();
  own.sql().scan([&](const SqlRow& /*row*/) { return savepoint.reset(), true; },
                 "INSERT INTO t VALUES(1) RETURNING a");
  EXPECT_TRUE(absl::IsFailedPrecondition(own->trouble())) << own->trouble();
}

TEST(SqliteGuard, WhatOnlyLooksDangerousRuns) {
  SqliteDriver own = sqlite_with(R"(
      CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, rollback, "on conflict rollback");
      CREATE INDEX days ON t(date(rollback));
      INSERT INTO t(rollback) VALUES('insert or rollback'); -- insert or rollback
      SELECT 1 FROM t WHERE id OR rollback;
      ALTER TABLE t RENAME TO u; ALTER TABLE u ADD COLUMN more; ALTER TABLE u DROP COLUMN more;
      CREATE TABLE gone(a); DROP TABLE gone; REINDEX)");
  EXPECT_EQ(own.sql().first<int>("SELECT count(*) FROM pragma_table_info('u')"), 3);
  EXPECT_EQ(own.sql().first<std::string>("SELECT date(?, '+1 day') || date(0, 'unixepoch', ?)",
                                         "2024-02-28", "+1 year"),
            "2024-02-291971-01-01");
}

TEST(SqliteGuard, AnOptionAndViewsAllowChanceAndTheClock) {
  SqliteDriver own = sqlite_with("", {.allow_nondeterminism = true, .simulated = true});
  const char* select = "SELECT random() != random() AND date('now') > '2020'";
  EXPECT_EQ(own.sql().first<bool>(select), true);
  EXPECT_EQ(opened_sqlite().sql_view()->first<bool>(select), true);
}

TEST(SqliteGuard, AViewCannotWriteNorLeaveItsCommit) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "old");
  const auto view = own.sql_view();
  own.write("key", "new");
  const std::string vacuum = "VACUUM INTO '" + own.path() + "-copy'";
  for (const char* sql : {"DELETE FROM pairs", "CREATE TEMP TABLE t(a)", "COMMIT", vacuum.c_str(),
                          "ATTACH ':memory:' AS other", "PRAGMA wal_checkpoint"}) {
    EXPECT_EQ(code_of([&] { std::ignore = view->table(sql); }), SQLITE_AUTH) << sql;
  }
  EXPECT_EQ(sqlite3_exec(view->handle(), "DELETE FROM pairs", nullptr, nullptr, nullptr),
            SQLITE_READONLY);
  EXPECT_EQ(own.get(*view, "key"), "old");
  EXPECT_TRUE(view->trouble().ok());
}

TEST(SqliteGuard, AViewIsNotReusedWhileTheStateKeepsAStatementRunning) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "old");
  sqlite3_stmt* kept = nullptr;
  auto view = own.sql_view();
  view->check(sqlite3_prepare_v2(view->handle(), "SELECT * FROM pairs", -1, &kept, nullptr));
  view->check(sqlite3_step(kept));
  view.reset();
  own.write("key", "new");
  EXPECT_EQ(own.committed("key"), "new");
  sqlite3_finalize(kept);
}

TEST(SqliteGuard, NothingIsWrittenBetweenTransactions) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "value");
  EXPECT_EQ(code_of([&] { own.erase("key"); }), SQLITE_AUTH);
  EXPECT_EQ(sqlite3_exec(own.sql().handle(), "DELETE FROM pairs", nullptr, nullptr, nullptr),
            SQLITE_CONSTRAINT_COMMITHOOK);
  EXPECT_EQ(own.committed("key"), "value");
}

TEST(SqliteTrouble, ARollbackThroughTheHandleSticksAndNothingCommitsAfterIt) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a UNIQUE)");
  for (const char* sql : {"INSERT OR ROLLBACK INTO t VALUES(1), (1)", "INSERT INTO t VALUES(2)"}) {
    EXPECT_NE(sqlite3_exec(own.sql().handle(), sql, nullptr, nullptr, nullptr), SQLITE_OK);
  }
  EXPECT_TRUE(absl::IsAborted(own->trouble())) << own->trouble();
  EXPECT_EQ(code_of([&] { own.sql().execute("INSERT INTO t VALUES(3)"); }), SQLITE_ABORT);
  EXPECT_FALSE(own->commit({}).ok());
  EXPECT_EQ(own.sql_view()->first<int>("SELECT count(*) FROM t"), 0);
}

TEST(SqliteTrouble, ADeferredKeyThroughTheHandleShowsBeforeTheCommit) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a PRIMARY KEY)");
  own.sql().check(sqlite3_exec(
      own.sql().handle(),
      "CREATE TABLE u(a REFERENCES t DEFERRABLE INITIALLY DEFERRED); INSERT INTO u VALUES(1)",
      nullptr, nullptr, nullptr));
  EXPECT_TRUE(absl::IsFailedPrecondition(own->trouble())) << own->trouble();
}

TEST(SqliteTrouble, AnotherWritersLockIsUnavailable) {
  SqliteDriver own = opened_sqlite();
  Outsider outsider(own.path());
  outsider.run("BEGIN IMMEDIATE");
  EXPECT_TRUE(absl::IsUnavailable(own->begin()));
  own->roll_back();
  outsider.run("ROLLBACK");
  own.write("key", "value");
  EXPECT_EQ(own.committed("key"), "value");
}

TEST(SqliteTrouble, AFullDatabaseSticksUntilTheNextTransaction) {
  const auto limit = [](sqlite3* handle) {
    sqlite3_exec(handle, "PRAGMA max_page_count = 20", nullptr, nullptr, nullptr);
  };
  SqliteDriver own = sqlite_with("", {.simulated = true, .configure = limit});
  own.put("lost", "value");
  EXPECT_EQ(code_of([&] {
              const Sqlite::Savepoint savepoint(own.sql());
              own.put("large", std::string(200'000, 'x'));
            }),
            SQLITE_FULL);
  EXPECT_TRUE(absl::IsResourceExhausted(own->trouble())) << own->trouble();
  EXPECT_TRUE(absl::IsResourceExhausted(own->commit({})));
  own->roll_back();
  own.write("key", "value");
  EXPECT_EQ(own.committed("lost"), std::nullopt);
}

TEST(SqliteTrouble, ADamagedPageIsDataLossForTheWriterAndForViews) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "value");
  own.close();
  std::fstream(own.path()).seekp(2 * 4096) << std::string(100, 'x');
  own.open();
  const auto view = own.view();
  own.begin();
  EXPECT_EQ(code_of([&] { own.get("key"); }), SQLITE_CORRUPT);
  EXPECT_EQ(code_of([&] { own.get(*view, "key"); }), SQLITE_CORRUPT);
  EXPECT_TRUE(absl::IsDataLoss(own->trouble()));
  EXPECT_TRUE(absl::IsDataLoss(view->trouble()));
}

TEST(SqliteTrouble, CheckSortsTheCodesOfRawCalls) {
  SqliteDriver own = opened_sqlite();
  using Code = absl::StatusCode;
  for (const auto& pair : std::map<int, Code>{{SQLITE_CONSTRAINT_UNIQUE, Code::kOk},
                                              {SQLITE_BUSY_SNAPSHOT, Code::kUnavailable},
                                              {SQLITE_NOMEM, Code::kResourceExhausted},
                                              {SQLITE_IOERR_NOMEM, Code::kResourceExhausted},
                                              {SQLITE_IOERR_READ, Code::kInternal}}) {
    own.begin();
    EXPECT_EQ(code_of([&] { own.sql().check(pair.first); }), pair.first);
    EXPECT_EQ(own->trouble().code(), pair.second);
    own->roll_back();
  }
}

}  // namespace
}  // namespace synod::testing
