// The states of the benchmark. All but the counter hold texts, and take the same messages.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/variant.hpp>

#include <synod/hash.hpp>
#include <synod/large_map.hpp>
#include <synod/rocksdb.hpp>
#include <synod/sqlite.hpp>
#include <synod/state.hpp>

namespace synod::bench {

struct Add {
  std::int64_t amount = 0;
  void serialize(auto& archive) { archive(CEREAL_NVP(amount)); }
};

// The state of the README.
struct Counter {
  using Entry = std::variant<Add>;
  using Outcome = std::int64_t;
  Outcome apply(const ApplyContext& /*context*/, const Entry& entry) {
    return value += std::get<Add>(entry).amount;
  }
  void serialize(auto& archive) { archive(value); }
  std::int64_t value = 0;
};

struct Put {
  std::uint64_t row = 0;
  std::string text;
  std::uint64_t outcome_bytes = 0;

  [[nodiscard]] std::string outcome() const { return std::string(outcome_bytes, 'x'); }
  void serialize(auto& archive) {
    archive(CEREAL_NVP(row), CEREAL_NVP(text), CEREAL_NVP(outcome_bytes));
  }
};

struct TextMessages {
  using Entry = Put;
  using Outcome = std::string;
};

struct Texts : TextMessages {
  using Query = std::uint64_t;

  Outcome apply(const ApplyContext& /*context*/, const Put& put) {
    rows[put.row] = put.text;
    history = mix(history ^ fingerprint(std::as_bytes(std::span(put.text))));
    return put.outcome();
  }
  [[nodiscard]] bool answer(const Query& row) const { return rows.contains(row); }
  [[nodiscard]] std::uint64_t digest() const { return history; }
  void serialize(auto& archive) { archive(rows, history); }

  std::map<std::uint64_t, std::string> rows;
  std::uint64_t history = 0;
};

struct TextsInPieces : TextMessages {
  using Query = std::uint64_t;
  using Rows = LargeMap<std::uint64_t, std::string>;
  using Piece = Rows::Piece;

  Outcome apply(const ApplyContext& /*context*/, const Put& put) {
    rows[put.row] = put.text;
    ++puts;
    return put.outcome();
  }
  [[nodiscard]] bool answer(const Query& row) const { return rows.contains(row); }
  [[nodiscard]] auto freeze() const { return rows.freeze(); }
  void restore(Piece piece) { rows.restore(std::move(piece)); }
  void serialize(auto& archive) { archive(puts); }

  Rows rows;
  std::uint64_t puts = 0;
};

struct TextsInSqlite : TextMessages {
  using Database = Sqlite;

  void create(Sqlite& db) const {
    db.execute_script("CREATE TABLE texts (id INTEGER PRIMARY KEY, text)");
  }
  Outcome apply(const ApplyContext& /*context*/, const Put& put, Sqlite& db) const {
    db.execute("REPLACE INTO texts VALUES (?, ?)", put.row, put.text);
    return put.outcome();
  }
};

struct TextsInRocksDb : TextMessages {
  using Database = RocksDb;

  Outcome apply(const ApplyContext& /*context*/, const Put& put, RocksDb& db) const {
    db.put(std::to_string(put.row), put.text);
    return put.outcome();
  }
};

}  // namespace synod::bench
