// Opens and closes a connection, and keeps its transactions. statements.cpp has the rest.
#include "sqlite/connection.hpp"

#include <system_error>
#include <utility>

#include "sqlite/errors.hpp"
#include "sqlite/guard.hpp"

namespace synod::detail {
namespace {

// Readers hold the writer's lock for a moment at times. The node waits for longer locks.
constexpr int kLockPatienceMilliseconds = 100;

std::string_view name_or_empty(const char* name) { return name == nullptr ? "" : name; }

}  // namespace

SqlConnection::SqlConnection(std::string path, Role role, const SqliteOptions& options)
    : path_(std::move(path)), role_(role) {
  int flags = role == Role::kReader ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE;
  if (role == Role::kWriter) flags |= SQLITE_OPEN_CREATE;
  sqlite3* opened = nullptr;
  const int code = sqlite3_open_v2(path_.c_str(), &opened,
                                   flags | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_PRIVATECACHE, nullptr);
  handle_.reset(opened);
  if (opened == nullptr) throw std::bad_alloc();
  check(code);
  set_up(options);
}

SqlConnection::~SqlConnection() {
  if (handle_ == nullptr) return;
  roll_back();
  // A statement that the state has kept would keep the connection, with pointers to this object.
  sqlite3_set_authorizer(handle(), nullptr, nullptr);
  sqlite3_commit_hook(
      handle(), [](void*) { return 1; }, nullptr);
}

void SqlConnection::set_up(const SqliteOptions& options) {
  sqlite3_extended_result_codes(handle(), 1);
  // A file that is refused stays as it is, and one that is replaced leaves the new one's log alone.
  check(sqlite3_db_config(handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr));
  check(sqlite3_db_config(handle(), SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr));
  check(sqlite3_db_config(handle(), SQLITE_DBCONFIG_ENABLE_FTS3_TOKENIZER, 0, nullptr));
  if (role_ != Role::kCheckpointer && !options.simulated) {
    sqlite3_busy_timeout(handle(), kLockPatienceMilliseconds);
  }
  if (role_ == Role::kWriter) {
    check(replace_unsafe_functions(handle(), !options.allow_nondeterminism));
    run_own("PRAGMA foreign_keys = ON");
    run_own("PRAGMA secure_delete = FAST");
    run_own("PRAGMA cache_size = -" + std::to_string(options.cache_bytes / 1024));
    run_own("PRAGMA journal_size_limit = " + std::to_string(options.wal_bytes_max));
  }
  if (role_ == Role::kReader) check(replace_slow_functions(handle()));
  if (role_ != Role::kCheckpointer && options.configure) options.configure(handle());
  // NORMAL syncs only around checkpoints, and that keeps each commit whole through a power cut.
  run_own(options.simulated ? "PRAGMA synchronous = OFF" : "PRAGMA synchronous = NORMAL");
  // This opens the write-ahead log now, while its name belongs to this file.
  run_own("PRAGMA schema_version");
  sqlite3_set_authorizer(
      handle(),
      [](void* self, int code, const char* first, const char* second, const char* schema,
         const char* /*trigger*/) {
        return static_cast<SqlConnection*>(self)->authorize(code, first, second, schema);
      },
      this);
  // After SQLite has rolled back by itself, each further statement would commit on its own.
  sqlite3_commit_hook(
      handle(), [](void* self) { return static_cast<SqlConnection*>(self)->is_own_ ? 0 : 1; },
      this);
}

int SqlConnection::authorize(int code, const char* first, const char* second, const char* schema) {
  if (is_own_) return SQLITE_OK;
  const SqlAction action{code, name_or_empty(first), name_or_empty(second), name_or_empty(schema)};
  const char* refusal = refusal_of_action(action, role_ == Role::kWriter);
  if (refusal == nullptr) return SQLITE_OK;
  refusal_ = refusal;
  return SQLITE_DENY;
}

void SqlConnection::begin() {
  roll_back();
  trouble_ = absl::OkStatus();
  run_own(role_ == Role::kWriter ? "BEGIN IMMEDIATE" : "BEGIN");
  is_in_transaction_ = true;
  if (role_ == Role::kReader) run_own("SELECT 1 FROM synod_head LIMIT 1");
}

void SqlConnection::begin_in_trouble(const absl::Status& status) {
  roll_back();
  trouble_ = status;
  is_in_transaction_ = true;
}

void SqlConnection::commit() {
  database::require(trouble());
  run_own("COMMIT");
  is_in_transaction_ = false;
}

void SqlConnection::roll_back() {
  is_in_transaction_ = false;
  if (sqlite3_get_autocommit(handle()) != 0) return;
  // If this fails, so does the next begin().
  is_own_ = true;
  sqlite3_exec(handle(), "ROLLBACK", nullptr, nullptr, nullptr);
  is_own_ = false;
}

int SqlConnection::check(int code) {
  const char* refusal = std::exchange(refusal_, nullptr);
  if (code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE) return code;
  const bool is_last = (sqlite3_errcode(handle()) & 0xff) == (code & 0xff);
  std::string message = is_last ? sqlite3_errmsg(handle()) : sqlite3_errstr(code);
  const int primary = code & 0xff;
  if (primary == SQLITE_CANTOPEN || primary == SQLITE_IOERR) {
    const int error = sqlite3_system_errno(handle());
    if (error != 0) message += ": " + std::generic_category().message(error);
    code = refined_sql_error(handle(), code);
  }
  if (refusal != nullptr && (!is_local_sql_error(code) || code == SQLITE_SCHEMA)) {
    throw SqlError(SQLITE_AUTH, refusal);
  }
  const bool is_readers_fault =
      role_ == Role::kReader && (code == SQLITE_INTERRUPT || code == SQLITE_READONLY);
  if (is_local_sql_error(code) && !is_readers_fault) {
    add_trouble(status_of_sql_error(code, path_, message));
  }
  throw SqlError(code, message);
}

absl::Status SqlConnection::trouble() const {
  if (!trouble_.ok() || !is_in_transaction_) return trouble_;
  if (sqlite3_get_autocommit(handle()) != 0) {
    return absl::AbortedError(path_ + ": SQLite has rolled the transaction back");
  }
  // Only through handle(). The commit would fail or not, depending on the entries that follow.
  int violated = 0;
  int unused = 0;
  sqlite3_db_status(handle(), SQLITE_DBSTATUS_DEFERRED_FKS, &violated, &unused, 0);
  if (violated == 0) return absl::OkStatus();
  return absl::FailedPreconditionError(path_ + ": an entry has violated a deferred foreign key");
}

void SqlConnection::require_no_trouble() {
  const bool has_ended = is_in_transaction_ && sqlite3_get_autocommit(handle()) != 0;
  if (!trouble_.ok() || has_ended) throw SqlError(SQLITE_ABORT, std::string(trouble().message()));
}

void SqlConnection::tidy_on_close() {
  sqlite3_db_config(handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0, nullptr);
}

void SqlConnection::close() {
  statements_.clear();
  own_statements_.clear();
  if (sqlite3_close(handle()) != SQLITE_OK) {
    database::refuse_call(path_ + ": the state has not finalized a statement of its own");
  }
  std::ignore = handle_.release();
}

}  // namespace synod::detail
