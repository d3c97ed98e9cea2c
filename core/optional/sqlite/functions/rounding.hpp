// File: rounding.hpp
//
// Whether exp(), sin() and their like give SQLite's own results, or those that are alike on all
// processors. That is a property of the database: an index or a generated column holds results of
// one kind, and would not find its rows with the other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <absl/functional/function_ref.h>

struct sqlite3;

namespace synod::detail {

class SqlConnection;

// The key of its row in the table synod_head.
inline constexpr std::int64_t kRoundingRow = -3;

// Invariant: the indexes and generated columns that a connection sees hold the results of the kind
// that it reports. Errors throw SqlError.
class SqlRounding {
 public:
  enum class Kind : std::uint8_t {
    kNative,   // No entry of format 10 has run. Also a file that comes from plain SQLite.
    kAlike,    // It never changes again.
    kBlocked,  // The results are native, because the others would violate a constraint.
  };

  explicit SqlRounding(SqlConnection& connection) : connection_(connection) {}

  [[nodiscard]] Kind kind();
  // SQLite's error. Requires: kind() is kBlocked.
  [[nodiscard]] const std::string& obstacle() const { return obstacle_; }
  // Call it when the connection's transaction ends without a commit.
  void forget() { kind_.reset(); }

  // These two are for the writer. This one ends kNative, and takes time only then.
  void convert();
  // The schema has changed, so the next convert() tries again if the last one was blocked.
  void unblock();

 private:
  SqlConnection& connection_;
  std::optional<Kind> kind_;
  std::string obstacle_;
};

using SqlTextRows = std::vector<std::vector<std::string>>;

// Computes the indexes and generated columns that call such a function anew, with the functions of
// `handle`. No trigger fires. `run` runs one statement on that handle, whose values are all texts.
// Turn CHECK constraints off before, because one that reads the time may refuse an old row.
void recompute_inexact_values(sqlite3* handle,
                              absl::FunctionRef<SqlTextRows(const std::string&)> run);

}  // namespace synod::detail
