// The functions whose results come from the connection's past, or from the machine.
#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <functional>
#include <memory>
#include <string>

#include "sqlite/checks/vfs.hpp"
#include "sqlite/entry/entry.hpp"
#include "sqlite/functions/functions.hpp"
#include "sqlite/functions/original.hpp"

namespace synod::detail {
namespace {

constexpr const char* kOfMachine = "%s() differs between nodes: put the value into the entry";

void refuse_with(sqlite3_context* context, const char* format, const char* name) {
  char text[200];
  sqlite3_snprintf(sizeof(text), text, format, name);
  sqlite3_result_error(context, text, -1);
  sqlite3_result_error_code(context, SQLITE_AUTH);
}

// Null unless one is open.
SqlEntry* open_entry(const SqlEntryPointer* entry) {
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
  const SqlEntryPointer* entry = nullptr;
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

int define_entry_function(sqlite3* handle, const EntryFunction& function) {
  return sqlite3_create_function_v2(handle, function.name, -1, SQLITE_UTF8 | SQLITE_INNOCUOUS,
                                    new EntryFunction(function), call_entry_function, nullptr,
                                    nullptr,
                                    [](void* own) { delete static_cast<EntryFunction*>(own); });
}

bool give_last_row_id(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  if (const std::optional<std::int64_t> row_id = entry.counters().last_row_id()) {
    sqlite3_result_int64(context, *row_id);
  } else {
    refuse_with(context,
                "%s() sees only its own entry, which has inserted no row: put both statements "
                "into one transaction, or use RETURNING",
                "last_insert_rowid");
  }
  return true;
}

bool give_changes(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  sqlite3_result_int64(context, entry.counters().changes());
  return true;
}

bool give_total_changes(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  sqlite3_result_int64(context, entry.counters().total_changes());
  return true;
}

// As SQLite's own, it avoids the number for which abs() fails.
bool give_random(SqlEntry& entry, sqlite3_context* context, sqlite3_value* /*argument*/) {
  std::int64_t number = 0;
  if (!entry.draw(std::as_writable_bytes(std::span(&number, 1)))) return false;
  sqlite3_result_int64(context, std::max(number, -INT64_MAX));
  return true;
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

void call_date_function(const SqlEntryPointer& writer, OriginalFunction& original,
                        sqlite3_context* context, SqlArguments arguments) {
  SqlEntry* const entry = open_entry(&writer);
  if (!admits_date(original.name(), entry, context, int(arguments.size()), arguments.data()))
    return;
  const FixedSqlTime time(entry == nullptr ? 0 : entry->milliseconds().value_or(0));
  original.call(context, arguments);
}

// These describe one node's build of SQLite.
int replace_functions_of_build(sqlite3* handle, const SqlEntryPointer& entry) {
  const auto call = [&entry](OriginalFunction& original, sqlite3_context* context,
                             SqlArguments arguments) {
    if (has_newest_rules(&entry)) return refuse_with(context, kOfMachine, original.name().c_str());
    original.call(context, arguments);
  };
  int code = SQLITE_OK;
  for (const SqlSignature& signature :
       {SqlSignature{"sqlite_compileoption_get", 1, 0},
        SqlSignature{"sqlite_compileoption_used", 1, 0}, SqlSignature{"fts5_source_id", 0, 0}}) {
    if (code == SQLITE_OK) code = replace_function(handle, signature, call);
  }
  return code;
}

}  // namespace

bool has_newest_rules(const SqlEntryPointer* writer) {
  return writer == nullptr || (*writer != nullptr && (*writer)->has_limits());
}

int refuse_counting_functions(sqlite3* handle) {
  const char* const refusal =
      "%s() knows nothing in a query: use it in an entry, as between BEGIN and COMMIT, or use "
      "RETURNING";
  int code = SQLITE_OK;
  for (const char* name : {"last_insert_rowid", "changes", "total_changes"}) {
    if (code == SQLITE_OK) code = define_entry_function(handle, {name, refusal, nullptr});
  }
  return code;
}

int replace_unsafe_functions(sqlite3* handle, bool is_strict, const SqlEntryPointer& entry) {
  const char* const past = "%s() differs between nodes: use RETURNING, or the result of execute()";
  int code = SQLITE_OK;
  for (EntryFunction function :
       std::initializer_list<EntryFunction>{{"last_insert_rowid", past, give_last_row_id},
                                            {"changes", past, give_changes},
                                            {"total_changes", past, give_total_changes},
                                            {"random", kOfMachine, give_random},
                                            {"randomblob", kOfMachine, give_random_blob, 1},
                                            {"current_date", kOfMachine, give_time<0, 10>},
                                            {"current_time", kOfMachine, give_time<11, 8>},
                                            {"current_timestamp", kOfMachine, give_time<0, 19>},
                                            {"sqlite_version", kOfMachine, nullptr},
                                            {"sqlite_source_id", kOfMachine, nullptr}}) {
    if (code != SQLITE_OK || (!is_strict && function.early_refusal == kOfMachine)) return code;
    function.entry = &entry;
    code = define_entry_function(handle, function);
  }
  for (const char* name : kDateFunctions) {
    if (code != SQLITE_OK) return code;
    code = replace_function(handle, {name}, std::bind_front(call_date_function, std::cref(entry)));
  }
  return code == SQLITE_OK ? replace_functions_of_build(handle, entry) : code;
}

}  // namespace synod::detail
