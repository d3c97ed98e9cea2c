#include "sql/counters.hpp"

#include <sqlite3.h>

#include <absl/strings/str_cat.h>

namespace sql {

synod::SqlStatement Counters::pragma() const {
  return {absl::StrCat("PRAGMA synod_counters = '", row_id_, " ", changes_, " ", total_, "'")};
}

// A rollback undoes the rows, but not the counters.
std::vector<synod::SqlStatement> Counters::writes_for_format_9() const {
  if (row_id_ == 0 && changes_ == 0) return {};
  std::vector<synod::SqlStatement> statements = {
      {"PRAGMA synod_steps_max = 0"},
      {"SAVEPOINT synod_counters"},
      {"CREATE TABLE synod_counters (a)"},
      {"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) "
       "REPLACE INTO synod_counters (rowid) SELECT ? FROM n",
       {changes_, row_id_}}};
  if (changes_ == 0) statements.push_back({"DELETE FROM synod_counters WHERE 0"});
  statements.push_back({"ROLLBACK TO synod_counters"});
  statements.push_back({"RELEASE synod_counters"});
  statements.push_back({absl::StrCat("PRAGMA synod_steps_max = ", synod::kSqlStepsMax)});
  return statements;
}

synod::SqlStatement Counters::question() {
  return {"SELECT last_insert_rowid(), changes(), total_changes()"};
}

void Counters::take_from(synod::SqlOutcome& outcome) {
  // As in SQLite, a statement that has violated a constraint has changed no row.
  if ((outcome.error_code & 0xff) == SQLITE_CONSTRAINT) changes_ = 0;
  if (outcome.error_code != 0) return;
  const std::vector<synod::SqlValue>& row = outcome.results.back().table.rows.at(0);
  row_id_ = std::get<std::int64_t>(row.at(0));
  changes_ = std::get<std::int64_t>(row.at(1));
  total_ = std::get<std::int64_t>(row.at(2));
  outcome.results.pop_back();
}

}  // namespace sql
