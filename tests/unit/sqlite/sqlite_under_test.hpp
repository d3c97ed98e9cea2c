// SQLite for the contract and for the other tests.
#pragma once

#include <sqlite3.h>

#include <gmock/gmock.h>

#include <synod/sqlite.hpp>
#include <synod/testing/database_fixture.hpp>

#include "unit/sqlite/file_calls.hpp"

namespace synod::testing {

class SqliteUnderTest final : public DatabaseUnderTest {
 public:
  explicit SqliteUnderTest(SqliteOptions options, std::unique_ptr<DatabaseFolder> folder =
                                                      std::make_unique<DatabaseFolder>())
      : options_(std::move(options)), folder_(std::move(folder)) {}

  [[nodiscard]] const DatabaseFolder& folder() const { return *folder_; }
  [[nodiscard]] std::string path() const { return folder_->path() / "state.db"; }

  std::unique_ptr<Database> database() override { return sqlite(path(), options_); }
  void put(Database& database, const std::string& key, const std::string& value) override {
    auto& own = static_cast<Sqlite&>(database);
    own.execute("CREATE TABLE IF NOT EXISTS pairs(key TEXT PRIMARY KEY, value BLOB)");
    own.execute("REPLACE INTO pairs VALUES(?, ?)", key, std::as_bytes(std::span(value)));
  }
  void erase(Database& database, const std::string& key) override {
    static_cast<Sqlite&>(database).execute("DELETE FROM pairs WHERE key = ?", key);
  }
  std::optional<std::string> get(Database& database, const std::string& key) override {
    return find(static_cast<Sqlite&>(database), key);
  }
  std::optional<std::string> get(DatabaseView& view, const std::string& key) override {
    return find(static_cast<Sqlite::View&>(view), key);
  }

 private:
  static std::optional<std::string> find(SqlQueries& queries, const std::string& key) {
    if (!queries.first<int>("SELECT 1 FROM sqlite_schema WHERE name = 'pairs'")) return {};
    return queries.first<std::string>("SELECT value FROM pairs WHERE key = ?", key);
  }

  SqliteOptions options_;
  std::unique_ptr<DatabaseFolder> folder_;
};

class SqliteDriver : public DatabaseDriver {
 public:
  template <class... Folder>
  explicit SqliteDriver(SqliteOptions options, Folder... folder)
      : DatabaseDriver(
            std::make_unique<SqliteUnderTest>(std::move(options), std::move(folder)...)) {}

  [[nodiscard]] Sqlite& sql() const { return static_cast<Sqlite&>(*operator->()); }
  [[nodiscard]] const DatabaseFolder& folder() const { return own().folder(); }
  [[nodiscard]] std::string path() const { return own().path(); }
  std::unique_ptr<Sqlite::View> sql_view() {
    return std::unique_ptr<Sqlite::View>(static_cast<Sqlite::View*>(view().release()));
  }

 private:
  [[nodiscard]] SqliteUnderTest& own() const { return static_cast<SqliteUnderTest&>(place()); }
};

inline SqliteDriver opened_sqlite(SqliteOptions options = {.simulated = true}) {
  SqliteDriver driver(std::move(options));
  driver.open();
  return driver;
}

// In a transaction, with a committed schema.
inline SqliteDriver sqlite_with(std::string_view schema,
                                SqliteOptions options = {.simulated = true}) {
  SqliteDriver driver = opened_sqlite(std::move(options));
  driver.begin();
  driver.sql().execute_script(schema);
  driver.commit();
  driver.begin();
  return driver;
}

// The code of the SqlError that `work` throws.
inline int code_of(absl::FunctionRef<void()> work) {
  try {
    work();
    return SQLITE_OK;
  } catch (const SqlError& error) {
    return error.code();
  }
}

// Another program's connection.
class Outsider {
 public:
  explicit Outsider(const std::string& path) { sqlite3_open(path.c_str(), &handle_); }
  Outsider(const Outsider&) = delete;
  Outsider& operator=(const Outsider&) = delete;
  ~Outsider() { sqlite3_close(handle_); }

  // The last value of the result.
  std::string run(const char* sql) {
    std::string last;
    const auto keep = [](void* text, int /*count*/, char** values, char** /*names*/) {
      *static_cast<std::string*>(text) = values[0];
      return 0;
    };
    EXPECT_EQ(sqlite3_exec(handle_, sql, keep, &last, nullptr), SQLITE_OK) << sql;
    return last;
  }

 private:
  sqlite3* handle_ = nullptr;
};

}  // namespace synod::testing
