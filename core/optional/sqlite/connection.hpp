// File: connection.hpp
//
// One connection to SQLite, with its prepared statements and its guards.
#pragma once

#include <sqlite3.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>

#include <synod/sqlite.hpp>

#include "database/damage.hpp"
#include "sqlite/checks/page_versions.hpp"
#include "sqlite/entry/commands.hpp"
#include "sqlite/functions/rounding.hpp"
#include "sqlite/guard.hpp"

namespace synod::detail {

class SqlEntry;

// What a connection needs to know of its file.
struct SqlFile {
  // How to lay out a file that is empty.
  enum class Layout : std::uint8_t {
    kEarly,       // Any release can write it.
    kShrinkable,  // It can give free pages back.
    kChecked,     // Its pages also have trailers.
  };

  std::string path;
  std::shared_ptr<database::Damage> damage = std::make_shared<database::Damage>();
  Layout layout = Layout::kEarly;
  std::shared_ptr<PageVersions> versions = nullptr;  // Null in a simulation.
};

// Where an error comes from. By default, that is not known.
struct SqlSource {
  std::uint64_t statement = 0;  // Its number in the entry.
  bool may_write = true;
};

// It keeps the state's SQL inside the transaction that the library began, and remembers the first
// error of this machine. After one, no statement runs until the transaction ends. Errors throw
// SqlError. One thread uses it at a time.
class SqlConnection {
 public:
  enum class Role : std::uint8_t { kWriter, kReader, kCheckpointer };
  using Visit = absl::FunctionRef<bool(const SqlRow&)>;
  using Statement = std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>;

  SqlConnection(SqlFile file, Role role, const SqliteOptions& options);
  SqlConnection(const SqlConnection&) = delete;
  SqlConnection& operator=(const SqlConnection&) = delete;
  ~SqlConnection();

  // The state's statements. run() returns the number of changed rows.
  std::int64_t run(std::string_view sql, std::span<const SqlParameter> parameters, Visit visit);
  void run_script(std::string_view sql);
  // The two halves of run(), without the cache.
  [[nodiscard]] Statement prepare(std::string_view sql);
  // SQLite reports a program beyond SQLITE_LIMIT_VDBE_OP as a lack of memory. Here, that is
  // SQLITE_TOOBIG, and no trouble.
  [[nodiscard]] Statement prepare_within_limits(std::string_view sql);
  void step_through(sqlite3_stmt* statement, std::span<const SqlParameter> parameters, Visit visit);
  // Call it if one of them throws.
  void note_failure();
  // Whether a statement is between two of its rows, also one that was made through the handle.
  [[nodiscard]] bool has_running_statement(bool counts_reads) const;

  void forget_statements() { statements_.clear(); }

  // The library's statements, which the guards let pass.
  void run_own(std::string_view sql, std::initializer_list<SqlParameter> parameters = {});
  void scan_own(std::string_view sql, std::initializer_list<SqlParameter> parameters, Visit visit);
  // It runs in spite of trouble, and ignores errors.
  void force(const char* sql);
  [[nodiscard]] bool is_own() const { return is_own_; }

  // A writer takes the lock; a reader fixes the commit that it sees.
  void begin();
  // For a damaged file: no statement runs in this transaction, and it cannot commit.
  void begin_in_trouble(const absl::Status& status);
  void commit();
  void roll_back();
  [[nodiscard]] bool is_in_transaction() const { return is_in_transaction_; }

  int check(int code, const SqlSource& source = {});
  [[nodiscard]] absl::Status trouble() const;
  // Does nothing if there is trouble already.
  void add_trouble(const absl::Status& status) { trouble_.Update(status); }
  void require_no_trouble();

  // Lets the last connection move the write-ahead log into the file, and remove it, as it closes.
  void tidy_on_close();
  // Fails if the state has kept a statement of its own. Nothing else may be called afterwards.
  void close();

  [[nodiscard]] sqlite3* handle() const { return handle_.get(); }
  [[nodiscard]] const std::string& path() const { return file_.path; }
  [[nodiscard]] const SqlFile& file() const { return file_; }
  [[nodiscard]] database::Damage& damage() const { return *file_.damage; }
  // Null in a simulation, and if the file's pages have no trailers.
  [[nodiscard]] PageVersions* versions() const;
  // Those of the state's statements.
  [[nodiscard]] SqlRules rules() const;
  [[nodiscard]] SqlRounding& rounding() { return rounding_; }
  // Only a writer has one.
  [[nodiscard]] SqlEntry& entry() const { return *entry_; }

 private:
  using Cache = std::map<std::string, Statement, std::less<>>;

  void set_up(const SqliteOptions& options);
  void set_up_writer(const SqliteOptions& options);
  [[nodiscard]] int authorize(int code, const char* first, const char* second, const char* schema);
  // Removes the first statement from `sql`. Null if there are only comments.
  [[nodiscard]] Statement prepare_next(std::string_view& sql);
  // Likewise, but null also for an empty statement, and without a look at the text.
  [[nodiscard]] Statement compile_next(std::string_view& sql);
  // SQLite tells nobody of the rows that CREATE TABLE AS stores, so this runs its query before.
  void count_rows_to_store(const SqlCommand& command, std::span<const SqlParameter> parameters,
                           std::uint64_t number);
  [[nodiscard]] int step(sqlite3_stmt* statement);
  // Returns whether the statement is one that writes.
  bool run_cached(Cache& cache, std::string_view sql, std::span<const SqlParameter> parameters,
                  Visit visit);
  void run_prepared(sqlite3_stmt* statement, const SqlCommand& command,
                    std::span<const SqlParameter> parameters, Visit visit);
  void step_to_end(sqlite3_stmt* statement, const SqlSource& source, Visit visit);
  void bind(sqlite3_stmt* statement, std::span<const SqlParameter> parameters);

  SqlFile file_;
  Role role_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_{nullptr, sqlite3_close_v2};
  std::unique_ptr<SqlEntry> entry_;
  SqlRounding rounding_{*this};
  // Two caches, because SQLite asks the authorizer only while it prepares.
  Cache statements_;
  Cache own_statements_;
  SqlRules rules_of_cache_ = SqlRules::kView;  // Under which `statements_` were prepared.
  bool is_own_ = false;                        // The current statement is the library's.
  bool is_preparing_ = false;                  // Inside prepare_next().
  bool may_stay_prepared_ = true;              // The statement that was prepared last.
  int running_ = 0;                 // Of the state's statements, inside each other's `visit`.
  bool is_limited_ = false;         // Inside prepare_within_limits().
  bool is_in_transaction_ = false;  // As the library wants it: SQLite may have rolled back.
  const char* refusal_ = nullptr;   // Why the authorizer last said no.
  absl::Status trouble_;
};

}  // namespace synod::detail
