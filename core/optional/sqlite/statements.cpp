// Prepares, caches and runs the statements of a connection.
#include <climits>
#include <optional>
#include <string>
#include <utility>

#include <absl/cleanup/cleanup.h>

#include "sqlite/checks/temporary_file.hpp"
#include "sqlite/connection.hpp"
#include "sqlite/entry/copy_meter.hpp"
#include "sqlite/entry/entry.hpp"
#include "sqlite/stand_ins.hpp"

namespace synod::detail {
namespace {

// A program that puts values into its texts must not fill the memory.
constexpr std::size_t kCachedStatementsMax = 256;

// SQLite takes a null pointer for NULL, even if it stands for an empty text.
struct Binder {
  int operator()(std::monostate /*null*/) const { return sqlite3_bind_null(statement, index); }
  int operator()(std::int64_t value) const { return sqlite3_bind_int64(statement, index, value); }
  int operator()(double value) const { return sqlite3_bind_double(statement, index, value); }
  int operator()(std::string_view text) const {
    return sqlite3_bind_text64(statement, index, text.empty() ? "" : text.data(), text.size(),
                               SQLITE_STATIC, SQLITE_UTF8);
  }
  int operator()(std::span<const std::byte> bytes) const {
    if (bytes.empty()) return sqlite3_bind_zeroblob(statement, index, 0);
    return sqlite3_bind_blob64(statement, index, bytes.data(), bytes.size(), SQLITE_STATIC);
  }

  sqlite3_stmt* statement;
  int index;
};

bool skip_row(const SqlRow& /*row*/) { return true; }

}  // namespace

std::int64_t SqlConnection::run(std::string_view sql, std::span<const SqlParameter> parameters,
                                Visit visit) {
  absl::Cleanup on_error = [this] { note_failure(); };
  const bool writes = run_cached(statements_, sql, parameters, visit);
  std::move(on_error).Cancel();
  // After other kinds of statements, SQLite has the count of an earlier one, or of a module's.
  return writes && may_change_rows(sql) ? sqlite3_changes64(handle()) : 0;
}

void SqlConnection::run_script(std::string_view sql) {
  absl::Cleanup on_error = [this] { note_failure(); };
  while (const Statement statement = prepare_next(sql)) step_through(statement.get(), {}, skip_row);
  std::move(on_error).Cancel();
}

void SqlConnection::note_failure() {
  if (entry_ != nullptr) entry_->note_failure();
}

void SqlConnection::run_own(std::string_view sql, std::initializer_list<SqlParameter> parameters) {
  scan_own(sql, parameters, skip_row);
}

void SqlConnection::scan_own(std::string_view sql, std::initializer_list<SqlParameter> parameters,
                             Visit visit) {
  const absl::Cleanup restore = [this, was_own = std::exchange(is_own_, true)] {
    is_own_ = was_own;
  };
  // The limit on the state's values must not fail a statement that only some nodes run.
  const absl::Cleanup restore_limit =
      [this, limit = sqlite3_limit(handle(), SQLITE_LIMIT_LENGTH, INT_MAX)] {
        sqlite3_limit(handle(), SQLITE_LIMIT_LENGTH, limit);
      };
  run_cached(own_statements_, sql, {parameters.begin(), parameters.size()}, visit);
}

bool SqlConnection::run_cached(Cache& cache, std::string_view sql,
                               std::span<const SqlParameter> parameters, Visit visit) {
  if (!is_own_ && std::exchange(rules_of_cache_, rules()) != rules()) cache.clear();
  auto found = cache.find(sql);
  if (found == cache.end()) {
    may_stay_prepared_ = true;
    absl::Cleanup on_error = [this] {
      if (!is_own_ && entry_ != nullptr) entry_->count_unprepared();
    };
    Statement statement = prepare(sql);
    std::move(on_error).Cancel();
    // An entry learns of the others only when they are prepared. And SQLite compares a literal with
    // the limit on values only in a statement's first run.
    if (!is_own_ && is_of_entry(rules()) &&
        (!may_stay_prepared_ || sql.size() > kBytesMaxMin ||
         command_in(sql).kind != SqlCommand::Kind::kRows)) {
      step_through(statement.get(), parameters, visit);
      return sqlite3_stmt_readonly(statement.get()) == 0;
    }
    if (cache.size() >= kCachedStatementsMax) cache.clear();
    found = cache.emplace(sql, std::move(statement)).first;
  }
  // It leaves the cache while it runs, because `visit` may run the same text.
  Cache::node_type node = cache.extract(found);
  const absl::Cleanup put_back = [&] { cache.insert(std::move(node)); };
  run_prepared(node.mapped().get(), {SqlCommand::Kind::kRows}, parameters, visit);
  return sqlite3_stmt_readonly(node.mapped().get()) == 0;
}

bool SqlConnection::has_running_statement(bool counts_reads) const {
  sqlite3_stmt* each = nullptr;
  while ((each = sqlite3_next_stmt(handle(), each)) != nullptr) {
    // One without a text is an open blob. Modules keep those from one entry to the next.
    if (sqlite3_stmt_busy(each) == 0 || sqlite3_sql(each) == nullptr) continue;
    if (counts_reads || sqlite3_stmt_readonly(each) == 0) return true;
  }
  return false;
}

SqlConnection::Statement SqlConnection::prepare_within_limits(std::string_view sql) {
  is_limited_ = true;
  const absl::Cleanup restore = [this] { is_limited_ = false; };
  return prepare(sql);
}

SqlConnection::Statement SqlConnection::prepare(std::string_view sql) {
  Statement statement = prepare_next(sql);
  if (statement == nullptr || prepare_next(sql) != nullptr) {
    throw SqlError(SQLITE_MISUSE, "expected exactly one statement");
  }
  return statement;
}

SqlConnection::Statement SqlConnection::prepare_next(std::string_view& sql) {
  require_no_trouble();
  if (!std::in_range<int>(sql.size()) || sql.contains('\0')) {
    throw SqlError(SQLITE_MISUSE, "the SQL is too long, or contains a zero byte");
  }
  Statement statement(nullptr, sqlite3_finalize);
  while (statement == nullptr && !sql.empty()) {
    if (const std::optional<std::string> stand_in =
            is_own_ ? std::nullopt : take_stand_in(sql, rules())) {
      std::string_view text = *stand_in;
      return compile_next(text);
    }
    const std::string_view before = sql;
    statement = compile_next(sql);
    const std::string_view text = before.substr(0, before.size() - sql.size());
    const char* refusal = is_own_ ? nullptr : refusal_of_text(text, rules());
    if (refusal != nullptr) throw SqlError(SQLITE_AUTH, refusal);
  }
  return statement;
}

SqlConnection::Statement SqlConnection::compile_next(std::string_view& sql) {
  sqlite3_stmt* prepared = nullptr;
  const char* rest = nullptr;
  refusal_ = nullptr;
  is_preparing_ = true;
  const int code = sqlite3_prepare_v2(handle(), sql.data(), int(sql.size()), &prepared, &rest);
  is_preparing_ = false;
  Statement statement(prepared, sqlite3_finalize);
  if (code == SQLITE_NOMEM && is_limited_) {
    throw SqlError(SQLITE_TOOBIG, "the query is too complex: split it, or run it in an entry");
  }
  check(code, {.may_write = false});
  sql.remove_prefix(rest - sql.data());
  return statement;
}

void SqlConnection::step_through(sqlite3_stmt* statement, std::span<const SqlParameter> parameters,
                                 Visit visit) {
  run_prepared(statement, is_of_entry(rules()) ? command_in(sqlite3_sql(statement)) : SqlCommand(),
               parameters, visit);
}

void SqlConnection::run_prepared(sqlite3_stmt* statement, const SqlCommand& command,
                                 std::span<const SqlParameter> parameters, Visit visit) {
  require_no_trouble();
  const bool writes = sqlite3_stmt_readonly(statement) == 0;
  if (!is_own_ && writes) {
    if (role_ != Role::kWriter) throw SqlError(SQLITE_AUTH, "a view cannot write");
    if (!is_in_transaction_) throw SqlError(SQLITE_AUTH, "a write outside the node's transaction");
  }
  const absl::Cleanup reset = [&] {
    sqlite3_reset(statement);
    sqlite3_clear_bindings(statement);
  };
  const bool is_counted = !is_own_ && is_of_entry(rules());
  const std::uint64_t number = is_counted ? entry_->begin_statement(statement, running_ > 0) : 0;
  bind(statement, parameters);
  if (!is_counted) return step_to_end(statement, {}, visit);
  ++running_;
  const absl::Cleanup leave = [this] { --running_; };
  if (!entry_->run(command, number)) return;
  if (command.kind == SqlCommand::Kind::kCreateTableAs)
    count_rows_to_store(command, parameters, number);
  step_to_end(statement, {number, writes}, visit);
  if (writes) entry_->end_write(command, number, sqlite3_sql(statement));
}

void SqlConnection::count_rows_to_store(const SqlCommand& command,
                                        std::span<const SqlParameter> parameters,
                                        std::uint64_t number) {
  if (entry_->rows().bytes_max() == 0) return;
  if (!command.unless_exists.empty()) {
    const int code =
        sqlite3_table_column_metadata(handle(), nullptr, command.unless_exists.c_str(), nullptr,
                                      nullptr, nullptr, nullptr, nullptr, nullptr);
    if (code != SQLITE_ERROR && check(code) == SQLITE_OK) return;
  }
  const Statement query = prepare(command.argument);
  bind(query.get(), parameters);
  step_to_end(query.get(), {number, /*may_write=*/false}, [&](const SqlRow& /*row*/) {
    entry_->rows().count_row_of(query.get());
    return true;
  });
  entry_->forget_steps();
}

int SqlConnection::step(sqlite3_stmt* statement) {
  const bool is_watched = !is_own_ && entry_ != nullptr;
  const TemporaryFileLimit limit(is_watched ? entry_->temporary_bytes_max() : 0);
  const auto count = [&](std::size_t bytes) {
    if (is_watched) entry_->count_allocation(bytes);
  };
  const SqlCopyMeter meter(count);
  const int code = sqlite3_step(statement);
  if (limit.has_refused()) entry_->note_full_temporary_file();
  if (is_watched) entry_->after_step(code);
  // After an objection, the statement has ended with any code, and check() throws the objection.
  return is_watched && entry_->rows().has_objection() ? SQLITE_TOOBIG : code;
}

void SqlConnection::step_to_end(sqlite3_stmt* statement, const SqlSource& source, Visit visit) {
  const SqlRow row(statement);
  bool wants_more = true;
  while (wants_more && check(step(statement), source) == SQLITE_ROW) {
    // A column that SQLite could not copy looks empty, and one that the program could not may
    // be caught like any other exception.
    try {
      wants_more = visit(row);
    } catch (const std::bad_alloc&) {
      check(SQLITE_NOMEM);
    }
    if (sqlite3_errcode(handle()) == SQLITE_NOMEM) check(SQLITE_NOMEM);
  }
  // A write whose rows were not all read ends only here, and that can fail.
  check(sqlite3_reset(statement), source);
}

void SqlConnection::bind(sqlite3_stmt* statement, std::span<const SqlParameter> parameters) {
  const int count = sqlite3_bind_parameter_count(statement);
  if (std::cmp_not_equal(count, parameters.size())) {
    throw SqlError(SQLITE_RANGE, "the statement has " + std::to_string(count) +
                                     " parameters, not " + std::to_string(parameters.size()));
  }
  for (int i = 0; i < count; ++i) {
    check(std::visit(Binder{statement, i + 1}, parameters[i].value()), {.may_write = false});
  }
}

}  // namespace synod::detail
