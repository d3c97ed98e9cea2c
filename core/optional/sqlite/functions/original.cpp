#include "sqlite/functions/original.hpp"

#include <new>

#include "sqlite/checks/vfs.hpp"

namespace synod::detail {
namespace {

struct ReplacedFunction {
  OriginalFunction original;
  SqlReplacement replacement;
};

void call_replacement(sqlite3_context* context, int count, sqlite3_value** arguments) {
  auto& function = *static_cast<ReplacedFunction*>(sqlite3_user_data(context));
  try {
    function.replacement(function.original, context, {arguments, std::size_t(count)});
  } catch (const std::bad_alloc&) {
    sqlite3_result_error_nomem(context);
  }
}

}  // namespace

int OriginalFunction::call(sqlite3_context* context, SqlArguments arguments,
                           const std::string& prefix) {
  sqlite3_stmt* statement = nullptr;
  int code = prepare(arguments.size(), prefix, statement);
  if (code == SQLITE_OK) sqlite3_limit(handle_.get(), SQLITE_LIMIT_LENGTH, value_limit_of(context));
  for (std::size_t i = 0; i < arguments.size() && code == SQLITE_OK; ++i) {
    code = sqlite3_bind_value(statement, int(i) + 1, arguments[i]);
  }
  if (code == SQLITE_OK) code = sqlite3_step(statement);
  const int type = code == SQLITE_ROW ? sqlite3_column_type(statement, 0) : 0;
  if (code == SQLITE_ROW) {
    sqlite3_result_value(context, sqlite3_column_value(statement, 0));
  } else {
    sqlite3_result_error_code(context, code);
  }
  if (statement == nullptr) return type;
  sqlite3_reset(statement);
  sqlite3_clear_bindings(statement);
  return type;
}

int OriginalFunction::prepare(std::size_t count, const std::string& prefix, sqlite3_stmt*& found) {
  if (const auto known = statements_.find({count, prefix}); known != statements_.end()) {
    found = known->second.get();
    return SQLITE_OK;
  }
  if (handle_ == nullptr) {
    sqlite3* handle = nullptr;
    const int code = sqlite3_open_v2(":memory:", &handle, SQLITE_OPEN_READWRITE, checking_vfs());
    handle_.reset(handle);
    if (code != SQLITE_OK) return handle_.reset(), code;
  }
  std::string sql = "SELECT " + name_ + "(" + (prefix.empty() ? "" : "'" + prefix + "' || ");
  for (std::size_t i = 0; i < count; ++i) sql += i == 0 ? "?" : ",?";
  sql += ")";
  const int code = sqlite3_prepare_v2(handle_.get(), sql.c_str(), -1, &found, nullptr);
  if (code == SQLITE_OK) {
    statements_.emplace(std::pair(count, prefix), Statement(found, sqlite3_finalize));
  }
  return code;
}

int replace_function(sqlite3* handle, const SqlSignature& signature, SqlReplacement replacement) {
  return sqlite3_create_function_v2(
      handle, signature.name, signature.arguments, SQLITE_UTF8 | SQLITE_INNOCUOUS | signature.flags,
      new ReplacedFunction{OriginalFunction(signature.name), std::move(replacement)},
      call_replacement, nullptr, nullptr,
      [](void* function) { delete static_cast<ReplacedFunction*>(function); });
}

int value_limit_of(sqlite3_context* context) {
  return sqlite3_limit(sqlite3_context_db_handle(context), SQLITE_LIMIT_LENGTH, -1);
}

}  // namespace synod::detail
