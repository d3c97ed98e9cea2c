// File: sqlite.hpp
//
// SQLite as the database of a state on disk: docs/how-to/databases.md. Link synod::sqlite.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <synod/database.hpp>
#include <synod/sql.hpp>

namespace synod {
namespace detail {
class SqliteFiles;  // NOLINT(cppcoreguidelines-virtual-class-destructor): it is final.
class SqliteLiveFile;
class SqlitePageSender;
}  // namespace detail

// The options of synod::sqlite().
struct SqliteOptions {
  // The writer's cache of pages. Each view has 2 MB more.
  std::size_t cache_bytes = 32 << 20;
  // Checkpoints begin in the background at half of this size of the write-ahead log. At the full
  // size, begin() waits for them, and for recent views. The log grows further, with a warning, only
  // while an older view, a snapshot or another program needs it.
  std::size_t wal_bytes_max = 64 << 20;
  // Gives apply() this machine's clock, time zone and random numbers instead of replicated ones.
  // Nodes then differ, unless it stores no result.
  bool allow_nondeterminism = false;
  // For the simulator: no threads, no waiting and no syncs. A real power cut may destroy the file.
  bool simulated = false;
  // Called for each new connection, on any thread: add functions and collations, or set pragmas.
  // It must do the same on every node, and must not write.
  std::function<void(sqlite3*)> configure = nullptr;
  // A file that is created at format 9 or later gets a checksum in each page. An existing file, and
  // one that comes as a snapshot, stay as they are.
  bool page_checksums = true;
  // Ahead of an append, the node appends its time and a seed for random numbers, if it has not done
  // so for this long. Zero: never, and statements that need them fail.
  std::chrono::milliseconds stamp_interval = std::chrono::milliseconds(100);
  // A view is recent for this long. A full write-ahead log delays commits by twice as much at most.
  std::chrono::milliseconds view_patience = std::chrono::seconds(2);
};

// A statement of an entry fails with SQLITE_INTERRUPT after this many steps of SQLite's virtual
// machine, unless the entry has run `PRAGMA synod_steps_max = N`. create(), import() and upgrade()
// have no such budget.
//
// From format 11 on, a statement also fails if the large values that it makes, as with || or
// replace(), have more than 64 bytes for each step of that budget in sum. Large means eight pages,
// and at least 32 KiB. To count them, the library wraps SQLite's allocator when the program starts.
// Stay far below, because the release of SQLite changes the count, and a node's cache changes that
// of a large sort. Statements that run through handle() are not counted.
inline constexpr std::uint64_t kSqlStepsMax = 100'000'000;
// From format 10 on, a statement of an entry fails with SQLITE_TOOBIG if it adds more than this to
// the tables, or reads or makes a larger value or row, unless the entry has run
// `PRAGMA synod_bytes_max = N`. create(), import() and upgrade() have no such budget.
//
// The budget counts all values of each inserted or updated row, alike in all releases of SQLite,
// but not their indexes. In format 10, an updated row counts only by its growth. For the count,
// CREATE TABLE AS runs its query twice, and a DELETE without WHERE takes steps for each row.
//
// Each sort, also that of CREATE INDEX, and each table or index that SQLite makes for one statement
// may take the budget plus 512 MiB; beyond that, the statement fails with SQLITE_INTERRUPT. With a
// lower limit, a node's cache would decide. Stay far below, because builds of SQLite, and its soft
// heap limit, change the count a little. This limit does not hold for handle(), or if
// SqliteOptions::configure sets `PRAGMA threads` or keeps temporary files in memory.
inline constexpr std::uint64_t kSqlBytesMax = 64 << 20;

// Bounds for View::table(), for a query that the program did not write. They stop mistakes, not
// attacks.
struct SqlLimits {
  // Beyond this, the query throws SQLITE_INTERRUPT. SQLite looks at the clock only between rows.
  std::chrono::milliseconds time_max = std::chrono::seconds(1);
  // The size of the result, with 8 bytes more for each value. Beyond it: SQLITE_TOOBIG.
  std::size_t bytes_max = 1 << 20;
  // The size of each value that the query reads or makes, and of each row that it sorts. Beyond it:
  // SQLITE_TOOBIG. The time of some functions grows with the square of this.
  std::size_t value_bytes_max = 128 << 10;
};

// A result whose columns the program does not know.
struct SqlTable {
  std::vector<std::string> columns;         // Their names.
  std::vector<std::vector<SqlValue>> rows;  // Each has a value for each column.
  SYNOD_PRINTED(columns, rows);
};

// A transaction holds many entries, and nodes group them differently. So each entry is like a
// connection of its own, and statements are refused whose effect depends on the machine. Before
// format 9, those are refused too that depend on the connection, or would end the transaction.
//
// If SQLite cannot undo a failed statement alone, or an entry ends with a violated foreign key, the
// node applies the entry again, and the statement at fault then throws without running. If that
// statement is not known, as with handle(), or after three such failures, each write throws.
//
// If an index or a generated column uses a function such as date(), that function refuses 'now' in
// all statements: pass it CURRENT_TIMESTAMP.
//
// From format 9 on:
// - OR ROLLBACK and RAISE(ROLLBACK) undo only their statement, like ABORT. They cost time, because
//   the node applies the entries since its last commit again.
// - Deferred foreign keys are checked at the outermost COMMIT or Savepoint::keep().
// - `PRAGMA foreign_keys = OFF` lasts for the entry. Even so, it is an error if DROP or ALTER TABLE
//   leaves more violated keys than there were before. With the keys on, a DROP that would cascade
//   is refused.
// - The pragmas legacy_alter_table and recursive_triggers last for the entry.
// - ANALYZE and `PRAGMA user_version` work. ANALYZE resets changes(), and `PRAGMA optimize` does
//   nothing.
// - VACUUM gives free pages back, as the node does by itself when half of the pages are free.
//
// From format 10 on:
// - `PRAGMA synod_counters = '7 1 20'` sets last_insert_rowid(), changes() and total_changes(), so
//   that a client can continue those of its last entry. Without it, last_insert_rowid() fails until
//   the entry has run an INSERT.
// - Pragmas that only tune a connection, such as journal_mode, synchronous, cache_size and
//   busy_timeout, do nothing. Neither do DROP TABLE and DELETE for the whole table synod_head.
// - Temporary tables and views end with their entry. The entry itself must drop a temporary
//   trigger, and whatever hides an object of the same name.
// - An insert fails if its table has the row id 2^63 - 1, unless it names an id below 2^24, because
//   SQLite would choose an id at random.
// - exp(), sin() and their like, and bm25() of FTS5, round a result of 128 bits, so that all
//   processors agree. The last bit can differ from that of plain SQLite. So the first entry
//   computes the indexes and generated columns that use such a function anew, and `synod-sqlite
//   export` does so for plain SQLite. Another program that reads a node's file may miss rows in
//   these indexes. If the new results violate a constraint, entries cannot call these functions
//   until one has dropped that index or column.
// - The library uses SQLite's pre-update hook, so the session extension cannot be used.
class Sqlite final : public Database, public SqlQueries {
 public:
  class View;
  class Savepoint;

  explicit Sqlite(std::string path, SqliteOptions options = {});
  ~Sqlite() override;

  // Runs one statement, and returns the number of rows that it inserted, updated or deleted.
  template <class... Parameters>
  std::int64_t execute(std::string_view sql, const Parameters&... parameters) {
    return run_with([](const SqlRow&) { return true; }, sql, parameters...);
  }
  // Runs one statement whose columns the program does not know. A result of more than `bytes_max`,
  // counted as in SqlLimits, throws SQLITE_TOOBIG; what the statement has written stays.
  [[nodiscard]] SqlTable table(std::string_view sql, std::span<const SqlValue> parameters = {},
                               std::size_t bytes_max = SqlLimits().bytes_max);
  // Runs several statements without parameters, such as a schema. Stops at the first error.
  void execute_script(std::string_view sql);
  // Like View::digest(), with the changes of the open transaction. It reads all tables.
  [[nodiscard]] std::uint64_t digest();

  [[nodiscard]] absl::StatusOr<std::vector<HeadRow>> open() override;
  [[nodiscard]] absl::Status begin() override;
  [[nodiscard]] absl::Status commit(std::span<const HeadRow> rows) override;
  void roll_back() override;
  [[nodiscard]] absl::Status trouble() const override;
  [[nodiscard]] absl::Status clear() override;
  [[nodiscard]] absl::Status restore(std::span<const std::byte> piece) override;
  [[nodiscard]] absl::Status end_restore() override;
  [[nodiscard]] absl::Status sync() override;
  [[nodiscard]] absl::StatusOr<std::unique_ptr<DatabaseView>> view() override;
  [[nodiscard]] absl::Status known_damage() const override;
  [[nodiscard]] bool can_scrub() const override;
  [[nodiscard]] absl::StatusOr<std::uint64_t> scrub(std::uint64_t bytes) override;
  [[nodiscard]] bool can_stage() const override { return true; }
  [[nodiscard]] absl::Status stage(std::span<const std::byte> piece) override;
  void drop_staged() override;
  [[nodiscard]] absl::Status switch_to_staged() override;
  [[nodiscard]] std::uint64_t bytes_kept_for_views() const override;
  [[nodiscard]] bool needs_own_thread() const override { return false; }
  void set_format(std::uint8_t format) override;
  void begin_entry(RoundNum round, bool is_migration) override;
  [[nodiscard]] bool end_entry() override;
  [[nodiscard]] std::uint64_t hash_of_writes() override;
  [[nodiscard]] Payload make_stamp() override;
  void apply_stamp(std::span<const std::byte> stamp) override;
  [[nodiscard]] std::string status_word() const override;
  [[nodiscard]] std::string take_warning() override;
  [[nodiscard]] std::uint64_t stored_bytes() const override { return stored_bytes_; }

 private:
  [[nodiscard]] detail::SqlConnection& connection() const override;

  std::unique_ptr<detail::SqliteFiles> files_;
  std::atomic<std::uint64_t> stored_bytes_ = 0;  // Of the file, without its log.
};

// Undoes all changes since its construction when it is destroyed, unless keep() was called.
// Savepoints nest, and must end within their entry. None may begin or end while a statement runs,
// as in a scan(): the constructor then throws SQLITE_AUTH, and the destructor fails the entry at
// every node.
class Sqlite::Savepoint {
 public:
  explicit Savepoint(Sqlite& database);
  Savepoint(const Savepoint&) = delete;
  Savepoint& operator=(const Savepoint&) = delete;
  ~Savepoint();

  // The changes stay. For the outermost savepoint, this is like COMMIT: if a deferred foreign key
  // is violated, it throws a constraint's SqlError instead.
  void keep();

 private:
  detail::SqlConnection& connection_;
  std::size_t depth_;  // The number of savepoints around it.
  bool is_kept_ = false;
};

// Reads one commit, and cannot write. While it lives, the write-ahead log cannot start again.
class Sqlite::View final : public DatabaseView, public SqlQueries {
 public:
  // Made by Sqlite::view().
  View(std::shared_ptr<detail::SqliteLiveFile> file, std::unique_ptr<detail::SqlConnection> reader);
  ~View() override;

  // Runs one statement of a person whom you trust with all data, and with the time and memory of
  // the process: a query that is made for it can exceed the limits by far. Throws SqlError.
  //
  // Besides `limits` and SQLite's own limits, a query may have about a million instructions, and
  // must not use its WITH tables so often that their copies have 500,000 tokens. Nothing bounds the
  // sum of its values or its temporary files, and SQLite before 3.41 does not look at the clock
  // while it prepares a query.
  [[nodiscard]] SqlTable table(std::string_view sql, const SqlLimits& limits = {},
                               std::span<const SqlValue> parameters = {});

  [[nodiscard]] absl::StatusOr<Payload> row(std::uint64_t key) override;
  [[nodiscard]] absl::StatusOr<bool> next_piece(Bytes& out) override;
  [[nodiscard]] absl::StatusOr<std::uint64_t> digest() override;
  [[nodiscard]] absl::Status trouble() const override;

 private:
  [[nodiscard]] detail::SqlConnection& connection() const override;

  std::shared_ptr<detail::SqliteLiveFile> file_;
  std::unique_ptr<detail::SqlConnection> reader_;
  std::unique_ptr<detail::SqlitePageSender> sender_;
};

// A database in the file `path`, for a node to open. Other files get that name and a suffix.
//
// PATH-lock keeps a second node out. PATH-empty, PATH-incoming and PATH-ready are about to replace
// PATH; after a crash, the next start removes them or finishes the replacement. If the rename or a
// later step fails, the node needs a restart. A reader outside the node must open the file again
// after a replacement. PATH-damaged says why the node will not use PATH again.
//
// A process with more than 16 open databases closes those that have been idle for two seconds, and
// opens them again at their next use. It does so at once if it would run out of descriptors.
[[nodiscard]] std::unique_ptr<Sqlite> sqlite(std::string path, SqliteOptions options = {});

}  // namespace synod
