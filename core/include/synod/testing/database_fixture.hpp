// File: database_fixture.hpp
//
// What database_contract.hpp needs to know of a database, and how it drives one.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <ostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include <synod/database.hpp>
#include <synod/hash.hpp>

namespace synod::testing {

// A place for one database, empty at first, and the way to keep texts under keys in it.
class DatabaseUnderTest {
 public:
  virtual ~DatabaseUnderTest() = default;
  // Another unopened object for this place.
  [[nodiscard]] virtual std::unique_ptr<Database> database() = 0;
  // In the open transaction. There may be no schema yet.
  virtual void put(Database& database, const std::string& key, const std::string& value) = 0;
  // Like put().
  virtual void erase(Database& database, const std::string& key) = 0;
  // Like put(), or in a view on any thread.
  [[nodiscard]] virtual std::optional<std::string> get(Database& database,
                                                       const std::string& key) = 0;
  [[nodiscard]] virtual std::optional<std::string> get(DatabaseView& view,
                                                       const std::string& key) = 0;
};

// The parameter of DatabaseContract.
struct DatabaseFactory {
  std::string name;                                          // For GoogleTest's messages.
  std::function<std::unique_ptr<DatabaseUnderTest>()> make;  // Each call gives a new place.
};
// For GoogleTest.
inline void PrintTo(const DatabaseFactory& factory, std::ostream* out) { *out << factory.name; }

// Calls a database as a node does. An error fails the test.
class DatabaseDriver {
 public:
  using Rows = std::vector<HeadRow>;  // As open() returns them.
  using Pieces = std::vector<Bytes>;  // Of one view.

  explicit DatabaseDriver(std::unique_ptr<DatabaseUnderTest> place) : place_(std::move(place)) {}
  Database* operator->() const { return database_.get(); }
  // For a second object.
  [[nodiscard]] DatabaseUnderTest& place() const { return *place_; }

  // A row for a commit.
  static HeadRow head(std::uint64_t key, std::string_view value) {
    return {key, Payload::copy_of(value)};
  }
  // Fails the test after an error.
  static void expect(const absl::Status& status) { EXPECT_TRUE(status.ok()) << status; }
  // Throws after an error, because the test cannot go on.
  template <class T>
  static T value_of(absl::StatusOr<T> result) {
    if (!result.ok()) throw std::runtime_error(result.status().ToString());
    return *std::move(result);
  }

  // Makes an object, and opens it.
  Rows open() {
    database_ = place_->database();
    return value_of(database_->open());
  }
  // Syncs, and destroys the object.
  void close() {
    expect(database_->sync());
    database_.reset();
  }
  // Both.
  Rows reopen() {
    close();
    return open();
  }

  // Begins a transaction.
  void begin() { expect(database_->begin()); }
  // Commits it.
  void commit(const Rows& rows = {head(1, "row")}) { expect(database_->commit(rows)); }
  // In the transaction.
  void put(const std::string& key, const std::string& value) {
    place_->put(*database_, key, value);
  }
  // In the transaction.
  void erase(const std::string& key) { place_->erase(*database_, key); }
  // In the transaction, or in a view.
  std::optional<std::string> get(const std::string& key) { return place_->get(*database_, key); }
  std::optional<std::string> get(DatabaseView& view, const std::string& key) {
    return place_->get(view, key);
  }
  // A whole transaction.
  void write(const std::string& key, const std::string& value,
             const Rows& rows = {head(1, "row")}) {
    begin();
    put(key, value);
    commit(rows);
  }
  // Commits `count` values of 10 kB that do not compress, under the keys "0", "1" and so on.
  void fill(int count) {
    begin();
    for (int i = 0; i < count; ++i) {
      std::string value(10'000, ' ');
      for (std::size_t at = 0; at < value.size(); ++at) value[at] = char(mix(at * count + i));
      put(std::to_string(i), value);
    }
    commit();
  }
  // Loads a snapshot, with a transaction for each step.
  void load(const Pieces& pieces, const Rows& rows = {head(1, "row")}) {
    begin();
    expect(database_->clear());
    commit({head(1, "loading")});
    for (const Bytes& piece : pieces) {
      begin();
      expect(database_->restore(piece));
      commit({});
    }
    begin();
    expect(database_->end_restore());
    commit(rows);
  }

  // Of the last commit.
  std::unique_ptr<DatabaseView> view() { return value_of(database_->view()); }
  // In the last commit.
  std::optional<std::string> committed(const std::string& key) { return get(*view(), key); }
  // As a text.
  static std::string row(DatabaseView& view, std::uint64_t key) {
    return std::string(value_of(view.row(key)).text());
  }
  // Of a view, or of the last commit.
  static std::uint64_t digest(DatabaseView& view) { return value_of(view.digest()); }
  std::uint64_t digest() { return digest(*view()); }
  // False if the view had none left.
  static bool add_piece(DatabaseView& view, Pieces& pieces) {
    Bytes out = {std::byte(42)};
    const bool has_piece = value_of(view.next_piece(out));
    EXPECT_EQ(out.at(0), std::byte(42)) << "next_piece() must append";
    EXPECT_EQ(has_piece, out.size() > 1) << "next_piece() must say whether it gave a piece";
    EXPECT_LT(out.size(), 2U << 20) << "a piece is too large";
    if (has_piece) pieces.emplace_back(out.begin() + 1, out.end());
    return has_piece;
  }
  // All of a view, or of the last commit.
  static Pieces pieces(DatabaseView& view) {
    Pieces all;
    while (add_piece(view, all)) continue;
    return all;
  }
  Pieces pieces() { return pieces(*view()); }

 private:
  std::unique_ptr<DatabaseUnderTest> place_;
  std::unique_ptr<Database> database_;
};

// Makes drivers for the suite's parameter.
class DatabaseFixture : public ::testing::TestWithParam<DatabaseFactory> {
 protected:
  using Rows = DatabaseDriver::Rows;      // As there.
  using Pieces = DatabaseDriver::Pieces;  // As there.

  // A row for a commit.
  static HeadRow head(std::uint64_t key, std::string_view value) {
    return DatabaseDriver::head(key, value);
  }
  // Not yet open.
  static DatabaseDriver make() { return DatabaseDriver(GetParam().make()); }
  // Open and empty.
  static DatabaseDriver opened() {
    DatabaseDriver driver = make();
    driver.open();
    return driver;
  }
  // With enough data for several pieces.
  static DatabaseDriver filled() {
    DatabaseDriver driver = opened();
    driver.fill(250);
    return driver;
  }
};

}  // namespace synod::testing
