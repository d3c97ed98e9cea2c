// Parameters, columns, savepoints, digests, and queries from outside the program.
#include <cstring>
#include <set>

#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {
namespace {

using ::testing::ElementsAre;

TEST(SqliteQueries, ValuesComeBackAsTheyWereBound) {
  SqliteDriver own = sqlite_with("");
  const std::string text("a\0b", 3);
  const Bytes bytes = {std::byte(0), std::byte(255)};
  const auto row = own.sql().first<std::int64_t, bool, double, std::string, Bytes, SqlValue>(
      "SELECT ?, ?, ?, ?, ?, ?", INT64_MIN, true, 0.5, text, bytes, SqlValue("any"));
  EXPECT_EQ(row, std::tuple(INT64_MIN, true, 0.5, text, bytes, SqlValue("any")));
  EXPECT_EQ(own.sql().first<std::string>(
                "SELECT typeof(?) || typeof(?) || typeof(?) || typeof(?) || typeof(?)",
                std::string_view(), Bytes(), std::nullopt, std::optional<int>(), std::optional(1U)),
            "textblobnullnullinteger");
  EXPECT_THAT(own.sql().query<std::optional<int>>("VALUES(1), (NULL)"),
              ElementsAre(1, std::nullopt));
}

TEST(SqliteQueries, NothingIsConvertedSilently) {
  SqliteDriver own = sqlite_with("");
  Sqlite& sql = own.sql();
  for (const char* select : {"SELECT NULL", "SELECT '1'", "SELECT 1.5", "SELECT 1 << 40"}) {
    EXPECT_EQ(code_of([&] { std::ignore = sql.first<int>(select); }), SQLITE_MISMATCH) << select;
  }
  EXPECT_EQ(code_of([&] { std::ignore = sql.first<std::uint64_t>("SELECT -1"); }), SQLITE_MISMATCH);
  EXPECT_EQ(code_of([&] { sql.execute("SELECT ?", UINT64_MAX); }), SQLITE_MISMATCH);
  EXPECT_EQ(code_of([&] { std::ignore = sql.first<int>("SELECT 1, 2"); }), SQLITE_RANGE);
  EXPECT_EQ(code_of([&] { sql.execute("SELECT ?, ?", 1); }), SQLITE_RANGE);
  EXPECT_EQ(code_of([&] { sql.execute("SELECT 1; SELECT 2"); }), SQLITE_MISUSE);
  EXPECT_EQ(code_of([&] { sql.execute_script({"SELECT 1;\0x", 11}); }), SQLITE_MISUSE);
  EXPECT_EQ(code_of([&] { sql.execute("SELECT 1; -- The end."); }), SQLITE_OK);
  EXPECT_TRUE(own->trouble().ok());
}

TEST(SqliteQueries, ExecuteCountsOnlyTheChangesOfItsStatement) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a)");
  EXPECT_EQ(own.sql().execute("INSERT INTO t VALUES(1), (2)"), 2);
  EXPECT_EQ(own.sql().execute("CREATE TABLE u(a)"), 0);
  EXPECT_EQ(own.sql().execute("DELETE FROM t WHERE a = 3"), 0);
}

TEST(SqliteQueries, ExecuteDoesNotCountWhatAModuleWrites) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a); CREATE VIRTUAL TABLE f USING fts5(a)");
  for (const char* sql : {"CREATE UNIQUE INDEX i ON t(a)", "DELETE FROM t WHERE a = 3",
                          "WITH w AS (SELECT 1) SELECT * FROM f('word')"}) {
    EXPECT_EQ(own.sql().execute("; /**/ WITH w AS (SELECT 'word') INSERT INTO f SELECT * FROM w"),
              1);
    // The module keeps this in memory, and writes it during a later statement.
    own.sql().execute("INSERT INTO f VALUES('word')");
    EXPECT_EQ(own.sql().execute(sql), 0) << sql;
  }
}

TEST(SqliteQueries, AScanMayRunItsOwnTextAndOverflowTheCache) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a); INSERT INTO t VALUES(1), (2), (3)");
  const char* select = "SELECT a FROM t WHERE a >= ?";
  std::vector<std::size_t> sizes;
  own.sql().scan(
      [&](const SqlRow& row) {
        for (int i = 0; i < 300; ++i) own.sql().execute("SELECT " + std::to_string(i));
        sizes.push_back(own.sql().query<int>(select, row.get<int>(0)).size());
        return sizes.size() < 2;
      },
      select, 1);
  EXPECT_THAT(sizes, ElementsAre(3, 2));
}

TEST(SqliteQueries, AViolatedConstraintLeavesTheOtherEntriesAlone) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a PRIMARY KEY); CREATE TABLE u(a REFERENCES t)");
  Sqlite& sql = own.sql();
  sql.execute("INSERT INTO t VALUES(1)");
  EXPECT_THAT([&] { sql.execute("INSERT INTO t VALUES(2), (1)"); },
              ::testing::Throws<SqlError>(::testing::Property(&SqlError::is_constraint, true)));
  EXPECT_EQ(code_of([&] { std::ignore = sql.first<int>("INSERT INTO u VALUES(7) RETURNING a"); }),
            SQLITE_CONSTRAINT_FOREIGNKEY);
  own.commit();
  EXPECT_THAT(own.sql_view()->query<int>("SELECT a FROM t UNION SELECT a FROM u"), ElementsAre(1));
}

TEST(SqliteQueries, ASavepointUndoesItsChangesUnlessItIsKept) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a)");
  const auto insert = [&](int value, bool keeps, absl::FunctionRef<void()> inside) {
    Sqlite::Savepoint savepoint(own.sql());
    own.sql().execute("INSERT INTO t VALUES(?)", value);
    inside();
    if (keeps) savepoint.keep();
  };
  insert(1, true, [&] { insert(2, false, [] {}); });
  insert(3, false, [&] { insert(4, true, [] {}); });
  EXPECT_THROW(insert(5, true, [&] { own.sql().execute("nonsense"); }), SqlError);
  own.commit();
  EXPECT_THAT(own.sql_view()->query<int>("SELECT a FROM t"), ElementsAre(1));
}

TEST(SqliteQueries, TheDigestSeesTypesAndTheSchemaAndTheOpenTransaction) {
  SqliteDriver own = sqlite_with(R"(CREATE TABLE "a""b"(a); INSERT INTO "a""b" VALUES(0))");
  std::set<std::uint64_t> digests = {own.sql().digest()};
  for (const char* change :
       {R"(UPDATE "a""b" SET a = NULL)", R"(UPDATE "a""b" SET a = '')",
        R"(UPDATE "a""b" SET a = x'')", R"(INSERT INTO "a""b" VALUES(x''), (x''))",
        R"(CREATE INDEX i ON "a""b"(a))"}) {
    own.sql().execute(change);
    EXPECT_TRUE(digests.insert(own.sql().digest()).second) << change;
  }
  const std::uint64_t last = own.sql().digest();
  own.commit();
  EXPECT_EQ(own.digest(), last);
}

TEST(SqliteQueries, TheDigestDoesNotDependOnWhereTransactionsEnd) {
  const auto digest = [](bool commits_each) {
    SqliteDriver own = sqlite_with(
        "CREATE VIRTUAL TABLE t USING fts5(a); CREATE VIRTUAL TABLE r USING rtree(id, x, y)");
    for (const char* word : {"one", "two", "three"}) {
      own.sql().execute("INSERT INTO t VALUES(?)", word);
      if (!commits_each) continue;
      own.commit({own.head(std::strlen(word), "row")});
      own.begin();
    }
    own.commit();
    EXPECT_EQ(own.sql_view()->first<int>("SELECT rowid FROM t WHERE t MATCH 'two'"), 2);
    return own.digest();
  };
  EXPECT_EQ(digest(true), digest(false));
}

TEST(SqliteQueries, ConfigureServesEachConnection) {
  const auto add_collation = [](sqlite3* handle) {
    sqlite3_create_collation(handle, "same", SQLITE_UTF8, nullptr,
                             [](void*, int, const void*, int, const void*) { return 0; });
  };
  SqliteDriver own = sqlite_with("", {.simulated = true, .configure = add_collation});
  own.expect(own->clear());
  EXPECT_EQ(own.sql().first<bool>("SELECT 'a' = 'b' COLLATE same"), true);
  EXPECT_EQ(own.sql_view()->first<bool>("SELECT 'a' = 'b' COLLATE same"), true);
}

TEST(SqliteTable, HasNamesEvenWithoutRows) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a, b); INSERT INTO t VALUES(1, NULL), ('x', 0.5)");
  const auto view = own.sql_view();
  const std::vector<SqlValue> parameters = {"x"};
  EXPECT_THAT(view->table("SELECT * FROM t WHERE a = ?", {}, parameters).rows,
              ElementsAre(ElementsAre(SqlValue("x"), SqlValue(0.5))));
  EXPECT_THAT(view->table("SELECT a, b AS c FROM t WHERE 0").columns, ElementsAre("a", "c"));
}

TEST(SqliteTable, ALimitEndsTheQueryButNotTheView) {
  SqliteDriver own = opened_sqlite();
  own.write("key", "old");
  const auto view = own.sql_view();
  own.write("key", "new");
  const std::string endless = "WITH n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n) SELECT ";
  const auto run = [&](const std::string& sql, std::chrono::milliseconds time) {
    return code_of([&] { std::ignore = view->table(sql, {time, 1000}); });
  };
  EXPECT_EQ(run(endless + "max(i) FROM n", {}), SQLITE_INTERRUPT);
  EXPECT_EQ(run(endless + "i FROM n", std::chrono::hours(1)), SQLITE_TOOBIG);
  EXPECT_EQ(run("SELECT length(randomblob(2000000))", std::chrono::hours(1)), SQLITE_TOOBIG);
  EXPECT_TRUE(view->trouble().ok());
  EXPECT_EQ(own.get(*view, "key"), "old");
  EXPECT_EQ(view->first<int>("SELECT length(randomblob(2000000))"), 2000000);
}

std::string repeated(int count, std::string_view part) {
  std::string text;
  for (int i = 0; i < count; ++i) text += part;
  return text;
}

// Each table uses the one before it twice.
std::string doubling_query(int count) {
  std::string sql = "WITH t0 AS (SELECT 1)";
  for (int i = 1; i <= count; ++i) {
    const std::string last = "t" + std::to_string(i - 1);
    sql += ", t" + std::to_string(i) + " AS (SELECT 1 FROM ";
    sql.append(last).append(" a, ").append(last).append(" b)");
  }
  return sql + " SELECT * FROM t" + std::to_string(count);
}

TEST(SqliteTable, ExpensiveQueriesAreRefused) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a)");
  const auto view = own.sql_view();
  for (const auto& pair : std::vector<std::pair<std::string, int>>{
           {"SELECT printf('%.*c', 2000000000, 'x')", SQLITE_TOOBIG},
           {"SELECT format('%d%%%-5.2000000000c', 1, 'x')", SQLITE_TOOBIG},
           {"SELECT instr(hex(zeroblob(500000)), hex(zeroblob(250000)) || 1)", SQLITE_TOOBIG},
           {"SELECT printf('%s%s', hex(zeroblob(40000)), hex(zeroblob(40000)))", SQLITE_TOOBIG},
           {"SELECT 1" + repeated(999, ", zeroblob(1e5)"), SQLITE_TOOBIG},
           {"SELECT 1 FROM t WHERE a IN (1" + repeated(400'000, ",1") + ")", SQLITE_TOOBIG},
           {doubling_query(25), SQLITE_TOOBIG},
           {doubling_query(5), SQLITE_OK}}) {
    EXPECT_EQ(code_of([&] {
                std::ignore = view->table(pair.first, {.time_max = std::chrono::hours(1)});
              }),
              pair.second)
        << pair.first.substr(0, 70);
  }
  EXPECT_TRUE(view->trouble().ok()) << view->trouble();
  EXPECT_EQ(view->table("SELECT zeroblob(200000)", {.value_bytes_max = 1 << 20}).rows.size(), 1U);
  EXPECT_EQ(view->first<std::string>("SELECT printf('%d%.*c', 2000000000, 2, 'x')"),
            "2000000000xx");
  EXPECT_EQ(view->first<int>("SELECT length(printf('%200000d', 1))"), 200'000);
}

TEST(SqliteTable, OrdinaryQueriesHaveOnlySqlitesOwnLimits) {
  SqliteDriver own = sqlite_with("CREATE TABLE t(a); INSERT INTO t VALUES(1)");
  own.commit();
  const auto view = own.sql_view();
  for (const std::string& sql : std::vector<std::string>{
           "SELECT hex(zeroblob(200)) NOT LIKE '%' || hex(zeroblob(200)) || 1",
           "SELECT 1" + repeated(1999, ", 1"), "SELECT 1" + repeated(300, " * 1"),
           "SELECT 1" + repeated(499, " UNION SELECT 1"), "SELECT 1" + repeated(70'000, " "),
           "SELECT 1 FROM t WHERE a IN (1" + repeated(20'000, ",1") + ")"}) {
    EXPECT_EQ(view->table(sql, {.time_max = std::chrono::hours(1)}).rows.at(0).at(0),
              SqlValue(std::int64_t{1}));
  }
}

TEST(SqliteTable, TheLimitsDoNotApplyToTheSchema) {
  SqliteDriver own = sqlite_with("");
  std::ignore = own.sql_view();  // The next view gets this connection, with its old schema.
  own.sql().execute("CREATE TABLE t(a CHECK (a != '" + repeated(200'000, "x") + "'))");
  own.commit();
  EXPECT_THAT(own.sql_view()->table("SELECT * FROM t").columns, ElementsAre("a"));
}

}  // namespace
}  // namespace synod::testing
