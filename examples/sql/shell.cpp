#include "sql/shell.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <iostream>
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

namespace sql {
namespace {

using Answer = absl::StatusOr<synod::SqlOutcome>;
using Statements = std::vector<synod::SqlStatement>;

constexpr int kNoAnswer = 3;
constexpr std::size_t kPartBytes = 256 << 10;

// Up to three words at the beginning of a statement, in lower case, with blanks between them.
std::string first_words(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty() && words.size() < 3) {
    const auto is_in_word = [](char each) { return absl::ascii_isalnum(each) || each == '_'; };
    std::size_t size = std::ranges::find_if_not(text, is_in_word) - text.begin();
    if (size > 0) words.push_back(absl::AsciiStrToLower(std::string(text.substr(0, size))));
    if (text.starts_with("--")) size = text.find('\n');
    if (text.starts_with("/*")) size = text.find("*/", 2);
    text.remove_prefix(std::clamp<std::size_t>(size, 1, text.size()));
  }
  return absl::StrJoin(words, " ");
}

struct Field {
  std::string operator()(std::monostate /*null*/) const { return ""; }
  std::string operator()(std::int64_t number) const { return std::to_string(number); }
  std::string operator()(double number) const {
    std::array<char, 32> digits = {};
    return {digits.data(), std::to_chars(digits.begin(), digits.end(), number).ptr};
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
    const std::string words = first_words(statement) + ' ';
    if (words == " ") return;
    if (transaction_) return take_in_transaction(statement, words);
    if (words.starts_with("begin ")) {
      transaction_.emplace();
    } else if (words.starts_with("pragma foreign_keys ") && words != "pragma foreign_keys ") {
      if (show(append({{statement}}))) keys_ = statement;
    } else if (words.starts_with("select ") || words.starts_with("with ")) {
      const auto answer = wait_for<Answer>(
          [&](auto done) { client_.async_ask(synod::SqlStatement{statement}, done); });
      const bool may_write = answer.ok() && answer->error_code == SQLITE_AUTH;
      show(may_write ? append({{statement}}) : answer);
    } else {
      show(append({{statement}}));
    }
  }

  void take_in_transaction(const std::string& statement, const std::string& words) {
    const bool commits = words.starts_with("commit ") || words.starts_with("end ");
    const bool is_undone = words == "rollback " || words == "rollback transaction ";
    if (!commits && !is_undone) {
      transaction_->push_back({statement});
      bytes_ += statement.size();
      if (!in_parts_ || bytes_ < kPartBytes) return;
    }
    const Statements statements = std::exchange(*transaction_, {});
    bytes_ = 0;
    if (commits || is_undone) transaction_.reset();
    if (!is_undone) show(append(statements));
  }

  Answer append(const Statements& statements) {
    synod::SqlTransaction entry(synod::SqlStatement{keys_});
    entry.statements.insert(entry.statements.end(), statements.begin(), statements.end());
    return wait_for<Answer>([&](auto done) { client_.async_append(entry, done); });
  }

  // Returns whether all went well.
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
  // An entry forgets its pragmas, so each begins with this one. SQLite's default is off.
  std::string keys_ = "PRAGMA foreign_keys = OFF";
  std::optional<Statements> transaction_;  // Since BEGIN.
  std::size_t bytes_ = 0;                  // Of those statements.
  int status_ = examples::kFine;
};

}  // namespace

int run_shell(synod::ClientOptions options, bool in_parts) {
  return Shell(std::move(options), in_parts).run();
}

}  // namespace sql
