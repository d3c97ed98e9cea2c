// The replacements for SQL functions whose results differ between nodes, or that ignore limits.
#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <memory>
#include <string>

#include "sqlite/checks/vfs.hpp"
#include "sqlite/entry/entry.hpp"
#include "sqlite/guard.hpp"

namespace synod::detail {
namespace {

void refuse_with(sqlite3_context* context, const char* format, const char* name) {
  char text[200];
  sqlite3_snprintf(sizeof(text), text, format, name);
  sqlite3_result_error(context, text, -1);
  sqlite3_result_error_code(context, SQLITE_AUTH);
}

using EntryPointer = std::unique_ptr<SqlEntry>;

// Null unless one is open.
SqlEntry* open_entry(const EntryPointer* entry) {
  return entry != nullptr && *entry != nullptr && (*entry)->is_open() ? entry->get() : nullptr;
}

void refuse_without_stamp(sqlite3_context* context, const char* name) {
  refuse_with(context,
              "%s() has no replicated value in create(), or while no node has appended a stamp: "
              "try again in an entry, and see SqliteOptions::stamp_interval",
              name);
}

// A function that has no arguments, or only a size.
struct EntryFunction {
  const char* name;
  const char* early_refusal;
  // Null if entries refuse it too. False: there is no stamp.
  bool (*give)(SqlEntry& entry, sqlite3_context* context, sqlite3_value* argument);
  int arguments = 0;
  const EntryPointer* entry = nullptr;
};

void call_entry_function(sqlite3_context* context, int count, sqlite3_value** arguments) {
  const auto& function = *static_cast<EntryFunction*>(sqlite3_user_data(context));
  SqlEntry* const entry = open_entry(function.entry);
  if (entry == nullptr || function.give == nullptr) {
    refuse_with(context, function.early_refusal, function.name);
  } else if (count != function.arguments) {
    refuse_with(context, "wrong number of arguments to function %s()", function.name);
  } else if (!function.give(*entry, context, count > 0 ? arguments[0] : nullptr)) {
    refuse_without_stamp(context, function.name);
  }
}

template <sqlite3_int64 (*kNumber)(sqlite3*)>
bool give_number(SqlEntry& /*entry*/, sqlite3_context* context, sqlite3_value* /*argument*/) {
  sqlite3_result_int64(context, kNumber(sqlite3_context_db_handle(context)));
  return true;
}

bool give_total_changes(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  sqlite3_result_int64(context, entry.total_changes());
  return true;
}

// As SQLite's own, it avoids the number for which abs() fails.
bool give_random(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  std::int64_t number = 0;
  if (!entry.draw(std::as_writable_bytes(std::span(&number, 1)))) return false;
  sqlite3_result_int64(context, std::max(number, -INT64_MAX));
  return true;
}

int value_limit_of(sqlite3_context* context) {
  return sqlite3_limit(sqlite3_context_db_handle(context), SQLITE_LIMIT_LENGTH, -1);
}

bool give_random_blob(SqlEntry& entry, sqlite3_context* context, sqlite3_value* argument) {
  const sqlite3_int64 size = std::max<sqlite3_int64>(sqlite3_value_int64(argument), 1);
  if (!entry.draw({})) return false;
  if (size > value_limit_of(context)) {
    sqlite3_result_error_toobig(context);
  } else if (auto* const bytes = static_cast<std::byte*>(sqlite3_malloc64(size))) {
    std::ignore = entry.draw({bytes, std::size_t(size)});
    sqlite3_result_blob64(context, bytes, size, sqlite3_free);
  } else {
    sqlite3_result_error_nomem(context);
  }
  return true;
}

// A part of "YYYY-MM-DD HH:MM:SS".
template <int kFirst, int kSize>
bool give_time(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  const std::optional<std::int64_t> milliseconds = entry.milliseconds();
  if (!milliseconds) return false;
  const std::time_t seconds = *milliseconds / 1000;
  std::tm fields = {};
  std::array<char, 32> text = {};
  std::ignore = std::strftime(text.data(), text.size(), "%F %T", ::gmtime_r(&seconds, &fields));
  sqlite3_result_text(context, &text[kFirst], kSize, SQLITE_TRANSIENT);
  return true;
}

// What a function of dates would take from the machine.
struct DateNeeds {
  bool clock = false;
  bool zone = false;
  bool early = false;  // Either, as earlier formats judge it.
};

DateNeeds needs_of(const std::string& name, int count, sqlite3_value** arguments) {
  const int time = name == "strftime" ? 1 : 0;
  DateNeeds needs{.clock = count <= time, .early = count <= time};
  for (int i = time; i < count; ++i) {
    const int type = sqlite3_value_type(arguments[i]);
    if (type != SQLITE_TEXT && type != SQLITE_BLOB) continue;
    const auto* text = reinterpret_cast<const char*>(sqlite3_value_text(arguments[i]));
    const auto is = [&](const char* word) { return sqlite3_stricmp(text, word) == 0; };
    const bool is_now = is("now") || (i == time && (is("subsec") || is("subsecond")));
    const bool is_zone = is("localtime") || is("utc");
    needs = {needs.clock || is_now, needs.zone || (is_zone && i > time),
             needs.early || is_now || is_zone};
  }
  return needs;
}

bool admits_date(const std::string& name, SqlEntry* entry, sqlite3_context* context, int count,
                 sqlite3_value** arguments) {
  const DateNeeds needs = needs_of(name, count, arguments);
  if (entry == nullptr && needs.early) {
    refuse_with(context,
                "%s() of 'now' or of a local time differs between nodes: "
                "put the time into the entry",
                name.c_str());
  } else if (needs.zone) {
    refuse_with(context,
                "%s() with 'localtime' or 'utc' depends on each node's time zone: write an offset "
                "such as '+2 hours', or convert in queries",
                name.c_str());
  } else if (needs.clock && !entry->milliseconds()) {
    refuse_without_stamp(context, name.c_str());
  } else if (needs.clock && count > int(name == "strftime") && entry->is_used_by_schema(name)) {
    // The word may be a row's value on its way into the index, which would not find it again.
    refuse_with(context,
                "an index or a generated column uses %s(), so that cannot take 'now': "
                "give it CURRENT_TIMESTAMP",
                name.c_str());
  } else {
    return true;
  }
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

// Without a format, the result is NULL.
bool admits_format(const std::string& /*name*/, SqlEntry* /*entry*/, sqlite3_context* context,
                   int count, sqlite3_value** arguments) {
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
  using Guard = bool (*)(const std::string&, SqlEntry*, sqlite3_context*, int, sqlite3_value**);

  GuardedFunction(const char* name, Guard admits, const EntryPointer* entry)
      : name_(name), admits_(admits), entry_(entry) {}

  void call(sqlite3_context* context, int count, sqlite3_value** arguments) {
    SqlEntry* const entry = open_entry(entry_);
    if (!admits_(name_, entry, context, count, arguments)) return;
    const FixedSqlTime time(entry == nullptr ? 0 : entry->milliseconds().value_or(0));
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
      const int code = sqlite3_open_v2(":memory:", &handle, SQLITE_OPEN_READWRITE, checking_vfs());
      handle_.reset(handle);
      if (code != SQLITE_OK) return handle_.reset(), code;
    }
    std::string sql = "SELECT " + name_ + "(";
    for (int i = 0; i < count; ++i) sql += i == 0 ? "?" : ",?";
    sql += ")";
    sqlite3_stmt* statement = nullptr;
    const int code = sqlite3_prepare_v2(handle_.get(), sql.c_str(), -1, &statement, nullptr);
    statement_.reset(statement);
    if (code == SQLITE_OK) count_ = count;
    return code;
  }

  std::string name_;
  Guard admits_;
  const EntryPointer* entry_;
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

int guard_function(sqlite3* handle, const char* name, GuardedFunction::Guard admits,
                   const EntryPointer* entry = nullptr) {
  return sqlite3_create_function_v2(
      handle, name, -1, SQLITE_UTF8 | SQLITE_INNOCUOUS | SQLITE_DETERMINISTIC,
      new GuardedFunction(name, admits, entry), call_guarded_function, nullptr, nullptr,
      [](void* function) { delete static_cast<GuardedFunction*>(function); });
}

}  // namespace

int replace_slow_functions(sqlite3* handle) {
  const int code = guard_function(handle, "printf", admits_format);
  return code == SQLITE_OK ? guard_function(handle, "format", admits_format) : code;
}

int replace_unsafe_functions(sqlite3* handle, bool is_strict, const EntryPointer& entry) {
  const char* const past = "%s() differs between nodes: use RETURNING, or the result of execute()";
  const char* const machine = "%s() differs between nodes: put the value into the entry";
  int code = SQLITE_OK;
  for (EntryFunction function : std::initializer_list<EntryFunction>{
           {"last_insert_rowid", past, give_number<sqlite3_last_insert_rowid>},
           {"changes", past, give_number<sqlite3_changes64>},
           {"total_changes", past, give_total_changes},
           {"random", machine, give_random},
           {"randomblob", machine, give_random_blob, 1},
           {"current_date", machine, give_time<0, 10>},
           {"current_time", machine, give_time<11, 8>},
           {"current_timestamp", machine, give_time<0, 19>},
           {"sqlite_version", machine, nullptr},
           {"sqlite_source_id", machine, nullptr}}) {
    if (code != SQLITE_OK || (!is_strict && function.early_refusal == machine)) return code;
    function.entry = &entry;
    code = sqlite3_create_function_v2(handle, function.name, -1, SQLITE_UTF8 | SQLITE_INNOCUOUS,
                                      new EntryFunction(function), call_entry_function, nullptr,
                                      nullptr,
                                      [](void* own) { delete static_cast<EntryFunction*>(own); });
  }
  for (const char* name :
       {"date", "time", "datetime", "julianday", "unixepoch", "strftime", "timediff"}) {
    if (code == SQLITE_OK) code = guard_function(handle, name, admits_date, &entry);
  }
  return code;
}

}  // namespace synod::detail
