// Opens and closes a connection, and keeps its transactions. statements.cpp has the rest.
#include "sqlite/connection.hpp"

#include <system_error>
#include <utility>

#include "sqlite/checks/page_trailer.hpp"
#include "sqlite/checks/vfs.hpp"
#include "sqlite/entry/entry.hpp"
#include "sqlite/errors.hpp"
#include "sqlite/functions/functions.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {
namespace {

// Readers hold the writer's lock for a moment at times. The node waits for longer locks.
constexpr int kLockPatienceMilliseconds = 100;

std::string_view name_or_empty(const char* name) { return name == nullptr ? "" : name; }

}  // namespace

SqlConnection::SqlConnection(SqlFile file, Role role, const SqliteOptions& options)
    : file_(std::move(file)), role_(role) {
  int flags = role == Role::kReader ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE;
  if (role == Role::kWriter) flags |= SQLITE_OPEN_CREATE;
  sqlite3* opened = nullptr;
  flags |= SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_PRIVATECACHE | SQLITE_OPEN_EXRESCODE;
  const int code = sqlite3_open_v2(path().c_str(), &opened, flags, checking_vfs());
  handle_.reset(opened);
  if (opened == nullptr) throw std::bad_alloc();
  check(note_unreadable(code, path(), &damage()));
  report_damage_to(opened, &damage());
  check_versions_with(opened, file_.versions);
  set_up(options);
}

SqlConnection::~SqlConnection() {
  if (handle_ == nullptr) return;
  roll_back();
  // A statement that the state has kept would keep the connection, with pointers to this object.
  sqlite3_set_authorizer(handle(), nullptr, nullptr);
  sqlite3_progress_handler(handle(), 0, nullptr, nullptr);
  report_damage_to(handle(), nullptr);
  sqlite3_commit_hook(handle(), [](void*) { return 1; }, nullptr);
}

void SqlConnection::set_up(const SqliteOptions& options) {
  // A file that is refused stays as it is, and one that is replaced leaves the new one's log alone.
  check(sqlite3_db_config(handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr));
  check(sqlite3_db_config(handle(), SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr));
  check(sqlite3_db_config(handle(), SQLITE_DBCONFIG_ENABLE_FTS3_TOKENIZER, 0, nullptr));
  if (role_ != Role::kCheckpointer && !options.simulated) {
    sqlite3_busy_timeout(handle(), kLockPatienceMilliseconds);
  }
  if (role_ == Role::kWriter) set_up_writer(options);
  if (role_ == Role::kReader) check(refuse_counting_functions(handle()));
  if (role_ != Role::kCheckpointer) {
    const SqlEntryPointer* const writer = role_ == Role::kWriter ? &entry_ : nullptr;
    check(replace_formatting_functions(handle(), writer));
    check(replace_ranking_function(handle(), writer));
    check(replace_inexact_functions(*this));
    if (options.configure) options.configure(handle());
  }
  // NORMAL syncs only around checkpoints, and that keeps each commit whole through a power cut.
  run_own(options.simulated ? "PRAGMA synchronous = OFF" : "PRAGMA synchronous = NORMAL");
  const SqlFile::Layout layout = std::exchange(file_.layout, SqlFile::Layout::kEarly);
  if (layout != SqlFile::Layout::kEarly && first_number(*this, "PRAGMA auto_vacuum") == 0) {
    run_own("PRAGMA auto_vacuum = INCREMENTAL");
  }
  // This opens the write-ahead log now, while its name belongs to this file.
  run_own("PRAGMA schema_version");
  if (role_ == Role::kWriter) entry_ = std::make_unique<SqlEntry>(*this, options.simulated);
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

void SqlConnection::set_up_writer(const SqliteOptions& options) {
  if (file_.layout == SqlFile::Layout::kChecked) {
    int reserved = kPageTrailerBytes;
    check(sqlite3_file_control(handle(), "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved));
  }
  check(replace_unsafe_functions(handle(), !options.allow_nondeterminism, entry_));
  run_own("PRAGMA foreign_keys = ON");
  run_own("PRAGMA secure_delete = ON");  // A backup has the free pages too.
  run_own("PRAGMA cache_size = -" + std::to_string(options.cache_bytes / 1024));
  run_own("PRAGMA journal_size_limit = " + std::to_string(options.wal_bytes_max));
}

SqlRules SqlConnection::rules() const {
  if (role_ != Role::kWriter) return SqlRules::kView;
  if (entry_ == nullptr || !entry_->is_open()) return SqlRules::kEarlyWriter;
  return entry_->has_limits() ? SqlRules::kEntry : SqlRules::kEarlyEntry;
}

int SqlConnection::authorize(int code, const char* first, const char* second, const char* schema) {
  if (is_own_) return SQLITE_OK;
  const SqlAction action{code, name_or_empty(first), name_or_empty(second), name_or_empty(schema)};
  if (is_preparing_ && is_of_entry(rules()) && is_of_command(action, rules())) return SQLITE_IGNORE;
  if (rules() == SqlRules::kView && reads_head_value(action)) return SQLITE_IGNORE;
  const char* refusal = refusal_of_action(action, rules());
  if (refusal == nullptr && is_of_entry(rules()) && !is_preparing_ && running_ == 0) {
    refusal = entry_->refusal_for_handle(action);
  }
  if (refusal == nullptr && entry_ != nullptr) entry_->note(action);
  if (changes_schema(action)) may_stay_prepared_ = false;
  if (refusal == nullptr) return SQLITE_OK;
  refusal_ = refusal;
  return SQLITE_DENY;
}

void SqlConnection::begin() {
  roll_back();
  trouble_ = absl::OkStatus();
  run_own(role_ == Role::kWriter ? "BEGIN IMMEDIATE" : "BEGIN");
  is_in_transaction_ = true;
  if (role_ == Role::kReader) return run_own("SELECT 1 FROM synod_head LIMIT 1");
  set_committed_pages(handle(), std::uint32_t(*first_number(*this, "PRAGMA page_count")));
}

void SqlConnection::begin_in_trouble(const absl::Status& status) {
  roll_back();
  trouble_ = status;
  is_in_transaction_ = true;
}

void SqlConnection::commit() {
  database::require(trouble());
  // That page may be free now, and would stay a hole in the file, without a trailer.
  if (set_committed_pages(handle(), UINT32_MAX)) run_own("PRAGMA incremental_vacuum");
  const std::uint64_t round = versions() == nullptr ? 0 : read_sql_round(*this);
  run_own("COMMIT");
  if (versions() != nullptr) versions()->on_commit(round);
  is_in_transaction_ = false;
  entry_->after_commit();
}

void SqlConnection::roll_back() {
  // If this fails, so does the next begin().
  if (sqlite3_get_autocommit(handle()) == 0) force("ROLLBACK");
  if (!std::exchange(is_in_transaction_, false)) return;
  rounding_.forget();
  if (entry_ == nullptr) return;
  set_committed_pages(handle(), UINT32_MAX);
  if (versions() != nullptr) versions()->on_roll_back();
  entry_->after_roll_back();
}

void SqlConnection::force(const char* sql) {
  const bool was_own = std::exchange(is_own_, true);
  sqlite3_exec(handle(), sql, nullptr, nullptr, nullptr);
  is_own_ = was_own;
}

int SqlConnection::check(int code, const SqlSource& source) {
  const char* refusal = std::exchange(refusal_, nullptr);
  if (code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE) return code;
  const bool is_last = (sqlite3_errcode(handle()) & 0xff) == (code & 0xff);
  std::string message = is_last ? sqlite3_errmsg(handle()) : sqlite3_errstr(code);
  // Before format 9, the writer has accepted definitions that other connections cannot read.
  if (code == SQLITE_CORRUPT && message.contains("wrong number of arguments")) {
    code = SQLITE_ERROR;
  }
  const int primary = code & 0xff;
  if (code == SQLITE_CORRUPT)
    damage().note(path() + ": " + message, database::Damage::Kind::kLasts);
  if (const absl::Status found = damage().status(); !found.ok() && is_local_sql_error(code)) {
    add_trouble(found);
    throw SqlError(code, std::string(found.message()));
  }
  if (entry_ != nullptr && trouble_.ok()) entry_->judge(code, message, source);
  if (primary == SQLITE_CANTOPEN || primary == SQLITE_IOERR) {
    const int error = sqlite3_system_errno(handle());
    if (error != 0) message += ": " + std::generic_category().message(error);
    code = refined_sql_error(handle(), code);
  }
  if (refusal != nullptr && (!is_local_sql_error(code) || code == SQLITE_SCHEMA)) {
    throw SqlError(SQLITE_AUTH, refusal);
  }
  const bool is_readers_fault =
      role_ == Role::kReader &&
      (code == SQLITE_INTERRUPT || code == SQLITE_READONLY || is_inconsistency(code));
  if (is_inconsistency(code) && is_of_entry(rules())) {
    message += ". If all nodes report this, give the files checksums with `synod-sqlite rewrite`";
  }
  if (is_local_sql_error(code) && !is_readers_fault) {
    add_trouble(status_of_sql_error(code, path(), message));
  }
  throw SqlError(code, message);
}

absl::Status SqlConnection::trouble() const {
  if (!trouble_.ok() || !is_in_transaction_) return trouble_;
  // SQLite passes over some failed reads, such as those of its statistics.
  if (absl::Status found = damage().status(); !found.ok()) return found;
  if (sqlite3_get_autocommit(handle()) != 0) {
    return absl::AbortedError(path() + ": SQLite has rolled the transaction back");
  }
  if (is_of_entry(rules())) return absl::OkStatus();
  // Only through handle(). The commit would fail or not, depending on the entries that follow.
  int violated = 0;
  int unused = 0;
  sqlite3_db_status(handle(), SQLITE_DBSTATUS_DEFERRED_FKS, &violated, &unused, 0);
  if (violated == 0) return absl::OkStatus();
  return absl::FailedPreconditionError(path() + ": an entry has violated a deferred foreign key");
}

void SqlConnection::require_no_trouble() {
  const bool has_ended = is_in_transaction_ && sqlite3_get_autocommit(handle()) != 0;
  if (!trouble_.ok() || has_ended) throw SqlError(SQLITE_ABORT, std::string(trouble().message()));
}

PageVersions* SqlConnection::versions() const {
  return checked_page_bytes(handle()) == 0 ? nullptr : file_.versions.get();
}

void SqlConnection::tidy_on_close() {
  sqlite3_db_config(handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0, nullptr);
}

void SqlConnection::close() {
  statements_.clear();
  own_statements_.clear();
  if (sqlite3_close(handle()) != SQLITE_OK) {
    database::refuse_call(path() + ": the state has not finalized a statement of its own");
  }
  std::ignore = handle_.release();
}

}  // namespace synod::detail
