// The replacements for SQL functions whose results differ between nodes.
#include <sqlite3.h>

#include <memory>
#include <string>

#include "sqlite/guard.hpp"

namespace synod::detail {
namespace {

void refuse_with(sqlite3_context* context, const char* format, const char* name) {
  char text[200];
  sqlite3_snprintf(sizeof(text), text, format, name);
  sqlite3_result_error(context, text, -1);
  sqlite3_result_error_code(context, SQLITE_AUTH);
}

void refuse_history(sqlite3_context* context, int /*count*/, sqlite3_value** /*arguments*/) {
  refuse_with(context, "%s() differs between nodes: use RETURNING, or the result of execute()",
              static_cast<const char*>(sqlite3_user_data(context)));
}

void refuse_machine(sqlite3_context* context, int /*count*/, sqlite3_value** /*arguments*/) {
  refuse_with(context, "%s() differs between nodes: put the value into the entry",
              static_cast<const char*>(sqlite3_user_data(context)));
}

// Calls one of SQLite's functions for dates, unless it would read the clock or the time zone.
// Its replacement hides the original, so that runs in a connection of its own.
class DateFunction {
 public:
  explicit DateFunction(const char* name) : name_(name) {}

  void call(sqlite3_context* context, int count, sqlite3_value** arguments) {
    if (reads_machine(count, arguments)) {
      return refuse_with(context,
                         "%s() of 'now' or of a local time differs between nodes: "
                         "put the time into the entry",
                         name_.c_str());
    }
    int code = count == count_ ? SQLITE_OK : prepare(count);
    for (int i = 0; i < count && code == SQLITE_OK; ++i) {
      code = sqlite3_bind_value(statement_.get(), i + 1, arguments[i]);
    }
    if (code == SQLITE_OK) code = sqlite3_step(statement_.get());
    if (code == SQLITE_ROW) {
      sqlite3_result_value(context, sqlite3_column_value(statement_.get(), 0));
    } else {
      sqlite3_result_error_code(context, code);
    }
    sqlite3_reset(statement_.get());
  }

 private:
  [[nodiscard]] bool reads_machine(int count, sqlite3_value** arguments) const {
    const int time = name_ == "strftime" ? 1 : 0;
    for (int i = time; i < count; ++i) {
      const int type = sqlite3_value_type(arguments[i]);
      if (type != SQLITE_TEXT && type != SQLITE_BLOB) continue;
      const auto* text = reinterpret_cast<const char*>(sqlite3_value_text(arguments[i]));
      const auto is = [&](const char* word) { return sqlite3_stricmp(text, word) == 0; };
      if (is("now") || is("localtime") || is("utc")) return true;
      if (i == time && (is("subsec") || is("subsecond"))) return true;
    }
    return count <= time;
  }

  int prepare(int count) {
    count_ = -1;
    if (handle_ == nullptr) {
      sqlite3* handle = nullptr;
      const int code = sqlite3_open(":memory:", &handle);
      handle_.reset(handle);
      if (code != SQLITE_OK) return handle_.reset(), code;
    }
    std::string sql = "SELECT " + name_ + "(?";
    for (int i = 1; i < count; ++i) sql += ",?";
    sql += ")";
    sqlite3_stmt* statement = nullptr;
    const int code = sqlite3_prepare_v2(handle_.get(), sql.c_str(), -1, &statement, nullptr);
    statement_.reset(statement);
    if (code == SQLITE_OK) count_ = count;
    return code;
  }

  std::string name_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_{nullptr, sqlite3_close};
  std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> statement_{nullptr, sqlite3_finalize};
  int count_ = -1;  // Of the arguments in `statement_`.
};

void call_date_function(sqlite3_context* context, int count, sqlite3_value** arguments) {
  try {
    static_cast<DateFunction*>(sqlite3_user_data(context))->call(context, count, arguments);
  } catch (const std::bad_alloc&) {
    sqlite3_result_error_nomem(context);
  }
}

}  // namespace

int replace_unsafe_functions(sqlite3* handle, bool is_strict) {
  int code = SQLITE_OK;
  const auto refuse = [&](const char* name, auto* refusal) {
    if (code != SQLITE_OK) return;
    code = sqlite3_create_function(handle, name, -1, SQLITE_UTF8 | SQLITE_INNOCUOUS,
                                   const_cast<char*>(name), refusal, nullptr, nullptr);
  };
  for (const char* name : {"last_insert_rowid", "changes", "total_changes"}) {
    refuse(name, refuse_history);
  }
  if (!is_strict) return code;
  for (const char* name : {"random", "randomblob", "current_date", "current_time",
                           "current_timestamp", "sqlite_version", "sqlite_source_id"}) {
    refuse(name, refuse_machine);
  }
  for (const char* name :
       {"date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff"}) {
    if (code != SQLITE_OK) break;
    code = sqlite3_create_function_v2(
        handle, name, -1, SQLITE_UTF8 | SQLITE_INNOCUOUS | SQLITE_DETERMINISTIC,
        new DateFunction(name), call_date_function, nullptr, nullptr,
        [](void* function) { delete static_cast<DateFunction*>(function); });
  }
  return code;
}

}  // namespace synod::detail
