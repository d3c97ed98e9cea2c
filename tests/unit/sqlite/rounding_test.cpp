// From format 10 on, no result of an entry depends on the processor, even in an index.
#include <cmath>

#include <absl/strings/str_cat.h>

#include <synod/quad_math.hpp>

#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

using ::testing::HasSubstr;

// SQLite's own log10() misses the nearest double for many of these numbers, such as 1000.
const std::string kNumbersInT =
    "WITH RECURSIVE n(x) AS (VALUES(901) UNION ALL SELECT x + 1 FROM n WHERE x < 1000) "
    "INSERT INTO t(x) SELECT x FROM n;";

// Whether each row of `t` has the nearest double to its logarithm in `value`.
bool has_nearest_logarithms(SqlQueries& queries, const std::string& value) {
  const auto rows = queries.query<double, double>("SELECT x, " + value + " FROM t");
  return rows.size() == 100 && std::ranges::all_of(rows, [](const auto& row) {
           return std::get<1>(row) == static_cast<double>(quad_log10(std::get<0>(row)));
         });
}

void expect_nearest_logarithms(EntryDriver& own, const std::string& value) {
  own.apply([value](Sqlite& db) {
    EXPECT_TRUE(has_nearest_logarithms(db, value));
    return "";
  });
  own.next_transaction();
  EXPECT_TRUE(has_nearest_logarithms(*own.sql_view(), value));
  EXPECT_EQ(own.sql_view()->first<std::string>("PRAGMA integrity_check"), "ok");
}

TEST(SqliteRounding, TheSchemaGetsTheNearestResultsAlsoIfItIsOlderThanTheUpgrade) {
  for (const auto& [schema, value] : std::vector<std::pair<std::string, std::string>>{
           {"CREATE TABLE t(x, a); CREATE INDEX i ON t(log10(x));", "log10(x)"},
           {"CREATE TABLE t(x, a); CREATE INDEX i ON t(x) WHERE LOG10(x) >= 3;", "log10(x)"},
           {"CREATE TABLE t(x, y AS (log10(x)), a); CREATE INDEX i ON t(y);", "y"},
           {"CREATE TABLE t(x, y AS (log10(x)) STORED UNIQUE, a);", "y"},
           {"CREATE TABLE t(x PRIMARY KEY, y AS (log10(x)) STORED, z AS (y + 0), a) WITHOUT ROWID;"
            "CREATE INDEX i ON t(z);",
            "z"}}) {
    for (const std::uint8_t format : {std::uint8_t{9}, std::uint8_t{10}}) {
      SCOPED_TRACE(schema + " of format " + std::to_string(format));
      EntryDriver own(schema + kNumbersInT, {.simulated = true}, format);
      EXPECT_EQ(has_nearest_logarithms(*own.sql_view(), value), format == 10);
      EXPECT_EQ(own.sql_view()->first<std::string>("PRAGMA integrity_check"), "ok");
      own.upgrade_to(10);
      EXPECT_EQ(own.run("UPDATE t SET a = 1 WHERE x % 2"), "");
      expect_nearest_logarithms(own, value);
      own.restart();
      EXPECT_EQ(own.run("DELETE FROM t WHERE x > 0"), "");
    }
  }
}

TEST(SqliteRounding, TheConversionFiresNoTriggerOrCheckAndIsRepeatedWithItsTransaction) {
  EntryDriver own(
      "CREATE TABLE t(x UNIQUE CHECK(x > 0 AND CURRENT_DATE > '1999'), y AS (log10(x)) STORED);"
      "CREATE TABLE log(a REFERENCES t(x));"
      "CREATE TRIGGER r AFTER UPDATE ON t BEGIN INSERT INTO log VALUES(new.x); END;",
      {.simulated = true}, 9);
  EXPECT_EQ(own.run(kNumbersInT + "CREATE TABLE early AS SELECT log10(1000) AS y"), "");
  own.upgrade_to(10);
  EXPECT_EQ(own.value("SELECT total_changes() + (SELECT count(*) FROM log)"), "0");
  EXPECT_THAT(own.run("INSERT OR ROLLBACK INTO t VALUES(1000)"), HasSubstr("UNIQUE"));
  EXPECT_EQ(own.value("SELECT y < 3 FROM early"), "1");
  expect_nearest_logarithms(own, "y");
  EXPECT_THAT(own.run("INSERT INTO t VALUES(0)"), HasSubstr("CHECK"));
  EXPECT_THAT(own.run("INSERT INTO log VALUES(5)"), HasSubstr("FOREIGN KEY"));
  EXPECT_EQ(own.value_after({"UPDATE t SET x = 5 WHERE x = 901", "SELECT a FROM log"}), "5");
}

TEST(SqliteRounding, IfAConstraintBlocksTheConversionOnlyTheseFunctionsFailUntilItIsDropped) {
  EntryDriver own("CREATE TABLE t(x); CREATE INDEX i ON t(log10(x));" + kNumbersInT +
                      "CREATE TABLE u(x, y); CREATE UNIQUE INDEX clash ON u(ifnull(y, log10(x)));"
                      "INSERT INTO u VALUES(1000, NULL), (1, 3.0)",
                  {.simulated = true}, 9);
  own.upgrade_to(10);
  EXPECT_THAT(own.run("INSERT INTO t VALUES(1)"), HasSubstr("index 'clash'): drop that"));
  own.restart();
  EXPECT_THAT(own.value("SELECT sin(1)"), HasSubstr("index 'clash'): drop that"));
  EXPECT_EQ(own.value("SELECT sqrt(count(*)) FROM t"), "10.0");
  EXPECT_EQ(own.sql_view()->first<std::string>("PRAGMA integrity_check"), "ok");
  EXPECT_EQ(own.run("DROP INDEX clash"), "");
  expect_nearest_logarithms(own, "log10(x)");
}

TEST(SqliteRounding, ACheckSeesTheNearestResultAlthoughAnIndexUsesItsFunction) {
  EntryDriver own("CREATE TABLE t(x CHECK(log10(x) < 3)); CREATE INDEX i ON t(log10(x))");
  EXPECT_THAT(own.run("INSERT INTO t VALUES(1000)"), HasSubstr("CHECK"));
}

const std::string kSearchedTable =
    "CREATE VIRTUAL TABLE f USING fts5(a, b);"
    "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 300) "
    "INSERT INTO f SELECT 'all w' || (i % 7) || ' w' || (i % 31), "
    "substr('w1 w2 w3 w4 w5 w6 w1 w2', 1, i % 24) FROM n;";

TEST(SqliteRounding, RanksAreSqlitesOwnBeforeTheUpgradeAndAsGoodAfterIt) {
  EntryDriver before(kSearchedTable, {.simulated = true}, 9);
  EntryDriver after(kSearchedTable);
  Outsider plain(":memory:");
  plain.run(kSearchedTable.c_str());
  for (const std::string search : {"all", "w1", "w30 OR w2", "w2*", "b:\"w3 w4\" all"}) {
    for (const std::string rank : {"rank", "bm25(f, 2.5)", "bm25(f, 0, 7, 9)"}) {
      const std::string ranks = absl::StrCat(" FROM (SELECT ", rank, " AS r FROM f WHERE f MATCH '",
                                             search, "' LIMIT 999)");
      const std::string exact = "SELECT group_concat(quote(r))" + ranks;
      EXPECT_EQ(before.value(exact), plain.run(exact.c_str())) << exact;
      const std::string rounded = "SELECT group_concat(printf('%.9e', r))" + ranks;
      EXPECT_EQ(after.value(rounded), plain.run(rounded.c_str())) << rounded;
    }
  }
}

// In a table of single words, a rank is the logarithm in the formula and nothing else.
TEST(SqliteRounding, ARankIsTheNearestDoubleInEntriesAndQueries) {
  EntryDriver own(
      "CREATE VIRTUAL TABLE f USING fts5(a);"
      "WITH RECURSIVE n(i) AS (VALUES(0) UNION ALL SELECT i + 1 FROM n WHERE i < 399) "
      "INSERT INTO f SELECT 'w' || CAST(sqrt(i) AS INTEGER) FROM n");
  for (int word = 0; word < 20; ++word) {
    const Quad hits = 2 * word + 1;
    const auto nearest = static_cast<double>(-quad_log((400 - hits + 0.5) / (hits + 0.5)));
    const std::string sql = "SELECT rank FROM f('w" + std::to_string(word) + "') ORDER BY rank";
    own.apply([=](Sqlite& db) {
      EXPECT_EQ(db.first<double>(sql), nearest) << sql;
      return "";
    });
    EXPECT_EQ(own.sql_view()->first<double>(sql), nearest) << sql;
  }
}

// IEEE 754 fixes additions of doubles. A `long double` has another width on each architecture, and
// would keep both halves here. So would the compensated sums of SQLite 3.43, which are alike too.
TEST(SqliteRounding, SumsUseNoWiderTypeThanDouble) {
  EntryDriver own("CREATE TABLE t(x); INSERT INTO t VALUES(1 << 53), (0.5), (0.5), (-1 << 53)");
  const std::string sum = sqlite3_libversion_number() < 3'043'000 ? "0.0" : "1.0";
  for (const std::string call : {"sum(x)", "total(x)", "4 * avg(x)"}) {
    EXPECT_EQ(own.value("SELECT " + call + " FROM t"), sum) << call;
  }
}

}  // namespace
}  // namespace synod::testing
