// File: counters.hpp
//
// What last_insert_rowid(), changes() and total_changes() give in an entry.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include <absl/functional/function_ref.h>

namespace synod::detail {

class SqlConnection;

// They begin as in a new connection, unless the entry continues those of a client's last entry.
// Errors throw SqlError.
class SqlCounters {
 public:
  explicit SqlCounters(SqlConnection& writer) : writer_(writer) {}

  // `requires_insert`: there is no last row id until the entry has run an INSERT.
  void begin(bool requires_insert);
  // `value` is that of the pragma: the three numbers, with blanks between them.
  void continue_from(const std::string& value);
  void after_write(std::string_view sql);
  // Runs writes of the library, which do not add to the total. changes() is 0 afterwards.
  void leave_out(absl::FunctionRef<void()> writes);

  [[nodiscard]] std::optional<std::int64_t> last_row_id() const;
  [[nodiscard]] std::int64_t changes() const;
  [[nodiscard]] std::int64_t total_changes() const;

 private:
  void set_changes(std::int64_t changes);

  SqlConnection& writer_;
  bool lacks_row_id_ = false;
  std::int64_t total_before_ = 0;  // What SQLite's total has more.
  // Of the client's last entry, until a statement of this one has changed rows.
  std::optional<std::int64_t> earlier_changes_;
};

}  // namespace synod::detail
