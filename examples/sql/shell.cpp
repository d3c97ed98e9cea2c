#include "sql/shell.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <asio/io_context.hpp>
#include <synod/client.hpp>
#include <synod/text.hpp>

#include "common/exit_status.hpp"
#include "common/prompt.hpp"
#include "sql/service.hpp"
#include "sql/words.hpp"

namespace sql {
namespace {

using namespace std::string_view_literals;
using Answer = absl::StatusOr<synod::SqlOutcome>;
using Statements = std::vector<synod::SqlStatement>;

constexpr int kNoAnswer = 3;
constexpr std::size_t kPartBytes = 256 << 10;
constexpr std::string_view kKeys = "foreign_keys";
constexpr std::string_view kDeferral = "defer_foreign_keys";
// It overflows unless the entry has made a row id. Not each INSERT does.
constexpr const char* kRequireRowId =
    "SELECT 1 WHERE abs(-9223372036854775807 - (last_insert_rowid() = 0)) < 0";
constexpr const char* kOnlyOwnChanges =
    "last_insert_rowid() and changes() see only their own transaction: put BEGIN "
    "before the statement that they ask about, or use RETURNING";

// The name of the pragma, if the statement sets one that outlasts it in SQLite.
std::string_view setting_in(const std::string& statement) {
  const std::string words = words_of(statement);
  const bool has_value = statement.find_first_of("=(") != std::string::npos;
  if (!words.starts_with("pragma ") || !has_value) return {};
  for (const std::string_view name :
       {kKeys, kDeferral, "legacy_alter_table"sv, "recursive_triggers"sv, "synod_steps_max"sv}) {
    if (words.find(' ' + std::string(name) + ' ') != std::string::npos) return name;
  }
  return {};
}

struct Transaction {
  enum class Parts { kNone, kSomeHaveRun, kOneHasFailed };

  bool has_begin = true;       // Or else a SAVEPOINT has begun it.
  Parts parts = Parts::kNone;  // With --in-parts.
  Statements statements = {};  // That have not run yet.
  std::size_t bytes = 0;       // Of these.
  Savepoints savepoints = {};
};

struct Field {
  std::string operator()(std::monostate /*null*/) const { return ""; }
  std::string operator()(std::int64_t number) const { return std::to_string(number); }
  std::string operator()(double number) const {
    std::array<char, 32> digits = {};
    return sqlite3_snprintf(int(digits.size()), digits.data(), "%!.15g", number);  // As in sqlite3.
  }
  std::string operator()(const std::string& text) const { return synod::escape_text(text, "|"); }
  std::string operator()(const synod::Bytes& bytes) const {
    return synod::escape_text({reinterpret_cast<const char*>(bytes.data()), bytes.size()}, "|");
  }
};

void print_rows(const synod::SqlTable& table) {
  const auto add = [](std::string* line, const auto& value) {
    *line += std::visit(Field(), value);
  };
  for (const auto& row : table.rows) std::cout << absl::StrJoin(row, "|", add) << '\n';
}

std::string excerpt_of(const std::string& statement) {
  return std::string(absl::StripAsciiWhitespace(statement).substr(0, 200));
}

// The statement that has failed is the first without a result.
void explain(synod::SqlOutcome& outcome, const Statements& statements) {
  if (outcome.results.size() >= statements.size()) return;
  const std::string& failed = statements[outcome.results.size()].sql;
  if (failed == kRequireRowId)
    outcome.error = std::string("this transaction has inserted no row. ") + kOnlyOwnChanges;
  if (words_of(failed).starts_with("pragma ")) outcome.error += ". In: " + excerpt_of(failed);
}

class Shell {
 public:
  Shell(synod::ClientOptions options, bool in_parts)
      : client_(io_, std::move(options)), in_parts_(in_parts) {}

  int run() {
    std::string text;
    while (status_ != kNoAnswer) {
      const std::optional<std::string> line = examples::read_line(text.empty() ? "sql> " : "...> ");
      if (!line.has_value()) break;
      if (line->size() > examples::kLineBytesMax) complain(kNoAnswer, "a line is too long");
      const std::size_t seen = text.size();
      text += *line + '\n';
      take_complete_statements(text, seen);
    }
    if (status_ != kNoAnswer) take(text);
    if (transaction_) complain(examples::kFailed, "the last transaction has no COMMIT");
    if (transaction_ && transaction_->parts == Transaction::Parts::kSomeHaveRun) {
      complain(examples::kFailed, "its earlier parts stay");
    }
    std::ignore = wait_for<absl::Status>([&](auto done) { client_.async_close(done); });
    return status_;
  }

 private:
  template <class Result, class Start>
  Result wait_for(Start start) {
    std::optional<Result> result;
    start([&result](Result given) { result = std::move(given); });
    for (io_.restart(); !result.has_value();) io_.run_one();
    return *std::move(result);
  }

  void complain(int status, std::string_view text) {
    std::cerr << "error: " + synod::printable_text(text) + '\n';
    status_ = std::max(status_, status);
  }

  // None ends before `from`.
  void take_complete_statements(std::string& text, std::size_t from) {
    while (status_ != kNoAnswer && (from = text.find(';', from)) != std::string::npos) {
      const std::string statement = text.substr(0, ++from);
      if (sqlite3_complete(statement.c_str()) == 0) continue;
      take(statement);
      text.erase(0, std::exchange(from, 0));
    }
    if (text.find_first_not_of(" \t\n") == std::string::npos) text.clear();
  }

  void take(const std::string& statement) {
    const std::string words = words_of(statement);
    if (words.empty()) return;
    if (!transaction_ && words.starts_with("savepoint "))
      transaction_ = Transaction{.has_begin = false};
    if (transaction_) return take_in_transaction(statement, words);
    if (words.starts_with("begin ")) {
      transaction_.emplace();
    } else if ((words.starts_with("select ") || words.starts_with("with ")) &&
               !asks_for_changes(words)) {
      ask(statement);
    } else {
      run_entry({{statement}});
    }
  }

  // An entry may write, and has wider limits.
  void ask(const std::string& query) {
    auto answer =
        wait_for<Answer>([&](auto done) { client_.async_ask(synod::SqlStatement{query}, done); });
    const int code = answer.ok() ? answer->error_code : 0;
    if (code == SQLITE_INTERRUPT) {
      answer->error += ": between BEGIN and COMMIT it may take longer, but holds up all writes";
    }
    code == SQLITE_AUTH || code == SQLITE_TOOBIG ? run_entry({{query}}) : show(answer);
  }

  void take_in_transaction(const std::string& statement, const std::string& words) {
    using enum Transaction::Parts;
    Transaction& open = *transaction_;
    if (words.starts_with("rollback ") && words.find(" to ") == std::string::npos)
      return roll_back();
    const bool commits = words.starts_with("commit ") || words.starts_with("end ");
    // As in SQLite, a transaction cannot turn the keys on or off.
    const bool runs = !commits && open.parts != kOneHasFailed && setting_in(statement) != kKeys;
    if (runs) open.statements.push_back({statement});
    open.savepoints.follow(words);
    open.bytes += statement.size();
    const bool ends = commits || (!open.has_begin && !open.savepoints.are_open());
    if (!ends && (!in_parts_ || open.bytes < kPartBytes || open.savepoints.are_open())) return;
    if (open.parts != kOneHasFailed) run_part(open, ends);
    if (!ends) return;
    transaction_.reset();
    settings_.erase(kDeferral);
  }

  void run_part(Transaction& open, bool is_last) {
    using enum Transaction::Parts;
    const Statements part = std::exchange(open.statements, {});
    const bool is_split = !is_last || open.parts != kNone;
    open.bytes = 0;
    open.parts = run_entry(part) ? kSomeHaveRun : kOneHasFailed;
    if (!is_split || open.parts != kOneHasFailed || status_ == kNoAnswer) return;
    complain(examples::kFailed,
             "earlier parts stay, but the transaction has no effect from here on: " +
                 excerpt_of(part.front().sql));
  }

  // The statements run nevertheless, for their rows and errors.
  void roll_back() {
    Transaction undone = *std::exchange(transaction_, std::nullopt);
    undone.statements.push_back({"ROLLBACK TO synod_shell"});
    run_entry(undone.statements, {{"SAVEPOINT synod_shell"}});
    settings_.erase(kDeferral);
    if (undone.parts == Transaction::Parts::kNone) return;
    complain(examples::kFailed, "ROLLBACK has undone only the last part");
  }

  // Returns whether all went well, as does the next.
  bool run_entry(const Statements& statements, Statements before = {}) {
    Changes changes;
    const auto is_sound = [&](const auto& each) { return changes.follow(words_of(each.sql)); };
    if (!std::ranges::all_of(statements, is_sound)) {
      complain(examples::kFailed, kOnlyOwnChanges);
      return false;
    }
    for (const auto& [name, pragma] : settings_) before.push_back({pragma});
    if (!transaction_) settings_.erase(kDeferral);
    synod::SqlTransaction entry(std::move(before));
    for (const synod::SqlStatement& each : statements) {
      if (writes_by_row_id(words_of(each.sql))) entry.statements.push_back({kRequireRowId});
      entry.statements.push_back(each);
    }
    auto answer = wait_for<Answer>([&](auto done) { client_.async_append(entry, done); });
    if (answer.ok()) explain(*answer, entry.statements);
    if (!show(answer)) return false;
    for (const synod::SqlStatement& each : statements) {
      if (const std::string_view name = setting_in(each.sql); !name.empty())
        settings_[name] = each.sql;
    }
    return true;
  }

  bool show(const Answer& answer) {
    if (!answer.ok()) {
      const auto error = synod::append_error(answer.status()).value_or(synod::AppendError());
      const bool is_long = error.kind == synod::AppendErrorKind::kTooLarge;
      complain(is_long ? examples::kFailed : kNoAnswer,
               std::string(answer.status().message()) + (is_long ? "; see --in-parts" : ""));
    } else if (answer->error_code != 0) {
      complain(examples::kFailed, answer->error);
    } else {
      for (const synod::SqlResult& result : answer->results) print_rows(result.table);
    }
    if (!std::cout.flush()) complain(kNoAnswer, "cannot write the output");
    return answer.ok() && answer->error_code == 0;
  }

  asio::io_context io_;
  synod::Client<Service> client_;
  bool in_parts_;
  // An entry forgets its pragmas, so each begins with these. SQLite's default for the keys is off.
  std::map<std::string_view, std::string> settings_ = {{kKeys, "PRAGMA foreign_keys = OFF"}};
  std::optional<Transaction> transaction_;
  int status_ = examples::kFine;
};

}  // namespace

int run_shell(synod::ClientOptions options, bool in_parts) {
  return Shell(std::move(options), in_parts).run();
}

}  // namespace sql
