// File: entry.hpp
//
// The rules for an entry's SQL from format 9 on.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlite/connection.hpp"
#include "sqlite/entry/commands.hpp"
#include "sqlite/entry/counters.hpp"
#include "sqlite/entry/foreign_keys.hpp"
#include "sqlite/entry/row_watch.hpp"
#include "sqlite/entry/savepoints.hpp"
#include "sqlite/entry/stamps.hpp"
#include "sqlite/entry/temporaries.hpp"

namespace synod::detail {

inline constexpr std::uint8_t kEntryRulesFormat = 9;
// It adds the limit on bytes, and all other rules that release 0.3 lacks. Before it, each result
// and each error's text must stay as in that release, whose nodes may apply the same entries.
inline constexpr std::uint8_t kEntryLimitsFormat = 10;
// It counts what a statement copies, and counts rows alike in all releases of SQLite.
inline constexpr std::uint8_t kEntryCopiesFormat = 11;

// What an earlier attempt has shown: when its entry runs again, this statement throws this error.
struct SqlVerdict {
  std::uint64_t statement;  // Counted from 1 in the entry. 0: each one that writes.
  int code;
  std::string message;
};
// Those of a transaction. They outlast its rollbacks, and its connection.
using SqlVerdicts = std::map<RoundNum, std::vector<SqlVerdict>>;

// Makes each entry see the writer's connection as if it were new, and each of its failures its own.
// Invariant: between two entries, nothing in the connection depends on where the transaction began.
// Unless an entry is open, the rules are those of earlier formats, and the calls do nothing.
class SqlEntry {
 public:
  SqlEntry(SqlConnection& writer, bool is_simulated);

  // The cluster's. It does not change while an entry is open.
  void set_format(std::uint8_t format);
  [[nodiscard]] bool has_limits() const { return format_ >= kEntryLimitsFormat; }

  // --- Life. Errors become the connection's trouble. `verdicts` lives until end(). ---
  void begin(RoundNum round, bool is_migration, SqlVerdicts& verdicts);
  // As Database::end_entry().
  [[nodiscard]] bool end();
  // As in Database. How far a statement got before it failed depends on its plan.
  [[nodiscard]] std::uint64_t hash_of_writes() const { return now_.has_failed ? 0 : rows_.hash(); }
  void apply_stamp(const SqlStamp& stamp);
  void after_roll_back();
  void after_commit() { has_changed_schema_ = false; }
  [[nodiscard]] bool is_open() const { return verdicts_ != nullptr; }
  // Whether an entry has run VACUUM since the last call.
  [[nodiscard]] bool take_wish_to_shrink() { return std::exchange(wants_to_shrink_, false); }

  // --- For the connection. They throw SqlError. ---
  // Returns the statement's number.
  [[nodiscard]] std::uint64_t begin_statement(sqlite3_stmt* statement, bool is_nested);
  // Returns whether SQLite must still run it.
  [[nodiscard]] bool run(const SqlCommand& command, std::uint64_t statement);
  void end_write(const SqlCommand& command, std::uint64_t statement, std::string_view sql);
  // After a trial of the statement's query, which does not count towards its steps.
  void forget_steps() { now_.steps = now_.copied_bytes = 0; }
  // As SqlCopyMeter::Count, during a step of the state's statement.
  void count_allocation(std::size_t bytes);
  // `code` is the result of that step.
  void after_step(int code);
  // For each temporary file of the state's statement; 0: no limit.
  [[nodiscard]] std::uint64_t temporary_bytes_max() const;
  // Such a file has interrupted the statement.
  void note_full_temporary_file() { now_.is_over_budget = true; }
  // Throws if the error is one that every node has, but that SQLite does not treat as such.
  void judge(int code, const std::string& message, const SqlSource& source);
  // From the authorizer, and so for any statement. It does not throw.
  void note(const SqlAction& action);
  // Likewise, for a statement that is prepared through the handle. Null if it may run.
  [[nodiscard]] const char* refusal_for_handle(const SqlAction& action) {
    return keys_.refusal_of_cascade(action);
  }
  [[nodiscard]] SqlSavepoints& savepoints() { return savepoints_; }
  [[nodiscard]] SqlRowWatch& rows() { return rows_; }
  void check_foreign_keys();
  // A statement that is cached would fail only when it runs, and so have a number.
  void count_unprepared() { ++now_.statements; }
  void note_failure() { now_.has_failed = true; }

  // --- For SQL's functions ---
  // These two are empty or false until the log has had a stamp.
  [[nodiscard]] std::optional<std::int64_t> milliseconds() const;
  [[nodiscard]] bool draw(std::span<std::byte> bytes);
  [[nodiscard]] const SqlCounters& counters() const { return counters_; }
  // Whether an index or a generated column calls the function. Also true after an error.
  [[nodiscard]] bool is_used_by_schema(const std::string& function);

 private:
  // What an entry must tidy up depends on these.
  struct Schema {
    bool has_virtual_tables = false;
    bool has_deferred_keys = false;
  };
  // Of the open entry.
  struct Progress {
    RoundNum round = {};
    std::uint64_t statements = 0;
    std::uint64_t steps_max = 0;     // 0: no limit.
    std::uint64_t steps = 0;         // Of the outermost statement.
    std::uint64_t copied_bytes = 0;  // Likewise.
    std::uint64_t writes_without_space = 0;
    // The statement that has made the first temporary object; 0 if that is not known.
    std::optional<std::uint64_t> temporary_by = {};
    std::optional<SqlChance> chance = {};
    std::optional<SqlVerdict> ban = {};  // On all writes.
    bool is_over_budget = false;
    bool has_failed = false;
    bool has_changed_schema = false;
    bool is_analyzing = false;
    bool has_analyzed = false;
    bool has_deferred_all_keys = false;
    bool has_switched = false;  // It has used one of kSqlSwitches.
    bool must_repeat = false;
  };

  template <class Work>
  void guarded(Work work);
  void load_stamp();
  [[nodiscard]] bool has_spent_budget();
  [[nodiscard]] bool has_copied_too_much() const;
  [[nodiscard]] bool is_of_the_data(int code) const;
  // Asks for a repeat, unless all writes are banned already.
  void condemn(SqlVerdict verdict);
  // Nothing if the entry may end as it is.
  [[nodiscard]] std::optional<SqlVerdict> verdict_at_end();
  void finish();
  [[nodiscard]] std::string explanation_of(int code, const std::string& message) const;
  [[nodiscard]] std::string explanation_of_budget() const;
  void tidy_statistics();
  void reload_schema();
  void leave();

  SqlConnection& writer_;
  const bool is_simulated_;
  std::uint8_t format_ = 0;
  std::size_t large_bytes_min_ = 0;  // A smaller allocation is no copy of a large value.
  bool has_size_limit_ = false;
  bool sorts_in_threads_ = false;
  std::string switches_as_configured_;  // Pragmas.
  SqlSavepoints savepoints_{writer_};
  SqlForeignKeys keys_{writer_};
  SqlCounters counters_{writer_};
  SqlRowWatch rows_{writer_};
  SqlTemporaries temporaries_{writer_};
  SqlVerdicts* verdicts_ = nullptr;
  Progress now_;
  std::optional<Schema> schema_;
  std::map<std::string, bool> used_by_schema_;  // Empty in an entry that changes the schema.
  std::optional<SqlStamp> stamp_;
  bool has_loaded_stamp_ = false;
  bool has_changed_schema_ = false;  // In this transaction.
  bool wants_to_shrink_ = false;
};

}  // namespace synod::detail
