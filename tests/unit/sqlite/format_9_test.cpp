// Until a cluster is upgraded, its entries have the results and the texts of release 0.3, whose
// nodes may apply them too. Never change an expected value here.
#include <synod/sql_state.hpp>
#include <synod/state.hpp>

#include "unit/sqlite/entry_driver.hpp"

namespace synod::testing {
namespace {

constexpr const char* kTablesOfFormat9 =
    "CREATE TABLE t(id INTEGER PRIMARY KEY, a); CREATE TABLE child(t REFERENCES t);"
    "INSERT INTO t VALUES(1, 1); INSERT INTO child VALUES(1)";

// The error, or the first value of the last result.
std::string outcome_of(EntryDriver& own, const std::vector<SqlStatement>& statements) {
  return own.apply([statements](Sqlite& db) {
    const SqlOutcome outcome = SqlState().apply({}, SqlTransaction(statements), db);
    if (outcome.error_code != 0 || outcome.results.back().table.rows.empty()) return outcome.error;
    const SqlValue& value = outcome.results.back().table.rows.front().front();
    return std::holds_alternative<std::string>(value) ? std::get<std::string>(value) : "no text";
  });
}

TEST(SqliteFormat9, EachEntryThatFormat10ChangesKeepsItsOutcome) {
  const std::string of_node =
      "this pragma concerns one node's file or connection: set it in SqliteOptions::configure, "
      "leave it out if it changes no result, or read it with `sqlite3 -readonly FILE`";
  const std::string of_head = "the table synod_head belongs to Synod";
  const std::vector<std::pair<std::vector<SqlStatement>, std::string>> outcomes = {
      {{{"SELECT '' || length(zeroblob(9e8))"}}, "900000000"},
      {{{"SELECT zeroblob(2e9)"}}, "string or blob too big"},
      {{{"SELECT zeroblob(2e6)"}}, "the result exceeds 1048576 bytes"},
      {{{"INSERT INTO t(a) VALUES(zeroblob(35e6)), (zeroblob(35e6))"}}, ""},
      {{{"INSERT INTO t VALUES(9223372036854775807, 0), (1 << 40, 0)"}}, ""},
      {{{"SELECT '' || last_insert_rowid()"}}, "0"},
      {{{"SELECT '' || sqlite_compileoption_used('no such option')"}}, "0"},
      {{{"PRAGMA synod_bytes_max = 0"}}, of_node},
      {{{"PRAGMA synod_counters = '1 1 1'"}}, of_node},
      {{{"PRAGMA synod_nothing"}}, of_node},
      {{{"PRAGMA journal_mode = WAL"}}, of_node},
      {{{"PRAGMA encoding"}}, of_node},
      {{{"PRAGMA integrity_check"}},
       "this pragma checks one node's file: run it with `sqlite3 -readonly FILE`"},
      {{{"DROP TABLE synod_head"}}, of_head},
      {{{"PRAGMA table_info(synod_head)"}}, of_head},
      {{{"CREATE TEMP TABLE u(a)"}},
       "temporary tables, views and triggers would not be replicated: create an ordinary one, and "
       "drop it afterwards"},
      {{{"PRAGMA foreign_keys = OFF"}, {"ALTER TABLE t RENAME TO old"}, {"DROP TABLE old"}},
       "FOREIGN KEY constraint failed: even with the keys off, DROP and ALTER TABLE must leave no "
       "new violation. Make the whole change in one transaction, or drop the child tables first"}};
  for (const auto& [statements, outcome] : outcomes) {
    EntryDriver before(kTablesOfFormat9, {.simulated = true}, 9);
    EXPECT_EQ(outcome_of(before, statements), outcome) << statements.front().sql;
    EntryDriver after(kTablesOfFormat9);
    EXPECT_NE(outcome_of(after, statements), outcome) << statements.front().sql;
  }
}

TEST(SqliteFormat9, FunctionsGiveWhatSqlitesOwnGive) {
  EntryDriver own("", {.simulated = true}, 9);
  const char* sql =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 300) "
      "SELECT group_concat(quote(sinh(i / 7.0)) || quote(log10(i)) || quote(log(i, 9)) || "
      "quote(printf(iif(i % 2, '%5.2s|%x', ''), x'4142', i))) FROM n";
  EXPECT_EQ(own.value(sql), Outsider(":memory:").run(sql));
}

// A repeat of the transaction applies the entries before the upgrade again, with their own rules.
TEST(SqliteFormat9, TheRulesChangeAtTheUpgradeAlsoInTheMiddleOfATransaction) {
  EntryDriver own(kTablesOfFormat9, {.simulated = true}, 9);
  EXPECT_EQ(own.run("INSERT INTO t(a) VALUES(length(zeroblob(9e8)) + last_insert_rowid())"), "");
  own.upgrade_to(10);
  EXPECT_NE(own.run("INSERT INTO t(a) VALUES(length(zeroblob(9e8)))"), "");
  EXPECT_EQ(own.value("SELECT sum(a) FROM t"), "900000001");
}

}  // namespace
}  // namespace synod::testing
