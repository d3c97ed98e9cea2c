// RocksDB for the contract and for the other tests.
#pragma once

#include <gmock/gmock.h>

#include <synod/rocksdb.hpp>
#include <synod/testing/database_fixture.hpp>

#include "unit/sqlite/file_calls.hpp"

namespace synod::testing {

class RocksUnderTest final : public DatabaseUnderTest {
 public:
  explicit RocksUnderTest(RocksDbOptions options, std::unique_ptr<DatabaseFolder> folder =
                                                      std::make_unique<DatabaseFolder>())
      : options_(std::move(options)), folder_(std::move(folder)) {}

  [[nodiscard]] const DatabaseFolder& folder() const { return *folder_; }

  std::unique_ptr<Database> database() override { return rocksdb(folder_->path(), options_); }
  void put(Database& database, const std::string& key, const std::string& value) override {
    static_cast<RocksDb&>(database).put(key, value);
  }
  void erase(Database& database, const std::string& key) override {
    static_cast<RocksDb&>(database).erase(key);
  }
  std::optional<std::string> get(Database& database, const std::string& key) override {
    return static_cast<RocksDb&>(database).get(key);
  }
  std::optional<std::string> get(DatabaseView& view, const std::string& key) override {
    return static_cast<RocksDb::View&>(view).get(key);
  }

 private:
  RocksDbOptions options_;
  std::unique_ptr<DatabaseFolder> folder_;
};

class RocksDriver : public DatabaseDriver {
 public:
  template <class... Folder>
  explicit RocksDriver(RocksDbOptions options, Folder... folder)
      : DatabaseDriver(std::make_unique<RocksUnderTest>(std::move(options), std::move(folder)...)) {
  }

  [[nodiscard]] RocksDb& rocks() const { return static_cast<RocksDb&>(*operator->()); }
  [[nodiscard]] const DatabaseFolder& folder() const {
    return static_cast<RocksUnderTest&>(place()).folder();
  }
};

inline RocksDriver opened_rocks(RocksDbOptions options = {.simulated = true}) {
  RocksDriver driver(std::move(options));
  driver.open();
  return driver;
}

}  // namespace synod::testing
