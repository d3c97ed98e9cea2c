// What an entry's SQL can do from format 9 on, and that its failures are its own.
#include <synod/sql_state.hpp>
#include <synod/state.hpp>

#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

using ::testing::HasSubstr;

constexpr const char* kFamily =
    "CREATE TABLE parent(id INTEGER PRIMARY KEY);"
    "CREATE TABLE child(parent REFERENCES parent DEFERRABLE INITIALLY DEFERRED)";
constexpr const char* kShop =
    "CREATE TABLE users(id INTEGER PRIMARY KEY, name);"
    "CREATE TABLE orders(user REFERENCES users ON DELETE CASCADE);"
    "INSERT INTO users VALUES(1, 'ann'); INSERT INTO orders VALUES(1), (1)";
const std::string kEndless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";

TEST(SqliteEntry, TheTimeIsThatOfTheLastStampAlsoAfterARestartAndASnapshot) {
  EntryDriver own(
      "CREATE TABLE t(a, at DEFAULT CURRENT_TIMESTAMP, changed);"
      "CREATE TRIGGER r AFTER INSERT ON t BEGIN UPDATE t SET changed = DATETIME('NOW', '+1 day'); "
      "END");
  own.stamp(1'700'000'000'123);
  const std::vector<std::string> insert = {"INSERT INTO t(a) VALUES(1)",
                                           "SELECT at || changed FROM t"};
  EXPECT_EQ(own.value_after(insert), "2023-11-14 22:13:202023-11-15 22:13:20");
  const std::string now = "SELECT strftime('%H:%M:%f') || current_date || current_time || date()";
  own.restart();
  EXPECT_EQ(own.value(now), "22:13:20.1232023-11-1422:13:202023-11-14");
  EntryDriver other("");
  other.commit();
  other.load(own.pieces());
  other.begin();
  EXPECT_EQ(other.value(now), own.value(now));
  EXPECT_THAT(own.value("SELECT datetime('now', 'localtime')"), HasSubstr("write an offset"));
  for (const char* sql : {"CREATE INDEX i ON t(a) WHERE at > date('now')",
                          "CREATE UNIQUE INDEX i ON t(a - unixepoch())",
                          "ALTER TABLE t ADD age AS ((strftime('%s')) - a)"}) {
    EXPECT_THAT(own.run(sql), HasSubstr("cannot depend on 'now'")) << sql;
  }
  EXPECT_EQ(own.run("CREATE TABLE u(at, year AS (strftime('%Y', at)), b DEFAULT (date('now')))"),
            "");
}

TEST(SqliteEntry, TheWordNowReachesNoIndex) {
  EntryDriver own("CREATE TABLE t(due); INSERT INTO t VALUES('now')");
  const char* index = "CREATE INDEX i ON t(due) WHERE date(due) < '2030'";
  EXPECT_EQ(own.value("SELECT date(due) FROM t"), "2000-01-01");
  EXPECT_THAT(own.run(index), HasSubstr("give it CURRENT_TIMESTAMP"));
  EXPECT_EQ(own.run(std::string("DELETE FROM t;") + index), "");
  EXPECT_THAT(own.run("INSERT INTO t VALUES('now')"), HasSubstr("give it CURRENT_TIMESTAMP"));
  EXPECT_EQ(own.run("INSERT INTO t VALUES(datetime('now')), (date()), (date(CURRENT_TIMESTAMP))"),
            "");
  EXPECT_EQ(own.run("DROP INDEX i; INSERT INTO t VALUES(date('now'))"), "");
}

TEST(SqliteEntry, NoDefinitionIsAcceptedThatOtherConnectionsCannotRead) {
  EntryDriver own(
      "CREATE TABLE changes(a PRIMARY KEY REFERENCES changes(a), b DEFAULT (randomblob(max(1, "
      "2))));"
      "CREATE INDEX i ON changes(b)");
  for (const char* call : {"random(10)", "randomblob()", "randomblob(1, 2)"}) {
    EXPECT_THAT(own.run(std::string("CREATE TABLE t(a CHECK(a < ") + call + "))"),
                HasSubstr("wrong number"));
  }
  own.commit();
  EXPECT_EQ(own.sql_view()->first<int>("SELECT count(*) FROM changes"), 0);
}

TEST(SqliteEntry, AVerdictHitsTheSameStatementWhateverWasPreparedBefore) {
  const auto work = [](Sqlite& db) {
    db.execute("DROP TABLE gone");
    code_of([&] { db.execute("SELECT a FROM gone"); });
    code_of([&] { db.execute("INSERT OR ROLLBACK INTO t VALUES(1)"); });
    return std::to_string(db.execute("INSERT INTO t VALUES(2)"));
  };
  for (const bool is_prepared : {false, true}) {
    EntryDriver own("CREATE TABLE gone(a); CREATE TABLE t(a UNIQUE); INSERT INTO t VALUES(1)");
    if (is_prepared) own.apply([](Sqlite& db) { return db.execute("SELECT a FROM gone"), ""; });
    own.next_transaction();
    EXPECT_EQ(own.apply(work), "1");
  }
}

TEST(SqliteEntry, TheTimeGoesBackOnlyAfterAClockWasFarAhead) {
  EntryDriver own("");
  own.stamp(100'000);
  own.stamp(50'000);
  EXPECT_EQ(own.value("SELECT unixepoch()"), "100");
  own.stamp(30'000);
  EXPECT_EQ(own.value("SELECT unixepoch()"), "30");
}

TEST(SqliteEntry, AFileWithoutChecksumsIsReportedOnceItCanHaveThem) {
  SqliteDriver own = opened_sqlite({});
  own.write("key", "before format 9");
  EXPECT_EQ(own->take_warning(), "");
  own.sql().set_format(9);
  own.write("key", "first");
  EXPECT_THAT(own->take_warning(), HasSubstr("has no checksums"));
  own.write("key", "second");
  EXPECT_EQ(own->take_warning(), "");
}

TEST(SqliteEntry, WithoutAStampThereIsNoTimeAndNoChance) {
  EntryDriver own("", {});
  for (const char* sql : {"SELECT date('now')", "SELECT random()", "SELECT current_time"}) {
    EXPECT_THAT(own.value(sql), HasSubstr("no replicated value")) << sql;
  }
  const Payload stamp = own->make_stamp();
  own->apply_stamp(stamp.bytes());
  EXPECT_EQ(own.value("SELECT date('now') > '2020'"), "1");
  EXPECT_EQ(own->take_warning(), "");

  detail::SqlStamp foreign = detail::SqlStamp::decode(stamp.bytes()).value();
  foreign.sqlite_version = 3'007'017;
  own->apply_stamp(foreign.encode());
  EXPECT_THAT(own->take_warning(), HasSubstr("another one has 3.7.17"));
  own->apply_stamp(foreign.encode());
  EXPECT_EQ(own->take_warning(), "");
}

TEST(SqliteEntry, ChanceDependsOnlyOnTheStampAndTheRound) {
  const auto draws = [](std::uint32_t seed, bool restarts) {
    EntryDriver own("");
    own.stamp(1, seed);
    const std::string first = own.value("SELECT hex(randomblob(70)) || random()");
    if (restarts) own.restart();
    return std::pair(first, own.value("SELECT hex(randomblob(70)) || random()"));
  };
  const auto usual = draws(1, false);
  EXPECT_NE(usual.first, usual.second);
  EXPECT_EQ(draws(1, true), usual);
  EXPECT_NE(draws(2, false).first, usual.first);

  // The first two test vectors of RFC 8439, A.1.
  std::array<std::uint32_t, 17> words = {};
  detail::SqlChance({}, RoundNum(0)).fill(std::as_writable_bytes(std::span(words)));
  EXPECT_EQ(words[0], 0xade0b876);
  EXPECT_EQ(words[16], 0xbee7079f);
}

TEST(SqliteEntry, RowIdsAndCountsAreThoseOfTheEntry) {
  EntryDriver own("CREATE TABLE t(a); CREATE VIRTUAL TABLE f USING fts5(a)");
  const std::string counts = "SELECT last_insert_rowid() || changes() || total_changes()";
  EXPECT_EQ(own.value_after({"INSERT INTO t VALUES(1), (2)", "INSERT INTO t VALUES(3)", counts}),
            "313");
  EXPECT_EQ(own.run("INSERT INTO f VALUES('some words')"), "");
  EXPECT_EQ(own.value_after({"SAVEPOINT s", "RELEASE s", "SELECT changes() || total_changes()"}),
            "00");
  EXPECT_EQ(own.value_after({"INSERT INTO t SELECT 1 WHERE 0", counts}), "000");
  EXPECT_EQ(own.run("INSERT INTO t VALUES(4)"), "");
  const auto through_handle = [](Sqlite& db) {
    return std::to_string(sqlite3_last_insert_rowid(db.handle()) + sqlite3_changes(db.handle()));
  };
  EXPECT_EQ(own.apply(through_handle), "0");
}

TEST(SqliteEntry, AStatementThatEndsSqlitesTransactionFailsAlone) {
  EntryDriver own(
      "CREATE TABLE t(a UNIQUE); CREATE TABLE ids(id INTEGER PRIMARY KEY AUTOINCREMENT);"
      "INSERT INTO ids VALUES(9223372036854775807);"
      "CREATE TRIGGER r AFTER INSERT ON t WHEN new.a = 13 BEGIN SELECT RAISE(ROLLBACK, 'unlucky'); "
      "END;"
      "CREATE TABLE notes(id INTEGER PRIMARY KEY, body); INSERT INTO notes VALUES(1, 'old');"
      "CREATE VIRTUAL TABLE f USING fts5(body, content=notes, content_rowid=id);"
      "CREATE TRIGGER gone AFTER DELETE ON notes BEGIN "
      "INSERT INTO f(f, rowid, body) VALUES('delete', old.id, old.body); END");
  const auto attempt = [](Sqlite& db, const std::string& sql, int kept) {
    db.execute("PRAGMA synod_steps_max = 10000000");
    db.execute("INSERT INTO t VALUES(?)", 100 + kept);
    try {
      return std::to_string(db.execute(sql));
    } catch (const SqlError& error) {
      db.execute("INSERT INTO t VALUES(?)", 200 + kept);
      return std::string(error.what());
    }
  };
  int kept = 0;
  for (const auto& pair : std::vector<std::pair<std::string, std::string>>{
           {"INSERT OR ROLLBACK INTO t VALUES(-1), (-1)", "UNIQUE constraint"},
           {"INSERT INTO t VALUES(13)", "unlucky"},
           {"INSERT INTO ids VALUES(NULL)", "no row id is left"},
           {"DELETE FROM notes", "does not fit its table"},
           {kEndless + "INSERT INTO t SELECT -i FROM n", "more than 10000000 steps"},
           {kEndless + "SELECT count(*) FROM n", "synod_steps_max"}}) {
    const std::string result =
        own.apply([attempt, sql = pair.first, kept](Sqlite& db) { return attempt(db, sql, kept); });
    EXPECT_THAT(result, HasSubstr(pair.second));
    EXPECT_EQ(own.value("SELECT count(*) FROM t"), std::to_string(2 * ++kept));
  }
  own.restart();
  EXPECT_EQ(own.value("SELECT count(*) FROM notes"), "1");
}

TEST(SqliteEntry, TheBudgetDoesNotDependOnEarlierRunsOfAStatement) {
  EntryDriver own("");
  const auto count_to = [&](int last) {
    return own.apply([last](Sqlite& db) {
      db.execute("PRAGMA synod_steps_max = 10000000");
      const auto sql =
          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT "
          "max(i) FROM n";
      return db.first<int>(sql, last) == last ? "ok" : "wrong";
    });
  };
  int most = 0;
  for (int step = 1 << 19; step > 0; step /= 2) most += count_to(most + step) == "ok" ? step : 0;
  ASSERT_GT(most, 1000);
  for (const int other : {10, 3000}) {
    count_to(other);
    EXPECT_EQ(count_to(most), "ok");
    EXPECT_THAT(count_to(most + 1), HasSubstr("steps"));
  }
}

TEST(SqliteEntry, AFailureThroughTheHandleOrAFourthOneFailsAllWrites) {
  EntryDriver own("CREATE TABLE t(a UNIQUE); INSERT INTO t VALUES(1)");
  EXPECT_EQ(own.run("INSERT INTO t VALUES(2)"), "");
  const auto through_handle = [](Sqlite& db) {
    const char* sql = "INSERT INTO t VALUES(3); INSERT OR ROLLBACK INTO t VALUES(1)";
    return std::to_string(db.check(sqlite3_exec(db.handle(), sql, nullptr, nullptr, nullptr)));
  };
  EXPECT_THAT(own.apply(through_handle), HasSubstr("UNIQUE"));
  int attempts = 0;
  own.apply([&attempts](Sqlite& db) {
    ++attempts;
    for (int i = 0; i < 50; ++i)
      code_of([&] { db.execute("INSERT OR ROLLBACK INTO t VALUES(1)"); });
    return "";
  });
  EXPECT_EQ(attempts, 5);
  EXPECT_EQ(own.value_after({"INSERT INTO t VALUES(4)", "SELECT sum(a) FROM t"}), "7");
}

TEST(SqliteEntry, DeferredKeysAreCheckedAtACommitOrElseAtTheEnd) {
  EntryDriver own(kFamily);
  EXPECT_EQ(own.run("INSERT INTO child VALUES(1); INSERT INTO parent VALUES(1)"), "");
  EXPECT_THAT(own.run("INSERT INTO child VALUES(2)"), HasSubstr("at the end of the entry"));
  EXPECT_THAT(own.run("BEGIN; INSERT INTO parent VALUES(5); INSERT INTO child VALUES(2); COMMIT"),
              HasSubstr("FOREIGN KEY"));
  const auto in_savepoint = [](Sqlite& db) {
    Sqlite::Savepoint savepoint(db);
    db.execute("DELETE FROM parent");
    return savepoint.keep(), "kept";
  };
  EXPECT_THAT(own.apply(in_savepoint), HasSubstr("FOREIGN KEY"));
  own.restart();
  EXPECT_EQ(own.value("SELECT count(*) FROM child, parent"), "1");
}

TEST(SqliteEntry, MendedViolationsHideNoneOfALaterEntry) {
  EntryDriver own(kFamily);
  EXPECT_EQ(own.run("PRAGMA foreign_keys = OFF; INSERT INTO child VALUES(1), (1), (1)"), "");
  EXPECT_EQ(own.run("INSERT INTO child VALUES(1); INSERT INTO parent VALUES(1)"), "");
  EXPECT_THAT(own.run("INSERT INTO child VALUES(2)"), HasSubstr("FOREIGN KEY"));
}

TEST(SqliteEntry, ATableIsRebuiltWithoutItsKeysAndLosesNoChildren) {
  EntryDriver own(kShop);
  const auto rebuild = [](const std::string& rows) {
    return "BEGIN; CREATE TABLE fresh(id INTEGER PRIMARY KEY, name NOT NULL);"
           "INSERT INTO fresh SELECT * FROM users WHERE " +
           rows +
           "; DROP TABLE IF EXISTS main.\"Users\"; ALTER TABLE fresh RENAME TO users; COMMIT";
  };
  EXPECT_THAT(own.run(rebuild("1")), HasSubstr("run PRAGMA foreign_keys = OFF"));
  EXPECT_THAT(own.run("PRAGMA foreign_keys=0;" + rebuild("0")), HasSubstr("FOREIGN KEY"));
  EXPECT_THAT(own.run("PRAGMA foreign_keys=0; DROP TABLE users"), HasSubstr("FOREIGN KEY"));
  EXPECT_THAT(own.run("PRAGMA foreign_keys=0; DROP TABLE users"), HasSubstr("in one transaction"));
  EXPECT_EQ(own.run("PRAGMA foreign_keys = OFF;" + rebuild("1")), "");
  EXPECT_EQ(own.value("SELECT count(*) FROM orders"), "2");
  EXPECT_EQ(own.value_after({"DELETE FROM users", "SELECT count(*) FROM orders"}), "0");
}

TEST(SqliteEntry, NoDropThroughTheHandleCascades) {
  EntryDriver own(std::string(kShop) +
                  "; CREATE TABLE tree(id INTEGER PRIMARY KEY AUTOINCREMENT,"
                  "up REFERENCES tree ON DELETE CASCADE);"
                  "CREATE VIRTUAL TABLE f USING fts5(a); CREATE TABLE log(a); ANALYZE");
  const auto through_handle = [&](const char* sql) {
    return own.apply([sql](Sqlite& db) {
      return db.check(sqlite3_exec(db.handle(), sql, nullptr, nullptr, nullptr)), "";
    });
  };
  EXPECT_THAT(through_handle("DROP TABLE users"), HasSubstr("use execute()"));
  EXPECT_EQ(own.value("SELECT count(*) FROM orders"), "2");
  EXPECT_EQ(through_handle("DROP TABLE tree; DELETE FROM log; DROP TABLE f; DELETE FROM log"), "");
  EXPECT_EQ(through_handle("DROP TABLE orders; DROP TABLE users"), "");
}

TEST(SqliteEntry, ATableUnderAViewIsRebuiltWithAPragmaThatEndsWithItsEntry) {
  EntryDriver own("CREATE TABLE t(a); INSERT INTO t VALUES(5); CREATE VIEW v AS SELECT a FROM t");
  const auto rebuild = [&](const std::string& pragma) {
    return own.run(pragma +
                   "BEGIN; CREATE TABLE fresh(a, b); INSERT INTO fresh SELECT a, 0 FROM t;"
                   "DROP TABLE t; ALTER TABLE fresh RENAME TO t; COMMIT");
  };
  for (int twice = 0; twice < 2; ++twice) {
    EXPECT_EQ(rebuild("PRAGMA legacy_alter_table = ON;"), "");
    EXPECT_THAT(rebuild(""), HasSubstr("error in view v"));
  }
  EXPECT_EQ(own.value("SELECT a FROM v"), "5");
}

TEST(SqliteEntry, TriggersRecurseOnlyInTheEntryThatAsksForIt) {
  EntryDriver own(
      "CREATE TABLE t(a); CREATE TRIGGER down AFTER INSERT ON t WHEN new.a > 0 "
      "BEGIN INSERT INTO t VALUES(new.a - 1); END");
  const auto rows_after = [&](const std::string& first) {
    return own.value_after(
        {first, "DELETE FROM t", "INSERT INTO t VALUES(4)", "SELECT count(*) FROM t"});
  };
  for (int twice = 0; twice < 2; ++twice) {
    EXPECT_EQ(rows_after("SELECT 1"), "2");
    EXPECT_EQ(rows_after("PRAGMA recursive_triggers = ON"), "5");
  }
}

TEST(SqliteEntry, PragmasOfDumpsAndChecksSayWhatToDoInstead) {
  EntryDriver own("CREATE TABLE t(a)");
  EXPECT_THAT(own.run("PRAGMA writable_schema = ON"), HasSubstr("synod-sqlite found"));
  EXPECT_THAT(own.run("PRAGMA integrity_check"), HasSubstr("as a query"));
  EXPECT_THAT(own.run("PRAGMA quick_check"), HasSubstr("as a query"));
}

TEST(SqliteEntry, TransactionsAndSavepointsEndWithinTheirEntry) {
  EntryDriver own("CREATE TABLE t(a)");
  EXPECT_EQ(
      own.run(
          "BEGIN IMMEDIATE; INSERT INTO t VALUES(1); SAVEPOINT 'a''b'; INSERT INTO t VALUES(2);"
          "SAVEPOINT b; ROLLBACK TRANSACTION TO SAVEPOINT \"A'b\"; INSERT INTO t VALUES(4); END;"
          "BEGIN; INSERT INTO t VALUES(8); ROLLBACK"),
      "");
  EXPECT_THAT(own.run("BEGIN; INSERT INTO t VALUES(16)"), HasSubstr("cannot outlast its entry"));
  EXPECT_THAT(own.run("BEGIN; INSERT INTO t VALUES(32); SELECT * FROM synod_head"),
              HasSubstr("Synod"));
  EXPECT_THAT(own.run("COMMIT"), HasSubstr("no transaction is active"));
  EXPECT_THAT(own.run("RELEASE synod"), HasSubstr("no such savepoint"));
  EXPECT_EQ(own.value("SELECT sum(a) FROM t"), "5");
}

TEST(SqliteEntry, StatisticsAndTheUsersVersionAreAlikeHoweverNodesCommit) {
  const auto index_in_plan = [](Sqlite& db) {
    const SqlTable plan = db.table("EXPLAIN QUERY PLAN SELECT * FROM t WHERE a = 1 AND b = 1");
    return std::get<std::string>(plan.rows.at(0).at(3)).substr(21, 1);
  };
  const auto play = [&](bool restarts) {
    EntryDriver own("CREATE TABLE t(a, b); CREATE INDEX i ON t(a); CREATE INDEX j ON t(b)");
    if (restarts) own.commit({own.head(20, "a row that only this node has")});
    if (restarts) own.begin();
    std::string plans;
    for (const char* script :
         {"INSERT INTO t VALUES(1, 1), (2, 1), (3, 1), (4, 1); PRAGMA user_version = 7",
          "ANALYZE; PRAGMA optimize", "UPDATE sqlite_stat1 SET stat = iif(idx = 'i', '4 4', '4 1')",
          "BEGIN; ANALYZE; ROLLBACK"}) {
      EXPECT_EQ(own.run(script), "");
      if (restarts) own.restart();
      plans += own.apply(index_in_plan);
    }
    EXPECT_EQ(own.value("SELECT * FROM pragma_user_version"), "7");
    own.commit();
    return std::pair(plans, own.digest());
  };
  const auto usual = play(false);
  EXPECT_EQ(usual.first, "jijj");
  EXPECT_EQ(play(true), usual);
}

TEST(SqliteEntry, AnEmptiedDatabaseShrinksAndSoDoesOneAfterVacuum) {
  EntryDriver own("CREATE TABLE t(a)", {});
  for (const char* script : {"INSERT INTO t VALUES(zeroblob(8e6)); DELETE FROM t",
                             "INSERT INTO t VALUES(zeroblob(1e6)); DELETE FROM t; VACUUM"}) {
    EXPECT_EQ(own.run(script), "");
    own.next_transaction();
    EXPECT_EQ(std::filesystem::file_size(own.path()), 4U * 4096) << script;
  }
}

TEST(SqliteEntry, WhatStaysRefusedSaysWhatToWrite) {
  EntryDriver own("");
  for (const auto& [script, advice] : std::vector<std::pair<std::string, std::string>>{
           {"PRAGMA wal_checkpoint", "leave it out"},
           {"ATTACH ':memory:' AS other", "move its tables"},
           {"PRAGMA synod_steps_max = 50000", "at least 10000000"},
           {"VACUUM INTO 'other'", "synod-sqlite export"}}) {
    EXPECT_THAT(own.run(script), HasSubstr(advice));
  }
}

TEST(SqliteEntry, TheRulesBeginWithFormat9InTheMiddleOfATransaction) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a)");
  const auto code_for = [&own](const char* sql) {
    return code_of([&] { own.sql().execute(sql); });
  };
  for (const std::uint8_t format : {std::uint8_t{8}, std::uint8_t{9}}) {
    own->set_format(format);
    for (const char* sql : {"SELECT changes()", "SELECT date()", "SELECT random()", "ANALYZE",
                            "PRAGMA foreign_keys = OFF", "INSERT OR ROLLBACK INTO t VALUES(1)"}) {
      own->begin_entry(RoundNum(format), false);
      EXPECT_EQ(code_for(sql), format == 8 ? SQLITE_AUTH : SQLITE_OK) << sql;
      EXPECT_TRUE(own->end_entry());
    }
  }
}

TEST(SqliteEntry, ParametersCanBeAListAndColumnsHaveNames) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a, b)");
  const std::vector<SqlValue> values = {std::int64_t{1}, "two"};
  EXPECT_EQ(own.sql().execute("INSERT INTO t VALUES(?, ?)", values), 1);
  EXPECT_EQ(own.sql().first<std::string>("SELECT b FROM t WHERE a = ?", std::span(values).first(1)),
            "two");
  std::string name;
  own.sql().scan([&](const SqlRow& row) { return name = row.name(1), true; }, "SELECT * FROM t");
  EXPECT_EQ(name, "b");
}

TEST(SqlStateTest, ATransactionGivesRowsOrAnErrorAndThenHasNoEffect) {
  EntryDriver own("CREATE TABLE t(id INTEGER PRIMARY KEY, a NOT NULL)");
  SqlOutcome outcome;
  const auto apply = [&](const std::vector<SqlStatement>& statements) {
    own.apply([&outcome, statements](Sqlite& db) {
      outcome = SqlState().apply({}, SqlTransaction(statements), db);
      return "";
    });
  };
  apply({{"INSERT INTO t VALUES(7, ?) RETURNING a AS b", {"x"}},
         {"WITH w AS (SELECT 1) SELECT * FROM w"}});
  ASSERT_EQ(outcome.results.size(), 2U) << outcome.error;
  EXPECT_EQ(outcome.results[0].table.columns, std::vector<std::string>{"b"});
  EXPECT_EQ(outcome.results[0].table.rows.at(0).at(0), SqlValue("x"));
  EXPECT_EQ(outcome.results[0].changes, 1);
  EXPECT_EQ(outcome.results[1].changes, 0);
  EXPECT_EQ(outcome.results[1].last_row_id, 7);
  for (const auto& [sql, code] :
       {std::pair("INSERT INTO t VALUES(8, NULL)", SQLITE_CONSTRAINT_NOTNULL),
        {"SELECT zeroblob(2e6)", SQLITE_TOOBIG},
        {"BEGIN", SQLITE_AUTH}}) {
    apply({{"DELETE FROM t"}, {sql}});
    EXPECT_EQ(outcome.error_code, code) << outcome.error;
  }
  own.commit();
  const SqlOutcome answer = SqlState().answer({"SELECT id FROM t"}, *own.sql_view());
  EXPECT_EQ(answer.results.at(0).table.rows.at(0).at(0), SqlValue(std::int64_t{7}));
}

}  // namespace
}  // namespace synod::testing
