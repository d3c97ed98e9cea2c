// The replicated state: accounts and transfers in SQLite.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include <synod/sqlite.hpp>
#include <synod/state.hpp>

#include "ledger/entries.hpp"

namespace ledger {

inline constexpr const char* kClusterName = "ledger";

// Clients can send any entry, and an exception would cost every node its state. So apply() checks
// everything before it writes. No balance is negative, so none exceeds `total` or overflows.
struct Ledger {
  using Database = synod::Sqlite;
  using Entry = Change;
  using Outcome = Verdict;
  using Query = Select;

  static constexpr std::int64_t kTotalMax = 1'000'000'000'000'000'000;

  void create(synod::Sqlite& db) const {
    db.execute_script(R"(
      CREATE TABLE accounts (name TEXT PRIMARY KEY, balance INTEGER, round INTEGER UNIQUE) STRICT;
      CREATE TABLE transfers (round INTEGER PRIMARY KEY, id TEXT UNIQUE, payer TEXT, payee TEXT,
                              amount INTEGER, verdict TEXT) STRICT;)");
  }

  Verdict apply(const synod::ApplyContext& context, const Change& change, synod::Sqlite& db) {
    return std::visit([&](const auto& each) { return on(each, context.round.value(), db); },
                      change);
  }

  Verdict on(const Open& open, std::uint64_t round, synod::Sqlite& db) {
    if (!is_name(open.account)) return "invalid-name";
    if (open.amount < 0 || open.amount > kTotalMax - total) return "invalid-amount";
    const char* insert = "INSERT OR IGNORE INTO accounts VALUES (?, ?, ?)";
    if (db.execute(insert, open.account, open.amount, round) == 0) return "account-exists";
    total += open.amount;
    return "ok";
  }

  // It records refusals too. Otherwise a delayed copy of a refused transfer could succeed later.
  static Verdict on(const Transfer& transfer, std::uint64_t round, synod::Sqlite& db) {
    const auto& [id, payer, payee, amount] = transfer;
    if (!is_name(id) || !is_name(payer) || !is_name(payee)) return "invalid-name";
    if (amount <= 0) return "invalid-amount";
    const auto earlier = db.first<Verdict>(
        "SELECT iif((payer, payee, amount) = (?, ?, ?), verdict, 'id-in-use') FROM transfers "
        "WHERE id = ?",
        payer, payee, amount, id);
    if (earlier.has_value()) return *earlier;
    Verdict verdict = pay(transfer, db);
    db.execute("INSERT INTO transfers VALUES (?, ?, ?, ?, ?, ?)", round, id, payer, payee, amount,
               verdict);
    return verdict;
  }

  static Verdict pay(const Transfer& transfer, synod::Sqlite& db) {
    const char* balance = "SELECT balance FROM accounts WHERE name = ?";
    const auto funds = db.first<std::int64_t>(balance, transfer.payer);
    if (!funds || !db.first<std::int64_t>(balance, transfer.payee)) return "unknown-account";
    if (*funds < transfer.amount) return "insufficient-funds";
    const char* add = "UPDATE accounts SET balance = balance + ? WHERE name = ?";
    db.execute(add, -transfer.amount, transfer.payer);
    db.execute(add, transfer.amount, transfer.payee);
    return "ok";
  }

  Selected answer(const Select& select, synod::Sqlite::View& view) const {
    try {
      synod::SqlTable table = view.table(select.sql, {}, select.parameters);
      return {.columns = std::move(table.columns), .rows = std::move(table.rows)};
    } catch (const synod::SqlError& error) {
      return {.error = error.what()};
    }
  }

  // For verification. It reads all tables.
  [[nodiscard]] std::uint64_t digest(synod::Sqlite& db) const { return db.digest() + total; }

  static bool is_name(const std::string& text) { return !text.empty() && text.size() <= 100; }

  template <class Archive>
  void serialize(Archive& archive, std::uint32_t /*version*/) {
    archive(total);
  }

  std::int64_t total = 0;  // Of all balances. The node saves it in the same transaction.
};

}  // namespace ledger
