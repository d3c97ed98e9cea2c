// From format 10 on: the budget of bytes, and results that no node may choose for itself.
#include <set>

#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

using ::testing::HasSubstr;

const std::string kSmallBudget = "PRAGMA synod_bytes_max = 1048576;";
const std::string kLargestId = "9223372036854775807";

// A table `n` of the numbers from 1 to `last`.
std::string numbers_to(int last) {
  return "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " +
         std::to_string(last) + ") ";
}

// Returns the statement's error.
std::string between_two_writes(Sqlite& db, const std::string& sql) {
  db.execute_script(kSmallBudget + "INSERT INTO log VALUES(1)");
  try {
    return std::to_string(db.execute(sql));
  } catch (const SqlError& error) {
    db.execute("INSERT INTO log VALUES(zeroblob(1000))");
    return error.what();
  }
}

TEST(SqliteLimits, AStatementThatAddsTooMuchFailsAloneHoweverItWrites) {
  EntryDriver own(
      "CREATE TABLE letters(text); CREATE TABLE t(text); CREATE TABLE log(a);"
      "CREATE TABLE twin(text); CREATE TABLE keyed(id PRIMARY KEY, size AS (length(text)), text) "
      "WITHOUT ROWID; CREATE VIRTUAL TABLE f USING fts5(text); CREATE TABLE f_like_data(text);"
      "CREATE VIEW v AS SELECT 1 AS a; CREATE TRIGGER r INSTEAD OF INSERT ON v BEGIN "
      "INSERT INTO t SELECT text FROM letters; END;" +
      numbers_to(100) + "INSERT INTO letters SELECT hex(zeroblob(10000)) FROM n");
  const std::string join = " SELECT a.text FROM letters a, letters b, letters c";
  int kept = 0;
  for (const std::string& sql : std::vector<std::string>{
           "INSERT INTO t" + join, "INSERT INTO f" + join, "INSERT INTO f_like_data" + join,
           "CREATE TABLE copy AS" + join, "CREATE TEMP TABLE IF NOT EXISTS copy AS" + join,
           "INSERT INTO twin SELECT * FROM letters", "INSERT INTO v VALUES(1)",
           "INSERT INTO keyed SELECT rowid, text FROM letters RETURNING id",
           "UPDATE letters SET text = text || text",
           "INSERT INTO t VALUES(zeroblob(6e5)), (zeroblob(6e5))",
           numbers_to(1'000'000) + "INSERT INTO t SELECT i FROM n"}) {
    const auto work = [sql](Sqlite& db) { return between_two_writes(db, sql); };
    EXPECT_THAT(own.apply(work), HasSubstr("adds more than 1048576 bytes")) << sql;
    EXPECT_EQ(own.value("SELECT count(*) FROM log"), std::to_string(2 * ++kept)) << sql;
    own.next_transaction();
  }
  EXPECT_EQ(own.value("SELECT sum(length(text)) FROM (SELECT text FROM letters UNION ALL "
                      "SELECT text FROM t UNION ALL SELECT text FROM twin UNION ALL "
                      "SELECT text FROM keyed UNION ALL SELECT text FROM f)"),
            "2000000");
}

TEST(SqliteLimits, AnUpdateCountsItsWholeRowsButInFormat10TheirGrowth) {
  EntryDriver own(
      "CREATE TABLE t(a);" + numbers_to(30) + "INSERT INTO t SELECT zeroblob(1e5) FROM n",
      {.simulated = true}, 10);
  const std::string update = kSmallBudget + "UPDATE t SET a = randomblob(1e5)";
  EXPECT_EQ(own.run(update), "");
  own.upgrade_to(11);
  EXPECT_THAT(own.run(update), HasSubstr("adds more than"));
}

void expect_budget_to_end_at(int most, const std::string& schema, const std::string& sql) {
  SCOPED_TRACE(schema + "; " + sql);
  EntryDriver own(schema);
  const auto write = [&](int bytes) {
    return own.apply([sql, bytes](Sqlite& db) {
      return db.execute(kSmallBudget), std::to_string(db.execute(sql, bytes));
    });
  };
  EXPECT_THAT(write(most + 1), HasSubstr("adds more than"));
  EXPECT_EQ(write(most), "2");
}

// The hooks of SQLite 3.40 and 3.54 show other values for each of these.
TEST(SqliteLimits, TheBudgetEndsAtTheSameByteInAnyReleaseOfSqlite) {
  struct Case {
    std::string schema;
    std::string sql;  // It writes two rows, whose column `data` has ?1 bytes.
    int other_bytes;  // Of each row.
  };
  const std::string insert = "INSERT INTO t(id, data) VALUES(1, zeroblob(?1)), (2, zeroblob(?1))";
  const std::string update = "UPDATE t SET data = zeroblob(?1)";
  const std::string rows = "; INSERT INTO t(id) VALUES(1), (2)";
  const std::string hiding = "CREATE TABLE t(size AS (length(data)), id INTEGER PRIMARY KEY, data)";
  const std::string keyed =
      "CREATE TABLE t(size AS (length(data)), id INTEGER PRIMARY KEY, data) WITHOUT ROWID";
  for (const auto& [schema, sql, other_bytes] : std::vector<Case>{
           {"CREATE TABLE t(id REAL, data)", insert, 9 + 2},
           {"CREATE TABLE t(id, data)" + rows + "; ALTER TABLE t ADD added DEFAULT 'four'", update,
            9 + 2 + 6},
           {hiding, insert, 8 + 8},
           {hiding + rows, update, 8 + 8},
           {hiding + rows, update + ", id = id + 2", 8 + 8},
           {"CREATE TABLE t(size AS (length(data)), data, id INTEGER PRIMARY KEY)", insert, 8 + 8},
           {"CREATE TABLE t(id INTEGER PRIMARY KEY, size AS (length(data)), data)", insert, 9 + 2},
           {keyed, insert, 9 + 2},
           {keyed + rows, update, 9 + 2}}) {
    expect_budget_to_end_at((1 << 19) - other_bytes, schema, sql);
  }
}

TEST(SqliteLimits, ARowThatWaitsForItsCountMayLoseItsTable) {
  EntryDriver own("CREATE TABLE t(v AS (1), id INTEGER PRIMARY KEY, a); CREATE TABLE other(a)");
  own.apply([](Sqlite& db) {
    EXPECT_EQ(sqlite3_exec(db.handle(),
                           "INSERT INTO t(a) VALUES(1); DROP TABLE t; INSERT INTO other VALUES(1)",
                           nullptr, nullptr, nullptr),
              SQLITE_OK);
    return "";
  });
  EXPECT_EQ(own.value("SELECT count(*) FROM other"), "1");
}

const std::string kFewSteps = "PRAGMA synod_steps_max = 10000000;";

TEST(SqliteLimits, AStatementThatCopiesTooMuchFailsAlone) {
  EntryDriver own(
      "CREATE TABLE folders(id INTEGER PRIMARY KEY, parent, name); CREATE TABLE log(a);"
      "INSERT INTO folders VALUES(1, 2, hex(zeroblob(50))), (2, 1, 'b');"
      "CREATE VIEW paths AS WITH RECURSIVE up(id, path) AS (VALUES(1, '') UNION ALL "
      "SELECT f.parent, f.name || '/' || up.path FROM folders f JOIN up ON f.id = up.id) "
      "SELECT path FROM up WHERE id IS NULL");
  int kept = 0;
  for (const std::string& sql :
       std::vector<std::string>{"SELECT * FROM paths", "INSERT INTO log SELECT * FROM paths",
                                "CREATE TABLE copy AS SELECT * FROM paths",
                                numbers_to(1000) + "SELECT count(i || zeroblob(1e6)) FROM n"}) {
    EXPECT_THAT(
        own.apply([sql](Sqlite& db) { return db.execute(kFewSteps), between_two_writes(db, sql); }),
        HasSubstr("more than 640000000 bytes for copies"))
        << sql;
    EXPECT_EQ(own.value("SELECT count(*) FROM log"), std::to_string(2 * ++kept)) << sql;
    own.next_transaction();
  }
}

TEST(SqliteLimits, CopiesCountForEachStatementAndNotInFormat10) {
  const auto copies = [](int megabytes) {
    return numbers_to(megabytes) + "SELECT count(i || b) FROM n, t;";
  };
  EntryDriver own("CREATE TABLE t(b); INSERT INTO t VALUES(hex(zeroblob(5e5)))",
                  {.simulated = true}, 10);
  EXPECT_EQ(own.run(kFewSteps + copies(700)), "");
  own.upgrade_to(11);
  EXPECT_THAT(own.run(kFewSteps + copies(700)), HasSubstr("for copies"));
  EXPECT_EQ(own.run(kFewSteps + copies(250) + copies(250) + copies(250)), "");
  EXPECT_EQ(own.run("PRAGMA synod_steps_max = 0;" + copies(700)), "");
}

TEST(SqliteLimits, TemporaryTablesAndIndexesAreNoCopies) {
  EntryDriver own(
      "CREATE TABLE t(a UNIQUE); CREATE TRIGGER r AFTER INSERT ON t BEGIN "
      "SELECT count(*) FROM (SELECT new.a UNION SELECT 1); END");
  EXPECT_EQ(own.run(kFewSteps + numbers_to(20'000) + "INSERT INTO t SELECT randomblob(200) FROM n"),
            "");
}

TEST(SqliteLimits, WhatAddsLittleRunsAndThePragmaEndsWithItsEntry) {
  EntryDriver own("CREATE TABLE t(a);" + numbers_to(30) +
                  "INSERT INTO t SELECT zeroblob(1e5) FROM n");
  EXPECT_EQ(own.run(kSmallBudget +
                    "UPDATE t SET a = randomblob(1e5) WHERE rowid <= 10;"
                    "INSERT INTO t VALUES(zeroblob(9e5)); INSERT INTO t VALUES(zeroblob(9e5));"
                    "CREATE TABLE IF NOT EXISTS t AS SELECT * FROM t;"
                    "CREATE TABLE sizes AS SELECT length(a) AS size FROM t"),
            "");
  EXPECT_EQ(own.run("INSERT INTO t SELECT * FROM t"), "");
  EXPECT_EQ(own.value("SELECT sum(size) FROM sizes"), "4800000");
  EXPECT_THAT(own.run("PRAGMA synod_bytes_max = 5"), HasSubstr("at least 1048576"));
}

TEST(SqliteLimits, AValueBeyondTheBudgetFailsAloneAndIsNeverNull) {
  EntryDriver own("CREATE TABLE t(a); INSERT INTO t VALUES('a'), (hex(zeroblob(3e5)))");
  EXPECT_THAT(own.value("SELECT length(randomblob(999000000))"), HasSubstr("may have 67108864"));
  for (const char* sql : {"UPDATE t SET a = a || a", "UPDATE t SET a = printf('%s%s', a, a)",
                          "UPDATE t SET a = format('%.*c', 2000000000, 'x')",
                          "SELECT group_concat(x.a) FROM t x, t y"}) {
    EXPECT_THAT(own.run(kSmallBudget + sql), HasSubstr("PRAGMA synod_bytes_max")) << sql;
    EXPECT_EQ(own.value("SELECT sum(length(a)) FROM t"), "600001") << sql;
  }
  EXPECT_EQ(own.value("SELECT quote(printf('')) || quote(printf(NULL)) || printf('%d', 7)"),
            "NULLNULL7");
  EXPECT_EQ(own.value_after({"PRAGMA synod_bytes_max = 0", "SELECT length(zeroblob(9e8))"}),
            "900000000");
}

TEST(SqliteLimits, AMigrationHasNoBudget) {
  EntryDriver own("");
  own->begin_entry(RoundNum(0), /*is_migration=*/true);
  EXPECT_EQ(own.sql().first<int>("SELECT length(zeroblob(9e8))"), 900'000'000);
  EXPECT_TRUE(own->end_entry());
}

TEST(SqliteLimits, TooMuchThroughTheHandleFailsAllWritesEvenIfNobodyChecks) {
  EntryDriver own("CREATE TABLE t(a)");
  own.apply([](Sqlite& db) {
    db.execute(kSmallBudget);
    sqlite3_exec(db.handle(), "INSERT INTO t VALUES(1), (zeroblob(6e5)), (zeroblob(6e5))", nullptr,
                 nullptr, nullptr);
    return "";
  });
  EXPECT_EQ(own.value_after({"INSERT INTO t VALUES(zeroblob(2e6))", "SELECT count(*) FROM t"}),
            "1");
}

// The module merges its index at other times if a node commits after each entry.
TEST(SqliteLimits, TheBudgetEndsAtTheSameByteHoweverANodeCommits) {
  const auto most_that_fits = [](bool restarts) {
    EntryDriver own(
        "CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f(f, rank) VALUES('automerge', 2)");
    for (int entry = 0; entry < 5; ++entry) {
      EXPECT_EQ(own.run(numbers_to(300) + "INSERT INTO f SELECT hex(randomblob(20)) FROM n"), "");
      if (restarts) own.restart();
    }
    own.next_transaction();
    int most = 0;
    for (int step = 1 << 19; step > 0; step /= 2) {
      const std::string sql = "BEGIN; INSERT INTO f SELECT printf('a word%.*c', " +
                              std::to_string(most + step) +
                              ", '.') FROM (VALUES(1), (2)); ROLLBACK";
      most += own.run(kSmallBudget + sql).empty() ? step : 0;
      own.next_transaction();
    }
    return most;
  };
  const int most = most_that_fits(false);
  EXPECT_NEAR(most, 1 << 19, 20);
  EXPECT_EQ(most_that_fits(true), most);
}

TEST(SqliteLimits, NoInsertGetsARandomRowId) {
  EntryDriver own(
      "CREATE TABLE t(id INTEGER PRIMARY KEY, a); CREATE TABLE plain(a); CREATE TABLE other(a);"
      "CREATE VIRTUAL TABLE f USING fts5(a); CREATE VIRTUAL TABLE r USING rtree(id, x, y);"
      "CREATE TRIGGER copy AFTER INSERT ON other BEGIN INSERT INTO t(a) VALUES(1); END;"
      "INSERT INTO t VALUES(" +
      kLargestId + ", 0); INSERT INTO r VALUES(" + kLargestId +
      ", 0, 0);"
      "INSERT INTO f(rowid, a) VALUES(" +
      kLargestId + ", 'word')");
  for (const std::string& sql : std::vector<std::string>{
           "INSERT INTO t(a) VALUES(1)", "INSERT INTO other VALUES(1)", "INSERT INTO f VALUES('a')",
           "INSERT INTO r VALUES(NULL, 1, 1)",
           "INSERT INTO plain(rowid) VALUES(1 << 40), (" + kLargestId + "), (NULL)"}) {
    EXPECT_THAT(own.run(sql), HasSubstr("lower that id")) << sql;
  }
  EXPECT_EQ(own.run("INSERT INTO t VALUES(5, 1); INSERT INTO plain(rowid) VALUES(1 << 40), (NULL);"
                    "UPDATE t SET id = 1 << 50 WHERE a = 0; INSERT INTO t(a) VALUES(2)"),
            "");
  EXPECT_EQ(own.value("SELECT group_concat(id) FROM t"), "5,1125899906842624,1125899906842625");
}

TEST(SqliteLimits, NoInsertGetsARandomRowIdByReplacingTheLargest) {
  EntryDriver own("CREATE TABLE t(id INTEGER PRIMARY KEY, k UNIQUE); INSERT INTO t VALUES(" +
                  kLargestId + ", 'a')");
  EXPECT_THAT(own.run("REPLACE INTO t(k) VALUES('a')"), HasSubstr("lower that id"));
  EXPECT_EQ(own.value("SELECT id FROM t"), kLargestId);
}

TEST(SqliteLimits, ALongLiteralFailsAlsoIfItsStatementHasRunBefore) {
  EntryDriver own("");
  const std::string sql = "SELECT length('" + std::string(2 << 20, 'x') + "')";
  EXPECT_EQ(own.value(sql), "2097152");
  EXPECT_THAT(own.value_after({"PRAGMA synod_bytes_max = 1048576", sql}), HasSubstr("too big"));
}

TEST(SqliteLimits, NoInsertGetsARandomRowIdIfColumnsHaveTheNamesOfTheRowId) {
  EntryDriver own(
      "CREATE TABLE t(_rowid_, a); CREATE TABLE u(id INTEGER PRIMARY KEY, _rowid_, rowid, oid, a);"
      "INSERT INTO t(rowid) VALUES(" +
      kLargestId + "); INSERT INTO u(id) VALUES(" + kLargestId + ")");
  EXPECT_THAT(own.run("INSERT INTO t(a) VALUES(1)"), HasSubstr("lower that id"));
  EXPECT_THAT(own.run("INSERT INTO u(a) VALUES(1)"), HasSubstr("lower that id"));
  EXPECT_EQ(own.run("UPDATE t SET _rowid_ = rowid, rowid = 1 << 40; INSERT INTO t(a) VALUES(1)"),
            "");
}

TEST(SqliteLimits, AResultThatIsTooLargeSaysWhatToWriteInstead) {
  EntryDriver own("CREATE TABLE t(a)");
  const auto error_of = [&own](const std::string& sql) {
    return own.apply([sql](Sqlite& db) { return db.table(sql).columns.front(); });
  };
  EXPECT_THAT(error_of("SELECT zeroblob(2e6)"), HasSubstr("read it as a query"));
  EXPECT_THAT(error_of("INSERT INTO t VALUES(zeroblob(2e6)) RETURNING a"),
              HasSubstr("leave out RETURNING"));
}

// The numbers are the doubles that are nearest to the true values, computed with 60 digits. For
// most of these arguments, SQLite's own functions miss them on x86-64.
TEST(SqliteLimits, InexactFunctionsAreRoundedAlikeInEntriesAndQueries) {
  EntryDriver own("");
  const auto view = own.sql_view();
  for (const auto& [call, nearest] : std::vector<std::pair<std::string, double>>{
           {"acos(1118 / 4096.0)", 0x1.4b59ccef4049fp+0},
           {"acosh(4098 / 4096.0)", 0x1.fffaaad10fa37p-6},
           {"asin(472 / 4096.0)", 0x1.d90d0803393bap-4},
           {"asinh(4105 / 4096.0)", 0x1.c40eef089f213p-1},
           {"atan(5975 / 4096.0)", 0x1.f09087ec561b1p-1},
           {"atan2(4165 / 4096.0, 3)", 0x1.4ea389c3d99cbp-2},
           {"atanh(2 / 4096.0)", 0x1.0000015555589p-11},
           {"cos(4464 / 4096.0)", 0x1.d9ba142a6ecebp-2},
           {"cosh(4104 / 4096.0)", 0x1.8b9df382f2009p+0},
           {"exp(4141 / 4096.0)", 0x1.5fc8a2bab7964p+1},
           {"ln(6633 / 4096.0)", 0x1.ed9d8bc6d771cp-2},
           {"log(4100 / 4096.0)", 0x1.bc80239e5b560p-12},
           {"log(3, 4100 / 4096.0)", 0x1.d1d0a89382448p-11},
           {"log10(4100 / 4096.0)", 0x1.bc80239e5b560p-12},
           {"log2(4100 / 4096.0)", 0x1.712653743f454p-10},
           {"pow(6368 / 4096.0, 7)", 0x1.5f411e120fd1cp+4},
           {"power(3, 4959 / 4096.0)", 0x1.e40376e01f673p+1},
           {"sin(4305 / 4096.0)", 0x1.bc61b5f66b2ddp-1},
           {"sinh(4097 / 4096.0)", 0x1.2cf2ad50ae8dbp+0},
           {"tan(4763 / 4096.0)", 0x1.28287d54e44ffp+1},
           {"tanh(4098 / 4096.0)", 0x1.860a899e6bd43p-1}}) {
    own.apply([sql = "SELECT " + call, wanted = nearest](Sqlite& db) {
      EXPECT_EQ(db.first<double>(sql), wanted) << sql;
      return "";
    });
    EXPECT_EQ(view->first<double>("SELECT " + call), nearest) << call;
  }
  EXPECT_EQ(
      own.value("SELECT coalesce(ln(0), acos(2), exp('x'), pow(NULL, 1), pow(-1, 0.5), exp('0'))"),
      "1.0");
}

TEST(SqliteLimits, EachOfSqlitesFunctionsIsReplacedOrKnownToBeAlikeOnAllNodes) {
  if (sqlite3_libversion_number() / 1000 != 3040) GTEST_SKIP() << "the list is that of SQLite 3.40";
  const std::string alike =
      " -> ->> abs avg ceil ceiling char coalesce count cume_dist degrees dense_rank first_value "
      "floor glob group_concat hex ifnull iif instr lag last_value lead length like likelihood "
      "likely load_extension lower ltrim max min mod nth_value ntile nullif percent_rank pi quote "
      "radians rank replace round row_number rtrim sign soundex sqlite_log sqrt substr substring "
      "subtype sum total trim trunc typeof unicode unlikely upper zeroblob ";
  std::string unknown;
  const auto look = [&](sqlite3* handle) {
    const auto add = [](void* names, int /*count*/, char** values, char** /*columns*/) {
      return *static_cast<std::string*>(names) += values[0], 0;
    };
    const std::string sql =
        "SELECT name || ' ' FROM pragma_function_list WHERE name NOT LIKE 'json%' AND NOT instr('" +
        alike + "', ' ' || name || ' ') GROUP BY name HAVING min(builtin)";
    EXPECT_EQ(sqlite3_exec(handle, sql.c_str(), add, &unknown, nullptr), SQLITE_OK);
  };
  EntryDriver own("", {.simulated = true, .configure = look});
  EXPECT_EQ(unknown, "");
  for (const char* call : {"sqlite_compileoption_get(0)", "sqlite_compileoption_used('THREADSAFE')",
                           "fts5_source_id()"}) {
    EXPECT_THAT(own.value(std::string("SELECT ") + call), HasSubstr("differs between nodes"));
  }
}

std::uint64_t hash_of_script(const std::string& script) {
  EntryDriver own(
      "CREATE TABLE t(id INTEGER PRIMARY KEY, a, r REAL); INSERT INTO t VALUES(1, 1, 1), (2, 2, 2);"
      "CREATE TABLE twin(id INTEGER PRIMARY KEY, a, r REAL)");
  (void)own.run(script);
  return own.sql().hash_of_writes();
}

TEST(SqliteLimits, TheHashOfWritesShowsEachValueButNotTheOrderOfTheRows) {
  std::set<std::uint64_t> hashes{0};
  for (const char* const script :
       {"INSERT INTO t VALUES(3, 'ab', 1)", "INSERT INTO t VALUES(3, 'ba', 1)",
        "INSERT INTO t VALUES(3, x'6162', 1)", "INSERT INTO t VALUES(4, 'ab', 1)",
        "INSERT INTO twin VALUES(3, 'ab', 1)", "UPDATE t SET r = 0.6",
        "UPDATE t SET r = 0.6 + 1e-16", "DELETE FROM t WHERE id = 1", "DELETE FROM t WHERE id = 2",
        "DELETE FROM t", "CREATE TABLE copy AS SELECT 1", "CREATE TABLE copy AS SELECT 2"}) {
    EXPECT_TRUE(hashes.insert(hash_of_script(script)).second) << script;
  }
  EXPECT_EQ(hash_of_script("INSERT INTO twin SELECT * FROM t ORDER BY id DESC"),
            hash_of_script("INSERT INTO twin SELECT * FROM t"));
  EXPECT_EQ(hash_of_script("INSERT INTO t VALUES(3, 3, 3), (1, 1, 1)"), 0u) << "It has failed.";
}

}  // namespace
}  // namespace synod::testing
