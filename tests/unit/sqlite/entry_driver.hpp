// Applies entries to SQLite as a node does from format 9 on.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sqlite/entry/stamps.hpp"
#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {

// Returns what the state has seen.
using SqlWork = std::function<std::string(Sqlite&)>;

class EntryDriver : public SqliteDriver {
 public:
  // It is in a transaction, and the schema is committed.
  explicit EntryDriver(const std::string& schema, SqliteOptions options = {.simulated = true},
                       std::uint8_t format = 11)
      : SqliteDriver(std::move(options)), format_(format) {
    open();
    sql().set_format(format_);
    begin();
    EXPECT_EQ(run(schema), "");
    next_transaction();
  }

  // The result of `work`, or "error: " and its text.
  std::string apply(SqlWork work) {
    steps_.push_back({round_ = round_.next(), format_, std::move(work)});
    for (std::size_t next = steps_.size() - 1;;) {
      const std::optional<std::string> result = attempt(steps_[next]);
      if (!result.has_value()) {
        sql().roll_back();
        begin();
        next = 0;
      } else if (++next == steps_.size()) {
        expect(sql().trouble());
        return *result;
      }
    }
  }
  std::string run(const std::string& script) {
    return apply([script](Sqlite& db) { return db.execute_script(script), ""; });
  }
  // The first value of the last statement.
  std::string value_after(const std::vector<std::string>& statements) {
    return apply([statements](Sqlite& db) {
      for (const std::string& each : std::span(statements).first(statements.size() - 1))
        db.execute(each);
      return db.first<std::string>("SELECT ifnull((" + statements.back() + "), 'NULL') || ''")
          .value();
    });
  }
  std::string value(const std::string& statement) { return value_after({statement}); }
  void stamp(std::int64_t milliseconds, std::uint32_t seed = 0) {
    const Bytes bytes = detail::SqlStamp{.milliseconds = milliseconds, .seed = {seed}}.encode();
    apply([bytes](Sqlite& db) { return db.apply_stamp(bytes), ""; });
  }

  void upgrade_to(std::uint8_t format) { format_ = format; }
  void next_transaction() {
    commit();
    steps_.clear();
    begin();
  }
  void restart() {
    commit();
    steps_.clear();
    reopen();
    sql().set_format(format_);
    begin();
  }

 private:
  struct Step {
    RoundNum round;
    std::uint8_t format;
    SqlWork work;
  };

  std::optional<std::string> attempt(const Step& step) {
    sql().set_format(step.format);
    sql().begin_entry(step.round, false);
    std::string result;
    try {
      result = step.work(sql());
    } catch (const SqlError& error) {
      result = std::string("error: ") + error.what();
    }
    return sql().end_entry() ? std::optional(result) : std::nullopt;
  }

  std::vector<Step> steps_;  // Of the open transaction.
  RoundNum round_;
  std::uint8_t format_;
};

}  // namespace synod::testing
