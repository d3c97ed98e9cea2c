#include "sqlite/tools/schema_warnings.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include <absl/functional/function_ref.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include "sqlite/functions/functions.hpp"
#include "sqlite/guard.hpp"
#include "sqlite/tables.hpp"
#include "sqlite/tokens.hpp"

namespace synod::sqlite_tool {
namespace {

using detail::is_among;
using detail::is_word;
using detail::take_word;

struct SchemaObject {
  std::string type;
  std::string name;
  std::string table;  // To which it belongs.
  std::string sql;
  bool is_virtual;
};
using Schema = std::vector<SchemaObject>;

Schema read_schema(PlainConnection& file) {
  Schema schema;
  for (const std::vector<std::string>& row : file.rows(
           "SELECT type, name, tbl_name, sql, type = 'table' AND rootpage = 0 FROM sqlite_schema "
           "WHERE sql NOT NULL AND substr(name, 1, 7) != 'sqlite_' ORDER BY rowid")) {
    schema.push_back({row[0], row[1], row[2], row[3], row[4] == "1"});
  }
  return schema;
}

// Whether a token between the parentheses of a call is `text`. `rest` follows the first of them.
bool has_argument(std::string_view rest, std::string_view text) {
  for (int depth = 1; depth > 0 && !rest.empty();) {
    const std::string_view token = take_word(rest);
    depth += int(token == "(") - int(token == ")");
    if (depth == 1 && is_word(detail::unquoted(token), text)) return true;
  }
  return false;
}

// Whether a write may make the object call the function; with `text`, only with that argument.
bool calls(const SchemaObject& object, std::string_view function, std::string_view text = "") {
  if (object.type == "view") return false;
  std::string_view rest = object.sql;
  for (std::string_view last; !rest.empty();) {
    const std::string_view token = take_word(rest);
    const bool is_call = token == "(" && is_word(detail::unquoted(last), function);
    if (is_call && (text.empty() || has_argument(rest, text))) return true;
    last = token;
  }
  return false;
}

bool uses_time_zone(const SchemaObject& object) {
  return std::ranges::any_of(detail::kDateFunctions, [&](const char* function) {
    return calls(object, function, "localtime") || calls(object, function, "utc");
  });
}

bool asks_for_build(const SchemaObject& object) {
  const auto functions = {"sqlite_version", "sqlite_source_id", "sqlite_compileoption_get",
                          "sqlite_compileoption_used", "fts5_source_id"};
  return std::ranges::any_of(functions, [&](const char* name) { return calls(object, name); });
}

// The statement that a trigger waits for, such as "INSERT".
std::string_view event_of(const SchemaObject& trigger) {
  for (std::string_view rest = trigger.sql; !rest.empty();) {
    const std::string_view token = take_word(rest);
    if (is_among(token, {"insert", "update", "delete"})) return token;
  }
  return {};
}

bool takes_statement(const Schema& schema, const SchemaObject& object, std::string_view verb) {
  if (object.type == "table") return !object.is_virtual;
  return std::ranges::any_of(schema, [&](const SchemaObject& each) {
    return each.type == "trigger" &&
           sqlite3_stricmp(each.table.c_str(), object.name.c_str()) == 0 &&
           is_word(event_of(each), verb);
  });
}

// SQLite compiles the defaults, checks, indexes, foreign keys and triggers with each statement. So
// it names what they lack. Empty if it has no complaint.
std::string complaint_about_use(PlainConnection& file, const Schema& schema,
                                const SchemaObject& object) {
  const std::string name = detail::quoted_name(object.name);
  if (std::string text = file.complaint_about("SELECT * FROM " + name); !text.empty()) return text;
  std::vector<std::string> assignments;
  for (const std::vector<std::string>& column : file.rows("PRAGMA table_info(" + name + ")")) {
    assignments.push_back(detail::quoted_name(column[1]) + " = ?1");
  }
  const std::map<std::string_view, std::string> writes = {
      {"insert", "INSERT INTO " + name + " DEFAULT VALUES"},
      {"update", "UPDATE " + name + " SET " + absl::StrJoin(assignments, ", ")},
      {"delete", "DELETE FROM " + name}};
  for (const auto& [verb, sql] : writes) {
    std::string text = takes_statement(schema, object, verb) ? file.complaint_about(sql) : "";
    if (!text.empty()) return text;
  }
  return {};
}

bool has_largest_row_id(PlainConnection& file, const SchemaObject& object) {
  if (object.type != "table" || object.is_virtual) return false;
  const std::string search = absl::StrCat("SELECT 1 FROM ", detail::quoted_name(object.name),
                                          " WHERE _rowid_ = ", INT64_MAX);
  return file.complaint_about(search).empty() && !file.first(search).empty();
}

// The search reads the whole table, so a small file is spared it.
bool has_oversized_row(PlainConnection& file, const SchemaObject& object) {
  // SQLite limits the depth of an expression, so the sum has parts of so many columns.
  constexpr std::size_t kColumnsPerPart = 100;
  const std::uint64_t file_bytes =
      std::stoull(file.first("PRAGMA page_count")) * std::stoull(file.first("PRAGMA page_size"));
  if (object.type != "table" || object.is_virtual || file_bytes <= kSqlBytesMax) return false;
  const std::string name = detail::quoted_name(object.name);
  std::string search = "SELECT 1 FROM " + name + " WHERE (0";
  std::size_t count = 0;
  for (const std::vector<std::string>& column : file.rows("PRAGMA table_xinfo(" + name + ")")) {
    const bool is_stored = column[6] != "2";
    if (!is_stored) continue;
    absl::StrAppend(&search, ++count % kColumnsPerPart == 0 ? ") + (" : " + ",
                    "ifnull(length(CAST(", detail::quoted_name(column[1]), " AS BLOB)), 0)");
  }
  absl::StrAppend(&search, ") > ", kSqlBytesMax, " LIMIT 1");
  return file.complaint_about(search).empty() && !file.first(search).empty();
}

}  // namespace

std::vector<std::string> warnings_about_schema(PlainConnection& file) {
  const Schema schema = read_schema(file);
  std::vector<std::string> warnings;
  const auto warn = [&](const std::string& text, absl::FunctionRef<bool(const SchemaObject&)> is) {
    std::vector<std::string> names;
    for (const SchemaObject& object : schema) {
      if (is(object)) names.push_back(object.name);
    }
    if (!names.empty()) warnings.push_back(text + " in: " + absl::StrJoin(names, ", "));
  };
  warn(
      "a write fails if it needs 'localtime' or 'utc', which differ between nodes. Write an offset "
      "such as '+2 hours'",
      uses_time_zone);
  for (const char* function : detail::kDateFunctions) {
    const auto derives = [&](const auto& each) { return detail::derives_with(each.sql, function); };
    if (std::ranges::none_of(schema, derives)) continue;
    warn(absl::StrCat("a write fails if it gives 'now' to ", function,
                      "(), because an index or a generated column uses that function. Write "
                      "CURRENT_TIMESTAMP for 'now'"),
         [&](const SchemaObject& object) { return calls(object, function, "now"); });
  }
  warn(
      "a write fails if it asks for SQLite's version or options, which differ between nodes. Write "
      "a constant",
      asks_for_build);
  warn(
      "a default with last_insert_rowid() fails, unless its entry has inserted a row before. Pass "
      "the id instead",
      [](const auto& object) {
        return object.type == "table" && calls(object, "last_insert_rowid");
      });
  warn(absl::StrCat("a value or a row has more than ", kSqlBytesMax,
                    " bytes, so queries cannot read it, and entries only after PRAGMA "
                    "synod_bytes_max = N. Split it"),
       [&](const SchemaObject& object) { return has_oversized_row(file, object); });
  warn(
      absl::StrCat(
          "an insert without an id fails, because SQLite would choose one at random. Lower the id ",
          INT64_MAX),
      [&](const SchemaObject& object) { return has_largest_row_id(file, object); });
  file.run("PRAGMA foreign_keys = ON");
  for (const SchemaObject& object : schema) {
    if (object.type != "table" && object.type != "view") continue;
    const std::string complaint = complaint_about_use(file, schema, object);
    if (complaint.empty()) continue;
    warnings.push_back(
        absl::StrCat("statements on ", object.name, " fail (", complaint,
                     "). Define your own functions, collations and modules in "
                     "SqliteOptions::configure, and correct or turn off a broken foreign key"));
  }
  return warnings;
}

}  // namespace synod::sqlite_tool
