#include "sqlite/entry/entry.hpp"

#include <algorithm>

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include "sqlite/checks/temporary_file.hpp"
#include "sqlite/checks/vfs.hpp"
#include "sqlite/errors.hpp"
#include "sqlite/tables.hpp"
#include "sqlite/tokens.hpp"

namespace synod::detail {
namespace {

// SQLite counts for each statement by itself. So those that it runs to read the schema, which only
// some nodes do, never get this far.
constexpr int kStepsPerCount = 100'000;
// SQLite copies about this much in the time of a step.
constexpr std::uint64_t kCopiedBytesPerStep = 64;
// What SQLite allocates for pages depends on a node's cache and file. The most, six pages, is for
// balancing a tree. Temporary tables have pages of the default size.
constexpr std::int64_t kPagesPerLargeValue = 8;
constexpr std::int64_t kDefaultPageBytes = 4096;
// Each verdict costs a repeat of the transaction.
constexpr std::size_t kVerdictsMax = 3;
constexpr std::int64_t kDefaultPagesMaxMin = 1'073'741'823;
constexpr std::int64_t kSimulatedEpoch = 946'684'800'000;  // The year 2000.
constexpr const char* kViolatedKey = "FOREIGN KEY constraint failed";

// The statements of a virtual table count on from earlier entries. With a small budget, that would
// decide whether a small statement fails.
std::uint64_t steps_max_in(const std::string& text) {
  std::uint64_t steps = 0;
  if (absl::SimpleAtoi(text, &steps) && (steps == 0 || steps >= kSqlStepsMax / 10)) return steps;
  throw SqlError(SQLITE_ERROR, absl::StrCat("synod_steps_max must be at least ", kSqlStepsMax / 10,
                                            ", or 0 for no limit"));
}

}  // namespace

SqlEntry::SqlEntry(SqlConnection& writer, bool is_simulated)
    : writer_(writer), is_simulated_(is_simulated) {
  has_size_limit_ = first_number(writer_, "PRAGMA max_page_count") < kDefaultPagesMaxMin;
  large_bytes_min_ =
      kPagesPerLargeValue * std::max(*first_number(writer_, "PRAGMA page_size"), kDefaultPageBytes);
  sorts_in_threads_ = sqlite3_limit(writer_.handle(), SQLITE_LIMIT_WORKER_THREADS, -1) > 0;
  for (const std::string_view name : kSqlSwitches) {
    const std::string pragma = "PRAGMA " + std::string(name);
    absl::StrAppend(&switches_as_configured_, pragma, " = ",
                    first_number(writer_, pragma).value_or(0), ";");
  }
  sqlite3_progress_handler(
      writer_.handle(), kStepsPerCount,
      [](void* self) { return static_cast<SqlEntry*>(self)->has_spent_budget() ? 1 : 0; }, this);
}

// A DELETE that was prepared without the hook would empty its table unseen.
void SqlEntry::set_format(std::uint8_t format) {
  if (std::exchange(format_, format) != format) writer_.forget_statements();
}

// --- Life.

template <class Work>
void SqlEntry::guarded(Work work) {
  writer_.add_trouble(catch_sql_errors(writer_.path(), [&] {
    work();
    return absl::OkStatus();
  }));
}

void SqlEntry::begin(RoundNum round, bool is_migration, SqlVerdicts& verdicts) {
  now_ = {.round = round,
          .steps_max = is_migration ? 0 : kSqlStepsMax,
          .writes_without_space = writes_without_space()};
  const auto earlier = verdicts.find(round);
  if (earlier != verdicts.end() && earlier->second.back().statement == 0) {
    now_.ban = earlier->second.back();
  }
  guarded([&] {
    load_stamp();
    if (has_limits()) writer_.rounding().convert();
    counters_.begin(/*requires_insert=*/has_limits());
    if (has_limits())
      rows_.begin(is_migration ? 0 : kSqlBytesMax,
                  /*counts_whole_rows=*/format_ >= kEntryCopiesFormat);
    if (now_.ban) writer_.run_own("PRAGMA query_only = ON");
  });
  verdicts_ = &verdicts;
}

bool SqlEntry::end() {
  if (!is_open()) return true;
  if (writer_.trouble().ok()) guarded([&] { finish(); });
  const bool must_repeat = now_.must_repeat;
  leave();
  return !must_repeat;
}

std::optional<SqlVerdict> SqlEntry::verdict_at_end() {
  // The state has written through the handle, and not checked the result.
  if (rows_.has_objection()) {
    const SqlError error = rows_.take_objection();
    return SqlVerdict{0, error.code(), error.what()};
  }
  const std::optional<std::uint64_t> unended = savepoints_.undo_open_ones();
  if (now_.ban) return std::nullopt;
  // A transaction in which a statement has failed was probably given up.
  if (unended && !now_.has_failed) return SqlVerdict{*unended, SQLITE_AUTH, kUnendedTransaction};
  if (const std::optional<std::uint64_t> culprit = keys_.culprit()) {
    return SqlVerdict{
        *culprit, SQLITE_CONSTRAINT_FOREIGNKEY,
        absl::StrCat(kViolatedKey, " at the end of the entry", keys_.advice(has_limits()))};
  }
  std::string objection = now_.temporary_by ? temporaries_.objection() : "";
  if (objection.empty()) return std::nullopt;
  return SqlVerdict{*now_.temporary_by, SQLITE_AUTH, std::move(objection)};
}

void SqlEntry::finish() {
  if (std::optional<SqlVerdict> verdict = verdict_at_end()) return condemn(*std::move(verdict));
  if (now_.ban) return;
  if (now_.temporary_by) {
    keys_.enforce(false);
    temporaries_.drop();
  }
  if (now_.has_deferred_all_keys) writer_.run_own("PRAGMA defer_foreign_keys = OFF");
  if (now_.has_analyzed) tidy_statistics();
  if (now_.has_changed_schema || !schema_) {
    const auto has = [&](const char* condition) {
      return first_number(writer_, absl::StrCat("SELECT 1 FROM sqlite_schema WHERE ", condition)) ==
             1;
    };
    schema_ = {.has_virtual_tables = has("type = 'table' AND rootpage = 0"),
               .has_deferred_keys = has("type = 'table' AND instr(lower(sql), 'deferred')")};
  }
  // Modules write what they have collected, as they would in a commit.
  if (schema_->has_virtual_tables) {
    writer_.run_own("SAVEPOINT synod");
    writer_.run_own("RELEASE synod");
  }
  keys_.end_entry(schema_->has_deferred_keys);
  if (now_.has_changed_schema && has_limits()) writer_.rounding().unblock();
  if (now_.has_changed_schema) reload_schema();
}

void SqlEntry::leave() {
  if (!is_open()) return;
  verdicts_ = nullptr;
  if (now_.ban) writer_.force("PRAGMA query_only = OFF");
  if (now_.ban && now_.has_deferred_all_keys) writer_.force("PRAGMA defer_foreign_keys = OFF");
  if (now_.has_switched) writer_.force(switches_as_configured_.c_str());
  keys_.reset();
  if (has_limits()) rows_.end();
  if (now_.has_changed_schema) rows_.forget_virtual_tables();
}

void SqlEntry::after_roll_back() {
  leave();
  savepoints_.forget();
  has_loaded_stamp_ = false;
  if (!std::exchange(has_changed_schema_, false)) return;
  schema_.reset();
  rows_.forget_virtual_tables();
  used_by_schema_.clear();
  reload_schema();
}

// Plans depend on what the connection knows of the schema and its statistics. That must be what a
// node knows which has just opened the file.
void SqlEntry::reload_schema() {
  writer_.forget_statements();
  writer_.force("PRAGMA writable_schema = RESET");
}

// These tables differ between nodes, and only some builds of SQLite have the last.
void SqlEntry::tidy_statistics() {
  now_.has_analyzed = false;
  if (!first_number(writer_, "SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_stat1'")) return;
  counters_.leave_out([this] {
    writer_.run_own(
        "DELETE FROM sqlite_stat1 WHERE tbl = 'synod_head' OR "
        "tbl IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')");
    writer_.run_own("DROP TABLE IF EXISTS sqlite_stat4");
  });
}

// --- Time and chance.

void SqlEntry::load_stamp() {
  if (has_loaded_stamp_) return;
  stamp_ = SqlStamp::decode(read_sql_head_row(writer_, kStampRow).bytes());
  has_loaded_stamp_ = true;
}

void SqlEntry::apply_stamp(const SqlStamp& stamp) {
  guarded([&] {
    load_stamp();
    stamp_ = stamp_ ? stamp.after(*stamp_) : stamp;
    write_sql_head_row(writer_, kStampRow, stamp_->encode());
  });
}

std::optional<std::int64_t> SqlEntry::milliseconds() const {
  if (stamp_) return stamp_->milliseconds;
  if (!is_simulated_ || now_.round == RoundNum(0)) return std::nullopt;
  return kSimulatedEpoch + 1000 * std::int64_t(now_.round.value());
}

bool SqlEntry::draw(std::span<std::byte> bytes) {
  if (!milliseconds()) return false;
  if (!now_.chance) now_.chance.emplace(stamp_.value_or(SqlStamp()).seed, now_.round);
  now_.chance->fill(bytes);
  return true;
}

bool SqlEntry::is_used_by_schema(const std::string& function) {
  if (const auto known = used_by_schema_.find(function); known != used_by_schema_.end()) {
    return known->second;
  }
  bool is_used = false;
  guarded([&] { is_used = schema_derives_with(writer_, function); });
  if (!writer_.trouble().ok()) return true;
  if (!now_.has_changed_schema) used_by_schema_[function] = is_used;
  return is_used;
}

// --- Statements.

std::uint64_t SqlEntry::begin_statement(sqlite3_stmt* statement, bool is_nested) {
  // SQLite would count on from the statement's earlier runs.
  sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, /*resetFlg=*/1);
  if (!is_nested) forget_steps();
  if (!is_nested) rows_.begin_statement();
  const std::uint64_t number = ++now_.statements;
  const auto earlier = verdicts_->find(now_.round);
  if (earlier == verdicts_->end()) return number;
  for (const SqlVerdict& verdict : earlier->second) {
    if (verdict.statement == number) throw SqlError(verdict.code, verdict.message);
  }
  return number;
}

bool SqlEntry::run(const SqlCommand& command, std::uint64_t statement) {
  using enum SqlCommand::Kind;
  now_.is_analyzing = command.kind == kAnalyze;
  if (command.kind == kAlterTable) keys_.before_alter();
  if (command.kind == kDropTable) keys_.before_drop(command.argument);
  if (command.kind < kBegin) return true;
  if (writer_.has_running_statement(/*counts_reads=*/true)) {
    throw SqlError(SQLITE_AUTH, "not while another statement runs: read all its rows first");
  }
  if (command.kind <= kRollBackTo) savepoints_.run(command, statement);
  if (command.kind == kForeignKeys) keys_.set_enforced(command.argument, statement);
  if (command.kind == kVacuum) wants_to_shrink_ = true;
  if (command.kind == kStepsMax) now_.steps_max = steps_max_in(command.argument);
  if (command.kind == kBytesMax) rows_.set_bytes_max(command.argument);
  if (command.kind == kCounters) counters_.continue_from(command.argument);
  return false;
}

void SqlEntry::end_write(const SqlCommand& command, std::uint64_t statement, std::string_view sql) {
  now_.is_analyzing = false;
  counters_.after_write(sql);
  if (now_.temporary_by == 0U) now_.temporary_by = statement;
  if (has_limits() && command.kind == SqlCommand::Kind::kAlterTable) rows_.find_virtual_tables();
  keys_.after_write(statement);
  if (now_.has_analyzed) tidy_statistics();
}

void SqlEntry::note(const SqlAction& action) {
  if (changes_schema(action)) {
    has_changed_schema_ = now_.has_changed_schema = true;
    used_by_schema_.clear();
    if (!is_open()) schema_.reset();
    if (!is_open()) rows_.forget_virtual_tables();
  }
  if (makes_temporary(action) && !now_.temporary_by) now_.temporary_by = 0;
  if (action.code == SQLITE_PRAGMA && is_sql_switch(action.first)) now_.has_switched = true;
  if (action.code == SQLITE_ANALYZE) now_.has_analyzed = true;
  if (action.code == SQLITE_PRAGMA && is_word(action.first, "defer_foreign_keys")) {
    now_.has_deferred_all_keys = true;
  }
}

void SqlEntry::check_foreign_keys() {
  if (!is_open() || !keys_.culprit()) return;
  throw SqlError(SQLITE_CONSTRAINT_FOREIGNKEY,
                 absl::StrCat(kViolatedKey, keys_.advice(has_limits())));
}

// --- Failures.

// ANALYZE ends by itself, and reads tables that differ between nodes.
bool SqlEntry::has_spent_budget() {
  if (!is_open() || writer_.is_own()) return false;
  if (rows_.has_objection() || has_copied_too_much()) return true;
  if (now_.is_analyzing || now_.steps_max == 0) return false;
  now_.steps += kStepsPerCount;
  now_.is_over_budget = now_.steps > now_.steps_max;
  return now_.is_over_budget;
}

bool SqlEntry::has_copied_too_much() const {
  return now_.steps_max != 0 && now_.copied_bytes / kCopiedBytesPerStep > now_.steps_max;
}

void SqlEntry::count_allocation(std::size_t bytes) {
  if (bytes < large_bytes_min_ || format_ < kEntryCopiesFormat || !is_open() || now_.is_analyzing)
    return;
  now_.copied_bytes += bytes;
  if (has_copied_too_much()) rows_.refuse_large_values();
}

void SqlEntry::after_step(int code) {
  if (!is_open()) return;
  if (has_copied_too_much()) {
    now_.copied_bytes = 0;
    return rows_.object(
        SqlError(SQLITE_INTERRUPT,
                 absl::StrCat("the statement took more than ", now_.steps_max * kCopiedBytesPerStep,
                              " bytes for copies of large values: if it does end, run PRAGMA "
                              "synod_steps_max = N before it in the same entry. Each step allows ",
                              kCopiedBytesPerStep, " bytes")));
  }
  if (code == SQLITE_ROW || code == SQLITE_DONE) rows_.count_written_row();
}

// A smaller limit would depend on whether a node's cache holds the sort. With further threads, a
// sort divides its rows among several files by chance.
std::uint64_t SqlEntry::temporary_bytes_max() const {
  const std::uint64_t bytes_max = rows_.bytes_max();
  if (bytes_max == 0 || bytes_max > UINT64_MAX - kSortMemoryMax || sorts_in_threads_) return 0;
  return bytes_max + kSortMemoryMax;
}

bool SqlEntry::is_of_the_data(int code) const {
  if (code == SQLITE_TOOBIG) return has_limits();
  // AUTOINCREMENT has run out of numbers.
  if (code == SQLITE_FULL) {
    return !has_size_limit_ && writes_without_space() == now_.writes_without_space;
  }
  // Only checksums tell an index that SQL has left inconsistent from one on a damaged page.
  return is_inconsistency(code) && checked_page_bytes(writer_.handle()) != 0;
}

void SqlEntry::judge(int code, const std::string& message, const SqlSource& source) {
  if (!is_open()) return;
  now_.has_failed = true;
  if (rows_.has_objection() && !writer_.is_own()) {
    const SqlError error = rows_.take_objection();
    condemn({source.statement, error.code(), error.what()});
    throw SqlError(error);
  }
  if (code == SQLITE_READONLY && now_.ban) throw SqlError(now_.ban->code, now_.ban->message);
  const bool is_cut_short =
      code == SQLITE_INTERRUPT ? std::exchange(now_.is_over_budget, false) : is_of_the_data(code);
  const bool has_ended = sqlite3_get_autocommit(writer_.handle()) != 0;
  // A clause with ROLLBACK ends the transaction for a constraint.
  if (!is_cut_short && (!has_ended || is_local_sql_error(code))) return;
  const SqlVerdict verdict{source.statement, code,
                           is_cut_short ? explanation_of(code, message) : message};
  // Whether SQLite has undone the statement, the transaction or nothing depends on its plan.
  if (has_ended || source.may_write) condemn(verdict);
  throw SqlError(code, verdict.message);
}

// It names both budgets, because a node's cache can decide which one a statement reaches first.
std::string SqlEntry::explanation_of_budget() const {
  const std::string of_steps =
      absl::StrCat("the statement took more than ", now_.steps_max, " steps");
  const std::uint64_t bytes_max = temporary_bytes_max();
  const std::string of_file =
      absl::StrCat("more than ", bytes_max, " bytes for a sort or a temporary index");
  std::string cause = of_steps + ": if it does end, run PRAGMA synod_steps_max = N";
  if (bytes_max != 0 && now_.steps_max == 0) {
    cause = "the statement took " + of_file +
            ": if all disks have room, run PRAGMA synod_bytes_max = N";
  } else if (bytes_max != 0) {
    cause =
        absl::StrCat(of_steps, ", or ", of_file,
                     ": if it does end, and all disks have room, run PRAGMA synod_steps_max = N "
                     "or PRAGMA synod_bytes_max = N");
  }
  return cause + " before it in the same entry";
}

// Requires: the error has cut its statement short.
std::string SqlEntry::explanation_of(int code, const std::string& message) const {
  if (code == SQLITE_INTERRUPT) return explanation_of_budget();
  if (code == SQLITE_FULL)
    return "no row id is left for AUTOINCREMENT: lower it in sqlite_sequence";
  if (code != SQLITE_TOOBIG) {
    return message + ": an index does not fit its table. Rebuild it, or correct its triggers";
  }
  if (rows_.bytes_max() == 0) return message;
  return absl::StrCat(
      message, ": a value or a row may have ", rows_.bytes_max(),
      " bytes. For more, run PRAGMA synod_bytes_max = N before it in the same entry");
}

void SqlEntry::condemn(SqlVerdict verdict) {
  if (now_.ban) return;
  std::vector<SqlVerdict>& earlier = (*verdicts_)[now_.round];
  if (earlier.size() >= kVerdictsMax) verdict.statement = 0;
  earlier.push_back(std::move(verdict));
  now_.must_repeat = true;
  writer_.add_trouble(absl::AbortedError("the node will apply this entry again"));
}

}  // namespace synod::detail
