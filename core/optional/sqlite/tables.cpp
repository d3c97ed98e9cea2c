#include "sqlite/tables.hpp"

#include <bit>
#include <string>

#include <absl/strings/str_replace.h>

#include <synod/hash.hpp>

#include "database/failure.hpp"

namespace synod::detail {
namespace {

bool finds_row(SqlConnection& connection, std::string_view sql) {
  bool found = false;
  connection.scan_own(sql, {}, [&](const SqlRow& /*row*/) {
    found = true;
    return false;
  });
  return found;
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

void adopt_sqlite_file(SqlConnection& writer) {
  writer.scan_own("PRAGMA journal_mode = WAL", {}, [&](const SqlRow& row) {
    if (row.as<std::string>() == "wal") return true;
    database::refuse_call(writer.path() + " cannot have a write-ahead log: use a local disk");
  });
  writer.run_own("CREATE TABLE IF NOT EXISTS synod_head(key INTEGER PRIMARY KEY, value BLOB)");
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
  connection.scan_own("SELECT key, value FROM synod_head ORDER BY key", {}, [&](const SqlRow& row) {
    rows.push_back({row.get<std::uint64_t>(0), Payload::of(row.get<Bytes>(1))});
    return true;
  });
  return rows;
}

Payload read_sql_head_row(SqlConnection& connection, std::uint64_t key) {
  Payload value;
  connection.scan_own("SELECT value FROM synod_head WHERE key = ?", {SqlParameter(key)},
                      [&](const SqlRow& row) {
                        value = Payload::of(row.get<Bytes>(0));
                        return false;
                      });
  return value;
}

void write_sql_head(SqlConnection& writer, std::span<const HeadRow> rows) {
  for (const HeadRow& row : rows) {
    const SqlParameter key(row.key);
    if (row.value.size() == 0) {
      writer.run_own("DELETE FROM synod_head WHERE key = ?", {key});
    } else {
      writer.run_own(
          "INSERT INTO synod_head VALUES(?1, ?2) ON CONFLICT(key) DO UPDATE SET value = ?2",
          {key, SqlParameter(row.value.bytes())});
    }
  }
}

std::uint64_t digest_sql_tables(SqlConnection& connection) {
  std::vector<std::string> tables;
  // The shadow tables of a full-text index depend on where transactions ended.
  connection.scan_own("PRAGMA main.table_list", {}, [&](const SqlRow& row) {
    const auto name = row.get<std::string>(1);
    const auto type = row.get<std::string>(2);
    if ((type == "table" || type == "virtual") && name != "synod_head" && name != "sqlite_schema") {
      tables.push_back(absl::StrReplaceAll(name, {{"\"", "\"\""}}));
    }
    return true;
  });
  std::uint64_t sum = digest_of_rows(
      connection, "SELECT type, name, sql FROM sqlite_schema WHERE name != 'synod_head'");
  for (const std::string& table : tables) {
    sum += digest_of_rows(connection, "SELECT * FROM \"" + table + "\"");
  }
  return sum;
}

}  // namespace synod::detail
