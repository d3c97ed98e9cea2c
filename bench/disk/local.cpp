#include <cstdio>
#include <cstdlib>
#include <initializer_list>
#include <utility>

#include <sqlite3.h>

#include "disk/roles.hpp"
#include "disk/transfers.hpp"

namespace synod::bench {
namespace {

void require_code(sqlite3* db, int code, int wanted = SQLITE_OK) {
  if (code == wanted) return;
  std::fprintf(stderr, "%s\n", sqlite3_errmsg(db));
  std::exit(1);
}

class Statement {
 public:
  Statement(sqlite3* db, const char* sql) : db_(db) {
    require_code(db, sqlite3_prepare_v2(db, sql, -1, &prepared_, nullptr));
  }
  ~Statement() { sqlite3_finalize(prepared_); }
  Statement(const Statement&) = delete;
  Statement& operator=(const Statement&) = delete;

  // Returns the number of changed rows.
  int run(std::initializer_list<std::uint64_t> numbers = {}, const std::string* blob = nullptr) {
    int at = 0;
    for (const std::uint64_t number : numbers) {
      require_code(db_, sqlite3_bind_int64(prepared_, ++at, static_cast<std::int64_t>(number)));
    }
    if (blob != nullptr) {
      require_code(db_, sqlite3_bind_blob64(prepared_, ++at, blob->data(), blob->size(), nullptr));
    }
    require_code(db_, sqlite3_step(prepared_), SQLITE_DONE);
    require_code(db_, sqlite3_reset(prepared_));
    return sqlite3_changes(db_);
  }

 private:
  sqlite3* db_;
  sqlite3_stmt* prepared_ = nullptr;
};

// SQLite has one writer at a time, so more connections would only add waits for its lock.
bool transfer_locally(sqlite3* db, Transfers& transfers) {
  Statement begin(db, "BEGIN");
  Statement commit(db, "COMMIT");
  Statement open(db, "INSERT INTO accounts VALUES (?, ?, x'')");
  Statement record(db, SqliteTables::kRecord);
  Statement add(db, SqliteTables::kAdd);
  begin.run();
  for (std::uint64_t each = 0; each < transfers.accounts; ++each) open.run({each, kFirstBalance});
  commit.run();
  while (transfers.has_more()) {
    const Posting posting = transfers.next();
    const std::string memo = transfers.memo_of(posting);
    const auto amount = static_cast<std::uint64_t>(posting.amount);
    begin.run();
    const int rows = record.run({posting.id, posting.payer, posting.payee, amount}, &memo) +
                     add.run({-amount, posting.payer}) + add.run({amount, posting.payee});
    commit.run();
    if (rows != 3) return false;
    transfers.note_answer();
  }
  transfers.print();
  return true;
}

}  // namespace

int run_local_bank(std::vector<std::string> arguments) {
  std::string path;
  Transfers transfers;
  Settings settings("synod-bench-disk local", "The control.");
  settings.add({.flags = "--database", .is_required = true}, text_setting(path));
  transfers.add_flags(settings);
  if (const std::optional<int> status = settings.parse(std::move(arguments))) return *status;
  sqlite3* db = nullptr;
  const int opened = sqlite3_open(path.c_str(), &db);
  require_code(db, opened);
  for (const char* sql : {"PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL",
                          "PRAGMA cache_size = -32768", SqliteTables::kSchema}) {
    require_code(db, sqlite3_exec(db, sql, nullptr, nullptr, nullptr));
  }
  const bool is_right = transfer_locally(db, transfers);
  require_code(db, sqlite3_close(db));
  return is_right ? 0 : 1;
}

}  // namespace synod::bench
