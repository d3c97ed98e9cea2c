#include "sqlite/tables.hpp"

#include <bit>
#include <string>

#include <absl/strings/str_replace.h>

#include <synod/hash.hpp>

#include "database/failure.hpp"
#include "sqlite/guard.hpp"

namespace synod::detail {
namespace {

bool finds_row(SqlConnection& connection, std::string_view sql) {
  return first_number(connection, sql).has_value();
}

struct ValueHash {
  std::uint64_t operator()(std::monostate /*null*/) const { return 0; }
  std::uint64_t operator()(std::int64_t value) const { return value; }
  std::uint64_t operator()(double value) const { return std::bit_cast<std::uint64_t>(value); }
  std::uint64_t operator()(const Bytes& bytes) const { return fingerprint(bytes); }
  std::uint64_t operator()(const std::string& text) const {
    return fingerprint(std::as_bytes(std::span(text)));
  }
};

// A sum, so that the order of the rows does not matter.
std::uint64_t digest_of_rows(SqlConnection& connection, const std::string& sql) {
  const std::uint64_t seed = ValueHash()(sql);
  std::uint64_t sum = 0;
  connection.scan_own(sql, {}, [&](const SqlRow& row) {
    std::uint64_t hash = seed;
    for (int column = 0; column < row.size(); ++column) {
      const auto value = row.get<SqlValue>(column);
      hash = mix(mix(hash + value.index()) ^ std::visit(ValueHash(), value));
    }
    sum += hash;
    return true;
  });
  return sum;
}

}  // namespace

std::optional<std::int64_t> first_number(SqlConnection& connection, std::string_view sql) {
  std::optional<std::int64_t> found;
  connection.scan_own(sql, {}, [&](const SqlRow& row) {
    found = row.get<std::int64_t>(0);
    return false;
  });
  return found;
}

bool schema_derives_with(SqlConnection& connection, std::string_view function) {
  bool derives = false;
  const auto look = [&](const SqlRow& row) {
    derives = derives_with(row.get<std::string>(0), function);
    return !derives;
  };
  connection.scan_own("SELECT sql FROM sqlite_schema WHERE instr(lower(sql), lower(?))",
                      {SqlParameter(function)}, look);
  return derives;
}

std::string quoted_name(std::string_view name) {
  return '"' + absl::StrReplaceAll(std::string(name), {{"\"", "\"\""}}) + '"';
}

void adopt_sqlite_file(SqlConnection& writer) {
  writer.scan_own("PRAGMA journal_mode = WAL", {}, [&](const SqlRow& row) {
    if (row.as<std::string>() == "wal") return true;
    database::refuse_call(writer.path() + " cannot have a write-ahead log: use a local disk");
  });
  writer.run_own(kCreateHeadTable);
}

bool has_sql_head_table(SqlConnection& connection) {
  return finds_row(connection, "SELECT 1 FROM sqlite_schema WHERE name = 'synod_head'");
}

bool has_sql_data(SqlConnection& connection) {
  return finds_row(connection, "SELECT 1 FROM sqlite_schema WHERE name != 'synod_head'");
}

std::vector<HeadRow> read_sql_head(SqlConnection& connection) {
  std::vector<HeadRow> rows;
  if (!has_sql_head_table(connection)) return rows;
  connection.scan_own("SELECT key, value FROM synod_head WHERE key >= 0 ORDER BY key", {},
                      [&](const SqlRow& row) {
                        rows.push_back({row.get<std::uint64_t>(0), Payload::of(row.get<Bytes>(1))});
                        return true;
                      });
  return rows;
}

Payload read_sql_head_row(SqlConnection& connection, std::int64_t key) {
  Payload value;
  connection.scan_own("SELECT value FROM synod_head WHERE key = ?", {SqlParameter(key)},
                      [&](const SqlRow& row) {
                        value = Payload::of(row.get<Bytes>(0));
                        return false;
                      });
  return value;
}

std::uint64_t read_sql_round(SqlConnection& connection) {
  const Payload row = read_sql_head_row(connection, 0);
  return round_in_head_row(row.bytes());
}

void write_sql_head_row(SqlConnection& writer, std::int64_t key, std::span<const std::byte> value) {
  if (value.empty()) {
    return writer.run_own("DELETE FROM synod_head WHERE key = ?", {SqlParameter(key)});
  }
  writer.run_own("INSERT INTO synod_head VALUES(?1, ?2) ON CONFLICT(key) DO UPDATE SET value = ?2",
                 {SqlParameter(key), SqlParameter(value)});
}

void write_sql_head(SqlConnection& writer, std::span<const HeadRow> rows) {
  for (const HeadRow& row : rows)
    write_sql_head_row(writer, std::int64_t(row.key), row.value.bytes());
}

std::size_t size_in_result(const SqlValue& value) {
  if (const auto* text = std::get_if<std::string>(&value)) return 8 + text->size();
  if (const auto* bytes = std::get_if<Bytes>(&value)) return 8 + bytes->size();
  return 8;
}

SqlTable collect_sql_table(SqlConnection& connection, sqlite3_stmt* statement,
                           std::span<const SqlValue> parameters, std::size_t bytes_max) {
  SqlTable table;
  std::size_t bytes = 0;
  const std::vector<SqlParameter> bound(parameters.begin(), parameters.end());
  connection.step_through(statement, bound, [&](const SqlRow& row) {
    std::vector<SqlValue>& values = table.rows.emplace_back();
    for (int column = 0; column < row.size() && bytes <= bytes_max; ++column) {
      bytes += size_in_result(values.emplace_back(row.get<SqlValue>(column)));
    }
    if (bytes <= bytes_max) return true;
    throw SqlResultTooLarge(SQLITE_TOOBIG,
                            "the result exceeds " + std::to_string(bytes_max) + " bytes");
  });
  // Only now, because the first step prepares the statement again if the schema has changed.
  for (int column = 0; column < sqlite3_column_count(statement); ++column) {
    const char* name = sqlite3_column_name(statement, column);
    if (name == nullptr) connection.check(SQLITE_NOMEM);
    table.columns.emplace_back(name);
  }
  return table;
}

std::uint64_t digest_sql_tables(SqlConnection& connection) {
  std::vector<std::string> tables;
  // The shadow tables of a full-text index depend on where transactions ended.
  connection.scan_own("PRAGMA main.table_list", {}, [&](const SqlRow& row) {
    const auto name = row.get<std::string>(1);
    const auto type = row.get<std::string>(2);
    if ((type == "table" || type == "virtual") && name != "synod_head" && name != "sqlite_schema") {
      tables.push_back(quoted_name(name));
    }
    return true;
  });
  std::uint64_t sum = digest_of_rows(
      connection, "SELECT type, name, sql FROM sqlite_schema WHERE name != 'synod_head'");
  for (const std::string& table : tables) {
    sum += digest_of_rows(connection, "SELECT * FROM " + table);
  }
  // mix() keeps a zero, and so the digests of databases without these.
  sum += mix(*first_number(connection, "PRAGMA user_version"));
  sum += mix(mix(*first_number(connection, "PRAGMA application_id")));
  return sum;
}

}  // namespace synod::detail
