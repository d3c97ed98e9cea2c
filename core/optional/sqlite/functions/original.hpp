// File: original.hpp
//
// How to replace one of SQLite's own functions by one that calls it.
#pragma once

#include <sqlite3.h>

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>

namespace synod::detail {

using SqlArguments = std::span<sqlite3_value*>;

// A replacement hides the original, so that runs in a connection of its own.
class OriginalFunction {
 public:
  explicit OriginalFunction(std::string name) : name_(std::move(name)) {}

  // Sets the result of `context`, or its error. Returns the result's type, or 0 after an error.
  // The text `prefix` goes before the first argument.
  int call(sqlite3_context* context, SqlArguments arguments, const std::string& prefix = "");
  [[nodiscard]] const std::string& name() const { return name_; }

 private:
  using Statement = std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>;

  [[nodiscard]] int prepare(std::size_t count, const std::string& prefix, sqlite3_stmt*& found);

  std::string name_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_{nullptr, sqlite3_close};
  std::map<std::pair<std::size_t, std::string>, Statement> statements_;
};

// What SQLite knows of a function when it prepares a statement.
struct SqlSignature {
  const char* name;
  int arguments = -1;  // Any number.
  int flags = SQLITE_DETERMINISTIC;
};

// It may throw only std::bad_alloc.
using SqlReplacement = std::function<void(OriginalFunction&, sqlite3_context*, SqlArguments)>;

// Returns SQLite's result code.
[[nodiscard]] int replace_function(sqlite3* handle, const SqlSignature& signature,
                                   SqlReplacement replacement);

// The most bytes that a result may have.
[[nodiscard]] int value_limit_of(sqlite3_context* context);

}  // namespace synod::detail
