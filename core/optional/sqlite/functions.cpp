// The replacements for SQL functions whose results differ between nodes, or that ignore limits.
#include <sqlite3.h>

#include <cmath>
#include <cstdlib>
#include <cstring>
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

bool reads_machine(const std::string& name, int count, sqlite3_value** arguments) {
  const int time = name == "strftime" ? 1 : 0;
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

bool admits_date(const std::string& name, sqlite3_context* context, int count,
                 sqlite3_value** arguments) {
  if (!reads_machine(name, count, arguments)) return true;
  refuse_with(context,
              "%s() of 'now' or of a local time differs between nodes: "
              "put the time into the entry",
              name.c_str());
  return false;
}

// The sum of the precisions of all %c in `format`, which is the first of the arguments.
double repeated_characters(const char* format, int count, sqlite3_value** arguments) {
  int next = 1;
  const auto take_number = [&]() -> double {
    if (*format == '*') {
      ++format;
      return next < count ? std::abs(double(sqlite3_value_int(arguments[next++]))) : 0;
    }
    const std::string digits(format, std::strspn(format, "0123456789"));
    format += digits.size();
    return std::strtod(digits.c_str(), nullptr);
  };
  double sum = 0;
  while ((format = std::strchr(format, '%')) != nullptr) {
    format += 1 + std::strspn(format + 1, "-+ #!0,");
    take_number();
    const bool has_precision = *format == '.';
    if (has_precision) ++format;
    const double precision = has_precision ? take_number() : 0;
    format += std::strspn(format, "l");
    if (*format == '\0') break;
    if (*format == 'c') sum += precision;
    if (*format != '%' && *format != 'n') ++next;
    ++format;
  }
  return sum;
}

int value_limit_of(sqlite3_context* context) {
  return sqlite3_limit(sqlite3_context_db_handle(context), SQLITE_LIMIT_LENGTH, -1);
}

// Without a format, the result is NULL.
bool admits_format(const std::string& /*name*/, sqlite3_context* context, int count,
                   sqlite3_value** arguments) {
  const auto* format =
      count == 0 ? nullptr : reinterpret_cast<const char*>(sqlite3_value_text(arguments[0]));
  if (format == nullptr) return false;
  if (repeated_characters(format, count, arguments) <= value_limit_of(context)) return true;
  sqlite3_result_error_toobig(context);
  return false;
}

// Calls one of SQLite's functions, if a guard admits the arguments; if not, that sets the result.
// Its replacement hides the original, so that runs in a connection of its own.
class GuardedFunction {
 public:
  using Guard = bool (*)(const std::string&, sqlite3_context*, int, sqlite3_value**);

  GuardedFunction(const char* name, Guard admits) : name_(name), admits_(admits) {}

  void call(sqlite3_context* context, int count, sqlite3_value** arguments) {
    if (!admits_(name_, context, count, arguments)) return;
    int code = count == count_ ? SQLITE_OK : prepare(count);
    if (code == SQLITE_OK)
      sqlite3_limit(handle_.get(), SQLITE_LIMIT_LENGTH, value_limit_of(context));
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
  Guard admits_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_{nullptr, sqlite3_close};
  std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)> statement_{nullptr, sqlite3_finalize};
  int count_ = -1;  // Of the arguments in `statement_`.
};

void call_guarded_function(sqlite3_context* context, int count, sqlite3_value** arguments) {
  try {
    static_cast<GuardedFunction*>(sqlite3_user_data(context))->call(context, count, arguments);
  } catch (const std::bad_alloc&) {
    sqlite3_result_error_nomem(context);
  }
}

int guard_function(sqlite3* handle, const char* name, GuardedFunction::Guard admits) {
  return sqlite3_create_function_v2(
      handle, name, -1, SQLITE_UTF8 | SQLITE_INNOCUOUS | SQLITE_DETERMINISTIC,
      new GuardedFunction(name, admits), call_guarded_function, nullptr, nullptr,
      [](void* function) { delete static_cast<GuardedFunction*>(function); });
}

}  // namespace

int replace_slow_functions(sqlite3* handle) {
  const int code = guard_function(handle, "printf", admits_format);
  return code == SQLITE_OK ? guard_function(handle, "format", admits_format) : code;
}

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
    if (code == SQLITE_OK) code = guard_function(handle, name, admits_date);
  }
  return code;
}

}  // namespace synod::detail
