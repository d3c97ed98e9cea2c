#include "sql/shell.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <iostream>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <synod/blocking_client.hpp>
#include <synod/text.hpp>

#include "common/backlog.hpp"
#include "common/exit_status.hpp"
#include "common/prompt.hpp"
#include "sql/counters.hpp"
#include "sql/service.hpp"
#include "sql/splitter.hpp"
#include "sql/statement.hpp"

namespace sql {
namespace {

using Answer = absl::StatusOr<synod::SqlOutcome>;
using Statements = std::vector<Statement>;

constexpr int kNoAnswer = 3;
constexpr std::size_t kPartBytes = 256 << 10;
constexpr std::size_t kStatementBytesMax = 64 << 20;
constexpr std::size_t kComplaintBytesMax = 1000;
constexpr const char* kKeys = "foreign_keys";
constexpr const char* kKeysOff = "PRAGMA foreign_keys = OFF";
constexpr const char* kDeferral = "defer_foreign_keys";
constexpr const char* kMoveLargeValuesIn =
    "For larger values, use `synod-sqlite found` with a file that sqlite3 has loaded";

bool is_pragma_among(const Statement& statement, std::initializer_list<std::string_view> names) {
  return statement.kind == Statement::Kind::kPragma && std::ranges::contains(names, statement.name);
}

// Whether it sets or reads what lasts for a session in SQLite, but only for an entry here.
bool concerns_setting(const Statement& statement) {
  return is_pragma_among(statement, {kKeys, kDeferral, "legacy_alter_table", "recursive_triggers",
                                     "synod_bytes_max", "synod_steps_max"});
}

bool only_reads(const Statement& statement) {
  if (statement.kind != Statement::Kind::kPragma) return statement.kind == Statement::Kind::kQuery;
  if (!statement.has_value) {
    return !concerns_setting(statement) &&
           !is_pragma_among(statement, {"incremental_vacuum", "optimize"});
  }
  return is_pragma_among(statement, {"foreign_key_check", "foreign_key_list", "index_info",
                                     "index_list", "index_xinfo", "integrity_check", "quick_check",
                                     "table_info", "table_list", "table_xinfo"});
}

// Such a statement takes about as long as its text is, so that many of them are no slow entry.
bool only_inserts_values(const Statement& statement) {
  const std::string text = absl::AsciiStrToLower(absl::StripLeadingAsciiWhitespace(statement.text));
  return (text.starts_with("insert") || text.starts_with("replace")) && !text.contains("select");
}

struct Transaction {
  enum class Parts : std::uint8_t { kNone, kSomeHaveRun, kOneHasFailed };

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

// The errors of pragmas do not name them.
void name_if_pragma(const Statement& failed, synod::SqlOutcome& outcome) {
  if (failed.kind == Statement::Kind::kPragma) outcome.error += ". In: " + excerpt_of(failed.text);
}

bool is_too_long(const Answer& answer) {
  const std::optional<synod::AppendError> error = synod::append_error(answer.status());
  return error.has_value() && error->kind == synod::AppendErrorKind::kTooLarge &&
         error->fate == synod::Fate::kDidNotHappen;
}

class Shell {
 public:
  Shell(synod::ClientOptions options, bool in_parts)
      : client_(std::move(options)), in_parts_(in_parts) {}

  int run() {
    while (reads_on()) {
      const std::optional<std::string> line =
          examples::read_text_line(splitter_.rest().empty() ? "sql> " : "...> ", nullptr,
                                   [this] { return has_caught_up(); });
      if (!line.has_value() || !reads_on()) break;
      take_line(*line);
    }
    if (has_caught_up()) take_rest();
    inserts_.settle();
    if (transaction_) complain(examples::kFailed, "the last transaction has no COMMIT");
    if (transaction_ && transaction_->parts == Transaction::Parts::kSomeHaveRun) {
      complain(examples::kFailed, "its earlier parts stay");
    }
    return status_;
  }

 private:
  [[nodiscard]] bool reads_on() const { return status_ != kNoAnswer && !has_quit_; }
  // Runs the inserts that were put off, and returns whether the shell goes on.
  [[nodiscard]] bool has_caught_up() {
    inserts_.settle();
    return reads_on();
  }

  void complain(int status, std::string_view text) {
    std::cerr << "error: " + synod::printable_text(text.substr(0, kComplaintBytesMax)) + '\n';
    status_ = std::max(status_, status);
  }

  void take_line(const std::string& line) {
    if (line.size() > examples::kLineBytesMax || splitter_.rest().size() > kStatementBytesMax) {
      if (!has_caught_up()) return;
      return complain(kNoAnswer,
                      std::string("a line or a statement is too long. ") + kMoveLargeValuesIn);
    }
    for (std::string& text : splitter_.add_line(line)) {
      if (!reads_on()) return;
      text.starts_with('.') ? take_dot_command(text) : take(parser_.parse(std::move(text)));
    }
  }

  // The last statement needs no semicolon.
  void take_rest() {
    if (const std::optional<std::size_t> line = splitter_.line_of_open_quote()) {
      complain(examples::kFailed,
               "the quote in line " + std::to_string(*line) +
                   " is not closed, in: " + excerpt_of(std::string(splitter_.rest())));
    } else if (!splitter_.rest().empty()) {
      take(parser_.parse(std::string(splitter_.rest())));
    }
  }

  void take_dot_command(const std::string& line) {
    if (!has_caught_up()) return;
    const std::string name = line.substr(0, line.find_first_of(" \t\r;"));
    has_quit_ = name == ".quit" || name == ".exit" || name == ".q";
    if (has_quit_) return;
    complain(examples::kFailed,
             "this shell has no dot commands: use SQL, or run `sqlite3 -readonly` on a node's "
             "file. In: " +
                 excerpt_of(line));
  }

  void take(const Statement& statement) {
    using enum Statement::Kind;
    if (!transaction_ && only_inserts_values(statement))
      return inserts_.add(statement, statement.text.size());
    if (!has_caught_up()) return;
    if (!transaction_ && statement.kind == kSavepoint)
      transaction_ = Transaction{.has_begin = false};
    if (transaction_) return take_in_transaction(statement);
    if (statement.kind == kBegin) {
      transaction_.emplace();
    } else if (statement.kind == kCreateTemporary) {
      complain(examples::kFailed,
               "what is temporary ends with its transaction: create and use it between BEGIN and "
               "COMMIT");
    } else if (only_reads(statement)) {
      ask(statement);
    } else {
      run_entry({statement});
    }
  }

  // A query that fails is not repeated as an entry, because that would hold up all writes.
  void ask(const Statement& query) {
    Answer answer = client_.ask(synod::SqlStatement{query.text});
    const int code = answer.ok() ? answer->error_code : 0;
    if (code == SQLITE_INTERRUPT) {
      answer->error +=
          query.kind == Statement::Kind::kPragma
              ? ": run it with `sqlite3 -readonly` on a node's file"
              : ": between BEGIN and COMMIT it may take longer, but holds up all writes";
    }
    if (code != 0) name_if_pragma(query, *answer);
    show(answer);
  }

  void take_in_transaction(const Statement& statement) {
    using enum Transaction::Parts;
    Transaction& open = *transaction_;
    if (statement.kind == Statement::Kind::kRollBack) return roll_back();
    const bool commits = statement.kind == Statement::Kind::kCommit;
    const bool is_part_full = open.bytes > 0 && open.bytes + statement.text.size() > kPartBytes;
    if (in_parts_ && is_part_full && !commits && !open.savepoints.are_open() &&
        open.parts != kOneHasFailed) {
      run_part(open, /*is_last=*/false);
    }
    // As in SQLite, a transaction cannot turn the keys on or off.
    const bool is_ignored = statement.has_value && statement.name == kKeys;
    if (!commits && !is_ignored && open.parts != kOneHasFailed)
      open.statements.push_back(statement);
    open.savepoints.follow(statement);
    open.bytes += statement.text.size();
    if (!commits && (open.has_begin || open.savepoints.are_open())) return;
    if (open.parts != kOneHasFailed) run_part(open, /*is_last=*/true);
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
                 excerpt_of(part.empty() ? "COMMIT" : part.front().text));
  }

  // The statements run nevertheless, for their rows and errors.
  void roll_back() {
    Transaction undone = *std::exchange(transaction_, std::nullopt);
    undone.statements.insert(undone.statements.begin(), {"SAVEPOINT synod_shell"});
    undone.statements.push_back({"ROLLBACK TO synod_shell"});
    run_entry(undone.statements);
    settings_.erase(kDeferral);
    if (undone.parts == Transaction::Parts::kNone) return;
    complain(examples::kFailed, "ROLLBACK has undone only the last part");
  }

  // Each entry needs the counters that the one before it has left, so a group is a single entry.
  // If a statement fails, the entry has no effect, and the statements run again in smaller groups.
  examples::Progress run_inserts(std::span<const Statement> group) {
    if (!reads_on()) return {.count = group.size()};
    if (group.size() == 1 || may_defer_keys()) return {1, run_entry({group.front()})};
    const Counters before = counters_;
    const Answer answer = append_with_counters(with_settings(group));
    if (answer.ok() ? answer->error_code == 0 : !is_too_long(answer))
      return {group.size(), show(answer)};
    counters_ = before;
    return {};
  }

  // A deferred key is checked at the end of its entry, when a later statement may have mended it.
  [[nodiscard]] bool may_defer_keys() {
    if (settings_.contains(kDeferral)) return true;
    if (settings_.at(kKeys) == kKeysOff) return false;
    const Answer found =
        client_.ask(synod::SqlStatement{"SELECT 1 FROM sqlite_master WHERE sql LIKE '%deferred%'"});
    return !found.ok() || found->results.empty() || !found->results.front().table.rows.empty();
  }

  [[nodiscard]] Statements with_settings(std::span<const Statement> statements) const {
    Statements all;
    for (const auto& [name, pragma] : settings_) all.push_back({pragma});
    all.append_range(statements);
    return all;
  }

  // Returns whether all went well, as does show().
  bool run_entry(const Statements& statements) {
    const Statements all = with_settings(statements);
    if (!transaction_) settings_.erase(kDeferral);
    Answer answer = append_with_counters(all);
    // The statement that has failed is the first without a result.
    if (answer.ok() && answer->error_code != 0 && answer->results.size() < all.size()) {
      name_if_pragma(all[answer->results.size()], *answer);
    }
    if (!show(answer)) return false;
    for (const Statement& each : statements) {
      if (each.has_value && concerns_setting(each)) settings_[each.name] = each.text;
    }
    return true;
  }

  // The outcome has only the results of `statements`.
  Answer append_with_counters(const Statements& statements) {
    synod::SqlTransaction entry(std::vector{counters_.pragma()});
    for (const Statement& each : statements) entry.statements.push_back({each.text});
    entry.statements.push_back(Counters::question());
    Answer answer = client_.append(entry);
    if (!answer.ok()) return answer;
    counters_.take_from(*answer);
    if (!answer->results.empty()) answer->results.erase(answer->results.begin());
    return answer;
  }

  bool show(const Answer& answer) {
    if (!answer.ok()) {
      const bool is_long = is_too_long(answer);
      complain(is_long ? examples::kFailed : kNoAnswer,
               std::string(answer.status().message()) +
                   (is_long ? std::string("; see --in-parts. ") + kMoveLargeValuesIn : ""));
    } else if (answer->error_code != 0) {
      complain(examples::kFailed, answer->error);
    } else {
      for (const synod::SqlResult& result : answer->results) print_rows(result.table);
    }
    if (!std::cout.flush()) complain(kNoAnswer, "cannot write the output");
    return answer.ok() && answer->error_code == 0;
  }

  synod::BlockingClient<Service> client_;
  examples::Backlog<Statement> inserts_{std::bind_front(&Shell::run_inserts, this)};
  bool in_parts_;
  Splitter splitter_;
  Parser parser_;
  Counters counters_;
  // An entry forgets its pragmas, so each begins with these. SQLite's default for the keys is off.
  std::map<std::string, std::string> settings_ = {{kKeys, kKeysOff}};
  std::optional<Transaction> transaction_;
  bool has_quit_ = false;
  int status_ = examples::kFine;
};

}  // namespace

int run_shell(synod::ClientOptions options, bool in_parts) {
  return Shell(std::move(options), in_parts).run();
}

}  // namespace sql
