// The state that the benchmark keeps in SQLite or in RocksDB: accounts, and a row for each
// transfer.
#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include <synod/hash.hpp>
#include <synod/rocksdb.hpp>
#include <synod/sqlite.hpp>
#include <synod/state.hpp>

namespace synod::bench {

inline constexpr const char* kBankName = "bank";
inline constexpr std::int64_t kFirstBalance = 1'000'000'000;

// An entry is these bytes, and then a memo of any length.
struct Posting {
  std::uint64_t id = 0;  // 0: opens the accounts from `payer` up to `payee`, without the latter.
  std::uint64_t payer = 0;
  std::uint64_t payee = 0;
  std::int64_t amount = 0;  // To open accounts: the incompressible bytes in each.
};

struct Audit {
  std::int64_t accounts = 0;
  std::int64_t gain = 0;  // Of all accounts since their opening.
  std::int64_t transfers = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(accounts, gain, transfers);
  }
};

inline std::string noise(std::uint64_t seed, std::size_t size) {
  std::string bytes((size + 7) / 8 * 8, '\0');
  for (std::size_t at = 0; at < size; at += 8) {
    const std::uint64_t word = mix((seed << 20) + at);
    std::memcpy(&bytes[at], &word, 8);
  }
  bytes.resize(size);
  return bytes;
}

struct SqliteTables {
  using Database = Sqlite;

  // The control runs these too.
  static constexpr const char* kSchema =
      "CREATE TABLE accounts (number INTEGER PRIMARY KEY, balance INTEGER, filler BLOB);"
      "CREATE TABLE transfers (id INTEGER PRIMARY KEY, payer, payee, amount, memo BLOB)";
  static constexpr const char* kRecord = "INSERT INTO transfers VALUES (?, ?, ?, ?, ?)";
  static constexpr const char* kAdd = "UPDATE accounts SET balance = balance + ? WHERE number = ?";

  static void create(Sqlite& db) { db.execute_script(kSchema); }
  static void open(Sqlite& db, std::uint64_t account, std::string_view filler) {
    db.execute("INSERT INTO accounts VALUES (?, ?, ?)", account, kFirstBalance,
               std::as_bytes(std::span(filler)));
  }
  static void record(Sqlite& db, const Posting& posting, const Payload& entry) {
    db.execute(kRecord, posting.id, posting.payer, posting.payee, posting.amount,
               entry.bytes().subspan(sizeof(Posting)));
  }
  static void add(Sqlite& db, std::uint64_t account, std::int64_t amount) {
    db.execute(kAdd, amount, account);
  }
  static Audit audit(Sqlite::View& view) {
    const auto [accounts, gain] = *view.first<std::int64_t, std::int64_t>(
        "SELECT count(*), ifnull(sum(balance - ?), 0) FROM accounts", kFirstBalance);
    return {accounts, gain, *view.first<std::int64_t>("SELECT count(*) FROM transfers")};
  }
  static bool has(Sqlite::View& view, std::uint64_t account) {
    return view.first<int>("SELECT 1 FROM accounts WHERE number = ?", account).has_value();
  }
};

// The value of an account is its balance, and then its filler.
struct RocksDbTables {
  using Database = RocksDb;

  static std::string key(char table, std::uint64_t number) {
    std::string bytes(1, table);
    for (int shift = 56; shift >= 0; shift -= 8) bytes += static_cast<char>(number >> shift);
    return bytes;
  }
  static std::int64_t balance_in(std::string_view value) {
    std::int64_t balance = 0;
    std::memcpy(&balance, value.data(), sizeof(balance));
    return balance;
  }
  static void put(RocksDb& db, std::uint64_t account, std::string value, std::int64_t balance) {
    std::memcpy(value.data(), &balance, sizeof(balance));
    db.put(key('a', account), value);
  }

  static void create(RocksDb& /*db*/) {}
  static void open(RocksDb& db, std::uint64_t account, std::string_view filler) {
    put(db, account, std::string(sizeof(kFirstBalance), '\0').append(filler), kFirstBalance);
  }
  static void record(RocksDb& db, const Posting& posting, const Payload& entry) {
    db.put(key('t', posting.id), entry.text().substr(sizeof(posting.id)));
  }
  static void add(RocksDb& db, std::uint64_t account, std::int64_t amount) {
    const std::optional<std::string> value = db.get(key('a', account));
    if (value.has_value()) put(db, account, *value, balance_in(*value) + amount);
  }
  static Audit audit(RocksDb::View& view) {
    Audit found;
    view.scan("", [&](std::string_view name, std::string_view value) {
      ++(name[0] == 'a' ? found.accounts : found.transfers);
      if (name[0] == 'a') found.gain += balance_in(value) - kFirstBalance;
      return true;
    });
    return found;
  }
  static bool has(RocksDb::View& view, std::uint64_t account) {
    return view.get(key('a', account)).has_value();
  }
};

template <class Tables>
struct Bank {
  using Database = Tables::Database;
  using Entry = Payload;
  using Outcome = bool;
  using Query = bool;  // True: read everything. False: read the first account.

  // A node that skips the openings saves their time. It then needs a copy of another's database.
  explicit Bank(bool skips) : skips_openings(skips) {}

  void create(Database& db) const { Tables::create(db); }

  bool apply(const ApplyContext& /*context*/, const Payload& entry, Database& db) const {
    Posting posting;
    if (entry.size() < sizeof(posting)) return false;
    std::memcpy(&posting, entry.text().data(), sizeof(posting));
    if (posting.id != 0) {
      Tables::record(db, posting, entry);
      Tables::add(db, posting.payer, -posting.amount);
      Tables::add(db, posting.payee, posting.amount);
    } else if (!skips_openings) {
      for (std::uint64_t account = posting.payer; account < posting.payee; ++account) {
        Tables::open(db, account, noise(account, posting.amount));
      }
    }
    return true;
  }

  Audit answer(const bool& reads_all, Database::View& view) const {
    return reads_all ? Tables::audit(view) : Audit{.accounts = Tables::has(view, 0) ? 1 : 0};
  }

  bool skips_openings;
};

}  // namespace synod::bench
