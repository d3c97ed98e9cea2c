// From format 10 on: what programs and tools are used to from a connection of their own.
#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr const char* kOrders =
    "CREATE TABLE orders(id INTEGER PRIMARY KEY);"
    "CREATE TABLE items(how, buyer DEFAULT (last_insert_rowid()));"
    "CREATE VIEW fresh AS SELECT how FROM items;"
    "CREATE TRIGGER r INSTEAD OF INSERT ON fresh BEGIN "
    "INSERT INTO items VALUES(changes(), last_insert_rowid()); END";

TEST(SqliteHabits, NoStatementStoresZeroForTheRowIdOfAnEarlierEntry) {
  EntryDriver own(kOrders);
  EXPECT_EQ(own.run("INSERT INTO orders VALUES(41)"), "");
  for (const char* sql : {"INSERT INTO fresh VALUES(1)", "INSERT INTO items(how) VALUES(1)",
                          "DELETE FROM items; INSERT INTO items VALUES(1, last_insert_rowid())"}) {
    EXPECT_THAT(own.run(sql), HasSubstr("into one transaction")) << sql;
  }
  EXPECT_EQ(
      own.value_after({"INSERT OR IGNORE INTO orders VALUES(41)", "SELECT last_insert_rowid()"}),
      "0");
  for (const char* sql :
       {"SELECT last_insert_rowid()", "SELECT changes()", "SELECT total_changes()"}) {
    EXPECT_EQ(code_of([&] { std::ignore = own.sql_view()->table(sql); }), SQLITE_AUTH) << sql;
  }
}

TEST(SqliteHabits, AnEntryContinuesTheCountersOfItsClient) {
  EntryDriver own(kOrders);
  const std::string counts =
      "SELECT last_insert_rowid() || ' ' || changes() || ' ' || total_changes()";
  for (const std::string given : {"41 0 5", "-7 3 3", "0 10007 10007", "9 50000000 60000000"}) {
    EXPECT_EQ(own.value_after({"PRAGMA synod_counters = '" + given + "'", counts}), given);
  }
  EXPECT_EQ(
      own.value_after({"PRAGMA synod_counters = '41 20000 30000'", "INSERT INTO fresh VALUES(1)",
                       "INSERT INTO items(how) VALUES('default')", counts}),
      "2 1 30002");
  EXPECT_EQ(own.value("SELECT group_concat(how || ':' || buyer) FROM items"),
            "20000:41,default:41");
  EXPECT_EQ(own.value("SELECT changes() || total_changes()"), "00");
  for (const std::string wrong : {"1 2", "1 -2 3", "a b c", "1 2 9223372036854775807"}) {
    EXPECT_THAT(own.run("PRAGMA synod_counters = '" + wrong + "'"),
                HasSubstr("needs the last row id"));
  }
}

TEST(SqliteHabits, WhatIsTemporaryWorksAndEndsWithItsEntry) {
  EntryDriver own("CREATE TABLE t(a); INSERT INTO t VALUES(1), (2)");
  for (int twice = 0; twice < 2; ++twice) {
    EXPECT_EQ(
        own.run("CREATE TEMP TABLE saved AS SELECT * FROM t; CREATE UNIQUE INDEX i ON saved(a);"
                "CREATE TEMP TABLE child(a REFERENCES saved(a)); INSERT INTO child VALUES(1);"
                "CREATE VIRTUAL TABLE temp.f USING fts5(a); INSERT INTO f VALUES('word');"
                "CREATE TEMP VIEW v AS SELECT max(a) + 1 FROM saved; INSERT INTO t SELECT * FROM v;"
                "CREATE TEMP TRIGGER r AFTER INSERT ON t BEGIN SELECT 1; END; DROP TRIGGER r"),
        "");
    EXPECT_EQ(own.value("SELECT count(*) FROM sqlite_temp_master"), "0");
  }
  for (const char* sql : {"CREATE TABLE temp.x(a)", "CREATE TABLE temp.x AS SELECT 1",
                          "CREATE VIEW temp.x AS SELECT 1"}) {
    EXPECT_EQ(own.run(sql), "") << sql;
    EXPECT_EQ(own.value("SELECT count(*) FROM sqlite_temp_master"), "0") << sql;
  }
  for (const auto& [script, advice] : std::vector<std::pair<std::string, std::string>>{
           {"CREATE TEMP TABLE T(a)", "drop it in the same transaction"},
           {"CREATE TABLE temp.t(a)", "drop it in the same transaction"},
           {"CREATE TRIGGER temp.r AFTER INSERT ON t BEGIN SELECT 1; END", "drop it in the same"},
           {"CREATE TEMP TABLE u(id INTEGER PRIMARY KEY AUTOINCREMENT); DROP TABLE u",
            "an ordinary one"},
           {"CREATE TEMP TABLE synod_orphans(a)", "use another"}}) {
    EXPECT_THAT(own.run(script), HasSubstr(advice)) << script;
    EXPECT_EQ(own.value("SELECT count(*) FROM sqlite_temp_master"), "0") << script;
  }
  EXPECT_EQ(own.value("SELECT group_concat(a) FROM t"), "1,2,3,4");
}

TEST(SqliteHabits, ATemporaryViewOfTheConfigurationStays) {
  const auto add_view = [](sqlite3* handle) {
    sqlite3_exec(handle, "CREATE TEMP VIEW seven AS SELECT 7", nullptr, nullptr, nullptr);
  };
  EntryDriver own("CREATE TEMP TABLE u(a)", {.simulated = true, .configure = add_view});
  EXPECT_EQ(own.run("CREATE TEMP TABLE u(a)"), "");
  EXPECT_EQ(own.value("SELECT * FROM seven"), "7");
}

TEST(SqliteHabits, PragmasThatOnlyTuneAreAcceptedAndChangeNothing) {
  EntryDriver own("CREATE TABLE t(a)");
  const auto view = own.sql_view();
  using Rows = std::vector<std::vector<SqlValue>>;
  for (const auto& [pragma, rows] : std::vector<std::pair<std::string, Rows>>{
           {"PRAGMA journal_mode=WAL;", {{"wal"}}},
           {"pragma main.\"Journal_Mode\"('off')", {{"wal"}}},
           {"PRAGMA locking_mode = EXCLUSIVE", {{"normal"}}},
           {"/* first */ PRAGMA busy_timeout = 5000", {{std::int64_t{5000}}}},
           {"PRAGMA synchronous = FULL", {}},
           {"PRAGMA cache_size = -64000", {}},
           {"PRAGMA temp_store = 2", {}},
           {"PRAGMA encoding = 'UTF-16'", {}},
           {"PRAGMA encoding", {{"UTF-8"}}}}) {
    own.apply([sql = pragma, wanted = rows](Sqlite& db) {
      EXPECT_EQ(db.table(sql).rows, wanted) << sql;
      return "";
    });
    EXPECT_EQ(view->table(pragma).rows, rows) << pragma;
  }
  EXPECT_EQ(view->first<int>("PRAGMA cache_size"), -2000);
  EXPECT_EQ(own.run("PRAGMA synchronous = OFF; INSERT INTO t VALUES(1); PRAGMA cache_size = 9"),
            "");
  EXPECT_EQ(own.value("SELECT count(*) FROM t"), "1");
  for (const char* pragma : {"PRAGMA secure_delete = ON", "PRAGMA case_sensitive_like = ON"}) {
    EXPECT_THAT(own.run(pragma), HasSubstr("SqliteOptions::configure"));
  }
}

TEST(SqliteHabits, AToolCanDescribeCountEmptyAndDropEachTableOfTheList) {
  EntryDriver own("CREATE TABLE users(id); INSERT INTO users VALUES(1); ANALYZE");
  own.commit({own.head(20, "private")});
  own.begin();
  const auto view = own.sql_view();
  const auto names =
      view->query<std::string>("SELECT name FROM sqlite_master WHERE name NOT LIKE 'sqlite_%'");
  EXPECT_THAT(names, ElementsAre("synod_head", "users"));
  for (const std::string& name : names) {
    EXPECT_FALSE(view->table("PRAGMA table_info(\"" + name + "\")").rows.empty());
    EXPECT_GT(view->first<int>("SELECT count(*) FROM [" + name + "]"), 0);
    EXPECT_EQ(own.run("PRAGMA table_info(" + name + ")"), "");
    EXPECT_EQ(own.run("DELETE FROM \"" + name + "\""), "");
    EXPECT_EQ(own.run("DROP TABLE IF EXISTS main." + name + "; SELECT 1"), "");
  }
  EXPECT_EQ(view->first<int>("SELECT count(value) FROM synod_head"), 0);
  EXPECT_EQ(view->first<int>("SELECT count(*) FROM sqlite_stat1"), 1);
  EXPECT_THAT(own.run("SELECT count(*) FROM synod_head"), HasSubstr("leave it out"));
  EXPECT_THAT(own.run("DELETE FROM synod_head WHERE key = 20"), HasSubstr("leave it out"));
  own.commit();
  EXPECT_EQ(own.sql_view()->row(20)->size(), 7U);
}

TEST(SqliteHabits, AQueryChecksTheFile) {
  EntryDriver own(
      "CREATE TABLE t(a CHECK(a > 0)); CREATE INDEX i ON t(a); INSERT INTO t VALUES(1)");
  for (const char* sql :
       {"PRAGMA integrity_check", "PRAGMA quick_check(t)", "SELECT * FROM pragma_quick_check"}) {
    EXPECT_EQ(own.sql_view()->first<std::string>(sql), "ok");
    EXPECT_THAT(own.run(sql), HasSubstr("send it as a query"));
  }
}

TEST(SqliteHabits, AMigrationThatRenamesATableAwayGetsAdviceThatHelps) {
  EntryDriver own(
      "CREATE TABLE boxes(id INTEGER PRIMARY KEY); CREATE TABLE things(box REFERENCES boxes);"
      "INSERT INTO boxes VALUES(1); INSERT INTO things VALUES(1)");
  const std::string migration =
      "PRAGMA foreign_keys = OFF; BEGIN; ALTER TABLE boxes RENAME TO old;"
      "CREATE TABLE boxes(id INTEGER PRIMARY KEY, label); INSERT INTO boxes SELECT id, '' FROM old;"
      "DROP TABLE old; COMMIT";
  EXPECT_THAT(own.run(migration), HasSubstr("PRAGMA legacy_alter_table = ON"));
  EXPECT_EQ(own.run("PRAGMA legacy_alter_table = ON;" + migration), "");
}

TEST(SqliteHabits, TheAdviceForARefusedPragmaLeadsToNoFurtherRefusal) {
  EntryDriver own("");
  for (const std::string pragma :
       {"PRAGMA wal_checkpoint(TRUNCATE)", "PRAGMA trusted_schema = OFF", "PRAGMA foreign_keys",
        "PRAGMA user_version = 3", "PRAGMA cache_size", "SELECT * FROM pragma_table_list"}) {
    const std::string of_entry = own.run(pragma);
    std::string of_query;
    try {
      std::ignore = own.sql_view()->table(pragma);
    } catch (const SqlError& error) {
      of_query = error.what();
    }
    EXPECT_EQ(of_query.find("in an entry") != std::string::npos, of_entry.empty()) << pragma;
    EXPECT_EQ(of_entry.find("as a query") != std::string::npos, of_query.empty()) << pragma;
  }
}

}  // namespace
}  // namespace synod::testing
