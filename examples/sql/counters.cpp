#include "sql/counters.hpp"

#include <vector>

#include <sqlite3.h>

#include <absl/strings/str_cat.h>

namespace sql {

synod::SqlStatement Counters::pragma() const {
  return {absl::StrCat("PRAGMA synod_counters = '", row_id_, " ", changes_, " ", total_, "'")};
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
