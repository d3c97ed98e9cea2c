// File: foreign_keys.hpp
//
// The foreign keys during one entry.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace synod::detail {

class SqlConnection;
struct SqlAction;

// SQLite checks deferred keys, and forgets pragmas, only at the end of its transaction. Here an
// entry leaves nothing behind for the next one. Errors throw SqlError.
class SqlForeignKeys {
 public:
  // Call it when the connection is configured.
  explicit SqlForeignKeys(SqlConnection& writer);

  // `value` is that of the pragma.
  void set_enforced(std::string_view value, std::uint64_t statement);
  // For the library's own statements, until reset().
  void enforce(bool is_on);
  // Refuses to drop a table if that would change the rows of another one.
  void before_drop(const std::string& table);
  // The same for the actions of a statement that the library does not run, and so cannot look at
  // rows for. Null if there is no objection.
  [[nodiscard]] const char* refusal_of_cascade(const SqlAction& action);
  void before_alter();
  void after_write(std::uint64_t statement);

  // Of the statement that has begun a violation which still stands; 0 if that is not known.
  // Nothing if there is none. After a change of the schema without the keys, it reads all tables.
  [[nodiscard]] std::optional<std::uint64_t> culprit();
  // What to do about it, to follow the error's text. Requires: there is a culprit.
  // `may_name_renames` is false under the rules of format 9, whose texts do not change.
  [[nodiscard]] const char* advice(bool may_name_renames) const;
  // Requires: there is no culprit.
  void end_entry(bool has_deferred_keys);
  // Back to the configuration. It does not throw.
  void reset();

 private:
  [[nodiscard]] bool has_deferred_violation() const;
  [[nodiscard]] std::optional<std::int64_t> count_violations();
  void count_violations_once();

  SqlConnection& writer_;
  bool is_configured_ = false;
  bool is_enforced_ = false;
  bool has_altered_ = false;
  bool has_dropped_after_alter_ = false;
  std::uint64_t turned_off_by_ = 0;
  std::uint64_t violated_by_ = 0;
  std::optional<std::string> being_dropped_;  // As refusal_of_cascade() has seen.
  // Before the first change of the schema without the keys. Older violations are not the entry's.
  std::optional<std::int64_t> violations_;
};

}  // namespace synod::detail
