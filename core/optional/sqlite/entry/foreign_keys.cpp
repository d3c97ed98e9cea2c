#include "sqlite/entry/foreign_keys.hpp"

#include <vector>

#include <absl/strings/str_cat.h>

#include "sqlite/connection.hpp"
#include "sqlite/tables.hpp"
#include "sqlite/tokens.hpp"

namespace synod::detail {

SqlForeignKeys::SqlForeignKeys(SqlConnection& writer) : writer_(writer) {
  int is_on = 0;
  sqlite3_db_config(writer_.handle(), SQLITE_DBCONFIG_ENABLE_FKEY, -1, &is_on);
  is_configured_ = is_enforced_ = is_on != 0;
}

// Unlike the pragma, this works inside a transaction.
void SqlForeignKeys::enforce(bool is_on) {
  if (std::exchange(is_enforced_, is_on) == is_on) return;
  sqlite3_db_config(writer_.handle(), SQLITE_DBCONFIG_ENABLE_FKEY, int(is_on), nullptr);
}

void SqlForeignKeys::set_enforced(std::string_view value, std::uint64_t statement) {
  const bool is_on = is_among(value, {"on", "yes", "true", "1"});
  if (!is_on && !is_among(value, {"off", "no", "false", "0"})) {
    throw SqlError(SQLITE_ERROR, "foreign_keys must be ON or OFF");
  }
  if (!is_on && is_enforced_) turned_off_by_ = statement;
  enforce(is_on);
}

void SqlForeignKeys::before_drop(const std::string& table) {
  has_dropped_after_alter_ = has_altered_;
  if (!is_enforced_) return count_violations_once();
  std::vector<std::pair<std::string, std::string>> references;
  writer_.scan_own(
      R"(SELECT s.name, k."from" FROM sqlite_schema s, pragma_foreign_key_list(s.name) k
         WHERE s.type = 'table' AND s.name != ?1 COLLATE NOCASE AND k."table" = ?1 COLLATE NOCASE
         AND k.on_delete IN ('CASCADE', 'SET NULL', 'SET DEFAULT') ORDER BY 1, 2)",
      {SqlParameter(table)}, [&](const SqlRow& row) {
        references.emplace_back(row.get<std::string>(0), row.get<std::string>(1));
        return true;
      });
  for (const auto& [child, column] : references) {
    const std::string sql = absl::StrCat("SELECT 1 FROM ", quoted_name(child), " WHERE ",
                                         quoted_name(column), " NOT NULL");
    if (!first_number(writer_, sql).has_value()) continue;
    throw SqlError(SQLITE_AUTH,
                   absl::StrCat("dropping ", table, " would delete or change rows of ", child,
                                ": run PRAGMA foreign_keys = OFF before it in the same entry, or "
                                "delete its rows first"));
  }
}

// SQLite announces the drop, then the actions of the keys, and then a write to the schema's table.
const char* SqlForeignKeys::refusal_of_cascade(const SqlAction& action) {
  if (action.code == SQLITE_DROP_TABLE) being_dropped_ = action.first;
  if (!being_dropped_ || (action.code != SQLITE_DELETE && action.code != SQLITE_UPDATE) ||
      action.first == *being_dropped_ || action.first.starts_with("sqlite_stat")) {
    return nullptr;
  }
  being_dropped_.reset();
  if (action.first.starts_with("sqlite_")) return nullptr;
  return "dropping this table could delete or change rows of another: use execute(), not handle()";
}

void SqlForeignKeys::before_alter() {
  has_altered_ = true;
  count_violations_once();
}

void SqlForeignKeys::count_violations_once() {
  if (is_configured_ && !is_enforced_ && !violations_) violations_ = count_violations();
}

void SqlForeignKeys::after_write(std::uint64_t statement) {
  if (!has_deferred_violation()) {
    violated_by_ = 0;
  } else if (violated_by_ == 0) {
    violated_by_ = statement;
  }
}

bool SqlForeignKeys::has_deferred_violation() const {
  int violated = 0;
  int unused = 0;
  sqlite3_db_status(writer_.handle(), SQLITE_DBSTATUS_DEFERRED_FKS, &violated, &unused, 0);
  return violated != 0;
}

// Nothing if a key names columns that cannot be a parent's.
std::optional<std::int64_t> SqlForeignKeys::count_violations() {
  try {
    return first_number(writer_, "SELECT count(*) FROM pragma_foreign_key_check");
  } catch (const SqlError& error) {
    if (error.code() != SQLITE_ERROR) throw;
    return std::nullopt;
  }
}

std::optional<std::uint64_t> SqlForeignKeys::culprit() {
  if (has_deferred_violation()) return violated_by_;
  if (violations_ && count_violations().value_or(INT64_MAX) > *violations_) return turned_off_by_;
  violations_.reset();
  return std::nullopt;
}

const char* SqlForeignKeys::advice(bool may_name_renames) const {
  if (has_deferred_violation()) return "";
  if (may_name_renames && has_dropped_after_alter_) {
    return ": even with the keys off, DROP and ALTER TABLE must leave no new violation. If you "
           "have "
           "renamed a table away, the keys of other tables have followed it: run PRAGMA "
           "legacy_alter_table = ON first, or create the new table under another name, drop the "
           "old one, and rename the new one";
  }
  return ": even with the keys off, DROP and ALTER TABLE must leave no new violation. Make the "
         "whole change in one transaction, or drop the child tables first";
}

// SQLite only counts violations. If an entry has also mended older ones, the count is negative, and
// would hide those of later entries in this node's transaction. Orphans raise it to zero.
void SqlForeignKeys::end_entry(bool has_deferred_keys) {
  if (!has_deferred_keys) return;
  enforce(true);
  writer_.run_own(
      "CREATE TEMP TABLE IF NOT EXISTS synod_orphans(id INTEGER PRIMARY KEY, "
      "parent REFERENCES synod_orphans DEFERRABLE INITIALLY DEFERRED)");
  while (!has_deferred_violation())
    writer_.run_own("INSERT INTO temp.synod_orphans VALUES(NULL, 0)");
  writer_.run_own(
      "DELETE FROM temp.synod_orphans WHERE id = (SELECT max(id) FROM temp.synod_orphans)");
}

void SqlForeignKeys::reset() {
  enforce(is_configured_);
  turned_off_by_ = violated_by_ = 0;
  has_altered_ = has_dropped_after_alter_ = false;
  being_dropped_.reset();
  violations_.reset();
}

}  // namespace synod::detail
