#include "sqlite/entry/temporaries.hpp"

#include <absl/strings/str_cat.h>

#include "sqlite/connection.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {

SqlTemporaries::SqlTemporaries(SqlConnection& writer) : writer_(writer) {
  // A query would open the temporary database.
  if (sqlite3_db_filename(writer_.handle(), "temp") == nullptr) return;
  for (const Object& object : of_entry()) lasting_.insert(object.name);
}

std::vector<SqlTemporaries::Object> SqlTemporaries::of_entry() {
  std::vector<Object> objects;
  writer_.scan_own(
      "SELECT type, name, name COLLATE NOCASE IN (SELECT name FROM main.sqlite_schema) "
      "FROM sqlite_temp_master WHERE type != 'index' ORDER BY rowid",
      {}, [&](const SqlRow& row) {
        Object object{row.get<std::string>(0), row.get<std::string>(1), row.get<bool>(2)};
        if (!lasting_.contains(object.name)) objects.push_back(std::move(object));
        return true;
      });
  return objects;
}

std::string SqlTemporaries::objection() {
  for (const Object& object : of_entry()) {
    if (object.name.starts_with("sqlite_")) {
      return "a temporary table cannot have AUTOINCREMENT or statistics: use an ordinary one";
    }
    if (object.type == "trigger" || object.hides_another) {
      return absl::StrCat("the temporary ", object.type, " ", object.name,
                          " cannot outlast its entry: drop it in the same transaction");
    }
  }
  return {};
}

void SqlTemporaries::drop() {
  // A module releases its tables at a savepoint, and a virtual table takes its own with it.
  writer_.run_own("SAVEPOINT synod");
  for (const Object& object : of_entry()) {
    writer_.run_own(
        absl::StrCat("DROP ", object.type, " IF EXISTS temp.", quoted_name(object.name)));
  }
  writer_.run_own("RELEASE synod");
}

}  // namespace synod::detail
