#include "sqlite/functions/rounding.hpp"

#include <algorithm>
#include <span>
#include <string_view>

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include "sqlite/connection.hpp"
#include "sqlite/functions/functions.hpp"
#include "sqlite/guard.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

using RunForTexts = absl::FunctionRef<SqlTextRows(const std::string&)>;

// The row's first byte. The obstacle follows the second one.
constexpr char kAlikeMark = 1;
constexpr char kBlockedMark = 2;

bool derives_inexactly(std::string_view sql) {
  return std::ranges::any_of(inexact_functions(), [sql](std::string_view function) {
    return derives_with(sql, function);
  });
}

// It restores the option when it ends.
auto without_option(sqlite3* handle, int option) {
  int was_on = 0;
  sqlite3_db_config(handle, option, -1, &was_on);
  sqlite3_db_config(handle, option, 0, nullptr);
  return absl::Cleanup([=] { sqlite3_db_config(handle, option, was_on, nullptr); });
}

// Any UPDATE computes all stored columns of its row anew, but changes an index only if that depends
// on a column that it sets. So a stale value would later part from its index, and this sets all.
void recompute_stored_columns(sqlite3* handle, const std::string& table, RunForTexts run) {
  const std::string columns = absl::StrCat("SELECT name FROM pragma_table_xinfo('",
                                           absl::StrReplaceAll(table, {{"'", "''"}}), "') WHERE ");
  if (run(columns + "hidden = 3").empty()) return;
  std::vector<std::string> assignments;
  for (const std::vector<std::string>& column : run(columns + "hidden = 0")) {
    assignments.push_back(absl::StrCat(quoted_name(column[0]), " = ", quoted_name(column[0])));
  }
  const auto triggers = without_option(handle, SQLITE_DBCONFIG_ENABLE_TRIGGER);
  const auto keys = without_option(handle, SQLITE_DBCONFIG_ENABLE_FKEY);
  run(absl::StrCat("UPDATE OR ABORT ", quoted_name(table), " SET ",
                   absl::StrJoin(assignments, ", ")));
}

SqlTextRows run_own_for_texts(SqlConnection& connection, const std::string& sql) {
  SqlTextRows rows;
  connection.scan_own(sql, {}, [&](const SqlRow& row) {
    std::vector<std::string>& texts = rows.emplace_back(row.size());
    for (int column = 0; column < row.size(); ++column) {
      texts[column] = row.get<std::string>(column);
    }
    return true;
  });
  return rows;
}

}  // namespace

// The indexes come first, because an UPDATE must find a row's entries in them.
void recompute_inexact_values(sqlite3* handle, RunForTexts run) {
  SqlTextRows objects = run("SELECT type, name, sql FROM sqlite_schema WHERE sql NOT NULL");
  std::erase_if(objects, [](const auto& object) { return !derives_inexactly(object[2]); });
  for (const std::vector<std::string>& object : objects) {
    run("REINDEX main." + quoted_name(object[1]));
  }
  for (const std::vector<std::string>& object : objects) {
    if (object[0] == "table") recompute_stored_columns(handle, object[1], run);
  }
}

SqlRounding::Kind SqlRounding::kind() {
  if (kind_) return *kind_;
  if (!has_sql_head_table(connection_)) return Kind::kNative;
  const Payload row = read_sql_head_row(connection_, kRoundingRow);
  if (row.text().empty()) return kind_.emplace(Kind::kNative);
  obstacle_ = row.text().substr(1);
  return kind_.emplace(row.text().front() == kAlikeMark ? Kind::kAlike : Kind::kBlocked);
}

// Whether it is blocked depends only on the data, so all nodes agree.
void SqlRounding::convert() {
  if (kind() != Kind::kNative) return;
  const bool has_checks = first_number(connection_, "PRAGMA ignore_check_constraints") == 0;
  const absl::Cleanup restore = [&] {
    if (has_checks) connection_.force("PRAGMA ignore_check_constraints = OFF");
    forget();
  };
  connection_.force("PRAGMA ignore_check_constraints = ON");
  kind_ = Kind::kAlike;
  std::string row(1, kAlikeMark);
  connection_.run_own("SAVEPOINT synod_rounding");
  try {
    recompute_inexact_values(connection_.handle(), [this](const std::string& sql) {
      return run_own_for_texts(connection_, sql);
    });
  } catch (const SqlError& error) {
    connection_.require_no_trouble();
    connection_.run_own("ROLLBACK TO synod_rounding");
    row = std::string(1, kBlockedMark) + error.what();
  }
  connection_.run_own("RELEASE synod_rounding");
  write_sql_head_row(connection_, kRoundingRow, std::as_bytes(std::span(row)));
}

void SqlRounding::unblock() {
  if (kind() != Kind::kBlocked) return;
  write_sql_head_row(connection_, kRoundingRow, {});
  forget();
}

}  // namespace synod::detail
