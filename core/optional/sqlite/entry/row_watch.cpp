#include "sqlite/entry/row_watch.hpp"

#include <algorithm>
#include <bit>
#include <utility>
#include <vector>

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include "sqlite/connection.hpp"
#include "sqlite/entry/row_hash.hpp"
#include "sqlite/errors.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

// SQLite's messages still fit.
constexpr int kValueLimitAfterObjection = 512;
// SQLite draws a random row id from 1 to 2^62, so only one in 2^38 is below this. Inserts with
// smaller ids need no search for the largest one.
constexpr std::int64_t kRandomRowIdMin = std::int64_t{1} << 24;
constexpr std::int64_t kRandomRowIdMax = std::int64_t{1} << 62;

// A column may have taken any of the row id's three names.
std::string name_of_row_id(SqlConnection& writer, const char* schema, const char* table) {
  for (const char* name : {"_rowid_", "rowid", "oid"}) {
    const char* type = nullptr;
    int is_key = 0;
    writer.check(sqlite3_table_column_metadata(writer.handle(), schema, table, name, &type, nullptr,
                                               nullptr, &is_key, nullptr));
    if (is_key != 0 && sqlite3_stricmp(type, "INTEGER") == 0) return name;
  }
  std::string key = "rowid";
  writer.scan_own(
      "SELECT name FROM pragma_table_info(?, ?) WHERE pk = 1",
      {SqlParameter(std::string_view(table)), SqlParameter(std::string_view(schema))},
      [&](const SqlRow& row) { return key = quoted_name(row.as<std::string>()), false; });
  return key;
}

}  // namespace

SqlRowWatch::SqlRowWatch(SqlConnection& writer)
    : writer_(writer),
      configured_value_limit_(sqlite3_limit(writer.handle(), SQLITE_LIMIT_LENGTH, -1)) {}

void SqlRowWatch::begin(std::uint64_t bytes_max, bool counts_whole_rows) {
  counts_whole_rows_ = counts_whole_rows;
  hash_ = 0;
  bytes_max_ = bytes_max;
  limit_values();
  begin_statement();
  const auto hook = [](void* self, sqlite3* /*handle*/, int operation, const char* schema,
                       const char* table, sqlite3_int64 old_id, sqlite3_int64 row_id) {
    auto& watch = *static_cast<SqlRowWatch*>(self);
    if (watch.writer_.is_own() || watch.has_objection()) return;
    watch.writer_.add_trouble(catch_sql_errors(watch.writer_.path(), [&] {
      watch.count_written_row();
      // REPLACE and triggers can remove the largest id after SQLite has drawn a random one.
      if (operation != SQLITE_INSERT) watch.note_row_id(schema, table, old_id);
      if (operation != SQLITE_DELETE) watch.on_row(operation, schema, table, row_id);
      watch.hash_change(operation, table, operation == SQLITE_DELETE ? old_id : row_id);
      return absl::OkStatus();
    }));
  };
  sqlite3_preupdate_hook(writer_.handle(), hook, this);
  if (!virtual_tables_) find_virtual_tables();
}

void SqlRowWatch::end() {
  sqlite3_preupdate_hook(writer_.handle(), nullptr, nullptr);
  objection_.reset();
  bytes_max_ = 0;
  limit_values();
}

void SqlRowWatch::begin_statement() {
  bytes_ = 0;
  has_largest_row_id_.clear();
  uncounted_.reset();
  queries_of_rows_.clear();
}

void SqlRowWatch::set_bytes_max(const std::string& value) {
  std::uint64_t bytes = 0;
  if (!absl::SimpleAtoi(value, &bytes) || (bytes != 0 && bytes < kBytesMaxMin)) {
    throw SqlError(SQLITE_ERROR, absl::StrCat("synod_bytes_max must be at least ", kBytesMaxMin,
                                              ", or 0 for no limit"));
  }
  bytes_max_ = bytes;
  limit_values();
}

void SqlRowWatch::limit_values() {
  std::uint64_t limit = configured_value_limit_;
  if (bytes_max_ != 0) limit = std::min(limit, bytes_max_);
  sqlite3_limit(writer_.handle(), SQLITE_LIMIT_LENGTH, int(limit));
  if (has_objection()) refuse_large_values();
}

void SqlRowWatch::refuse_large_values() {
  sqlite3_limit(writer_.handle(), SQLITE_LIMIT_LENGTH, kValueLimitAfterObjection);
}

// It keeps the names that it has, because a savepoint may bring them back.
void SqlRowWatch::find_virtual_tables() {
  auto names = std::exchange(virtual_tables_, std::nullopt).value_or(Names());
  writer_.scan_own("SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage = 0", {},
                   [&](const SqlRow& row) { return names.insert(row.get<std::string>(0)), true; });
  virtual_tables_ = std::move(names);
}

void SqlRowWatch::count_row_of(sqlite3_stmt* query) {
  for (int column = 0; column < sqlite3_column_count(query); ++column) {
    bytes_ += stored_size_of(sqlite3_column_value(query, column));
  }
  if (is_over_limit()) throw error_of_limit();
  if (counts_whole_rows_) hash_ += hash_of_row(query);
}

void SqlRowWatch::note_row_id(const char* schema, const char* table, std::int64_t row_id) {
  if (row_id == INT64_MAX) has_largest_row_id_[absl::StrCat(schema, ".", table)] = true;
}

void SqlRowWatch::on_row(int operation, const char* schema, const char* table,
                         std::int64_t row_id) {
  note_row_id(schema, table, row_id);
  if (operation == SQLITE_INSERT && row_id >= kRandomRowIdMin && row_id <= kRandomRowIdMax &&
      has_largest_row_id(schema, table)) {
    return object(SqlError(
        SQLITE_AUTH, absl::StrCat(table, " has a row with the id ", INT64_MAX,
                                  ", after which each node would choose another id at random: "
                                  "lower that id, or give the new row one below ",
                                  kRandomRowIdMin)));
  }
  if (bytes_max_ == 0 || is_index_of_module(table)) return;
  const RowSize row = stored_size_of_row(sqlite3_preupdate_new);
  if (counts_whole_rows_ && row.has_virtual_column && !query_of_row(schema, table).empty()) {
    uncounted_ = {query_of_row(schema, table), row_id};
    return;
  }
  const bool counts_growth = !counts_whole_rows_ && operation == SQLITE_UPDATE;
  const std::uint64_t before = counts_growth ? stored_size_of_row(sqlite3_preupdate_old).bytes : 0;
  bytes_ += std::max(row.bytes, before) - before;
  if (is_over_limit()) object(error_of_limit());
}

// Only some builds of SQLite show their own tables to the hook.
void SqlRowWatch::hash_change(int operation, std::string_view table, std::int64_t row_id) {
  if (!counts_whole_rows_ || has_objection()) return;
  if (is_index_of_module(table) || table.starts_with("sqlite_")) return;
  hash_ += hash_of_change(writer_.handle(), operation, table, row_id);
}

// If a virtual column comes before the INTEGER PRIMARY KEY, the hook of SQLite 3.40 shows the row
// id in place of another value. So with any release, such a row is read once it has been written.
const std::string& SqlRowWatch::query_of_row(const char* schema, const char* table) {
  const auto [known, is_new] = queries_of_rows_.try_emplace(absl::StrCat(schema, ".", table));
  if (!is_new) return known->second;
  std::vector<std::string> stored;
  std::string key;
  bool has_seen_virtual = false;
  writer_.scan_own(
      "SELECT name, hidden = 2, pk FROM pragma_table_xinfo(?1, ?2) WHERE NOT EXISTS "
      "(SELECT 1 FROM pragma_index_list(?1, ?2) WHERE origin = 'pk')",
      {SqlParameter(std::string_view(table)), SqlParameter(std::string_view(schema))},
      [&](const SqlRow& row) {
        const auto [name, is_virtual, is_key] = row.as<std::string, int, int>();
        if (is_virtual == 0) stored.push_back(quoted_name(name));
        if (is_key != 0 && has_seen_virtual) key = quoted_name(name);
        has_seen_virtual = has_seen_virtual || is_virtual != 0;
        return true;
      });
  if (key.empty()) return known->second;
  return known->second = absl::StrCat("SELECT ", absl::StrJoin(stored, ","), " FROM ", schema, ".",
                                      quoted_name(table), " WHERE ", key, " = ?");
}

void SqlRowWatch::count_written_row() {
  if (!uncounted_) return;
  const UncountedRow written = *std::exchange(uncounted_, std::nullopt);
  try {
    writer_.scan_own(written.query, {SqlParameter(written.id)}, [&](const SqlRow& row) {
      for (int column = 0; column < row.size(); ++column)
        bytes_ += size_in_result(row.get<SqlValue>(column));
      return false;
    });
  } catch (const SqlError& error) {
    // Through the handle, the state may have dropped the table since.
    if (error.code() != SQLITE_ERROR) throw;
  }
  if (is_over_limit()) object(error_of_limit());
}

// About what it takes in a record. Whether the hook shows a whole number in a REAL column as an
// integer depends on the release.
std::uint64_t SqlRowWatch::stored_size_of(sqlite3_value* value) const {
  const int type = sqlite3_value_type(value);
  if (type == SQLITE_NULL) return 1;
  if (type == SQLITE_TEXT || type == SQLITE_BLOB) return 2 + sqlite3_value_bytes(value);
  if (type == SQLITE_FLOAT || counts_whole_rows_) return 9;
  return 2 + std::bit_width(std::uint64_t(sqlite3_value_int64(value))) / 8;
}

SqlRowWatch::RowSize SqlRowWatch::stored_size_of_row(ReadValue read) {
  RowSize size;
  for (int column = 0; column < sqlite3_preupdate_count(writer_.handle()); ++column) {
    sqlite3_value* value = nullptr;
    const int code = read(writer_.handle(), column, &value);
    // A generated column that is not stored has no value.
    if (code == SQLITE_RANGE) {
      size.has_virtual_column = true;
      continue;
    }
    if (code != SQLITE_OK) throw SqlError(code, sqlite3_errstr(code));
    size.bytes += stored_size_of(value);
  }
  return size;
}

// What a module writes into its index depends on where this node's transactions have ended.
bool SqlRowWatch::is_index_of_module(std::string_view table) const {
  const std::size_t mark = table.rfind('_');
  return mark != std::string_view::npos && table.substr(mark) != "_content" && virtual_tables_ &&
         virtual_tables_->contains(table.substr(0, mark));
}

bool SqlRowWatch::has_largest_row_id(const char* schema, const char* table) {
  const auto [known, is_new] = has_largest_row_id_.try_emplace(absl::StrCat(schema, ".", table));
  if (!is_new) return known->second;
  const std::string search =
      absl::StrCat("SELECT 1 FROM ", schema, ".", quoted_name(table), " WHERE ",
                   name_of_row_id(writer_, schema, table), " = ", INT64_MAX);
  return known->second = first_number(writer_, search).has_value();
}

SqlError SqlRowWatch::error_of_limit() const {
  return {SQLITE_TOOBIG,
          absl::StrCat("the statement adds more than ", bytes_max_,
                       " bytes: if that is meant, and all disks have room, run PRAGMA "
                       "synod_bytes_max = N before it in the same entry")};
}

void SqlRowWatch::object(const SqlError& error) {
  objection_ = error;
  limit_values();
}

SqlError SqlRowWatch::take_objection() {
  SqlError error = *std::exchange(objection_, std::nullopt);
  limit_values();
  return error;
}

}  // namespace synod::detail
